version: 1
title: Waiting for two goroutines
about: >-
  Main starts two goroutines and waits. Each says hello and sleeps, one for a second and one for two.
  Nobody polls and nothing really sleeps: the clock jumps to the next thing that is due.
promise: {en: "Two sleep at once. When does main wake?", zh: "两个协程同时睡眠。main 何时醒来？"}
stage: lanes
level: easy
rank: 20
until: 10s
workloads:
  - image: "orrery/go-waitgroup:1"
invariants: [no-deadlock, no-panic, 'prints "Hello from goroutine 2"']
story:
  - when: start
    look: goroutine main
    mark: {en: "start", zh: "开始"}
    say:
      en: "Main will start two goroutines and wait for both. One sleeps for a second, the other for two."
      zh: "main 会启动两个协程并等待它们。一个睡一秒，另一个睡两秒。"
    ask: {en: "When will main be done?", zh: "main 什么时候结束？"}
    answers:
      - {en: "after 1 s", zh: "1 秒后"}
      - {en: "after 2 s", zh: "2 秒后", if: verdict == 'ok' and now == 2s}
      - {en: "after 3 s", zh: "3 秒后"}
  - when: goroutine main blocks on sync.WaitGroup.Wait
    look: goroutine main
    mark: {en: "main waits", zh: "main 等待"}
    say:
      en: "Main has told the wait group to expect two. It is parked until both have said Done."
      zh: "main 告诉 WaitGroup 要等两个。它停下来，直到两个都调用了 Done。"
  - when: goroutine hello-* blocks on sleep
    mark: {en: "asleep", zh: "睡眠"}
    say:
      en: "${who} has said hello and sleeps. A sleeping goroutine is only a timer: it keeps nobody else from running."
      zh: "${who} 打了招呼，正在睡眠。睡眠的协程只是一个定时器：不妨碍别人运行。"
  - when: goroutine hello-1 ends
    look: goroutine main
    mark: {en: "one done", zh: "完成一个"}
    say:
      en: "After ${now}, hello-1 is done. The wait group counts one more to come, so main still waits."
      zh: "${now} 后 hello-1 完成了。WaitGroup 还差一个，所以 main 仍在等待。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "both done", zh: "全部完成"}
    say:
      en: "The last Done woke main after ${now}. The two slept side by side, so only the longer sleep counts."
      zh: "最后一个 Done 在 ${now} 后唤醒了 main。两者同时睡眠，所以只算较长的那一个。"
