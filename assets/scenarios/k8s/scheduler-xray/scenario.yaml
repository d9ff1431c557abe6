version: 1
title: Why is this pod here?
about: >-
  Five pods with different wishes meet four nodes with different properties. For each the scheduler
  filters the nodes, scores those that are left, and takes the best. Guess first, then look.
promise: {en: "See which filter says no, and who must make room.", zh: "看哪个过滤器拒绝，谁必须让位。"}
stage: cluster
level: medium
rank: 270
until: 60s
topology:
  zones: [{name: east}, {name: west}]
  nodes:
    - {name: cp, zone: east, cores: 2, memory: 4Gi}
    - {name: small, zone: east, cores: 1, memory: 1Gi}
    - {name: big-east, zone: east, cores: 8, memory: 16Gi}
    - {name: big-west, zone: west, cores: 8, memory: 16Gi}
    - {name: gpu, zone: west, cores: 8, memory: 16Gi}
kubernetes:
  addons: []
  nodes:
    - {name: gpu, labels: {accelerator: gpu}, taints: ["gpu=true:NoSchedule"]}
manifests:
  - |
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata: {name: urgent}
    value: 1000
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: spread}
    spec:
      replicas: 4
      selector: {matchLabels: {app: spread}}
      template:
        metadata: {labels: {app: spread}}
        spec:
          topologySpreadConstraints:
          - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: spread}}}
          containers: [{name: c, image: "orrery/pause:1", resources: {requests: {cpu: 500m, memory: 128Mi}}}]
faults:
  - at: 10s
    on: cp
    run: |
      kubectl apply -f -
      apiVersion: v1
      kind: Pod
      metadata: {name: training}
      spec:
        nodeSelector: {accelerator: gpu}
        tolerations: [{key: gpu, operator: Exists}]
        containers: [{name: c, image: "orrery/pause:1", resources: {requests: {cpu: "4"}}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: forgot-the-toleration}
      spec:
        nodeSelector: {accelerator: gpu}
        containers: [{name: c, image: "orrery/pause:1"}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: too-big}
      spec:
        containers: [{name: c, image: "orrery/pause:1", resources: {requests: {cpu: "12"}}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: beside-training}
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: none}}}
        containers: [{name: c, image: "orrery/pause:1", resources: {requests: {cpu: "7"}}}]
  - at: 20s
    on: cp
    run: |
      kubectl apply -f -
      apiVersion: v1
      kind: Pod
      metadata: {name: urgent}
      spec:
        priorityClassName: urgent
        nodeSelector: {topology.kubernetes.io/zone: west}
        containers: [{name: c, image: "orrery/pause:1", resources: {requests: {cpu: "7500m"}}}]
  - {at: 40s, on: cp, run: kubectl get pods -o wide}
  - {at: 45s, on: cp, run: kubectl get events --field-selector reason=FailedScheduling}
  - {at: 50s, on: cp, run: kubectl describe node big-west}
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock, 'prints "pod/urgent created"']
values:
  pending: pods * in pending
  urgent: pods urgent in ready
  homeless: pods spread-* in pending
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "For each pod the scheduler filters out the nodes that will not do, scores the rest, and takes the best."
      zh: "对每个 Pod，调度器先过滤掉不合适的节点，给其余的打分，再选最好的。"
  - when: at 9s
    mark: {en: "spread", zh: "分布"}
    say:
      en: "Four pods are spread over two zones. Four more come: two want the GPU node, but only one tolerates its taint; one wants 7 cores, one 12."
      zh: "四个 Pod 分布在两个区域。又要来四个：两个想去 GPU 节点，但只有一个容忍它的污点；一个要 7 个核，一个要 12 个。"
    ask:
      en: "The big nodes have 8 cores. How many pods find no node?"
      zh: "大节点有 8 个核。几个 Pod 找不到节点？"
    answers:
      - {en: "one", zh: "一个", if: tried and pending == 1}
      - {en: "two", zh: "两个", if: tried and pending == 2}
      - {en: "three", zh: "三个", if: tried and pending == 3}
  - when: at 15s
    name: tried
    mark: {en: "no node", zh: "没有节点"}
    say:
      en: "too-big fits on no node, and a pod is never split. forgot-the-toleration wants only the node whose taint keeps it out."
      zh: "too-big 哪个节点都放不下，而 Pod 不能拆分。forgot-the-toleration 只想去那个用污点拒绝它的节点。"
    ask:
      en: "An urgent pod wants more than is free. What happens?"
      zh: "一个紧急的 Pod 要的比空位多。会怎样？"
    answers:
      - {en: "it waits", zh: "它等待"}
      - {en: "another must go", zh: "别人让位", if: urgent}
      - {en: "all get less", zh: "大家少分"}
  - when: cluster changes
    if: urgent
    mark: {en: "preempted", zh: "抢占"}
    say:
      en: "The urgent pod runs on big-west. The scheduler has made room there by evicting what had lower priority, and no more than it needed."
      zh: "紧急的 Pod 在 big-west 上运行。调度器驱逐了优先级较低的 Pod 来让出空位，只驱逐必要的那些。"
  - when: at 40s
    mark: {en: "still pending", zh: "仍在等待"}
    say:
      - if: homeless
        en: "The evicted pod's replacement waits, too: the west is full, and in the east it would upset the spread. Touch a waiting pod to see who said no."
        zh: "被驱逐者的替代 Pod 也在等待：西区满了，去东区又会破坏分布。点一个等待的 Pod，看是谁拒绝了它。"
      - en: "${pending} pods still have no node. Touch one to see which filter said no."
        zh: "还有 ${pending} 个 Pod 没有节点。点一个，看是哪个过滤器拒绝了它。"
