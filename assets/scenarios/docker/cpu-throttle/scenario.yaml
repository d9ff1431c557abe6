version: 1
title: A quota that throttles, and weights that share
about: >-
  A request needs 30 ms of processor time, five times a second: 15 % of a core. With a quota of 20 %
  it should fit, but the quota counts in periods of 100 ms, and each request has to wait for the next
  one. Weights do it differently: they only decide who waits while there is competition. Set CPUS to
  0.4, and look at the median.
promise: {en: "Can a limit hurt a container that stays below it?", zh: "用量低于上限，还会被限流吗？"}
stage: containers
level: medium
rank: 230
until: 60s
topology:
  nodes: [{name: host, cores: 1}]
workloads:
  - on: host
    image: "orrery/busybox:1"
    args:
      - sh
      - -c
      - |
        docker pull -q orrery/docker-latency:1
        docker pull -q orrery/busybox:1
        docker run --rm --name free --hostname free orrery/docker-latency:1
        docker run --rm --name capped --hostname capped --cpus $CPUS orrery/docker-latency:1
        docker run -d --name big --cpu-shares $BIG_SHARES orrery/busybox:1 stress --cpu 1
        docker run -d --name small --cpu-shares 512 orrery/busybox:1 stress --cpu 1
        sleep 10
        docker stats --no-stream
        echo 'cpu.stat of small:'; docker exec small cat /sys/fs/cgroup/cpu.stat
        docker rm -f big
        sleep 2
        docker stats --no-stream --format '{{.Name}} alone: {{.CPUPerc}}'
        docker rm -f small
        echo done
knobs:
  CPUS: {default: "0.2", one_of: ["0.1", "0.2", "0.4", "1"], about: "The quota of the capped container, in cores"}
  BIG_SHARES: {default: 1024, min: 2, max: 262144, about: "The weight of the container big, as Docker's cpu-shares"}
invariants:
  - no-panic
  - 'prints "free: median 30ms slowest 30ms"'
  - 'prints "small alone: 100.00%"'
  - 'prints "done"'
values:
  free: 'last "free: median {}"'
  capped: 'last "capped: median {}"'
  big: 'last " big {}."'
  alone: 'last "small alone: {}."'
result:
  value: capped
  say: {en: "A request takes ${capped}", zh: "一个请求用时 ${capped}"}
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "One core. A service computes 30 ms for each request, five times a second: 15 % of the core."
      zh: "一个核。一个服务每个请求计算 30 毫秒，每秒五次：占核的 15 %。"
  - when: 'prints "free: median"'
    mark: {en: "no limit", zh: "没有限制"}
    say:
      en: "Without a limit, a request takes ${free}. Now the same service, which needs 0.15 cores, gets a limit of ${CPUS}."
      zh: "没有限制时，一个请求用时 ${free}。这个服务需要 0.15 个核，现在给它 ${CPUS} 的上限。"
    ask: {en: "How long will a request take?", zh: "一个请求会用多久？"}
    answers:
      - {en: "the same", zh: "不变", if: capped <= free}
      - {en: "a bit longer", zh: "略久一些", if: capped < free * 3}
      - {en: "3 times or more", zh: "三倍以上", if: capped}
    truth: "${capped}"
  - when: 'prints "capped: median"'
    mark: {en: "with a limit", zh: "有上限"}
    say:
      - if: capped > free
        en: "${capped}. The limit counts in periods of 100 ms: a request uses up its share and must wait for the next period, beside an idle core."
        zh: "${capped}。上限按 100 毫秒的周期计算：请求用完配额后必须等下一个周期，尽管核是空闲的。"
      - en: "Still ${capped}. The limit counts in periods of 100 ms, and a whole request fits into the share of one."
        zh: "仍是 ${capped}。上限按 100 毫秒的周期计算，而一个周期的配额容得下整个请求。"
  - when: 'prints "cpu.stat of small:"'
    look: host
    mark: {en: "weights", zh: "权重"}
    say:
      en: "Two containers without limits want the whole core. Their weights, from ${BIG_SHARES} and 512 shares, divide it: big gets ${big} %, small the rest."
      zh: "两个没有上限的容器都想占满核。权重 ${BIG_SHARES} 和 512 决定分配：big 得到 ${big} %，其余归 small。"
    ask: {en: "What does small get when big is gone?", zh: "big 走后 small 能得到多少？"}
    answers:
      - {en: "the same", zh: "不变", if: alone < 95}
      - {en: "the whole core", zh: "整个核", if: alone >= 95}
  - when: 'prints "small alone"'
    mark: {en: "alone", zh: "独占"}
    say:
      en: "Alone, small gets ${alone} %. A weight counts only while others compete; a limit holds even when the core is idle."
      zh: "独自运行时 small 得到 ${alone} %。权重只在有竞争时起作用；上限即使核空闲也生效。"
    try:
      - say: {en: "Raise the limit to 0.4", zh: "把上限提到 0.4"}
        if: capped > free
        set: {CPUS: "0.4"}
