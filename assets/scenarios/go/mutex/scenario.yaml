version: 1
title: Many goroutines, one counter
about: >-
  Each goroutine adds one to a shared counter under a mutex. Set LOCKED to false and the policy to
  random, try some seeds, and find a schedule where an update is lost.
promise: {en: "Take the lock away and watch an update get lost.", zh: "拿掉锁，看一次更新如何丢失。"}
stage: variable
level: easy
rank: 1
until: 10s
workloads:
  - image: "orrery/go-mutex:1"
knobs:
  GOROUTINES: {default: 10, min: 1, max: 1000, about: How many goroutines add one}
  LOCKED: {default: true, about: Whether each takes the mutex first}
invariants: [no-deadlock, no-panic, 'prints "Counter: ${GOROUTINES}"']
values:
  counter: variable counter
  total: 'last "Counter: {}"'
result:
  value: total
  say:
    - if: total < GOROUTINES
      en: "Counter: ${total}, not ${GOROUTINES}"
      zh: "计数器：${total}，而不是 ${GOROUTINES}"
    - en: "Counter: ${total}"
      zh: "计数器：${total}"
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      - if: GOROUTINES == 1
        en: "A single goroutine will read the counter, add one and write it back."
        zh: "只有一个协程：它读取计数器，加一，再写回。"
      - if: LOCKED
        en: "${GOROUTINES} goroutines share one counter. Each takes a lock, reads the counter, writes it back with one more, and lets go."
        zh: "${GOROUTINES} 个协程共享一个计数器。每个都先加锁，读取计数器，加一后写回，再解锁。"
      - en: "${GOROUTINES} goroutines share one counter, without a lock. Each reads it, and then writes it back with one more."
        zh: "${GOROUTINES} 个协程共享一个计数器，没有锁。每个都先读取它，再加一写回。"
    ask: {en: "What will the counter be at the end?", zh: "最后计数器会是多少？"}
    answers:
      - {en: "exactly ${GOROUTINES}", zh: "正好 ${GOROUTINES}", if: total == GOROUTINES}
      - {en: "less", zh: "更少", if: total < GOROUTINES}
      - {en: "more", zh: "更多"}
    truth: "${total}"
  - when: goroutine adder-* blocks on sync.Mutex.Lock
    look: lock mutex
    mark: {en: "one waits", zh: "有人等锁"}
    say:
      en: "${who} finds the lock taken and waits. So it cannot read a value that is about to change."
      zh: "${who} 发现锁被占用，只好等待。这样它就不会读到即将改变的值。"
  - when: goroutine adder-* ends
    mark: {en: "first write", zh: "第一次写入"}
    say:
      - if: LOCKED
        en: "${who} read 0 and wrote ${counter}. It held the lock all the while: nobody could read in between."
        zh: "${who} 读到 0，写入 ${counter}。它一直持有锁：没有人能在中间读取。"
      - en: "${who} read 0 and wrote ${counter}. Those are two steps, and nothing keeps others out between them."
        zh: "${who} 读到 0，写入 ${counter}。这是两个步骤，没有什么能阻止别人插在中间。"
  - when: goroutine adder-* ends
    if: LOCKED and counter == 4 and GOROUTINES > 4
    mark: {en: "in turns", zh: "依次进行"}
    say:
      en: "${who} read ${counter - 1} and wrote ${counter}. Each begins with what the one before has left."
      zh: "${who} 读到 ${counter - 1}，写入 ${counter}。每个协程都从前一个留下的值开始。"
  - when: update of counter is lost
    mark: {en: "update lost", zh: "更新丢失"}
    say:
      en: "${other} and ${who} both read ${counter - 1}, and both wrote ${counter}. The late write wipes out all that was added in between: that is how an update is lost."
      zh: "${other} 和 ${who} 都读到 ${counter - 1}，又都写入 ${counter}。后写的覆盖了其间加上的一切：更新就是这样丢失的。"
  - when: end
    mark: {en: "the total", zh: "总数"}
    say:
      - if: total < GOROUTINES
        en: "The counter is ${total}, not ${GOROUTINES}. Nothing crashed and nothing warned: whoever wrote late wiped out the work of others."
        zh: "计数器是 ${total}，而不是 ${GOROUTINES}。没有报错，也没有警告：后写的人覆盖了别人的结果。"
      - if: LOCKED
        en: "The counter is ${total}. With the lock it always is, in whatever order the goroutines run."
        zh: "计数器是 ${total}。有了锁，无论协程以什么顺序运行都是如此。"
      - if: GOROUTINES == 1
        en: "The counter is ${total}. One goroutine alone needs no lock."
        zh: "计数器是 ${total}。只有一个协程时不需要锁。"
      - en: "The counter is ${total}, by luck: in this schedule nobody came between another's read and write."
        zh: "计数器是 ${total}，但只是运气：在这次调度里，没有人插在别人的读和写之间。"
    try:
      - say: {en: "Take the lock away", zh: "拿掉锁"}
        if: LOCKED
        set: {LOCKED: false}
        policy: random
        seed: 7
      - say: {en: "Shuffle the order", zh: "打乱顺序"}
        if: not LOCKED and total == GOROUTINES
        policy: random
        seed: 7
      - say: {en: "Try 100 schedules", zh: "试 100 种调度"}
        policy: random
        seeds: 100
