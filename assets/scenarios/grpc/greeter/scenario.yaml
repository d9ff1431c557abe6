version: 1
title: A gRPC service says hello
about: >-
  A client calls SayHello over a link of 5 ms. Underneath are HTTP/2 frames, headers compressed with
  HPACK, and messages in protobuf's wire format; a real gRPC client can be pointed at this server with
  orrery serve.
promise: {en: "See why the first call is the slow one.", zh: "看第一次调用为什么最慢。"}
stage: messages
level: easy
rank: 170
until: 30s
topology:
  nodes: [{name: server}, {name: client}]
  links: [{between: [server, client], latency: 5ms}]
workloads:
  - {on: server, image: "orrery/greeter-server:1"}
  - on: client
    image: "orrery/greeter-client:1"
    args: ["${NAME}", "again", ""]
knobs:
  NAME: {default: World, about: Who calls first}
  TIMEOUT_MS: {default: 1000, min: 1, max: 20000, about: "How long a call may take, in milliseconds"}
expose: [{node: server, port: 50051, protocol: grpc}]
invariants: [no-panic, 'prints "Received: ${NAME}"']
values:
  calls: 'count " after "'
  took: 'last " after {}"'
  late: 'count "DeadlineExceeded"'
  invalid: 'count "InvalidArgument"'
result:
  value: late
  say: {en: "Calls too late: ${late} of 3", zh: "3 次调用中 ${late} 次超时"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "A client will call SayHello three times, and wait at most ${TIMEOUT_MS} ms for each. A packet takes 5 ms each way."
      zh: "客户端将调用 SayHello 三次，每次最多等 ${TIMEOUT_MS} 毫秒。数据包单程 5 毫秒。"
  - when: at 111ms
    if: calls == 0
    look: client
    mark: {en: "connecting", zh: "正在连接"}
    say:
      en: "The first call has not left yet. TCP's handshake comes first, then both ends exchange HTTP/2's SETTINGS."
      zh: "第一次调用还没有发出。先是 TCP 握手，然后双方交换 HTTP/2 的 SETTINGS。"
  - when: goroutine h2 stream starts
    if: calls == 0
    look: goroutine h2 stream
    mark: {en: "call arrives", zh: "调用到达"}
    say:
      en: "The call arrives: HEADERS with the method and the deadline, then DATA with the name in protobuf."
      zh: "调用到达：HEADERS 带有方法和期限，DATA 带有 protobuf 编码的名字。"
  - when: 'prints " after "'
    if: calls == 1
    mark: {en: "first call", zh: "第一次调用"}
    say:
      - if: late
        en: "The first call fails with DeadlineExceeded after ${took}: connecting counts against its time. The client decides that by itself."
        zh: "第一次调用在 ${took} 后以 DeadlineExceeded 失败：建立连接也算在期限内。这是客户端自己判定的。"
      - en: "The first call is answered after ${took}. Its status comes last, in trailing HEADERS."
        zh: "第一次调用在 ${took} 后得到回答。状态最后到达，在尾部的 HEADERS 里。"
    ask:
      - if: TIMEOUT_MS > 20
        en: "How long will the second call take?"
        zh: "第二次调用要多久？"
    answers:
      - {en: "10 ms", if: calls > 1 and took <= 10ms}
      - {en: "20 ms", if: calls > 1 and took <= 20ms}
      - {en: "30 ms", if: calls > 1}
  - when: 'prints " after "'
    if: calls == 2 and TIMEOUT_MS > 20
    mark: {en: "second call", zh: "第二次调用"}
    say:
      en: "The second took ${took}. The connection is there already, and headers that were sent before shrink to a byte each."
      zh: "第二次用了 ${took}。连接已经建立，发送过的头部各缩成一个字节。"
  - when: 'prints " after "'
    if: calls == 3
    mark: {en: "third call", zh: "第三次调用"}
    say:
      - if: invalid
        en: "A call without a name fails with InvalidArgument. The network is well: an error is an answer like any other."
        zh: "没有名字的调用以 InvalidArgument 失败。网络没有问题：错误也是一种回答。"
      - en: "${late} of the three calls ran out of time. Even on a standing connection, a round trip takes 10 ms."
        zh: "三次调用中有 ${late} 次超时。即使连接已建立，一个往返也要 10 毫秒。"
    try:
      - say: {en: "Allow only 25 ms", zh: "只给 25 毫秒"}
        if: TIMEOUT_MS > 25
        set: {TIMEOUT_MS: 25}
