version: 1
title: Many readers or one writer
about: >-
  Readers share the lock. A writer waits for those who read, and makes those who come later wait: so
  it has its turn. With RECURSIVE=true a reader locks again while the writer waits; why is that a deadlock?
promise: {en: "Readers share a lock, until a writer knocks.", zh: "读者共享一把锁，直到写者到来。"}
stage: lock
level: medium
rank: 100
until: 60s
workloads:
  - image: "orrery/go-rwmutex:1"
knobs:
  EARLY: {default: 2, min: 1, max: 1000, about: How many readers come before the writer}
  LATE: {default: 2, min: 1, max: 1000, about: How many readers come while the writer waits}
  RECURSIVE: {default: false, about: Whether a reader takes the lock a second time}
invariants:
  - no-deadlock
  - no-panic
  - 'prints "early reader 1 reads version 1"'
  - 'prints "late reader 1 reads version 2"'
values:
  reading: 'count "early reader"'
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Many may hold this lock to read, or one to write. Readers come first, a writer after 20 ms, and more readers after 40 ms."
      zh: "这把锁可以由多个读者或一个写者持有。先来读者，20 毫秒后来写者，40 毫秒后又来读者。"
  - when: 'prints "early reader"'
    if: reading == EARLY
    look: lock config
    mark: {en: "readers in", zh: "读者进入"}
    say:
      - if: EARLY == 1
        en: "The early reader is in, and stays for 60 ms."
        zh: "早到的读者进去了，要停留 60 毫秒。"
      - en: "${EARLY} readers hold the lock at the same time. Each stays for 60 ms."
        zh: "${EARLY} 个读者同时持有锁，各自停留 60 毫秒。"
  - when: goroutine writer blocks on sync.RWMutex.Lock
    look: lock config
    mark: {en: "writer waits", zh: "写者等待"}
    say:
      en: "The writer needs the lock alone, so it waits until nobody reads."
      zh: "写者需要独占锁，所以要等到没有人在读。"
    ask: {en: "Another reader comes. May it join those who read?", zh: "又来了一个读者。它能加入吗？"}
    answers:
      - {en: "yes, readers share", zh: "能，读者共享"}
      - {en: "no, it waits", zh: "不能，要等待", if: queued}
  - when: goroutine late-* blocks on sync.RWMutex.RLock
    name: queued
    look: lock config
    mark: {en: "reader queues", zh: "读者排队"}
    say:
      en: "${who} queues behind the writer. Without that rule, a stream of readers could keep a writer out for ever."
      zh: "${who} 排在写者后面。没有这条规则，不断到来的读者会永远挡住写者。"
  - when: goroutine early-1 blocks on sync.RWMutex.RLock
    look: lock config
    mark: {en: "locks again", zh: "再次加锁"}
    say:
      en: "early-1 is in, and locks for reading once more. Like any newcomer, it has to queue behind the writer."
      zh: "early-1 已在里面，却再次加读锁。和所有新来的一样，它得排在写者后面。"
  - when: 'prints "writer writes"'
    look: lock config
    mark: {en: "written", zh: "已写入"}
    say:
      en: "The writer has had the lock alone. As it leaves, it lets in all who wait to read."
      zh: "写者独占了锁。它离开时，放进所有等待的读者。"
  - when: deadlock
    mark: {en: "deadlock", zh: "死锁"}
    say:
      en: "The writer waits for early-1, and early-1 for the writer. That is why a read lock must never be taken twice."
      zh: "写者在等 early-1，early-1 在等写者。所以读锁绝不能重复获取。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "all done", zh: "全部完成"}
    say:
      en: "Whoever came before the writer read version 1, and whoever came after it version 2."
      zh: "在写者之前来的读到版本 1，之后来的读到版本 2。"
    try:
      - say: {en: "Lock twice", zh: "加两次读锁"}
        set: {RECURSIVE: true}
