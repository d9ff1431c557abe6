version: 1
title: The dining philosophers
about: >-
  Five philosophers share five forks, and each needs two. Under the fifo policy all of them eat. Under
  the random policy a few seeds in a hundred end with a fork in every left hand, for ever: try
  a hundred to find one. Then choose a CURE and look again. With PAUSE_US=10 it happens at once.
promise: {en: "Find the dinner at which nobody eats, then cure it.", zh: "找出谁也吃不上的那一餐，再修好它。"}
stage: circle
level: medium
rank: 40
until: 60s
workloads:
  - image: "orrery/go-dining-philosophers:1"
knobs:
  PHILOSOPHERS: {default: 5, min: 2, max: 100, about: "How many sit at the table; with 3 it goes wrong more often"}
  MEALS: {default: 3, min: 0, max: 1000, about: How often each eats}
  PAUSE_US: {default: 0, min: 0, max: 1000, about: How many microseconds lie between one fork and the next}
  CURE:
    default: none
    one_of: [none, order, waiter]
    about: "order: the fork with the lower number first; waiter: all but one may try at a time"
invariants: [no-deadlock, no-panic, 'prints "all have dined"']
values:
  waiting: goroutines philosopher-* in sync.Mutex.Lock
result:
  say:
    - if: verdict == 'ok'
      en: "All have dined"
      zh: "所有人都吃完了"
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      - if: CURE == 'order'
        en: "${PHILOSOPHERS} philosophers need two forks each. Now each takes the fork with the lower number first, so the last one begins on the right."
        zh: "${PHILOSOPHERS} 位哲学家各需两把叉子。现在每人先拿编号小的那把，所以最后一位先拿右边的。"
      - if: CURE == 'waiter'
        en: "${PHILOSOPHERS} philosophers need two forks each. Now a waiter lets only ${PHILOSOPHERS - 1} of them reach for forks at a time."
        zh: "${PHILOSOPHERS} 位哲学家各需两把叉子。现在服务员一次只允许 ${PHILOSOPHERS - 1} 位去拿叉子。"
      - if: PAUSE_US > 0
        en: "${PHILOSOPHERS} philosophers share ${PHILOSOPHERS} forks. Each takes the left one, hesitates for ${PAUSE_US * 1us}, and takes the right one."
        zh: "${PHILOSOPHERS} 位哲学家共用 ${PHILOSOPHERS} 把叉子。每人先拿左边的，停 ${PAUSE_US * 1us}，再拿右边的。"
      - en: "${PHILOSOPHERS} philosophers share ${PHILOSOPHERS} forks. Each takes the left one, then the right one, eats, and puts both back."
        zh: "${PHILOSOPHERS} 位哲学家共用 ${PHILOSOPHERS} 把叉子。每人先拿左边的，再拿右边的，进餐，然后放回。"
    ask: {en: "Will all of them finish their meals?", zh: "所有人都能吃完吗？"}
    answers:
      - {en: "yes", zh: "能", if: verdict == 'ok'}
      - {en: "no, they get stuck", zh: "不能，会卡住", if: circle or verdict == 'deadlock'}
  - when: goroutine philosopher-* blocks on sync.Mutex.Lock
    mark: {en: "one waits", zh: "有人等待"}
    say:
      en: "${who} waits for a fork that a neighbour holds. That does no harm, as long as the neighbour gets to eat."
      zh: "${who} 在等邻座手里的叉子。只要邻座能吃上，这就没有问题。"
  - when: goroutine philosopher-* blocks on sync.Mutex.Lock
    if: waiting > PHILOSOPHERS / 2 and waiting < PHILOSOPHERS
    mark: {en: "most wait", zh: "多数在等"}
    say:
      en: "Now ${waiting} of ${PHILOSOPHERS} wait. Follow who waits for whom: each chain still ends at somebody who can go on."
      zh: "现在 ${PHILOSOPHERS} 位中有 ${waiting} 位在等。看看谁在等谁：每条链的尽头仍有人能继续。"
  - when: goroutine philosopher-* blocks on sync.Mutex.Lock
    if: waiting == PHILOSOPHERS
    name: circle
    mark: {en: "a circle", zh: "形成环"}
    say:
      en: "${who} closes the circle. Each holds the left fork and waits for the right one."
      zh: "${who} 使环闭合了。每人都拿着左边的叉子，等待右边的。"
  - when: 'prints "has dined"'
    if: MEALS > 0
    mark: {en: "first has dined", zh: "第一位吃完"}
    say:
      en: "The first has finished and leaves the table. With one seat empty, no circle can close."
      zh: "第一位吃完离开了。空出一个座位，环就无法闭合。"
  - when: deadlock
    mark: {en: "deadlock", zh: "死锁"}
    say:
      en: "Nobody can ever go on: a deadlock. Each did the same sensible thing, and that is what has to change."
      zh: "谁也无法继续：死锁。每个人都做了同样合理的事，而要改变的正是这一点。"
    try:
      - say: {en: "Number the forks", zh: "给叉子排序"}
        set: {CURE: order}
      - say: {en: "Call a waiter", zh: "请服务员"}
        set: {CURE: waiter}
  - when: end
    if: verdict == 'ok'
    mark: {en: "all have dined", zh: "全部吃完"}
    say:
      - if: MEALS == 0
        en: "With no meals to eat, nobody has touched a fork."
        zh: "不用进餐，所以没有人碰过叉子。"
      - if: CURE == 'order'
        en: "All have dined. Whoever holds a fork only ever waits for a higher one, so the waiting cannot go round."
        zh: "所有人都吃完了。拿着叉子的人只会等编号更大的，所以等待不会成环。"
      - if: CURE == 'waiter'
        en: "All have dined. A circle takes everybody, and the waiter always keeps one out of it."
        zh: "所有人都吃完了。成环需要所有人参与，而服务员总让一个人留在环外。"
      - en: "All have dined, by luck: there was no moment at which each held just the left fork."
        zh: "所有人都吃完了，但只是运气：没有出现每人都只拿着左边叉子的时刻。"
    try:
      - say: {en: "Let them hesitate", zh: "让他们停一下"}
        if: CURE == 'none' and PAUSE_US == 0
        set: {PAUSE_US: 10}
      - say: {en: "Try 100 schedules", zh: "试 100 种调度"}
        policy: random
        seeds: 100
