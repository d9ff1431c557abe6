version: 1
title: A pipeline that can be cancelled
about: >-
  Numbers are squared by several goroutines and merged into one channel. Main takes a few and cancels
  the rest. With CANCEL=false it does not: the stages wait for ever, and Go reports a deadlock.
promise: {en: "Leave a pipeline early and see who is left behind.", zh: "提前离开流水线，看谁被留下。"}
stage: lanes
level: medium
rank: 70
until: 60s
workloads:
  - image: "orrery/go-pipeline:1"
knobs:
  COUNT: {default: 9, min: 0, max: 1000, about: How many numbers go in}
  WORKERS: {default: 3, min: 1, max: 100, about: How many goroutines square}
  TAKE: {default: 3, min: 0, max: 1000, about: How many squares main takes}
  CANCEL: {default: true, about: Whether main tells the stages to stop}
invariants: [no-deadlock, no-panic, 'prints "all stages stopped"']
values:
  taken: 'last "took {} of"'
result:
  say:
    - if: verdict == 'ok'
      en: "All stages stopped"
      zh: "所有阶段都已停止"
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Three stages, joined by channels: one counts to ${COUNT}, the next squares, ${WORKERS} at a time, and the last merges. Main wants ${TAKE} of the squares."
      zh: "通道连接三个阶段：一个数到 ${COUNT}，一个求平方（同时 ${WORKERS} 个），最后合并。main 需要其中 ${TAKE} 个。"
  - when: goroutine square-* blocks on sleep
    look: channel numbers
    mark: {en: "fan-out", zh: "扇出"}
    say:
      en: "${who} has taken a number and works on it for 20 ms. All who square share one channel: a number goes to whoever is free."
      zh: "${who} 取到一个数，要算 20 毫秒。求平方者共用一个通道：谁空闲，数字就给谁。"
  - when: goroutine merge-* blocks on select
    look: channel merged
    mark: {en: "fan-in", zh: "扇入"}
    say:
      en: "All squares go into one channel. ${who} has one ready, and must wait until main takes it."
      zh: "所有平方数汇入同一个通道。${who} 手里有一个，必须等 main 来取。"
  - when: 'prints "took"'
    look: channel done
    mark: {en: "main has enough", zh: "main 拿够了"}
    say:
      - if: CANCEL
        en: "Main has taken ${taken} of ${COUNT} and receives no more. It closes the channel done."
        zh: "main 取了 ${COUNT} 个中的 ${taken} 个，不再接收。它关闭通道 done。"
      - en: "Main has taken ${taken} of ${COUNT} and receives no more. It tells nobody."
        zh: "main 取了 ${COUNT} 个中的 ${taken} 个，不再接收。它没有通知任何人。"
    ask: {en: "What becomes of the stages?", zh: "各个阶段会怎样？"}
    answers:
      - {en: "all stop", zh: "全部停止", if: verdict == 'ok'}
      - {en: "some wait for ever", zh: "有的永远等待", if: verdict == 'deadlock'}
  - when: deadlock
    mark: {en: "stuck", zh: "卡住"}
    say:
      en: "What is left of the pipeline waits to send squares that nobody takes. Here Go reports a deadlock; in a server they would leak in silence."
      zh: "流水线剩下的部分等着发送没有人要的值。这里 Go 报告死锁；在服务器里它们会无声地泄漏。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "all stopped", zh: "全部停止"}
    say:
      - if: taken == COUNT
        en: "Main took all there was, so each stage ran dry and stopped by itself."
        zh: "main 取走了全部，所以每个阶段没有输入后就自行停止了。"
      - en: "No goroutine is left behind: each send is a select that also listens to done."
        zh: "没有协程被遗留：每次发送都是同时监听 done 的 select。"
    try:
      - say: {en: "Tell nobody", zh: "不通知任何人"}
        set: {CANCEL: false}
