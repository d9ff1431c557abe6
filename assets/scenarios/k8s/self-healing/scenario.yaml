version: 1
title: A node dies
about: >-
  A machine loses power. Nobody tells the cluster: it finds out because a lease is not renewed any
  more. How long until the node counts as lost, and how long until its pods run elsewhere?
promise: {en: "Pull a node's plug. How long until the cluster mends it?", zh: "拔掉节点的电源。集群多久才能修好？"}
stage: cluster
level: easy
rank: 2
until: 450s
topology:
  nodes: [{name: cp, cores: 2, memory: 4Gi}, {name: node-1, cores: 2, memory: 4Gi}, {name: node-2, cores: 2, memory: 4Gi}, {name: node-3, cores: 2, memory: 4Gi}]
kubernetes: {}
manifests:
  - |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: web, image: "orrery/web-app:1", resources: {requests: {cpu: 100m, memory: 32Mi}}}
faults:
  - {at: 20s, on: cp, run: kubectl get nodes --watch}
  - {at: 20s, on: cp, run: kubectl get pods -o wide --watch}
  - {at: 30s, kill: node-2}
  - {at: 420s, restart: node-2}
  - {at: 445s, on: cp, run: kubectl get pods -o wide}
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock]
values:
  stranded: pods web-* on node-2
  believed: pods web-* on node-2 in ready
  ready: pods web-* in ready
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Three nodes run three pods of web. Each node renews a lease every ten seconds: that is how the cluster knows that it lives."
      zh: "三个节点运行 web 的三个 Pod。每个节点每十秒续约一次：集群由此知道它还活着。"
  - when: node node-2 dies
    name: dies
    look: node-2
    mark: {en: "power off", zh: "断电"}
    say:
      - if: stranded
        en: "node-2 loses power, and its pod is gone with it. Nobody tells the cluster."
        zh: "node-2 断电，它的 Pod 随之消失。没有人通知集群。"
      - en: "node-2 loses power. Nobody tells the cluster."
        zh: "node-2 断电。没有人通知集群。"
    ask:
      - if: stranded
        en: "When will its pod run elsewhere?"
        zh: "它的 Pod 何时在别处运行？"
    answers:
      - {en: "at once", zh: "立刻", if: replaced - dies < 20s}
      - {en: "after 50 s", zh: "50 秒后", if: replaced - dies < 3m}
      - {en: "after 6 minutes", zh: "6 分钟后", if: replaced}
    truth: "${replaced - dies}"
  - when: at 60s
    look: node-2
    mark: {en: "believed Ready", zh: "仍被当作就绪"}
    say:
      en: "${now - dies} later the API server still calls node-2 Ready. It knows only that a lease is getting old."
      zh: "${now - dies} 过去了，API 服务器仍认为 node-2 是 Ready。它只知道租约有一阵没续了。"
  - when: 'prints "NotReady"'
    name: noticed
    look: node-2
    mark: {en: "NotReady", zh: "未就绪"}
    say:
      en: "After 50 s without a renewal, node-2 counts as lost. Yet nothing is replaced: it may be only the network, so the cluster waits."
      zh: "50 秒没有续约，node-2 被视为失联。但还不会替换任何 Pod：也许只是网络问题，所以集群继续等待。"
  - when: cluster changes
    if: noticed and stranded and ready - believed == 3
    name: replaced
    mark: {en: "new pod", zh: "新的 Pod"}
    say:
      en: "${now - noticed} later a new pod runs on a node that lives. The old one stays Terminating: only node-2 could confirm its end."
      zh: "又过了 ${now - noticed}，新的 Pod 在存活的节点上运行。旧的停在 Terminating：只有 node-2 能确认它已结束。"
  - when: at 425s
    if: stranded == 0
    look: node-2
    mark: {en: "power on", zh: "恢复供电"}
    say:
      - if: replaced
        en: "node-2 is back and has cleared its old pod away. It gets none in return: Kubernetes replaces pods, but never moves one that runs."
        zh: "node-2 回来了，清除了旧的 Pod。它不会分到新的：Kubernetes 会替换 Pod，但从不移动正在运行的。"
      - en: "node-2 is back. It had no pod of web, so none was replaced."
        zh: "node-2 回来了。它上面没有 web 的 Pod，所以无需替换。"
