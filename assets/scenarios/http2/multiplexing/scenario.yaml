version: 1
title: "Head-of-line blocking: six HTTP/1.1 connections against one HTTP/2"
about: >-
  A page has many small parts, a large one and a slow one. A browser loads it over six connections
  of HTTP/1.1, then over one of HTTP/2; first over a clean link, then over one that loses packets.
  Who has to wait for whom?
promise: {en: "Race one connection against six, then lose packets.", zh: "一条连接对六条，再加上丢包。"}
stage: messages
level: hard
rank: 200
until: 120s
topology:
  nodes: [{name: server}, {name: near}, {name: far}]
  links:
    - {between: [server, near], latency: 30ms, bandwidth: 20Mbps}
    - {between: [server, far], latency: 30ms, loss: 5%, bandwidth: 20Mbps}
workloads:
  - {on: server, image: "orrery/page-server:1"}
  - {on: near, image: "orrery/page-load:1", env: {LINK: clean, START_MS: "100"}}
  - {on: far, image: "orrery/page-load:1", env: {LINK: lossy, START_MS: "3000"}}
knobs:
  RESOURCES: {default: 30, min: 1, max: 200, about: How many small parts the page has}
  BYTES: {default: 8000, min: 1, max: 100000, about: How long a small part is}
  SLOW_MS: {default: 300, min: 0, max: 10000, about: How long the server thinks about the slow part}
invariants: [no-panic, 'prints "clean link: done"', 'prints "lossy link: done"']
values:
  clean_1: 'last "clean link, HTTP/1.1: * all after {} ms"'
  clean_2: 'last "clean link, HTTP/2: * all after {} ms"'
  lossy_1: 'last "lossy link, HTTP/1.1: * all after {} ms"'
  lossy_2: 'last "lossy link, HTTP/2: * all after {} ms"'
result:
  value: lossy_2
  say:
    en: "With losses: HTTP/2 ${lossy_2} ms, HTTP/1.1 ${lossy_1} ms"
    zh: "丢包时：HTTP/2 ${lossy_2} 毫秒，HTTP/1.1 ${lossy_1} 毫秒"
story:
  - when: start
    look: near
    mark: {en: "start", zh: "开始"}
    say:
      en: "A page has ${RESOURCES + 2} parts, one of them large and one slow. It is loaded with HTTP/1.1, then with HTTP/2."
      zh: "一个页面有 ${RESOURCES + 2} 个部分，其中一个大，一个慢。先用 HTTP/1.1 加载，再用 HTTP/2。"
  - when: 'prints "clean link, HTTP/1.1: small/5 "'
    look: near
    mark: {en: "six connections", zh: "六条连接"}
    say:
      en: "HTTP/1.1 carries one request at a time, so the browser opens six connections. All other parts wait until one is free."
      zh: "HTTP/1.1 一次只承载一个请求，所以浏览器打开六条连接。其余部分要等到有连接空闲。"
  - when: 'prints "clean link, HTTP/2: small/1 "'
    look: near
    mark: {en: "one connection", zh: "一条连接"}
    say:
      en: "HTTP/2 asks for many parts at once on one connection, each on a stream of its own. The slow part holds nobody up."
      zh: "HTTP/2 在一条连接上同时请求许多部分，各占一个流。慢的部分不会耽误别人。"
  - when: 'prints "clean link: done"'
    mark: {en: "clean link", zh: "干净的链路"}
    say:
      en: "On the clean link, HTTP/1.1 took ${clean_1} ms and HTTP/2 ${clean_2} ms. The link to the other machine loses one packet in twenty."
      zh: "在干净的链路上，HTTP/1.1 用了 ${clean_1} 毫秒，HTTP/2 用了 ${clean_2} 毫秒。通往另一台机器的链路每二十个包丢一个。"
    ask: {en: "Which is faster there?", zh: "在那里哪个更快？"}
    answers:
      - {en: "HTTP/1.1", if: lossy_1 < lossy_2}
      - {en: "HTTP/2", if: lossy_1 >= lossy_2}
  - when: packet is lost
    if: clean_2 and not lossy_1
    look: far
    mark: {en: "loss, HTTP/1.1", zh: "HTTP/1.1 丢包"}
    say:
      en: "A packet is lost. With HTTP/1.1 that concerns one connection; the others go on."
      zh: "一个包丢了。在 HTTP/1.1 下这只影响一条连接；其余的继续。"
  - when: packet is lost
    if: clean_2 and lossy_1 and not lossy_2
    look: far
    mark: {en: "loss, HTTP/2", zh: "HTTP/2 丢包"}
    say:
      en: "Now HTTP/2 has its turn. TCP delivers in order, so behind lost data all streams wait, also those that lost nothing."
      zh: "现在轮到 HTTP/2。TCP 按顺序交付，所以数据一丢，所有流都要等，包括没丢东西的流。"
  - when: 'prints "link: done"'
    if: clean_2 and lossy_2
    name: over
    mark: {en: "lossy link", zh: "丢包的链路"}
    say:
      - if: lossy_1 < lossy_2
        en: "With losses, HTTP/1.1 took ${lossy_1} ms and HTTP/2 ${lossy_2} ms. On one connection a loss slows everything, which is why HTTP/3 gave TCP up."
        zh: "丢包时，HTTP/1.1 用了 ${lossy_1} 毫秒，HTTP/2 用了 ${lossy_2} 毫秒。只有一条连接时，丢包会拖慢一切，所以 HTTP/3 放弃了 TCP。"
      - en: "With losses, HTTP/1.1 took ${lossy_1} ms and HTTP/2 ${lossy_2} ms. This time one connection was no worse: it depends on which packets are hit."
        zh: "丢包时，HTTP/1.1 用了 ${lossy_1} 毫秒，HTTP/2 用了 ${lossy_2} 毫秒。这次一条连接并不差：结果取决于丢的是哪些包。"
    try:
      - say: {en: "Make the parts small", zh: "把各部分变小"}
        if: BYTES > 1000
        set: {BYTES: 1000}
      - say: {en: "Try it 20 times", zh: "试 20 次"}
        seeds: 20
  - when: end
    if: not over
    mark: {en: "time is up", zh: "时间到"}
    say:
      en: "The run ends after ${now}, and the page is still loading."
      zh: "运行在 ${now} 后结束，页面仍在加载。"
