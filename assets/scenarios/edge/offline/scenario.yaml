version: 1
title: A shop that loses its uplink
about: >-
  Two nodes stand in a shop, the control plane in a cloud. The line between them is cut for minutes.
  The shop must go on serving, and catch up with what was decided meanwhile when the line is back.
promise: {en: "Cut a shop off from its cloud. When do customers notice?", zh: "切断门店与云端。顾客何时察觉？"}
stage: cluster
level: hard
rank: 310
until: 300s
topology:
  zones: [{name: cloud}, {name: shop}]
  nodes:
    - {name: cp, zone: cloud, cores: 2, memory: 4Gi}
    - {name: cloud-1, zone: cloud, cores: 2, memory: 4Gi}
    - {name: shop-1, zone: shop, cores: 2, memory: 4Gi}
    - {name: shop-2, zone: shop, cores: 2, memory: 4Gi}
  links: [{between: [cloud, shop], latency: 25ms, jitter: 5ms, bandwidth: 50Mbps}]
kubernetes: {}
manifests:
  - |
    apiVersion: v1
    kind: Service
    metadata: {name: till}
    spec:
      clusterIP: 10.96.0.50
      selector: {app: till}
      ports: [{port: 80, targetPort: 8080}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: till}
    spec:
      replicas: 2
      selector: {matchLabels: {app: till}}
      template:
        metadata: {labels: {app: till}}
        spec:
          nodeSelector: {topology.kubernetes.io/zone: shop}
          tolerations:
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
          containers:
          - name: till
            image: "orrery/web-app:1"
            env: [{name: WORK_MS, value: "20"}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: customers}
    spec:
      nodeSelector: {topology.kubernetes.io/zone: shop}
      tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}]
      restartPolicy: Never
      containers:
      - name: customers
        image: "orrery/http-load:1"
        env: [{name: URL, value: "http://10.96.0.50/"}, {name: RATE, value: "2"}, {name: SECONDS, value: "240"}, {name: REPORT_S, value: "60"}]
faults:
  - {at: 40s, on: cp, run: kubectl get nodes --watch}
  - {at: 50s, partition: [cloud, shop]}
  - {at: 150s, on: cp, run: kubectl scale deployment till --replicas=3}
  - {at: 155s, on: cp, run: kubectl get pods -o wide}
  - {at: 200s, heal: [cloud, shop]}
  - {at: 240s, on: cp, run: kubectl get pods -o wide}
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock, 'prints "load: 180 s, answered 360 failed 0"']
values:
  during: 'last "load: 180 s, * failed {}"'
  requests: 'last "load: of {} requests"'
  failed: 'last "requests {} failed"'
  ready: pods till-* in ready
  pending: pods till-* in pending
result:
  value: failed
  fails_if: failed > 0
  say: {en: "${failed} of ${requests} requests failed", zh: "${requests} 个请求中 ${failed} 个失败"}
story:
  - when: start
    look: shop-1
    mark: {en: "start", zh: "开始"}
    say:
      en: "Two tills run in a shop, and customers there use them twice a second. The control plane is far away, in a cloud."
      zh: "店里运行着两个收银程序，顾客每秒使用两次。控制平面远在云端。"
  - when: at 50001ms
    look: shop-1
    mark: {en: "line cut", zh: "线路中断"}
    say:
      en: "The line to the cloud is cut, for two and a half minutes."
      zh: "通往云端的线路中断了，要持续两分半钟。"
    ask: {en: "When will customers be turned away?", zh: "顾客什么时候会被拒绝？"}
    answers:
      - {en: "while it is cut", zh: "断线期间", if: during > 0}
      - {en: "when it is back", zh: "恢复之时", if: failed > 0}
      - {en: "never", zh: "不会", if: failed == 0}
  - when: 'prints "NotReady"'
    mark: {en: "believed lost", zh: "被视为失联"}
    say:
      en: "The cloud takes the shop for lost. The shop hears nothing of that: each node goes on by what it knew last."
      zh: "云端认为门店已失联。门店对此一无所知：每个节点按最后所知继续运行。"
  - when: cluster changes
    if: now > 150s and pending
    mark: {en: "a third till", zh: "第三个收银程序"}
    say:
      en: "Somebody in the cloud wants a third till. Its pod has to wait: lost nodes get no new pods."
      zh: "云端有人想要第三个收银程序。它的 Pod 只能等待：失联的节点不会得到新的 Pod。"
  - when: at 201s
    name: back
    look: shop-1
    mark: {en: "line back", zh: "线路恢复"}
    say:
      en: "The line is back, and two pieces of news race: the cloud's, that the tills are lost, and the shop's, that they never were."
      zh: "线路恢复了，两条消息在竞争：云端说收银程序已失联，门店说它们从未停止。"
  - when: cluster changes
    if: back and ready == 3
    mark: {en: "caught up", zh: "已同步"}
    say:
      en: "${now - 200s} after the line came back, belief and truth agree again, and the third till runs."
      zh: "线路恢复 ${now - 200s} 后，云端所知与实际再次一致，第三个收银程序也运行了。"
  - when: 'prints "load: of"'
    mark: {en: "the count", zh: "结果"}
    say:
      - if: failed > 0 and during == 0
        en: "${failed} of ${requests} requests failed, when the line came back. The cloud's old news came first, and the shop stopped using its own healthy tills."
        zh: "${requests} 个请求中 ${failed} 个失败，都在线路恢复之时。云端过时的消息先到，门店便停用了自己健康的收银程序。"
      - en: "${failed} of ${requests} requests failed. Which news comes first is a matter of chance."
        zh: "${requests} 个请求中 ${failed} 个失败。哪条消息先到，全看运气。"
