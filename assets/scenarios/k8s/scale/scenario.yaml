version: 1
title: As many nodes as you like
about: >-
  Every node has a kubelet that renews its lease and watches for its pods; every pod is a container
  with a process. Turn the knobs up to 5,000 nodes and see what the control plane has to do.
promise: {en: "Grow a cluster from ten nodes to thousands.", zh: "把集群从十个节点加到几千个。"}
stage: cluster
level: medium
rank: 320
until: 600s
knobs:
  NODES: {default: 10, min: 1, max: 5000, about: How many nodes the cluster has}
  PODS: {default: 100, min: 0, max: 150000, about: How many pods are wanted}
topology:
  nodes:
  - {name: cp, cores: 64, memory: 256Gi}
  - {name: node, count: "${NODES}", cores: 8, memory: 32Gi}
kubernetes: {addons: [], api_qps: 5000}
manifests:
  - |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: ${PODS}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: web, image: "orrery/pause:1", resources: {requests: {cpu: 100m, memory: 64Mi}}}
invariants: [no-panic, no-deadlock]
values:
  ready: pods web-* in ready
  pending: pods web-* in pending
result:
  value: ready
  say: {en: "${ready} of ${PODS} pods are ready", zh: "${PODS} 个 Pod 中 ${ready} 个就绪"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Nodes: ${NODES}, with eight cores each. Pods wanted: ${PODS}, at a tenth of a core each."
      zh: "${NODES} 个节点，各有八个核。需要 ${PODS} 个 Pod，各占十分之一个核。"
  - when: at 20s
    mark: {en: "pods placed", zh: "Pod 已分配"}
    say:
      - if: ready == PODS
        en: "Every pod that was wanted runs. The scheduler places them one by one, and prefers nodes with much room."
        zh: "需要的 Pod 都在运行。调度器逐个放置它们，优先选择空位多的节点。"
      - en: "${ready} of ${PODS} pods are ready; ${pending} wait for a node. A node has room for 80 of them."
        zh: "${PODS} 个 Pod 中 ${ready} 个已就绪；${pending} 个在等节点。每个节点放得下 80 个。"
    ask:
      en: "When nothing changes, what gives the API server work?"
      zh: "没有变化时，什么还会给 API 服务器带来工作？"
    answers:
      - {en: "nothing", zh: "没有"}
      - {en: "each node", zh: "每个节点", if: later}
      - {en: "each pod", zh: "每个 Pod"}
  - when: at 120s
    name: later
    mark: {en: "heartbeats", zh: "心跳"}
    say:
      en: "A pod that runs causes no writes. But each node renews its lease every ten seconds: ${NODES * 6} writes a minute here, 30,000 with 5,000 nodes."
      zh: "正在运行的 Pod 不产生写入。但每个节点每十秒续约一次：这里每分钟 ${NODES * 6} 次写入，5,000 个节点就是 30,000 次。"
    try:
      - say: {en: "Take 100 nodes", zh: "用 100 个节点"}
        if: NODES < 100
        set: {NODES: 100, PODS: 1000}
