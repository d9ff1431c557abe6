version: 1
title: What TCP does about lost packets
about: >-
  A sender pushes a megabyte through a link that loses two packets in a hundred, lets some overtake
  others and delivers a few twice. The receiver gets every byte once and in order. Look at what that
  costs.
promise: {en: "See what two lost packets in a hundred cost.", zh: "看百分之二的丢包有多大代价。"}
stage: messages
level: medium
rank: 160
until: 120s
topology:
  nodes: [{name: sender}, {name: receiver}]
  links:
    - {between: [sender, receiver], latency: 20ms, jitter: 2ms, loss: 2%, reorder: 1%, duplicate: 1%, bandwidth: 20Mbps}
workloads:
  - {on: receiver, image: "orrery/net-receiver:1"}
  - {on: sender, image: "orrery/net-sender:1"}
knobs:
  BYTES: {default: 1000000, min: 1, max: 20000000, about: How much is sent}
invariants: [no-panic, 'prints "receiver says: ${BYTES} bytes"']
values:
  took: 'last "received * bytes in {}"'
  again: 'last "segments sent again: {}"'
result:
  value: took
  say: {en: "${took}; sent again: ${again}", zh: "${took}；重发 ${again} 个"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "The link carries 20 Mbit/s, enough to send these ${BYTES} bytes in ${BYTES * 400ns}. But a packet takes 20 ms, and two in a hundred are lost."
      zh: "链路带宽 20 Mbit/s，发送这 ${BYTES} 字节只需 ${BYTES * 400ns}。但数据包单程 20 毫秒，而且百分之二会丢失。"
    ask: {en: "How much longer will it take?", zh: "实际会多花多少时间？"}
    answers:
      - {en: "hardly any", zh: "几乎不多", if: took < BYTES * 600ns}
      - {en: "about twice", zh: "大约两倍", if: took < BYTES * 1200ns}
      - {en: "many times", zh: "好几倍", if: took}
    truth: "${took}"
  - when: at 40ms
    if: BYTES > 15000
    look: sender
    mark: {en: "slow start", zh: "慢启动"}
    say:
      en: "TCP begins with care: ten packets may be on their way at once. That is its window, and it doubles with each round trip without a loss."
      zh: "TCP 起步很小心：同时只能有十个包在路上。这就是窗口；每个没有丢包的往返都让它翻倍。"
  - when: packet is lost
    name: loss
    mark: {en: "first loss", zh: "第一次丢包"}
    say:
      en: "A packet is lost, and nobody is told. Missing data shows only as a gap in what is acknowledged; then it is sent again."
      zh: "一个包丢了，没有人得到通知。缺失的数据只表现为确认中的空缺；随后它会被重发。"
  - when: packet is lost
    if: now > loss + 1s and not took
    look: sender
    mark: {en: "more losses", zh: "继续丢包"}
    say:
      en: "Another one. TCP takes lost data for a sign of a crowded link and halves its window, which grows back by only one packet a round trip."
      zh: "又丢了一个。TCP 把数据丢失当作拥塞的信号，把窗口减半，而窗口每个往返只恢复一个包。"
  - when: 'prints "segments sent again"'
    mark: {en: "all arrived", zh: "全部到达"}
    say:
      - if: again > 2
        en: "Every byte arrived, in order, after ${took}. Only ${again} packets were sent again: what cost the time was the small window."
        zh: "每个字节都按顺序到达，用了 ${took}。只重发了 ${again} 个包：花时间的是变小的窗口。"
      - en: "Every byte arrived, in order, after ${took}. Packets sent again: ${again}."
        zh: "每个字节都按顺序到达，用了 ${took}。重发了 ${again} 个包。"
    try:
      - say: {en: "Try it 20 times", zh: "试 20 次"}
        seeds: 20
