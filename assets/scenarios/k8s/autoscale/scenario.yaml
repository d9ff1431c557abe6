version: 1
title: More pods when there is more to do
about: >-
  A HorizontalPodAutoscaler keeps the processors of a Deployment half busy. Requests begin to come
  in, and stop again. Watch how late it follows, up and down, and why it should not follow at once.
promise: {en: "See how late pods come, and how long they stay.", zh: "看 Pod 来得多晚，留得多久。"}
stage: cluster
level: medium
rank: 260
until: 600s
topology:
  nodes: [{name: cp, cores: 2, memory: 4Gi}, {name: node-1, cores: 4, memory: 8Gi}, {name: node-2, cores: 4, memory: 8Gi}]
kubernetes: {addons: [dns, metrics]}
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
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: "orrery/web-app:1"
            env: [{name: WORK_MS, value: "100"}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}}
            resources: {requests: {cpu: 200m, memory: 32Mi}}
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: web}
    spec:
      minReplicas: 1
      maxReplicas: 10
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      metrics:
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: ${TARGET}}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: load}
    spec:
      restartPolicy: Never
      containers:
      - name: load
        image: "orrery/http-load:1"
        env: [{name: URL, value: "http://web/"}, {name: RATE, value: "${RATE}"}, {name: SECONDS, value: "120"}, {name: REPORT_S, value: "30"}]
knobs:
  RATE: {default: 5, min: 1, max: 100, about: How many requests come in a second}
  TARGET: {default: 50, min: 1, max: 100, about: "How busy the processors should be, in percent of what pods request"}
faults:
  - {at: 15s, on: cp, run: kubectl get hpa web --watch}
  - {at: 130s, on: cp, run: kubectl top pods}
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock]
values:
  ready: pods web-* in ready
  all: pods web-*
  most: 'most "%/*% 1 10 {}"'
result:
  value: most
  say: {en: "Pods at most: ${most}", zh: "最多 ${most} 个 Pod"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "One pod, which has asked for 0.2 cores. An autoscaler may add pods, up to ten, so that each uses about ${TARGET} % of that."
      zh: "一个 Pod，申请了 0.2 个核。自动伸缩器可以把 Pod 加到十个，使每个大约用到申请量的 ${TARGET} %。"
  - when: 'prints "load: begins"'
    name: begins
    mark: {en: "load begins", zh: "负载开始"}
    say:
      en: "Requests come in, ${RATE} a second. They need ${RATE * 50} % of what the one pod has asked for."
      zh: "请求来了，每秒 ${RATE} 个。它们需要这个 Pod 申请量的 ${RATE * 50} %。"
    ask: {en: "When will there be more pods?", zh: "什么时候会有更多 Pod？"}
    answers:
      - {en: "within 10 s", zh: "10 秒内", if: grows - begins < 10s}
      - {en: "later", zh: "更晚", if: grows}
      - {en: "never", zh: "不会有", if: ends}
    truth: "${grows - begins}"
  - when: cluster changes
    if: ready > 1 and ready == all
    name: grows
    mark: {en: "more pods", zh: "Pod 增加"}
    say:
      en: "${ready} pods, after ${now - begins}. Use is measured every 15 s and read every 15 s: the autoscaler always sees the past."
      zh: "${now - begins} 后有了 ${ready} 个 Pod。用量每 15 秒测一次，又每 15 秒读一次：伸缩器看到的总是过去。"
  - when: 'prints "load: of"'
    name: ends
    mark: {en: "load ends", zh: "负载结束"}
    say:
      - if: all > 1
        en: "The requests have ended. ${all} pods have nothing to do."
        zh: "请求结束了。${all} 个 Pod 无事可做。"
      - en: "The requests have ended, and the autoscaler has seen no reason for a second pod."
        zh: "请求结束了，伸缩器一直没有理由增加第二个 Pod。"
    ask:
      - if: all > 1
        en: "How long will they stay?"
        zh: "它们还会保留多久？"
    answers:
      - {en: "half a minute", zh: "半分钟", if: shrinks - ends < 1m}
      - {en: "5 minutes", zh: "5 分钟", if: shrinks}
      - {en: "for good", zh: "一直保留", if: verdict != 'running'}
    truth: "${shrinks - ends}"
  - when: cluster changes
    if: ends and grows and all == 1
    name: shrinks
    mark: {en: "one pod", zh: "一个 Pod"}
    say:
      en: "One pod is left. The autoscaler keeps to its highest wish of the last five minutes, in case the load comes back."
      zh: "只剩一个 Pod。伸缩器采用最近五分钟内最高的期望值，以防负载再次到来。"
    try:
      - say: {en: "Aim at 90 %", zh: "把目标设为 90 %"}
        if: TARGET < 90
        set: {TARGET: 90}
  - when: end
    if: grows and not shrinks
    mark: {en: "time is up", zh: "时间到"}
    say: {en: "The run ends with ${all} pods still there.", zh: "运行结束时还有 ${all} 个 Pod。"}
