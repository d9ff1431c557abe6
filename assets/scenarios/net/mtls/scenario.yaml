version: 1
title: Mutual TLS at a vault
about: >-
  A server shows its certificate, as every web server does, and demands one in return. Alice's is in
  order. Give her none, one that has expired, or one that somebody else has signed, and see what
  each end learns of it. Let the server demand less, and see who gets in.
promise: {en: "Try to get into a vault with a bad certificate.", zh: "试试用无效的证书进入金库。"}
stage: messages
level: medium
rank: 190
until: 30s
topology:
  nodes: [{name: server}, {name: client}]
  links: [{between: [server, client], latency: 5ms}]
workloads:
  - {on: server, image: "orrery/net-mtls-server:1"}
  - {on: client, image: "orrery/net-mtls-client:1"}
knobs:
  CLIENT_CERTIFICATE: {default: good, one_of: [good, none, expired, unknown], about: Which certificate Alice shows}
  SERVER_DEMANDS: {default: require, one_of: [require, request, none], about: What the server wants to see}
invariants: [no-deadlock, no-panic, 'prints "the vault is safe"']
values:
  let_in: 'count "server: let in"'
  refused: 'count "server: refused"'
  stranger: 'count "opened to a stranger"'
result:
  say:
    - if: stranger
      en: "A stranger got in"
      zh: "身份不明的人进去了"
    - if: let_in
      en: "Alice got in"
      zh: "Alice 进去了"
    - if: refused
      en: "Turned away"
      zh: "被拒绝"
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      - if: CLIENT_CERTIFICATE == 'good'
        en: "A server guards a vault. It and Alice each hold a certificate, signed by an authority that both trust."
        zh: "服务器守卫着金库。它和 Alice 各有一张证书，由双方都信任的机构签发。"
      - if: CLIENT_CERTIFICATE == 'none'
        en: "A server guards a vault. Alice comes without any certificate."
        zh: "服务器守卫着金库。Alice 没有带任何证书。"
      - if: CLIENT_CERTIFICATE == 'expired'
        en: "A server guards a vault. Alice comes with a certificate that expired yesterday."
        zh: "服务器守卫着金库。Alice 的证书昨天过期了。"
      - en: "A server guards a vault. Alice's certificate is signed by somebody whom it does not know."
        zh: "服务器守卫着金库。Alice 的证书由它不认识的机构签发。"
  - when: at 112ms
    look: client
    mark: {en: "hello", zh: "问好"}
    say:
      en: "TCP has connected, and Alice says hello in the clear. The server's answer settles the keys; all after that is sealed, certificates too."
      zh: "TCP 已连接，Alice 以明文问好。服务器的回答确定密钥；此后一切都加密，证书也是。"
  - when: 'prints "client: the server is who it says it is"'
    look: client
    mark: {en: "server checked", zh: "服务器已验证"}
    say:
      en: "Alice has checked the server's certificate, and for her the handshake is over. The server has seen nothing of hers yet."
      zh: "Alice 验证了服务器的证书，对她来说握手已完成。服务器还没有见到她的证书。"
    ask: {en: "Will the server let her in?", zh: "服务器会让她进去吗？"}
    answers:
      - {en: "yes", zh: "会", if: let_in}
      - {en: "no", zh: "不会", if: refused}
  - when: 'prints "the vault"'
    look: server
    mark: {en: "server decides", zh: "服务器决定"}
    say:
      - if: refused
        en: "The server refuses her and sends an alert. Until that arrives, Alice believes that all is well."
        zh: "服务器拒绝了她并发出警报。警报到达之前，Alice 还以为一切正常。"
      - if: SERVER_DEMANDS == 'require'
        en: "The server has checked signature, dates and key. Now each end knows who the other is."
        zh: "服务器检查了签名、有效期和密钥。现在双方都知道对方是谁。"
      - if: SERVER_DEMANDS == 'request'
        en: "The server asked for a certificate, but lets her in whatever she shows."
        zh: "服务器索要了证书，但无论她出示什么都放行。"
      - en: "The server never asked for a certificate. It lets her in without knowing who she is."
        zh: "服务器根本没有索要证书。它不知道她是谁就放行了。"
  - when: 'prints "client:"'
    if: let_in or refused
    mark: {en: "the answer", zh: "回答"}
    say:
      - if: refused
        en: "Alice learns of it only at her first read. In TLS 1.3, a client's handshake succeeds even if its certificate is no good."
        zh: "Alice 第一次读取时才得知。在 TLS 1.3 里，即使客户端证书无效，它的握手也会成功。"
      - if: stranger
        en: "The vault is open to somebody who has proved nothing. Every byte was sealed, but that does not say who is at the other end."
        zh: "金库向没有证明身份的人敞开了。每个字节都加了密，但这不能说明对方是谁。"
      - en: "Alice has her answer, after three round trips: one for TCP, one for TLS, and one for the vault."
        zh: "Alice 在三个往返后得到回答：TCP 一个，TLS 一个，金库一个。"
    try:
      - say: {en: "Let hers expire", zh: "让她的证书过期"}
        if: CLIENT_CERTIFICATE == 'good'
        set: {CLIENT_CERTIFICATE: expired}
      - say: {en: "Ask, but do not check", zh: "只索要，不检查"}
        if: refused
        set: {SERVER_DEMANDS: request}
