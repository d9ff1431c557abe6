version: 1
title: A worker pool that shuts down gracefully
about: >-
  Three workers take jobs from a short queue until a signal says to stop. What has been accepted is
  finished first. Set GRACEFUL to false, and jobs that waited in the queue are lost.
promise: {en: "Stop a busy pool without losing a job.", zh: "停止忙碌的工作池而不丢任务。"}
stage: lanes
level: medium
rank: 60
until: 200s
workloads:
  - image: "orrery/go-worker-pool:1"
knobs:
  WORKERS: {default: 3, min: 1, max: 100, about: How many goroutines work}
  JOBS: {default: 50, min: 0, max: 10000, about: How many jobs there are}
  QUEUE: {default: 2, min: 0, max: 1000, about: How many jobs may wait}
  STOP_MS: {default: 100, min: 1, max: 100000, about: "When the signal comes, in milliseconds"}
  GRACEFUL: {default: true, about: Whether workers finish what the queue holds}
invariants: [no-deadlock, no-panic, 'prints "lost: 0"']
values:
  accepted: 'last "accepted: {}"'
  finished: 'count "finished job"'
  lost: 'last "lost: {}"'
result:
  value: lost
  say: {en: "Jobs lost: ${lost} of ${accepted}", zh: "${accepted} 个任务丢了 ${lost} 个"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Jobs go through a queue with room for ${QUEUE} to a pool of ${WORKERS}. Each takes 40 ms; a signal to stop is due after ${STOP_MS} ms."
      zh: "任务经过容量为 ${QUEUE} 的队列交给 ${WORKERS} 个 worker。每个要 40 毫秒；停止信号定在 ${STOP_MS} 毫秒后。"
  - when: goroutine submit blocks on select
    look: channel jobs
    mark: {en: "queue full", zh: "队列已满"}
    say:
      en: "The queue has no room, so whoever submits must wait. That is how a pool slows its clients down."
      zh: "队列没有空位，提交者必须等待。工作池就是这样让客户慢下来的。"
  - when: 'prints "finished job"'
    look: channel results
    mark: {en: "first result", zh: "第一个结果"}
    say:
      en: "The first result reaches main over another channel. Its worker is free for the next job."
      zh: "第一个结果通过另一个通道交给 main。那个 worker 可以接下一个任务了。"
  - when: 'prints "signal: stop"'
    look: channel jobs
    mark: {en: "stop signal", zh: "停止信号"}
    say:
      - if: GRACEFUL
        en: "The signal: no more jobs are accepted, and the queue gets closed. Workers receive from it for as long as it gives them anything."
        zh: "信号来了：不再接受任务，队列将被关闭。只要还能从队列收到东西，worker 就继续。"
      - en: "The signal: no more jobs are accepted. Each worker finishes the job in its hands, sees the signal and leaves."
        zh: "信号来了：不再接受任务。每个 worker 做完手里的任务，看到信号就离开。"
    ask: {en: "Will every accepted job be done?", zh: "已接受的任务都会完成吗？"}
    answers:
      - {en: "yes", zh: "都会", if: lost == 0}
      - {en: "some are lost", zh: "有些会丢失", if: lost > 0}
  - when: goroutine worker-* ends
    if: finished > 0
    mark: {en: "a worker leaves", zh: "worker 退出"}
    say:
      - if: GRACEFUL
        en: "${who} found the queue closed and empty, and left. A closed channel first gives all that is in its buffer."
        zh: "${who} 发现队列已关闭且取空，于是退出。关闭的通道会先交出缓冲区里所有的值。"
      - if: now > STOP_MS * 1ms
        en: "${who} saw the signal and left, without another look at the queue."
        zh: "${who} 看到信号就退出了，没有再看队列。"
  - when: end
    mark: {en: "the count", zh: "结果"}
    say:
      - if: lost > 0
        en: "Accepted: ${accepted}. Finished: ${finished}. The rest still lay in the queue when the last worker left."
        zh: "接受了 ${accepted} 个，完成了 ${finished} 个。最后一个 worker 离开时，其余的还在队列里。"
      - en: "Accepted: ${accepted}. Finished: ${finished}. No job was left in the queue."
        zh: "接受了 ${accepted} 个，完成了 ${finished} 个。队列里没有留下任务。"
    try:
      - say: {en: "Leave at the signal", zh: "一有信号就退出"}
        set: {GRACEFUL: false}
