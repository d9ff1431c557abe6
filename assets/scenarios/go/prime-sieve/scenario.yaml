version: 1
title: The prime sieve
about: >-
  A goroutine counts upwards. Each prime that comes through adds a goroutine that drops its multiples.
  The chain of channels is the program: nothing is shared, and no schedule changes what it prints.
promise: {en: "Watch a chain of goroutines grow, a prime at a time.", zh: "看协程链随每个素数变长。"}
stage: lanes
level: medium
rank: 120
until: 10s
workloads:
  - image: "orrery/go-prime-sieve:1"
knobs:
  PRIMES: {default: 10, min: 1, max: 500, about: How many primes to find}
invariants: [no-deadlock, no-panic, 'prints "2"', 'prints "primes found: ${PRIMES}"']
values:
  prime: 'last "{}"'
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "One goroutine counts upwards from 2. Whatever gets through to main is a prime."
      zh: "一个协程从 2 开始往上数。能到达 main 的都是素数。"
  - when: 'prints "2"'
    if: PRIMES > 1
    look: channel numbers
    mark: {en: "first prime", zh: "第一个素数"}
    say:
      en: "2 has arrived. Main puts a new goroutine in front of itself, a filter that drops whatever 2 divides."
      zh: "2 到了。main 在自己前面放一个新协程：一个过滤器，丢掉能被 2 整除的数。"
  - when: 'prints "3"'
    if: PRIMES > 3
    mark: {en: "second filter", zh: "第二个过滤器"}
    say:
      en: "3 got past filter-2, and gets a filter of its own. Each number is handed down the chain from one to the next."
      zh: "3 通过了 filter-2，也得到自己的过滤器。每个数沿着链条逐个传递。"
    ask: {en: "Who will drop the 6?", zh: "谁会丢掉 6？"}
    answers:
      - {en: "filter-2", if: prime >= 7 or verdict == 'ok'}
      - {en: "filter-3"}
      - {en: "both", zh: "两个都会"}
  - when: 'prints "7"'
    mark: {en: "6 is dropped", zh: "6 被丢掉"}
    say:
      en: "6 ended at filter-2, so filter-3 never saw it. 7 has passed every filter: no smaller prime divides it."
      zh: "6 停在 filter-2，filter-3 根本没见到它。7 通过了所有过滤器：没有更小的素数能整除它。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "all found", zh: "全部找到"}
    say:
      en: "Primes found: ${PRIMES}. The goroutines share nothing but channels, so in whatever order they run, the primes are the same."
      zh: "找到 ${PRIMES} 个素数。协程之间只共享通道，所以无论以什么顺序运行，结果都相同。"
    try:
      - say: {en: "Shuffle the order", zh: "打乱顺序"}
        policy: random
