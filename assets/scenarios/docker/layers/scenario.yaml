version: 1
title: Layers that images share, and what a container writes
about: >-
  Two images are pulled, one after the other. The second needs only the layers that are missing. Then
  two containers of one image run: what one writes, copies and deletes, the other never sees. Choose
  another SECOND image, and compare the sum of `docker images` with what `docker system df` counts.
promise: {en: "See what two images share, and two containers do not.", zh: "看镜像共享什么，容器不共享什么。"}
stage: containers
level: easy
rank: 220
until: 60s
topology:
  nodes: [{name: host, cores: 2}]
workloads:
  - on: host
    image: "orrery/busybox:1"
    args:
      - sh
      - -c
      - |
        date '+%T.%N before the first pull'
        docker pull orrery/hello-http:1
        date '+%T.%N before the second pull'
        docker pull $SECOND
        date '+%T.%N after the second pull'
        docker images
        docker system df
        docker history orrery/hello-http:1
        docker run -d --name a orrery/hello-http:1
        docker run -d --name b orrery/hello-http:1
        docker exec a sh -c 'echo CHANGED=by-a >> /etc/os-release; rm /etc/group; mkdir /data; echo hello > /data/new'
        echo 'os-release in a:'; docker exec a cat /etc/os-release
        echo 'os-release in b:'; docker exec b cat /etc/os-release
        docker exec a cat /etc/group
        echo 'diff of a:'; docker diff a
        echo 'diff of b:'; docker diff b
        docker rm -f a b
        docker rmi $SECOND
        docker images
        echo done
knobs:
  SECOND: {default: "orrery/page-server:1", one_of: ["orrery/page-server:1", "orrery/tcp-echo:1", "orrery/busybox:1"], about: Which image is pulled second}
invariants:
  - no-panic
  - 'prints "Status: Downloaded newer image for ${SECOND}"'
  - 'prints "CHANGED=by-a"'
  - 'prints "C /etc/os-release"'
  - 'prints "D /etc/group"'
  - 'prints "A /data/new"'
  - 'prints "cat: can''t open ''/etc/group'': No such file or directory"'
  - 'prints "done"'
values:
  pulls: 'count "Status: Downloaded"'
  shared: 'count "Already exists"'
  fetched: 'count "Pull complete"'
  disk: 'last "Images 2 0 {}"'
story:
  - when: start
    mark: {en: "start", zh: "开始"}
    say:
      en: "This machine has no image yet. An image is a stack of layers, each a set of files that is named by its content."
      zh: "这台机器还没有镜像。镜像由若干层组成，每层是一组文件，以其内容命名。"
  - when: 'prints "Status: Downloaded"'
    mark: {en: "first image", zh: "第一个镜像"}
    say:
      en: "The first image is there: all its ${fetched} layers had to be downloaded. Next comes ${SECOND}, on the same base."
      zh: "第一个镜像到了：${fetched} 层全部需要下载。接下来是 ${SECOND}，它的基础相同。"
    ask: {en: "Is the base downloaded again?", zh: "基础层会再下载一次吗？"}
    answers:
      - {en: "yes", zh: "会", if: pulls == 2 and shared == 0}
      - {en: "no", zh: "不会", if: shared}
  - when: 'prints "Build Cache"'
    mark: {en: "second image", zh: "第二个镜像"}
    say:
      en: "${shared} layers were there already. Both images stand on them, and the disk holds them once: ${disk} in all."
      zh: "有 ${shared} 层已经存在。两个镜像都建立在它们之上，磁盘只存一份：总共 ${disk}。"
    ask:
      en: "If a container changes and deletes files, does another see it?"
      zh: "一个容器修改并删除文件，另一个会看到吗？"
    answers:
      - {en: "yes", zh: "会"}
      - {en: "only the deletion", zh: "只看到删除"}
      - {en: "no", zh: "不会", if: compared}
  - when: 'prints "diff of b:"'
    name: compared
    mark: {en: "b is untouched", zh: "b 没有变"}
    say:
      en: "a has changed one file and deleted another; b, of the same image, sees neither. Layers are read-only: a got a copy in its own layer, and a note that hides the other."
      zh: "a 改了一个文件，删了另一个；同一镜像的 b 都看不到。层是只读的：a 在自己的层里得到文件的副本，以及一条遮住已删文件的记录。"
  - when: end
    if: verdict == 'ok'
    mark: {en: "removed", zh: "已删除"}
    say:
      en: "The containers are removed, with all they wrote, and so is the second image. Layers that the first one needs stay."
      zh: "容器连同它们写的内容都被删除了，第二个镜像也是。第一个镜像需要的层仍然保留。"
