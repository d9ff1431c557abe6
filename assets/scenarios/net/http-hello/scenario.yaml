version: 1
title: A web server says hello
about: >-
  The smallest web server, and a client that asks it three things over a link of 5 ms. Every byte is
  a real one: the TCP handshake, the request, the response. Cut the link, or crash the server, and
  see what the client learns of it.
promise: {en: "Follow one request, packet by packet.", zh: "逐个数据包跟踪一次请求。"}
stage: messages
level: easy
rank: 150
until: 30s
topology:
  nodes: [{name: server}, {name: client}]
  links: [{between: [server, client], latency: 5ms}]
workloads:
  - {on: server, image: "orrery/hello-http:1"}
  - on: client
    image: "orrery/http-get:1"
    args: ["http://server:8080/${NAME}", "http://server:8080/again", "http://server:8080/a%20b"]
knobs:
  NAME: {default: World, about: Whom the server greets first}
expose: [{node: server, port: 8080, protocol: http}, {node: server, port: 8082, protocol: http}]
invariants: [no-panic, 'prints "200 Hello, ${NAME}! "', 'prints "connections: 1"']
values:
  connections: 'last "connections: {}"'
  answers: 'count "200 Hello"'
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "A client will ask a web server for three pages. A packet takes 5 ms from one to the other."
      zh: "客户端将向 Web 服务器请求三个页面。数据包单程需要 5 毫秒。"
  - when: at 101ms
    look: client
    mark: {en: "handshake", zh: "握手"}
    say:
      en: "The first packet has crossed. It holds no request, only the flag SYN: \"may I connect?\""
      zh: "第一个数据包到了。它不含请求，只有 SYN 标志：“可以连接吗？”"
    ask: {en: "How long does the first page take in all?", zh: "第一个页面总共要多久？"}
    answers:
      - {en: "10 ms"}
      - {en: "20 ms", if: answered - 100ms <= 20ms}
      - {en: "longer", zh: "更久", if: answered}
  - when: goroutine http conn starts
    look: goroutine http conn
    mark: {en: "connected", zh: "已连接"}
    say:
      en: "After SYN, SYN-ACK and ACK the connection stands, and the request travels right behind. The server starts a goroutine for it."
      zh: "经过 SYN、SYN-ACK 和 ACK，连接建立，请求紧随其后。服务器为它启动一个协程。"
  - when: 'prints "200 Hello"'
    name: answered
    mark: {en: "first answer", zh: "第一个回答"}
    say:
      - if: now == 120ms
        en: "The first page is there after 20 ms: one round trip to connect, and one to ask."
        zh: "第一个页面在 20 毫秒后到达：一个往返用于连接，一个用于请求。"
      - en: "A page is there, ${now - 100ms} after the client dialled."
        zh: "客户端拨号 ${now - 100ms} 后，一个页面到了。"
  - when: 'prints "connections:"'
    mark: {en: "all answered", zh: "全部回答"}
    say:
      - if: connections == 1 and answers == 3
        en: "The other two, after a pause, took one round trip each. The client kept its connection, and so saved two handshakes."
        zh: "另外两个在停顿之后各用了一个往返。客户端保留了连接，省下两次握手。"
      - en: "Greetings: ${answers}. Connections: ${connections}. Each new connection costs a round trip."
        zh: "问候 ${answers} 次，连接 ${connections} 条。每条新连接都要多一个往返。"
