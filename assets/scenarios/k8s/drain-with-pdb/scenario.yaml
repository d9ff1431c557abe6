version: 1
title: Emptying a node without breaking the service
about: >-
  Two nodes are drained for maintenance. A PodDisruptionBudget says that two of three pods must be
  available at any time, and a new pod needs a while before it is. See who has to wait for whom.
promise: {en: "Empty two nodes while a budget says \"not yet\".", zh: "清空两个节点，而预算说“再等等”。"}
stage: cluster
level: medium
rank: 280
until: 150s
topology:
  nodes: [{name: cp, cores: 2, memory: 4Gi}, {name: node-1, cores: 4, memory: 8Gi}, {name: node-2, cores: 4, memory: 8Gi}, {name: node-3, cores: 4, memory: 8Gi}]
kubernetes: {addons: []}
manifests:
  - |
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web}
    spec:
      minAvailable: ${MIN_AVAILABLE}
      selector: {matchLabels: {app: web}}
    ---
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
          - name: web
            image: "orrery/web-app:1"
            env: [{name: WARM_UP_MS, value: "15000"}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
            resources: {requests: {cpu: 100m, memory: 32Mi}}
knobs:
  MIN_AVAILABLE: {default: 2, min: 0, max: 3, about: How many pods must be available}
faults:
  - {at: 40s, on: cp, run: kubectl get pods -o wide}
  - {at: 45s, on: cp, run: kubectl drain node-1 node-2 --ignore-daemonsets}
  - {at: 55s, on: cp, run: kubectl get pdb web}
  - {at: 120s, on: cp, run: kubectl get pods -o wide}
  - {at: 125s, on: cp, run: kubectl get nodes}
  - {at: 130s, on: cp, run: kubectl uncordon node-1 node-2}
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock, 'prints "node/node-1 drained"', 'prints "node/node-2 drained"', 'prints "node/node-1 uncordoned"']
values:
  ready: pods web-* in ready
  refusals: 'count "would violate"'
  drained: 'count " drained"'
result:
  value: refusals
  say:
    en: "Drained: ${drained} of 2; evictions refused: ${refusals}"
    zh: "2 个节点清空了 ${drained} 个；驱逐被拒 ${refusals} 次"
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Three pods, of which a budget wants ${MIN_AVAILABLE} to be ready at any time. A new one needs 15 s to get ready."
      zh: "三个 Pod，预算要求任何时候都有 ${MIN_AVAILABLE} 个就绪。新的 Pod 要 15 秒才就绪。"
  - when: 'prints "node/node-2 cordoned"'
    name: begins
    mark: {en: "drain begins", zh: "开始清空"}
    say:
      en: "node-1 and node-2 are to be emptied. They are closed to new pods; now kubectl asks to evict those that are there."
      zh: "node-1 和 node-2 要被清空。它们不再接收新的 Pod；现在 kubectl 请求驱逐已有的。"
    ask: {en: "When will both be empty?", zh: "两个节点何时清空？"}
    answers:
      - {en: "at once", zh: "立刻", if: empty - begins < 10s}
      - {en: "after 15 s or more", zh: "至少 15 秒后", if: empty}
      - {en: "never", zh: "永远不会", if: verdict != 'running'}
    truth: "${empty - begins}"
  - when: 'prints "would violate"'
    mark: {en: "refused", zh: "被拒绝"}
    say:
      en: "An eviction is refused: the budget wants ${MIN_AVAILABLE} ready, and has none to spare. kubectl asks again every five seconds."
      zh: "一次驱逐被拒绝：预算要求 ${MIN_AVAILABLE} 个就绪，没有多余的。kubectl 每五秒重试一次。"
  - when: 'prints "node/node-2 drained"'
    name: empty
    mark: {en: "both empty", zh: "都已清空"}
    say:
      - if: refusals
        en: "Both nodes are empty. The last pod could go only when a replacement was ready."
        zh: "两个节点都空了。等替代者就绪后，最后一个 Pod 才得以离开。"
      - en: "Both nodes are empty, and nothing was refused. The price: only ${ready} of three pods can serve now."
        zh: "两个节点都空了，没有驱逐被拒绝。代价是：三个 Pod 中现在只有 ${ready} 个能服务。"
  - when: cluster changes
    if: empty and ready == 3
    mark: {en: "all ready", zh: "全部就绪"}
    say:
      en: "Three pods are ready again, all on node-3. A budget trades the speed of maintenance for pods that serve."
      zh: "三个 Pod 又都就绪了，全在 node-3 上。预算用维护的速度换取可用的 Pod。"
    try:
      - say: {en: "Demand all three", zh: "要求三个都就绪"}
        set: {MIN_AVAILABLE: 3}
      - say: {en: "Demand none", zh: "不作要求"}
        set: {MIN_AVAILABLE: 0}
  - when: end
    if: not empty and refusals
    mark: {en: "still refused", zh: "仍被拒绝"}
    say:
      en: "After ${refusals} refusals the nodes are still not empty. A budget that can spare no pod blocks all maintenance."
      zh: "被拒绝 ${refusals} 次后，节点仍未清空。一个 Pod 都不能少的预算会阻止所有维护。"
