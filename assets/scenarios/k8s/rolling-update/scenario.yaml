version: 1
title: A rolling update under load
about: >-
  Four pods serve requests while all of them are replaced. How many requests are lost depends on
  three things: whether a new pod is asked if it is ready, whether an old one waits before it ends,
  and whether it lets running requests finish.
promise: {en: "Replace every pod without losing a request, or lose some.", zh: "替换所有 Pod，能否不丢一个请求？"}
stage: cluster
level: medium
rank: 240
until: 120s
topology:
  nodes: [{name: cp, cores: 2, memory: 4Gi}, {name: node-1, cores: 4, memory: 8Gi}, {name: node-2, cores: 4, memory: 8Gi}]
kubernetes: {}
manifests:
  - |
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
      ports: [{port: 80, targetPort: 8080}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 4
      selector: {matchLabels: {app: web}}
      strategy:
        rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
      template:
        metadata: {labels: {app: web}}
        spec:
          terminationGracePeriodSeconds: 30
          containers:
          - name: web
            image: "orrery/web-app:1"
            env: [{name: WARM_UP_MS, value: "3000"}, {name: WORK_MS, value: "20"}, {name: DRAIN, value: "${DRAIN}"}]
            readinessProbe: ${READINESS}
            lifecycle: {preStop: {sleep: {seconds: ${PRESTOP_SECONDS}}}}
            resources: {requests: {cpu: 100m, memory: 32Mi}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: load}
    spec:
      restartPolicy: Never
      containers:
      - name: load
        image: "orrery/http-load:1"
        env: [{name: URL, value: "http://web/"}, {name: RATE, value: "${RATE}"}, {name: SECONDS, value: "80"}, {name: REPORT_S, value: "20"}]
knobs:
  READINESS: {default: "{httpGet: {path: /ready, port: 8080}, periodSeconds: 1}", one_of: ["{httpGet: {path: /ready, port: 8080}, periodSeconds: 1}", "null"], about: How a new pod is asked whether it can serve}
  PRESTOP_SECONDS: {default: 5, min: 0, max: 25, about: How long a pod that is to end goes on serving}
  DRAIN: {default: true, about: Whether a pod lets running requests finish}
  RATE: {default: 10, min: 1, max: 200, about: How many requests come in a second}
faults:
  - {at: 40s, on: cp, run: kubectl rollout restart deployment/web}
  - {at: 41s, on: cp, run: kubectl rollout status deployment/web}
  - {at: 110s, on: cp, run: kubectl get replicasets}
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock]
values:
  all: pods web-*
  starting: pods web-* in starting
  ending: pods web-* in ending
  requests: 'last "load: of {} requests"'
  failed: 'last "requests {} failed"'
result:
  value: failed
  fails_if: failed > 0
  say: {en: "${failed} of ${requests} requests failed", zh: "${requests} 个请求中 ${failed} 个失败"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "A Service spreads requests over four pods, ${RATE} a second. A pod that has just started needs three seconds before it can answer."
      zh: "Service 把请求分给四个 Pod，每秒 ${RATE} 个。刚启动的 Pod 要三秒后才能回答。"
  - when: 'prints "deployment.apps/web restarted"'
    mark: {en: "update begins", zh: "开始更新"}
    say:
      en: "All four pods are to be replaced while requests keep coming. At least three must count as ready at any time."
      zh: "请求不断到来，同时四个 Pod 都要被替换。任何时候至少要有三个算作就绪。"
    ask: {en: "How many requests will fail?", zh: "会有多少请求失败？"}
    answers:
      - {en: "none", zh: "没有", if: failed == 0}
      - {en: "up to 15", zh: "不超过 15", if: failed <= 15}
      - {en: "more", zh: "更多", if: failed > 15}
    truth: "${failed}"
  - when: at 42s
    mark: {en: "new pods", zh: "新的 Pod"}
    say:
      - if: READINESS == 'null'
        en: "Without a readiness probe, a pod counts as ready as soon as it runs. The Service sends it requests while it is still warming up."
        zh: "没有就绪探针，Pod 一运行就算就绪。它还在预热，Service 就把请求发给它。"
      - if: starting
        en: "New pods run, but their readiness probe says \"not yet\". Until it says yes, the Service sends them nothing."
        zh: "新的 Pod 已运行，但就绪探针说“还不行”。在探针通过之前，Service 不给它们发请求。"
  - when: at 44500ms
    mark: {en: "old pods", zh: "旧的 Pod"}
    say:
      - if: PRESTOP_SECONDS == 0
        en: "An old pod stops the moment it is told to. Nodes hear of that a little later, and may send it requests until then."
        zh: "旧的 Pod 一接到通知就停止。各节点稍后才得知，在此之前仍可能给它发请求。"
      - if: ending
        en: "An old pod that is told to end serves on for ${PRESTOP_SECONDS} s. That gives the nodes time to stop sending it requests."
        zh: "接到结束通知的旧 Pod 会继续服务 ${PRESTOP_SECONDS} 秒。这让各节点来得及停止给它发请求。"
  - when: cluster changes
    if: now > 45s and all == 4 and starting + ending == 0
    mark: {en: "all new", zh: "全部更新"}
    say:
      en: "Four new pods are ready, and the last old one is gone."
      zh: "四个新的 Pod 已就绪，最后一个旧的也消失了。"
  - when: 'prints "load: of"'
    mark: {en: "the count", zh: "结果"}
    say:
      - if: failed == 0
        en: "None of ${requests} requests failed: each met a pod that could answer it."
        zh: "${requests} 个请求没有一个失败：每个都遇到了能回答的 Pod。"
      - if: READINESS == 'null'
        en: "${failed} of ${requests} requests failed. Without a probe, Kubernetes cannot tell a pod that runs from one that can answer."
        zh: "${requests} 个请求中 ${failed} 个失败。没有探针，Kubernetes 分不清 Pod 只是在运行还是已能回答。"
      - if: PRESTOP_SECONDS == 0
        en: "${failed} of ${requests} requests failed, although every new pod was probed. Old ones have to outlive the news of their end."
        zh: "${requests} 个请求中 ${failed} 个失败，尽管新的 Pod 都有探针。旧的 Pod 必须等到消息传开后再结束。"
      - en: "${failed} of ${requests} requests failed, in spite of the probe and a wait of ${PRESTOP_SECONDS} s."
        zh: "尽管有探针和 ${PRESTOP_SECONDS} 秒的等待，${requests} 个请求中仍有 ${failed} 个失败。"
    try:
      - say: {en: "Take the probe away", zh: "拿掉探针"}
        if: PRESTOP_SECONDS > 0
        set: {READINESS: "null"}
      - say: {en: "Stop old pods at once", zh: "让旧 Pod 立刻停止"}
        set: {PRESTOP_SECONDS: 0, READINESS: "{httpGet: {path: /ready, port: 8080}, periodSeconds: 1}"}
