version: 1
title: How goroutines differ from threads
about: >-
  Two hundred tasks arrive at once. Each computes a little and waits 50 milliseconds for I/O; one in
  five makes a blocking system call. First they are goroutines under a model of Go's scheduler, then
  threads of the operating system on the same four cores. What is lost to creating and switching, and
  how much memory does it take? Set TASKS to 10000, or THREADS to 20 for a pool: that takes the
  least memory, so the last invariant fails, and the most time.
promise: {en: "Two hundred tasks wait. Count the threads it takes.", zh: "两百个任务在等待，要用多少线程？"}
stage: cores
level: hard
rank: 140
until: 120s
topology:
  zones: [{name: a}]
  nodes: [{name: machine, zone: a, cores: 4, memory: 4Gi}]
workloads:
  - {on: machine, image: "orrery/go-threads-vs-goroutines:1"}
knobs:
  TASKS: {default: 200, min: 1, max: 20000, about: How many tasks arrive}
  WORK_US: {default: 400, min: 0, max: 10000, about: "How long each computes, in microseconds"}
  IO_MS: {default: 50, min: 0, max: 1000, about: "How long each waits for I/O, in milliseconds"}
  SYSCALL_US: {default: 1000, min: 0, max: 100000, about: "How long a system call blocks its thread, in microseconds"}
  SYSCALL_EVERY: {default: 5, min: 1, max: 20000, about: One task in so many makes a system call}
  THREADS: {default: 0, min: 0, max: 20000, about: "How many threads serve the tasks of the second run; 0 is one for each task"}
  TRACE_MS: {default: 8, min: 0, max: 1000, about: "How often Go's scheduler is traced, in milliseconds; 0 is never"}
invariants:
  - no-deadlock
  - no-panic
  - 'prints "goroutines: all ${TASKS} tasks are done"'
  - 'prints "threads: all ${TASKS} tasks are done"'
  - 'prints "goroutines took fewer threads: true"'
  - 'prints "goroutines took less memory: true"'
values:
  idle: 'last "SCHED * idleprocs={}"'
  threads: 'last "SCHED * threads={}"'
  go_threads: 'last "most threads at once {}"'
  os_threads: 'last "most threads at once * {}"'
  go_kib: 'last "memory, touched (KiB) {}."'
  os_kib: 'last "memory, touched (KiB) * {}."'
  go_ms: 'last "elapsed (ms) {}."'
  os_ms: 'last "elapsed (ms) * {}."'
result:
  value: go_threads
  say: {en: "Threads: ${go_threads} against ${os_threads}", zh: "线程数：${go_threads} 对 ${os_threads}"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Tasks arrive at four cores, ${TASKS} at once. Each computes a little and waits ${IO_MS} ms for the network. First they run as goroutines."
      zh: "${TASKS} 个任务同时来到四个核上。每个计算一会儿，再等网络 ${IO_MS} 毫秒。它们先以协程运行。"
    ask: {en: "How many threads will Go need for them?", zh: "Go 需要多少个线程？"}
    answers:
      - {en: "up to 4", zh: "不超过 4", if: go_threads <= 4}
      - {en: "5 to 30", zh: "5 到 30", if: go_threads <= 30}
      - {en: "many more", zh: "多得多", if: go_threads > 30}
    truth: "${go_threads}"
  - when: 'prints "SCHED"'
    if: idle == 0
    mark: {en: "cores busy", zh: "核都在忙"}
    say:
      en: "All four cores are taken, with ${threads} threads in all. Go switches goroutines on a thread by itself, without the kernel."
      zh: "四个核都被占用，一共 ${threads} 个线程。Go 自己在线程上切换协程，不经过内核。"
  - when: 'prints "SCHED"'
    if: idle == 4 and now < IO_MS * 1ms
    mark: {en: "all parked", zh: "全部挂起"}
    say:
      en: "The cores are idle. A goroutine that waits for the network is parked and holds no thread: there are only ${threads}."
      zh: "核都空闲了。等待网络的协程被挂起，不占线程：线程只有 ${threads} 个。"
  - when: 'prints "SCHED"'
    if: threads > 6 and SYSCALL_US > 0
    mark: {en: "system calls", zh: "系统调用"}
    say:
      en: "Now there are ${threads} threads. A blocking system call does hold its thread, so Go gives the core to another one."
      zh: "现在有 ${threads} 个线程。阻塞的系统调用确实会占住线程，所以 Go 把核交给另一个线程。"
  - when: 'prints "as threads:"'
    name: again
    mark: {en: "as threads", zh: "改用线程"}
    say:
      - if: THREADS == 0
        en: "The same tasks again, each on a thread of its own. The kernel must make every one of them, with a stack."
        zh: "同样的任务再来一次，每个都有自己的线程。内核要逐个创建它们，各带一个栈。"
      - en: "The same tasks again, on a pool of ${THREADS}. A task keeps its thread also while it only waits."
        zh: "同样的任务再来一次，线程池大小为 ${THREADS}。任务即使只是等待，也占着线程。"
  - when: at 0s
    if: now > again + IO_MS * 1ms and IO_MS > 0
    mark: {en: "threads wait", zh: "线程在等待"}
    say:
      en: "Each task that waits for the network keeps a whole thread waiting, and its memory."
      zh: "每个等待网络的任务都让一整个线程跟着等待，并占着它的内存。"
  - when: end
    mark: {en: "compared", zh: "比较"}
    say:
      en: "As goroutines: ${go_threads} threads, ${go_kib} KiB, ${go_ms} ms. As threads: ${os_threads}, ${os_kib} KiB, ${os_ms} ms. Goroutines compute no faster; they are cheap while they wait."
      zh: "协程：${go_threads} 个线程，${go_kib} KiB，${go_ms} 毫秒。线程：${os_threads} 个，${os_kib} KiB，${os_ms} 毫秒。协程并不算得更快，只是等待时很便宜。"
    try:
      - say: {en: "Use a pool of 20", zh: "用 20 个线程的池"}
        if: THREADS == 0
        set: {THREADS: 20}
