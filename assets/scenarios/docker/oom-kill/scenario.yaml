version: 1
title: Killed for its memory, and restarted with back-off
about: >-
  A service leaks memory until its container's limit. The kernel kills it, with exit code 137, and not
  its neighbour. Docker starts it again, each time after twice the pause, until its retries are used
  up. Raise LIMIT_MIB: the same death comes later. A limit is no cure, it decides who dies.
promise: {en: "Watch a leak fill its container. Who gets killed?", zh: "内存不断增长。谁会被杀掉？"}
stage: containers
level: easy
rank: 210
until: 60s
topology:
  nodes: [{name: host, cores: 2, memory: 1Gi}]
workloads:
  - on: host
    image: "orrery/busybox:1"
    args:
      - sh
      - -c
      - |
        docker run -d -q --name neighbour -m 64m orrery/busybox:1 sh -c 'while true; do echo "neighbour: still here"; sleep 5; done'
        docker run -d -q --name leak -m ${LIMIT_MIB}m --restart on-failure:${RETRIES} orrery/docker-leak:1
        docker wait leak
        docker inspect -f 'first end: oom-killed {{.State.OOMKilled}}, exit code {{.State.ExitCode}}' leak
        docker ps -a
        docker stats --no-stream
        sleep 5
        docker ps -a
        sleep 25
        docker logs -t --tail 9 leak
        docker ps -a
        docker inspect -f 'leak: restarts {{.RestartCount}}, {{.State.Status}}, exit code {{.State.ExitCode}}' leak
        docker inspect -f 'neighbour: running {{.State.Running}}, restarts {{.RestartCount}}' neighbour
knobs:
  LIMIT_MIB: {default: 32, min: 8, max: 128, about: How much memory the leaking container may have}
  RETRIES: {default: 4, min: 1, max: 6, about: How often Docker restarts it}
invariants:
  - no-panic
  - 'prints "first end: oom-killed true, exit code 137"'
  - 'prints "leak: restarts ${RETRIES}, exited, exit code 137"'
  - 'prints "neighbour: running true, restarts 0"'
values:
  holding: 'last "leak: holding {} MiB"'
  starts: 'count "leak: started"'
  restarts: 'last "leak: restarts {}"'
  killed: 'count "oom-killed true"'
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "Two containers will share a machine with 1 GiB: a quiet neighbour, and a service that leaks 4 MiB every 100 ms."
      zh: "两个容器将共用一台 1 GiB 内存的机器：一个安静的邻居，一个每 100 毫秒泄漏 4 MiB 的服务。"
  - when: 'prints "leak: holding"'
    if: holding * 4 >= LIMIT_MIB * 3 or holding + 4 > LIMIT_MIB
    look: host
    mark: {en: "filling up", zh: "快满了"}
    say:
      en: "The leak holds ${holding} of the ${LIMIT_MIB} MiB that its container may have. The machine has plenty left."
      zh: "容器最多可用 ${LIMIT_MIB} MiB，泄漏的服务已占 ${holding} MiB。机器还有很多内存。"
    ask: {en: "Who is killed at the limit?", zh: "到达上限时谁会被杀掉？"}
    answers:
      - {en: "nobody", zh: "没有谁"}
      - {en: "the leak", zh: "泄漏的服务", if: killed}
      - {en: "both", zh: "两个都会"}
  - when: 'prints "first end"'
    mark: {en: "killed", zh: "被杀掉"}
    say:
      en: "The kernel has killed the leak: it looks only inside the container whose limit was hit. Exit code 137 is 128 + 9, SIGKILL."
      zh: "内核杀掉了泄漏的服务：它只在触及上限的容器里找目标。退出码 137 是 128 + 9，即 SIGKILL。"
  - when: 'prints "leak: started"'
    if: starts == 2
    mark: {en: "restarted", zh: "重新启动"}
    say:
      en: "Docker starts it again, with empty memory and the same leak. The pause before a restart doubles each time, from 100 ms."
      zh: "Docker 重新启动它：内存清空了，泄漏还在。重启前的等待从 100 毫秒起每次翻倍。"
  - when: 'prints "neighbour: running"'
    mark: {en: "given up", zh: "放弃"}
    say:
      en: "After restart ${restarts} Docker has given up. The neighbour noticed nothing. A limit cures no leak: it decides who dies."
      zh: "第 ${restarts} 次重启后 Docker 放弃了。邻居毫无察觉。上限修不好泄漏：它只决定谁被杀掉。"
    try:
      - say: {en: "Give it 128 MiB", zh: "给它 128 MiB"}
        set: {LIMIT_MIB: 128}
