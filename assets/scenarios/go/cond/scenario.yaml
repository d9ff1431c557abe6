version: 1
title: A bounded queue with two conditions
about: >-
  Producers wait while the queue is full and consumers while it is empty. Set LOOP to false: who was
  woken finds that another was faster. Or set CONDITIONS and CAPACITY to 1: a signal wakes somebody of
  the wrong side, and all sleep.
promise: {en: "See why Wait belongs in a loop.", zh: "看 Wait 为什么要放在循环里。"}
stage: lock
level: hard
rank: 130
until: 60s
workloads:
  - image: "orrery/go-cond:1"
knobs:
  PRODUCERS: {default: 2, min: 1, max: 100, about: How many goroutines put items}
  CONSUMERS: {default: 2, min: 1, max: 100, about: How many goroutines take items}
  ITEMS: {default: 10, min: 0, max: 1000, about: How many items there are}
  CAPACITY: {default: 2, min: 1, max: 1000, about: How many items the queue holds}
  LOOP: {default: true, about: Whether who was woken checks again}
  CONDITIONS: {default: 2, min: 1, max: 2, about: "1: producers and consumers wait for the same condition"}
invariants: [no-deadlock, no-panic, 'prints "items taken: ${ITEMS}"']
values:
  taken: 'last "items taken: {}"'
result:
  say: {en: "Items taken: ${taken}", zh: "取走了 ${taken} 项"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      - if: not LOOP
        en: "Producers and consumers share a queue with room for ${CAPACITY}. Whoever is woken now goes ahead without looking at it again."
        zh: "生产者和消费者共用容量为 ${CAPACITY} 的队列。现在被唤醒的人不再检查，直接继续。"
      - if: CONDITIONS == 1
        en: "Producers and consumers share a queue with room for ${CAPACITY}. Now both sides wait on one condition, and a signal wakes only one of them."
        zh: "生产者和消费者共用容量为 ${CAPACITY} 的队列。现在双方等待同一个条件，而一次信号只唤醒一个。"
      - en: "Producers wait while a queue with room for ${CAPACITY} is full, consumers while it is empty. Whoever is woken looks at it again first."
        zh: "队列容量为 ${CAPACITY}：满时生产者等待，空时消费者等待。被唤醒的人会先再检查一次。"
    ask: {en: "How will it end?", zh: "结果会怎样？"}
    answers:
      - {en: "all is taken", zh: "全部取走", if: verdict == 'ok'}
      - {en: "a crash", zh: "程序出错", if: verdict == 'panic'}
      - {en: "all sleep", zh: "全部睡着", if: verdict == 'deadlock'}
  - when: goroutine consumer-* blocks on sync.Cond.Wait
    look: lock queue
    mark: {en: "queue empty", zh: "队列为空"}
    say:
      en: "${who} finds the queue empty. Wait gives up the lock and parks in one go, so no signal can slip in between."
      zh: "${who} 发现队列是空的。Wait 把解锁和挂起一次完成，因此不会漏掉中间的信号。"
  - when: goroutine producer-* blocks on sync.Cond.Wait
    look: lock queue
    mark: {en: "queue full", zh: "队列已满"}
    say:
      en: "${who} finds the queue full and waits. A signal will only wake it: it must then get the lock again, and another may be faster."
      zh: "${who} 发现队列满了，开始等待。信号只会唤醒它：它还得重新拿锁，而别人可能更快。"
  - when: goroutine consumer-* blocks on sleep
    look: lock queue
    mark: {en: "one taken", zh: "取走一项"}
    say:
      en: "${who} has taken an item and signalled that there is room. It works on it outside the lock."
      zh: "${who} 取走一项，并发出有空位的信号。它在锁外处理这一项。"
  - when: 'prints "all items are in the queue"'
    mark: {en: "all put", zh: "全部放入"}
    say:
      en: "The producers are done. Main will close the queue and broadcast: every consumer must hear of that, not only one."
      zh: "生产者都完成了。main 将关闭队列并广播：每个消费者都必须知道，而不只是一个。"
  - when: end
    mark: {en: "the end", zh: "结束"}
    say:
      - if: verdict == 'panic'
        en: "A goroutine was woken, but when it had the lock, what it had waited for was not so. It went ahead and crashed. Wait belongs in a loop."
        zh: "一个协程被唤醒，但拿到锁时，它等的条件并不成立。它直接继续，于是出错。Wait 要放在循环里。"
      - if: verdict == 'deadlock'
        en: "A signal woke somebody of the wrong side, who went back to sleep. Now all sleep, and nobody is left to signal."
        zh: "信号唤醒了错误的一方，它又睡了回去。现在全都睡着，没有人再发信号。"
      - if: verdict == 'ok' and LOOP and CONDITIONS == 2
        en: "Each item was taken once. A signal only says \"look again\", and everybody did."
        zh: "每一项都恰好被取走一次。信号只表示“再看一下”，而每个人都照做了。"
      - if: verdict == 'ok'
        en: "Each item was taken once, this time. That says nothing about other schedules."
        zh: "这一次每一项都恰好被取走一次。但这不代表别的调度也是如此。"
    try:
      - say: {en: "Do not look again", zh: "不再检查"}
        if: LOOP and CONDITIONS == 2
        set: {LOOP: false}
      - say: {en: "Use one condition", zh: "只用一个条件"}
        if: CONDITIONS == 2
        set: {LOOP: true, CONDITIONS: 1, CAPACITY: 1}
      - say: {en: "Try 100 schedules", zh: "试 100 种调度"}
        if: not LOOP or CONDITIONS == 1
        policy: random
        seeds: 100
