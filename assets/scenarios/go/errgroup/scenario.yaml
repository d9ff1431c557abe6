version: 1
title: The first error cancels the rest
about: >-
  Six pages are fetched, three at a time. One is missing. The group keeps the first error and cancels
  the context, so that no further work is done for a result that nobody will use.
promise: {en: "One page fails. See what becomes of the others.", zh: "一个页面失败，看其余的会怎样。"}
stage: lanes
level: medium
rank: 90
until: 60s
workloads:
  - image: "orrery/go-errgroup:1"
knobs:
  PAGES: {default: 6, min: 0, max: 100, about: How many pages to fetch}
  LIMIT: {default: 3, min: 1, max: 100, about: How many at a time}
  MISSING: {default: 2, min: 0, max: 100, about: "Which page is missing; 0: none"}
invariants: [no-deadlock, no-panic, 'prints "pages over: ${PAGES}"']
values:
  fetched: 'count "is fetched"'
  gave_up: 'count "gives up"'
  quitter: 'last "page {} gives up"'
result:
  value: fetched
  say: {en: "Pages fetched: ${fetched} of ${PAGES}", zh: "${PAGES} 个页面抓取了 ${fetched} 个"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Main hands its pages to an errgroup: ${PAGES} in all, at most ${LIMIT} at a time. They share one context."
      zh: "main 把页面交给 errgroup：共 ${PAGES} 个，同时最多 ${LIMIT} 个。它们共享一个 context。"
    ask:
      - if: MISSING == 0 and PAGES == 6
        en: "Page 1 takes 40 ms, each next 20 more. How long for all?"
        zh: "页面 1 要 40 毫秒，之后每个多 20。总共要多久？"
    answers:
      - {en: "140 ms", if: verdict == 'ok' and now == 140ms}
      - {en: "in between", zh: "两者之间", if: verdict == 'ok' and now < 540ms}
      - {en: "540 ms", if: verdict == 'ok'}
    truth: "${now}"
  - when: goroutine main blocks on chan send
    look: goroutine main
    mark: {en: "at the limit", zh: "达到上限"}
    say:
      en: "The limit is reached, and main waits with the next page. The limit is a channel with room for ${LIMIT}."
      zh: "达到上限，main 拿着下一个页面等待。这个上限就是容量为 ${LIMIT} 的通道。"
  - when: 'prints "page 1 is fetched"'
    mark: {en: "first page", zh: "第一个页面"}
    say:
      en: "Page 1 is fetched, and its place is free for another."
      zh: "页面 1 抓取完成，它的位置空了出来。"
  - when: 'prints "is missing"'
    name: failed
    mark: {en: "first error", zh: "第一个错误"}
    say:
      en: "Page ${MISSING} does not exist. Its goroutine returns the group's first error."
      zh: "页面 ${MISSING} 不存在。它的协程返回了这一组的第一个错误。"
    ask:
      - if: MISSING < PAGES
        en: "What becomes of the pages after it?"
        zh: "它后面的页面会怎样？"
    answers:
      - {en: "they are fetched", zh: "照常抓取"}
      - {en: "they give up", zh: "放弃", if: gave_up}
  - when: 'prints "gives up"'
    mark: {en: "others give up", zh: "其余放弃"}
    say:
      en: "The group has cancelled the context. Page ${quitter} listens to it and gives up; its own error comes too late to count."
      zh: "errgroup 取消了 context。页面 ${quitter} 收到后放弃；它自己的错误来得晚，不再计入。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "Wait returns", zh: "Wait 返回"}
    say:
      - if: failed
        en: "Wait returns the first error, once all have ended. Fetched: ${fetched}. Given up: ${gave_up}."
        zh: "全部结束后，Wait 返回第一个错误。抓取了 ${fetched} 个，放弃了 ${gave_up} 个。"
      - en: "No page was missing, so none gave up. Wait returns without an error after ${now}."
        zh: "没有页面缺失，也就没有人放弃。Wait 在 ${now} 后返回，没有错误。"
    try:
      - say: {en: "Let all pages exist", zh: "让所有页面都存在"}
        if: failed
        set: {MISSING: 0}
