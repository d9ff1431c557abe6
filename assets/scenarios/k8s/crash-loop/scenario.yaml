version: 1
title: CrashLoopBackOff
about: >-
  A container exits two seconds after each start. The kubelet starts it again, but waits longer each
  time: 10 s, 20 s, 40 s and so on, up to five minutes. Then somebody repairs the Deployment.
promise: {en: "A pod keeps crashing. How patient is its node?", zh: "Pod 不断退出。节点会等多久？"}
stage: cluster
level: easy
rank: 250
until: 260s
topology:
  nodes: [{name: cp, cores: 2, memory: 4Gi}, {name: node-1, cores: 2, memory: 4Gi}]
kubernetes: {addons: []}
manifests:
  - |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: "orrery/web-app:1"
            env: [{name: CRASH_AFTER_MS, value: "${CRASH_AFTER_MS}"}]
knobs:
  CRASH_AFTER_MS: {default: 2000, min: 1, max: 1000000, about: "How long the container lives, in milliseconds"}
faults:
  - {at: 5s, on: cp, run: kubectl get pods --watch}
  - {at: 200s, on: cp, run: kubectl logs deployment/web --previous}
  - at: 210s
    on: cp
    run: >-
      kubectl patch deployment web --patch
      '{"spec": {"template": {"spec": {"containers": [{"name": "web", "env": [{"name": "CRASH_AFTER_MS", "value": "0"}]}]}}}}'
  - {at: 250s, on: cp, run: kubectl get events --field-selector reason=BackOff}
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock, 'prints "deployment.apps/web patched"']
values:
  restarts: 'most "web-* 1/1 Running {}"'
  ready: pods web-* in ready
  all: pods web-*
  crashes: 'count "fatal: cannot"'
story:
  - when: start
    look: node-1
    mark: {en: "start", zh: "开始"}
    say:
      en: "One pod, whose program cannot reach its database. It exits ${CRASH_AFTER_MS * 1ms} after each start."
      zh: "一个 Pod，它的程序连不上数据库。每次启动 ${CRASH_AFTER_MS * 1ms} 后它就退出。"
  - when: 'prints "fatal: cannot"'
    if: now < 200s
    mark: {en: "first crash", zh: "第一次退出"}
    say:
      en: "The program has exited. The kubelet starts it again in the same pod, this first time without a pause."
      zh: "程序退出了。kubelet 在同一个 Pod 里重新启动它，第一次不用等待。"
  - when: 'prints "fatal: cannot"'
    if: crashes == 2 and now < 200s
    mark: {en: "back-off", zh: "退避"}
    say:
      en: "It has exited again, and now the kubelet waits 10 s. CrashLoopBackOff is the name of that waiting, not of the error."
      zh: "它又退出了，这次 kubelet 要等 10 秒。CrashLoopBackOff 是这种等待的名字，而不是错误本身。"
  - when: 'prints "fatal: cannot"'
    if: crashes == 4 and now < 150s
    name: fourth
    mark: {en: "fourth crash", zh: "第四次退出"}
    say:
      en: "The fourth crash. The last two pauses were 10 s and 20 s."
      zh: "第四次退出。前两次等待分别是 10 秒和 20 秒。"
    ask:
      - if: CRASH_AFTER_MS >= 1000
        en: "How long will this one be?"
        zh: "这一次要等多久？"
    answers:
      - {en: "20 s", if: again - fourth < 25s}
      - {en: "30 s", if: again - fourth < 35s}
      - {en: "40 s", if: again}
  - when: 'prints "Running"'
    if: restarts == 4 and now > fourth
    name: again
    mark: {en: "next try", zh: "再次尝试"}
    say:
      en: "It runs again after ${now - fourth}. The pause doubles each time, up to five minutes, so that a broken program does not wear out its node."
      zh: "${now - fourth} 后它再次运行。等待每次翻倍，最长五分钟，以免出错的程序拖累节点。"
  - when: 'prints "deployment.apps/web patched"'
    name: patched
    mark: {en: "repaired", zh: "已修复"}
    say: {en: "Somebody repairs the Deployment.", zh: "有人修复了 Deployment。"}
    ask:
      - if: ready == 0
        en: "Must the repaired program wait for the pause to end?"
        zh: "修好的程序也要等这次退避结束吗？"
    answers:
      - {en: "yes", zh: "要", if: runs - patched >= 10s}
      - {en: "no", zh: "不用", if: runs}
  - when: cluster changes
    if: now > patched + 500ms and ready == 1 and all == 1
    name: runs
    mark: {en: "new pod", zh: "新的 Pod"}
    say:
      en: "A changed Deployment makes a new pod, which has no crashes to its name. It runs at once, and the old one is gone."
      zh: "Deployment 一改，就会产生新的 Pod，它没有出错的记录。它立刻运行，旧的已经消失。"
