version: 1
title: A deadline that propagates, and a storm of retries
about: >-
  Customers ask a shop, the shop asks its stock, the stock asks a database that can only do ten orders
  a second while twenty come in. Each of the three retries what was refused, up to three times: one
  order becomes up to twenty-seven. Then see what a throttle on retries does.
promise: {en: "See one order turn into a storm of retries.", zh: "看一个订单如何变成重试风暴。"}
stage: calls
level: medium
rank: 3
until: 6s
topology:
  nodes: [{name: customers}, {name: shop}, {name: stock}, {name: database}]
  links:
    - {between: [customers, shop], latency: 2ms}
    - {between: [shop, stock], latency: 2ms}
    - {between: [stock, database], latency: 2ms}
workloads:
  - {on: database, image: "orrery/shop-service:1", env: {WORK_MS: "100", QUEUE: "2"}}
  - {on: stock, image: "orrery/shop-service:1", env: {WORK_MS: "1", NEXT: "database:50051"}}
  - {on: shop, image: "orrery/shop-service:1", env: {WORK_MS: "1", NEXT: "stock:50051"}}
  - {on: customers, image: "orrery/shop-load:1"}
knobs:
  RATE: {default: 20, min: 1, max: 200, about: How many orders come in a second}
  SECONDS: {default: 2, min: 1, max: 20, about: For how long}
  DEADLINE_MS: {default: 400, min: 1, max: 10000, about: "How long a customer waits, in milliseconds"}
  RETRIES: {default: 3, min: 1, max: 5, about: "How often each service tries a call, the first time included"}
  THROTTLE: {default: false, about: Whether services stop retrying while most of their calls fail}
invariants: [no-panic, no-deadlock]
values:
  orders: 'last "of {} orders"'
  in_time: 'last "orders {} were answered"'
  refused: 'last "database: * refused {}"'
  late: 'last "too late {}"'
result:
  value: in_time
  say: {en: "${in_time} of ${orders} orders in time", zh: "${orders} 个订单中 ${in_time} 个按时完成"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "An order goes from customer to shop, stock and database. Its deadline of ${DEADLINE_MS} ms travels along: each passes on what is left."
      zh: "订单从顾客经商店、库存到数据库。${DEADLINE_MS} 毫秒的期限随之传递：每一层传下剩余的时间。"
  - when: at 300ms
    if: DEADLINE_MS > 20
    look: database
    mark: {en: "orders come", zh: "订单到来"}
    say:
      - if: RETRIES == 1
        en: "The database can do 10 orders a second, and gets ${RATE}. Two may wait; more are refused, and nobody tries again."
        zh: "数据库每秒能处理 10 个订单，而到来的是 ${RATE} 个。两个可以排队；再多就被拒绝，且没有人重试。"
      - if: THROTTLE
        en: "The database can do 10 orders a second, and gets ${RATE}. A refused call is tried again, but no longer by a caller whose calls mostly fail."
        zh: "数据库每秒能处理 10 个订单，而到来的是 ${RATE} 个。被拒绝的调用会重试，但大多失败的调用者不再重试。"
      - en: "The database can do 10 orders a second, and gets ${RATE}. Two may wait; more are refused. Each caller on the way tries up to ${RETRIES} times."
        zh: "数据库每秒能处理 10 个订单，而到来的是 ${RATE} 个。两个可以排队；再多就被拒绝。沿途每一层最多尝试 ${RETRIES} 次。"
    ask:
      en: "How many calls will it refuse in the first second?"
      zh: "第一秒里它会拒绝多少次调用？"
    answers:
      - {en: "up to 15", zh: "不超过 15", if: counted and refused <= 15}
      - {en: "16 to 50", zh: "16 到 50", if: counted and refused <= 50}
      - {en: "more than 50", zh: "超过 50", if: counted and refused > 50}
    truth: "${refused}"
  - when: 'prints "database: served"'
    name: counted
    look: database
    mark: {en: "first second", zh: "第一秒"}
    say:
      - if: refused == 0
        en: "The database has refused nothing so far, so there was nothing to try again."
        zh: "数据库至今没有拒绝任何调用，也就无需重试。"
      - if: THROTTLE and RETRIES > 1
        en: "Refused so far: ${refused}. Each failure costs its caller a token, and one who is short of tokens stops retrying."
        zh: "至今拒绝了 ${refused} 次。每次失败都消耗调用者一个令牌，令牌不足就停止重试。"
      - if: RETRIES > 1
        en: "${refused} refusals, from no more than ${RATE} orders. Retries multiply: stock, shop and customer each try ${RETRIES} times, up to ${RETRIES * RETRIES * RETRIES} calls for one order."
        zh: "最多 ${RATE} 个订单，却被拒绝 ${refused} 次。重试会相乘：库存、商店、顾客各试 ${RETRIES} 次，一个订单最多 ${RETRIES * RETRIES * RETRIES} 次调用。"
      - en: "Refused so far: ${refused}. Each of those customers heard ResourceExhausted at once."
        zh: "至今拒绝了 ${refused} 次。这些顾客都立刻收到了 ResourceExhausted。"
  - when: at 1500ms
    if: late > 0
    mark: {en: "deadlines pass", zh: "期限已过"}
    say:
      en: "Orders run out of time. When a deadline passes, every call below it is cancelled too; only what the database has begun is done in vain."
      zh: "有的订单超时了。期限一过，它下面的每个调用也被取消；只有数据库已开始的工作白做了。"
  - when: 'prints "were answered in time"'
    name: over
    mark: {en: "the count", zh: "结果"}
    say:
      - if: in_time == orders
        en: "All ${orders} orders were answered in time."
        zh: "${orders} 个订单全部按时完成。"
      - if: not refused
        en: "${in_time} of ${orders} orders were answered in time. The database alone needs 100 ms for each, and the deadline is ${DEADLINE_MS} ms."
        zh: "${orders} 个订单中 ${in_time} 个按时完成。仅数据库就要 100 毫秒，而期限是 ${DEADLINE_MS} 毫秒。"
      - if: THROTTLE or RETRIES == 1
        en: "${in_time} of ${orders} orders were answered in time. An early no leaves the database to the orders that can still make it."
        zh: "${orders} 个订单中 ${in_time} 个按时完成。尽早拒绝，数据库就能留给还来得及的订单。"
      - en: "${in_time} of ${orders} orders were answered in time. Retries make no database faster: they fill its queue with orders that have little time left."
        zh: "${orders} 个订单中 ${in_time} 个按时完成。重试不会让数据库变快：只会让队列塞满时间所剩无几的订单。"
    try:
      - say: {en: "Throttle the retries", zh: "限制重试"}
        if: RETRIES > 1
        set: {THROTTLE: true}
      - say: {en: "Never retry", zh: "从不重试"}
        set: {RETRIES: 1}
  - when: end
    if: not over
    mark: {en: "time is up", zh: "时间到"}
    say:
      en: "The run ends after ${now}, before the last order does."
      zh: "运行在 ${now} 后结束，最后的订单还没有完成。"
