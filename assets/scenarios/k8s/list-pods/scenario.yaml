version: 1
title: A program that asks the API server about its neighbours
about: >-
  A program runs inside a pod: it finds the API server in its environment, shows the
  token of its service account, and lists the pods of its namespace. Follow its request through the
  Service kubernetes to the API server and back.
promise: {en: "See how a program in a pod finds the API server.", zh: "看 Pod 里的程序如何找到 API 服务器。"}
stage: cluster
level: easy
rank: 290
until: 40s
topology:
  nodes: [{name: cp, cores: 2, memory: 4Gi}, {name: node-1, cores: 2, memory: 4Gi}, {name: node-2, cores: 2, memory: 4Gi}]
kubernetes: {}
manifests:
  - |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: ${REPLICAS}
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: web, image: "orrery/web-app:1", resources: {requests: {cpu: 100m, memory: 32Mi}}}
    ---
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: reader}
knobs:
  REPLICAS: {default: 3, min: 0, max: 20, about: How many pods of web there are}
faults:
  - at: 20s
    on: cp
    run: |
      kubectl apply -f -
      apiVersion: v1
      kind: Pod
      metadata: {name: list-pods}
      spec:
        serviceAccountName: reader
        restartPolicy: Never
        containers: [{name: list-pods, image: "orrery/list-pods:1"}]
expose: [{node: cp, port: 6443}]
invariants: [no-panic, no-deadlock, 'prints "Name: list-pods, Namespace: default"', 'prints "pod/list-pods created"']
values:
  listed: 'count "Name: "'
  itself: 'count "Name: list-pods"'
  finished: pods list-pods in done
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "The Deployment web keeps ${REPLICAS} of its pods running. Soon a program will join them, and ask the API server who is there."
      zh: "Deployment web 保持 ${REPLICAS} 个 Pod 运行。很快会有一个程序加入，向 API 服务器询问有哪些 Pod。"
  - when: 'prints "pod/list-pods created"'
    mark: {en: "pod created", zh: "Pod 已创建"}
    say:
      en: "The program gets a pod. Like every pod, it finds the API server's address in its environment, and a token in a file."
      zh: "程序得到一个 Pod。和所有 Pod 一样，它从环境变量得到 API 服务器的地址，从文件得到令牌。"
    ask: {en: "How many pods will it find in its namespace?", zh: "它会在自己的命名空间里找到几个 Pod？"}
    answers:
      - {en: "${REPLICAS}", if: itself and listed == REPLICAS}
      - {en: "${REPLICAS + 1}", if: itself and listed == REPLICAS + 1}
      - {en: "more", zh: "更多", if: itself}
  - when: 'prints "Name: list-pods"'
    mark: {en: "listed", zh: "已列出"}
    say:
      en: "It finds ${listed}, itself included. It asked 10.96.0.1, an address that no machine has: its node's rules turned that into the API server's."
      zh: "它找到 ${listed} 个，包括它自己。它访问的 10.96.0.1 不属于任何机器：节点上的规则把它转给了 API 服务器。"
  - when: cluster changes
    if: finished
    mark: {en: "completed", zh: "已完成"}
    say:
      en: "The program has ended. Its pod stays as Completed, so that its log can still be read."
      zh: "程序结束了。它的 Pod 以 Completed 状态保留，日志仍然可以读取。"
