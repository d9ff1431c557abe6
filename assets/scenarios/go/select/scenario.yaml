version: 1
title: Listening to several channels at once
about: >-
  Main waits for whichever speaks first: news, mail or a timeout. If two are ready, select picks one
  with equal chance. Try other seeds and compare the order of the lines.
promise: {en: "Two channels are ready. Guess which one wins.", zh: "两个通道都已就绪。猜猜选中哪个。"}
stage: lanes
level: easy
rank: 50
until: 60s
workloads:
  - image: "orrery/go-select:1"
knobs:
  NEWS: {default: 3, min: 0, max: 1000, about: How many items of news there are}
  MAIL: {default: 2, min: 0, max: 1000, about: How many letters there are}
  TIMEOUT_MS: {default: 100, min: 1, max: 999, about: After how many milliseconds of silence main leaves}
invariants: [no-deadlock, no-panic, 'prints "nothing for ${TIMEOUT_MS}ms"']
values:
  heard: 'first "{}: 1"'
result:
  say: {en: "First heard: ${heard}", zh: "先收到：${heard}"}
story:
  - when: start
    look: goroutine main
    mark: {en: "start", zh: "开始"}
    say:
      en: "Main will start two sources, news and mail, and listen to both with one select."
      zh: "main 将启动两个消息源 news 和 mail，用一个 select 同时监听。"
  - when: goroutine main blocks on sleep
    mark: {en: "nothing yet", zh: "还没有消息"}
    say:
      en: "Nobody was sending, so a first select took its default case and did not wait. Now main is busy for 50 ms."
      zh: "当时没有人发送，所以第一个 select 走了 default，没有等待。接下来 main 要忙 50 毫秒。"
  - when: goroutine mail blocks on select
    if: NEWS > 0 and not heard
    name: both
    look: channel mail
    mark: {en: "both ready", zh: "都已就绪"}
    say:
      en: "Both sources wait with something to send. News has waited longer, and stands first in the select."
      zh: "两个消息源都在等待发送。news 等得更久，在 select 里也排在前面。"
    ask: {en: "Which will main hear first?", zh: "main 会先收到哪一个？"}
    answers:
      - {en: "news", if: heard == 'news'}
      - {en: "mail", if: heard == 'mail'}
  - when: 'prints ": 1"'
    look: goroutine main
    mark: {en: "select picks", zh: "select 选择"}
    say:
      - if: both
        en: "Main heard ${heard} first, by chance. Among ready cases select draws lots: neither order nor waiting time counts."
        zh: "main 先收到 ${heard}，纯属偶然。select 在就绪的分支中随机选择：与顺序和等待时间无关。"
      - en: "Only ${heard} had something to send, so select had no choice to make."
        zh: "只有 ${heard} 有消息要发，所以 select 无需选择。"
  - when: 'prints "nothing for"'
    look: channel quit
    mark: {en: "timeout", zh: "超时"}
    say:
      en: "Nobody spoke for ${TIMEOUT_MS} ms, so the third case won: a timer. Main closes quit, which tells all who listen at once."
      zh: "${TIMEOUT_MS} 毫秒内没有消息，第三个分支定时器胜出。main 关闭 quit，一次通知所有监听者。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "all left", zh: "全部退出"}
    say:
      en: "Both sources saw quit closed and left, and main with them."
      zh: "两个消息源都看到 quit 已关闭并退出，main 也随之返回。"
    try:
      - say: {en: "Draw lots 100 times", zh: "随机试 100 次"}
        if: both
        seeds: 100
