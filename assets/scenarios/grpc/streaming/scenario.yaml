version: 1
title: Streams, and a reader that is slower than its sender
about: >-
  A server streams two hundred messages of a kilobyte; its client takes ten, rests for 50 ms, takes
  ten more. Nobody loses anything and nobody's memory fills up: HTTP/2's flow control holds the
  sender back. Then the client sends a stream, and both converse.
promise: {en: "A fast sender meets a slow reader. What gives?", zh: "快的发送者遇到慢的读者，会怎样？"}
stage: messages
level: medium
rank: 180
until: 30s
topology:
  nodes: [{name: server}, {name: client}]
  links: [{between: [server, client], latency: 5ms, bandwidth: 100Mbps}]
workloads:
  - {on: server, image: "orrery/numbers-server:1"}
  - {on: client, image: "orrery/numbers-client:1"}
knobs:
  COUNT: {default: 200, min: 1, max: 5000, about: How many numbers are streamed}
  BYTES: {default: 1000, min: 0, max: 100000, about: How many bytes each carries beside}
  READ_MS: {default: 50, min: 0, max: 1000, about: "How long the reader rests after ten, in milliseconds"}
expose: [{node: server, port: 50051, protocol: grpc}]
invariants: [no-panic, 'prints "the sum of 1 to 100 is 5050"']
values:
  sent: 'last "Count: sent {} of"'
  held: 'last "held back for {}"'
  received: 'last "received {} numbers"'
  took: 'last "numbers in {}"'
result:
  value: held
  say: {en: "Sender held back: ${held}", zh: "发送者被拖住 ${held}"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "One call, a stream of answers: ${COUNT} of ${BYTES} bytes each. After every ten, the client rests for ${READ_MS} ms."
      zh: "一次调用，回答是一个流：${COUNT} 条，每条 ${BYTES} 字节。客户端每读十条休息 ${READ_MS} 毫秒。"
  - when: goroutine h2 stream starts
    look: goroutine h2 stream
    mark: {en: "stream begins", zh: "流开始"}
    say:
      en: "The request has arrived. The server could produce all its messages this very instant."
      zh: "请求到了。服务器此刻就能产生全部消息。"
    ask: {en: "What becomes of what the client has not read?", zh: "客户端还没读的消息会怎样？"}
    answers:
      - {en: "it is dropped", zh: "被丢弃"}
      - {en: "all is buffered", zh: "全部缓冲", if: received and held == 0s}
      - {en: "the sender waits", zh: "发送者等待", if: held > 0s}
  - when: 'prints "Count: sent"'
    if: held > 0s
    mark: {en: "held back", zh: "被拖住"}
    say:
      en: "By message ${sent} the server has waited ${held}. Its window was used up, and opens only when the client has read and sends WINDOW_UPDATE."
      zh: "到第 ${sent} 条时，服务器已等了 ${held}。窗口用完了，要等客户端读取并发来 WINDOW_UPDATE 才会打开。"
  - when: 'prints "received "'
    mark: {en: "stream ends", zh: "流结束"}
    say:
      - if: received == COUNT and held > 0s
        en: "Everything is read after ${took}. The server could never run far ahead, so nobody's memory filled up: that is back-pressure."
        zh: "${took} 后全部读完。服务器无法领先太多，所以谁的内存都不会被占满：这就是背压。"
      - if: received == COUNT
        en: "Everything is read after ${took}. It all fitted into window and buffer, so the server never waited."
        zh: "${took} 后全部读完。窗口和缓冲区装得下，所以服务器从未等待。"
  - when: 'prints "the sum"'
    mark: {en: "client streams", zh: "客户端发送流"}
    say:
      en: "That was the other way round: the client streamed a hundred numbers, and got one answer, their sum."
      zh: "这次方向相反：客户端以流发送一百个数，得到一个回答，即它们的和。"
  - when: 'prints "twice 3"'
    name: talked
    mark: {en: "both stream", zh: "双向流"}
    say:
      en: "Last, both streamed on one call: three questions and three answers, a round trip each."
      zh: "最后双方在同一次调用里收发：三问三答，各用一个往返。"
    try:
      - say: {en: "Read without rests", zh: "不停地读"}
        set: {READ_MS: 0}
  - when: end
    if: not talked
    mark: {en: "time is up", zh: "时间到"}
    say:
      en: "The run's time is up, and the client is not through yet. A stream goes no faster than its reader and its link."
      zh: "运行时间到了，客户端还没有完成。流不会比读者和链路更快。"
