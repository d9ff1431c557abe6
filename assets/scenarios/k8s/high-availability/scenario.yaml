version: 1
title: Three schedulers, one leader
about: >-
  Scheduler and controller manager run three times each, and one of each works: the one whose name
  stands in a lease. Its machine is lost. When do pods get nodes again, and can two ever work at the
  same time?
promise: {en: "The leader dies. Count the seconds without one.", zh: "领导者断电，多久才有人接替？"}
stage: cluster
level: hard
rank: 300
until: 120s
topology:
  nodes: [{name: api, cores: 2, memory: 4Gi}, {name: cp-1, cores: 2, memory: 4Gi}, {name: cp-2, cores: 2, memory: 4Gi}, {name: cp-3, cores: 2, memory: 4Gi}, {name: node-1, cores: 2, memory: 4Gi}]
kubernetes: {api_server: api, control_plane: [cp-1, cp-2, cp-3], addons: []}
faults:
  - {at: 30s, on: api, run: kubectl get leases --namespace kube-system}
  - {at: 40s, kill: cp-1}
  - {at: 41s, on: api, run: kubectl create deployment web --image=orrery/web-app:1 --replicas=2}
  - {at: 41s, on: api, run: kubectl get pods --watch}
  - {at: 50s, on: api, run: kubectl get deployments}
  - {at: 80s, on: api, run: kubectl get leases --namespace kube-system}
  - {at: 90s, restart: cp-1}
  - {at: 115s, on: api, run: kubectl get pods}
expose: [{node: api, port: 6443}]
invariants: [no-panic, no-deadlock, 'prints "deployment.apps/web created"']
values:
  manager: 'last "kube-controller-manager {}_"'
  scheduler: 'last "kube-scheduler {}_"'
  ready: pods web-* in ready
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Three machines each run a scheduler and a controller manager. Only one of each works: the one whose name stands in a lease."
      zh: "三台机器各运行一个调度器和一个控制器管理器。每种只有一个在工作：名字写在租约里的那个。"
  - when: at 31s
    mark: {en: "the leaders", zh: "领导者"}
    say:
      en: "${manager} leads the controllers, ${scheduler} the scheduling. A leader renews its lease every two seconds, and the others watch."
      zh: "${manager} 领导控制器，${scheduler} 领导调度。领导者每两秒续约一次，其他机器观察。"
  - when: node cp-1 dies
    name: dies
    look: cp-1
    mark: {en: "power off", zh: "断电"}
    say:
      en: "cp-1 loses power. In a second, somebody will ask for two pods."
      zh: "cp-1 断电。一秒后会有人申请两个 Pod。"
    ask: {en: "When will they run?", zh: "它们何时运行？"}
    answers:
      - {en: "at once", zh: "立刻", if: run - dies < 8s}
      - {en: "in about 15 s", zh: "大约 15 秒后", if: run < 90s}
      - {en: "when cp-1 is back", zh: "等 cp-1 回来", if: run}
    truth: "${run - dies}"
  - when: at 50s
    if: ready == 0
    name: stalled
    mark: {en: "no leader", zh: "无人领导"}
    say:
      en: "No pod runs: cp-1 still holds a lease. The others wait until it has not changed for 15 s, each by its own clock."
      zh: "没有 Pod 在运行：cp-1 仍持有租约。其他机器各按自己的时钟，等它 15 秒没有变化。"
  - when: cluster changes
    if: ready == 2
    name: run
    mark: {en: "pods run", zh: "Pod 运行"}
    say:
      - if: stalled
        en: "The lease has run out, another machine has taken it, and the pods run."
        zh: "租约到期，另一台机器接手，Pod 运行起来了。"
      - en: "The pods run. cp-1 led nothing, so nobody missed it."
        zh: "Pod 已运行。cp-1 不是领导者，所以没有影响。"
  - when: at 100s
    look: cp-1
    mark: {en: "cp-1 is back", zh: "cp-1 恢复"}
    say:
      en: "cp-1 is back, and only watches. A leader that cannot renew stops after 10 s, before another may begin at 15: so no two work at once."
      zh: "cp-1 回来了，只是观察。不能续约的领导者 10 秒后停止，别人 15 秒后才能接替：所以不会有两个同时工作。"
