"""The commands that the docs mention without showing what they print; docs_test.py reads this.

`./orrery` is spelt `orrery` here.
"""

COUNTED = "Counter: 10\nhash=... steps=12 events=... virtual=0.000s"
VERIFIED = "\n".join(
    f"go/mutex policy={name} seed=1 hash=..." for name in ("fifo", "random", "pct", "go")
)


def at_console(command: str, shown: str) -> str:
    run = f'orrery run k8s/self-healing --until 21s --input "20s run cp {command}"'
    return f"$ {run}\n...\n{shown}\n..."


# As it is mentioned: how it is run, with something for its capitals, and what it prints.
TRIED = {
    "orrery help": "$ orrery help\n...\nUsage: orrery VERB ...\n...",
    "orrery VERB -h": "$ orrery run -h\n...\n...--seed...\n...",
    "orrery list": "$ orrery list\n...\ngo/mutex ...\n...",
    "orrery show SCENARIO": "$ orrery show go/mutex\n...\n...LOCKED...\n...",
    "orrery images [WORD]": "$ orrery images go-mutex\norrery/go-mutex:1...\n...",
    "orrery version": "$ orrery version\norrery ...behaviour...",
    "orrery run go/mutex": f"$ orrery run go/mutex\n{COUNTED}",
    "orrery run SCENARIO --trace FILE": (
        f"$ orrery run go/mutex --trace t\n{COUNTED}\n"
        '$ cat t\n{"format":"orrery-trace",...\n{"n":0,...\n...'
    ),
    "orrery replay RUN.json": (
        f"$ orrery run go/mutex --save r.json\n...\n$ orrery replay r.json\n{COUNTED}"
    ),
    "orrery explore SCENARIO --seeds A..B": (
        "$ orrery explore go/mutex --seeds 1..9\n...\n9 schedules under policy random: none failed"
    ),
    "orrery verify SCENARIO": f"$ orrery verify go/mutex\n{VERIFIED}\n...\n... seed=10 hash=...",
    "orrery serve SCENARIO": (
        "$ orrery serve net/http-hello\nlistening 127.0.0.1:40123 -> server:8080 (http)"
    ),
    "orrery bench [NAME]... [--json]": '$ orrery bench mutex --json\n...\n..."mutex"...\n...',
    "cmake --install build/native --prefix FOLDER": (
        "$ cmake --install build/native --prefix there\n...\n"
        f"$ there/bin/orrery run go/mutex\n{COUNTED}"
    ),
    "kubectl get": at_console("kubectl get nodes", "node-1 ... Ready ..."),
    "kubectl get pods": at_console("kubectl get pods", "NAME ... READY ... STATUS ..."),
    "kubectl describe": at_console("kubectl describe node node-1", "Name: ... node-1"),
    "kubectl explain": at_console("kubectl explain pod", "KIND: ... Pod"),
    "kubectl create deployment web --image=...": at_console(
        "kubectl create deployment new --image=orrery/web-app:1", "deployment.apps/new created"
    ),
    "docker ps": at_console("docker ps", "CONTAINER ID ..."),
}

# Why not: which, with * for any text.
NOT_RUN = {
    "It builds in the folders that the tests run from, or runs these very tests.": [
        "orrery test",
        "orrery test *",
        "build/native/bin/named_tests *",
        "cmake --preset native",
        "cmake --build --preset native --target *",
    ],
    "It builds first. cli.package, browser.desktop and style.lint run what it then does.": [
        "orrery package",
        "orrery desktop",
        "orrery lint",
    ],
    "It changes the checkout, or shows how that was changed.": [
        "orrery accept",
        "orrery format",
        "git diff",
    ],
    "It builds all of Orrery anew. browser.own_page does so with --long.": [
        "cmake -B build -DORRERY_REPOSITORY=URL",
        "cmake --build build --target counter page",
        "build/counter play",
    ],
    "It builds all of Orrery anew. cli.package installs the package from its file.": [
        "npm install git+URL",
    ],
    "It needs the example project, with which cli.package runs it.": [
        "build/counter explore lost.yaml --seeds 1..1000",
    ],
    "It names a build, whose output cross_build.hash compares.": ["node build/wasm/bin/orrery.js"],
    "It needs an Orrery whose sources were changed as the page says.": [
        "orrery run pool.yaml --set WORKERS=1",
    ],
    "It takes long, and prints how fast this machine is.": [
        "*build/*/bin/orrery* bench",
        "orrery bench tcp-stream *",
        "build/native/bin/*_bench *",
    ],
    "The setup does not install it.": ["valgrind --tool=callgrind", "h2spec --strict"],
}
