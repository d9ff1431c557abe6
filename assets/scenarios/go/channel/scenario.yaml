version: 1
title: One value over a channel
about: >-
  A send on an unbuffered channel completes with its receive: both sides meet. Give the channel a
  capacity and the sender need not wait.
promise: {en: "See who waits for whom when a value changes hands.", zh: "看传递一个值时谁在等谁。"}
stage: lanes
level: easy
rank: 10
until: 10s
workloads:
  - image: "orrery/go-channel:1"
knobs:
  CAPACITY: {default: 0, min: 0, max: 8, about: How many values the channel holds}
invariants: [no-deadlock, no-panic, 'prints "1"']
story:
  - when: start
    look: goroutine main
    mark: {en: "start", zh: "开始"}
    say:
      - if: CAPACITY == 0
        en: "Main will start a sender and receive one value from it. The channel has no buffer: the two must meet."
        zh: "main 会启动一个发送者，并从它接收一个值。通道没有缓冲：双方必须碰面。"
      - en: "Main will start a sender and receive one value from it. The channel's buffer has room for ${CAPACITY}."
        zh: "main 会启动一个发送者，并从它接收一个值。通道的缓冲区能放 ${CAPACITY} 个。"
    ask: {en: "Who will have to wait?", zh: "谁需要等待？"}
    answers:
      - {en: "main", if: main_waits}
      - {en: "the sender", zh: "发送者", if: sender_waits}
      - {en: "nobody", zh: "都不用", if: verdict == 'ok'}
  - when: goroutine main blocks on chan receive
    name: main_waits
    look: channel ch
    mark: {en: "main waits", zh: "main 等待"}
    say:
      en: "Nobody has sent yet, so main waits at the channel. To start a goroutine does not mean that it runs at once."
      zh: "还没有人发送，所以 main 在通道上等待。启动协程并不意味着它立刻运行。"
  - when: goroutine sender blocks on chan send
    name: sender_waits
    look: channel ch
    mark: {en: "sender waits", zh: "发送者等待"}
    say:
      en: "The sender came first. There is no buffer to leave its value in, so it waits for main."
      zh: "发送者先到。没有缓冲区可以放值，所以它等待 main。"
  - when: goroutine sender ends
    look: goroutine main
    mark: {en: "sent", zh: "已发送"}
    say:
      - if: main_waits
        en: "The sender found main waiting and handed the 1 over directly. Main is ready again, and runs when its turn comes."
        zh: "发送者发现 main 在等待，便把 1 直接交给它。main 又就绪了，轮到它就会运行。"
      - if: CAPACITY > 0
        en: "The sender left its 1 in the buffer and is gone, before main has even asked."
        zh: "main 还没来取，发送者就把 1 放进缓冲区离开了。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "received", zh: "已收到"}
    say:
      - if: CAPACITY == 0
        en: "Main has printed the 1. Without a buffer, whoever comes first waits for the other."
        zh: "main 打印了 1。没有缓冲时，先到的一方等待另一方。"
      - en: "Main has printed the 1. A buffer spares the sender its wait; a receiver waits whenever there is nothing to take."
        zh: "main 打印了 1。缓冲区让发送者不必等待；没有值可取时，接收者仍要等待。"
    try:
      - say: {en: "Sender first", zh: "让发送者先行"}
        if: main_waits
        policy: random
        seed: 4
      - say: {en: "Add a buffer", zh: "加上缓冲"}
        if: sender_waits
        set: {CAPACITY: 1}
