version: 1
title: A context for a tree of calls
about: >-
  A request asks a cache and a database, then builds a page. The first request runs into its deadline;
  in the second, the user leaves. With LISTENS=false and a slow database (DATABASE_MS=500) cancelling
  comes to nothing: a context asks, and a call must listen.
promise: {en: "Cancel once and see a whole tree of calls stop.", zh: "取消一次，整个调用树随之停止。"}
stage: calls
level: medium
rank: 80
until: 60s
workloads:
  - image: "orrery/go-context:1"
knobs:
  DEADLINE_MS: {default: 120, min: 1, max: 9000, about: How long a request may take in milliseconds}
  DATABASE_MS: {default: 80, min: 1, max: 9000, about: How long the database takes}
  LEAVES_MS: {default: 50, min: 1, max: 9000, about: When the user of the second request leaves}
  LISTENS: {default: true, about: Whether the database call listens to its context}
invariants:
  - no-deadlock
  - no-panic
  - 'prints "request 1 was over in time"'
  - 'prints "request 2 was over in time"'
values:
  cache_slow: 'count "the cache is slow"'
  database: 'first "database {} "'
  first_error: 'first "request 1 ends with: {}"'
  late: 'count "was late"'
result:
  value: late
  say: {en: "Late requests: ${late} of 2", zh: "2 个请求中 ${late} 个超时"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "A request has ${DEADLINE_MS} ms to ask a cache and a database, and then to build a page. Each call inherits the request's context."
      zh: "一个请求有 ${DEADLINE_MS} 毫秒来询问缓存和数据库，再生成页面。每个调用都继承请求的 context。"
  - when: goroutine database blocks
    look: goroutine database
    mark: {en: "calls begin", zh: "调用开始"}
    say:
      en: "The database needs ${DATABASE_MS} ms. Beside it, the cache needs 60 ms, but allows itself only 20: it is going to give up."
      zh: "数据库需要 ${DATABASE_MS} 毫秒。缓存需要 60 毫秒，却只给自己 20 毫秒：它将会放弃。"
    ask: {en: "Will the database get to finish?", zh: "数据库能做完吗？"}
    answers:
      - {en: "yes", zh: "能", if: database == 'is'}
      - {en: "no, it is cancelled", zh: "不能，会被取消", if: database == 'gives'}
  - when: 'prints "cache gives up"'
    mark: {en: "cache gives up", zh: "缓存放弃"}
    say:
      - if: cache_slow
        en: "The cache's own 20 ms are over. A context cancels only what is below it, never its parent or its siblings."
        zh: "缓存自己的 20 毫秒到了。context 只取消它下面的，不影响上层和同级。"
      - en: "The request's deadline came before the cache's own. The earlier one counts."
        zh: "请求的期限比缓存自己的先到。较早的期限生效。"
  - when: 'prints "database "'
    if: not first_error
    mark: {en: "database ends", zh: "数据库结束"}
    say:
      - if: database == 'gives'
        en: "The request's deadline has ended the database's context too, and the call gives up."
        zh: "请求的期限也结束了数据库的 context，调用随之放弃。"
      - if: now > DEADLINE_MS * 1ms
        en: "The database worked on for ${now - DEADLINE_MS * 1ms} past the deadline. It never looked at its context."
        zh: "期限过后数据库又工作了 ${now - DEADLINE_MS * 1ms}。它从未检查自己的 context。"
      - en: "The database has answered. ${DEADLINE_MS * 1ms - now} are left, and the page needs 60 ms."
        zh: "数据库回答了。还剩 ${DEADLINE_MS * 1ms - now}，而页面需要 60 毫秒。"
  - when: 'prints "request 1 ends"'
    name: second
    mark: {en: "request 2", zh: "第二个请求"}
    say:
      - if: first_error == 'context'
        en: "Request 1 ends with \"deadline exceeded\". A second one begins, whose user will leave after ${LEAVES_MS} ms."
        zh: "请求 1 以 deadline exceeded 结束。第二个请求开始，它的用户将在 ${LEAVES_MS} 毫秒后离开。"
      - en: "Request 1 got its page in time. A second one begins, whose user will leave after ${LEAVES_MS} ms."
        zh: "请求 1 按时得到了页面。第二个请求开始，它的用户将在 ${LEAVES_MS} 毫秒后离开。"
  - when: goroutine user ends
    name: left
    mark: {en: "user leaves", zh: "用户离开"}
    say:
      en: "The user leaves. One cancel at the top ends every context below it."
      zh: "用户离开了。在最上层取消一次，下面的每个 context 都随之结束。"
    ask: {en: "How soon is the request over?", zh: "请求多快结束？"}
    answers:
      - {en: "at once", zh: "立刻", if: verdict != 'running' and now == left}
      - {en: "when the database is done", zh: "等数据库做完", if: verdict != 'running'}
  - when: end
    if: verdict != 'limit'
    mark: {en: "over", zh: "结束"}
    say:
      - if: now > left
        en: "The database worked ${now - left} for a user who was gone. A context only asks: a call must listen."
        zh: "数据库为已离开的用户又工作了 ${now - left}。context 只是请求：调用必须去听。"
      - if: left
        en: "The request ended in the same instant. Nothing works for a user who is gone."
        zh: "请求在同一时刻结束。没有人为离开的用户继续工作。"
      - en: "The request was over after ${now - second}, before its user left."
        zh: "请求在 ${now - second} 后结束，那时用户还没有离开。"
    try:
      - say: {en: "Make a call deaf", zh: "让调用不听取消"}
        set: {LISTENS: false, DATABASE_MS: 500}
