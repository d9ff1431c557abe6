version: 1
title: Two locks in opposite order
about: >-
  One goroutine locks alice then bob, the other bob then alice. Each holds what the other needs. Go's
  runtime notices that nobody can ever run again and says so.
promise: {en: "Two transfers, two locks each. Who gives way?", zh: "两笔转账，各要两把锁。谁会让步？"}
stage: circle
level: easy
rank: 30
until: 10s
workloads:
  - image: "orrery/go-deadlock:1"
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Two transfers run at once. One locks alice's account and then bob's; the other locks bob's and then alice's."
      zh: "两笔转账同时进行。一笔先锁 alice 的账户再锁 bob 的；另一笔顺序相反。"
  - when: goroutine *-to-* blocks on sync.Mutex.Lock
    mark: {en: "one waits", zh: "一个在等"}
    say:
      en: "Each holds its first lock. ${who} now waits for its second, which the other one holds."
      zh: "各自都持有第一把锁。${who} 正在等第二把，而它在对方手里。"
    ask:
      en: "The other wants its second lock, too. What happens?"
      zh: "对方也要拿第二把锁。会发生什么？"
    answers:
      - {en: "one gives way", zh: "一方让步"}
      - {en: "a timeout", zh: "超时"}
      - {en: "both wait for ever", zh: "永远互相等待", if: circle}
  - when: goroutine *-to-* blocks on sync.Mutex.Lock
    name: circle
    mark: {en: "a circle", zh: "形成环"}
    say:
      en: "${who} waits as well. Each has what the other needs, and neither lets go: a circle of waiting."
      zh: "${who} 也在等待。各自拿着对方需要的锁，谁也不放手：形成了等待的环。"
  - when: deadlock
    mark: {en: "deadlock", zh: "死锁"}
    say:
      en: "Go sees that nobody can ever run again, and ends the program. Had both locked alice first, no circle could have closed."
      zh: "Go 发现再也没有协程能运行，于是结束程序。如果两者都先锁 alice，环就无法闭合。"
