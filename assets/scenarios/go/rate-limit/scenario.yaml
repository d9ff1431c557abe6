version: 1
title: A rate limit, with and without bursts
about: >-
  First a ticker lets one request through for each tick. Then a bucket of tokens, refilled at the same
  rate, lets a few through at once and the others at that rate.
promise: {en: "Let a burst through and still keep the rate.", zh: "放行突发请求，同时保持速率。"}
stage: lanes
level: medium
rank: 110
until: 100000s
workloads:
  - image: "orrery/go-rate-limit:1"
knobs:
  REQUESTS: {default: 5, min: 0, max: 1000, about: How many requests there are in each part}
  EVERY_MS: {default: 50, min: 1, max: 10000, about: How many milliseconds lie between two ticks}
  BURST: {default: 3, min: 1, max: 1000, about: How many tokens the bucket holds}
invariants: [no-deadlock, no-panic]
values:
  steady: 'count "steady request"'
  steady_took: 'last "steady request * after {}"'
  bursty: 'count "bursty request"'
  bursty_took: 'last "bursty request * after {}"'
  at_once: 'count "bursty request * after 0s"'
result:
  value: bursty_took
  say: {en: "With the bucket: ${bursty_took}", zh: "用令牌桶：${bursty_took}"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Main may serve one request every ${EVERY_MS} ms. It serves ${REQUESTS} with a ticker, and then as many with a bucket of tokens."
      zh: "main 每 ${EVERY_MS} 毫秒可以处理一个请求。它先用 ticker 处理 ${REQUESTS} 个，再用令牌桶处理同样多。"
  - when: goroutine main blocks on chan receive
    look: channel ticker
    mark: {en: "the ticker", zh: "等待 ticker"}
    say:
      en: "Main waits for a tick, even for its first request. To receive from the ticker is the whole limiter."
      zh: "即使是第一个请求，main 也要等一个 tick。从 ticker 接收，就是整个限流器。"
  - when: 'prints "steady request"'
    if: steady == REQUESTS - 1
    mark: {en: "evenly spaced", zh: "间隔均匀"}
    say:
      en: "One request for each tick. Next comes the bucket: a full channel with room for ${BURST}, which gets a token at each tick."
      zh: "每个 tick 一个请求。接下来是令牌桶：一个装满的、容量为 ${BURST} 的通道，每个 tick 补一个令牌。"
    ask:
      en: "How many of ${REQUESTS} will pass it without waiting?"
      zh: "${REQUESTS} 个请求中有多少不用等待？"
    answers:
      - {en: "none", zh: "没有"}
      - {en: "some", zh: "一部分", if: burst and at_once < REQUESTS}
      - {en: "all", zh: "全部", if: at_once == REQUESTS}
    truth: "${at_once}"
  - when: 'prints "bursty request"'
    if: bursty == BURST
    name: burst
    look: channel bucket
    mark: {en: "a burst", zh: "突发"}
    say:
      en: "${at_once} passed at once, with what the bucket had saved up. Now it is empty, and the ticks set the pace again."
      zh: "${at_once} 个请求用桶里存的令牌立刻通过。现在桶空了，节奏又由 tick 决定。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "all served", zh: "全部处理"}
    say:
      - en: "The ticker took ${steady_took}, the bucket ${bursty_took}. In the long run their rate is the same: a bucket only saves up unused turns."
        zh: "ticker 用了 ${steady_took}，令牌桶用了 ${bursty_took}。长期来看速率相同：桶只是存下没用掉的机会。"
      - en: "There was no request to serve."
        zh: "没有需要处理的请求。"
    try:
      - say: {en: "Send 20 requests", zh: "发送 20 个请求"}
        if: REQUESTS < 20
        set: {REQUESTS: 20}
