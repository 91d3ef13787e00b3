"""Measure how far a command gets beyond its limits, and what watching it costs."""

import os
import time
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import benchmark
import report
from sandbox.support import open_shell, python

ROUNDS = benchmark.size(7, smoke=1)
WATCHED_S = benchmark.size(5, smoke=0.1)
ALLOCATE = """
blocks = []
for megabytes in range(10, 1000, 10):
    blocks.append(b'x' * 10**7)
    print(megabytes, flush=True)
time.sleep(60)
"""
SPAWN = "for n in $(seq 280); do sleep 60 & echo $n; sleep 0.002; done; wait"
WATCHED = {
    "1 process": f"sleep {WATCHED_S}",
    "200 processes": f"for n in $(seq 200); do sleep {WATCHED_S} & done; wait",
    "8 processes that share 500 MB": python(
        f"data = b'x' * 500 * 10**6; os.fork(); os.fork(); os.fork(); time.sleep({WATCHED_S})"
    ),
}
ABOUT = """\
One command fills memory as fast as one thread can, and another starts a process every few milliseconds. Their rows give
the median and the maximum of {rounds} rounds. The others give the share of one core that Postroom uses while a command
sleeps, without limits and with limits of 1 GB and 512 processes. The load average was {load:.1f}.
"""


def measure_reach(folder: Path, script: str, **settings: float) -> str:
    """Return the last number that a command prints before it is killed."""
    results = [open_shell(folder, **settings).run(script) for _ in range(ROUNDS)]
    assert all(result.is_over_limit for result in results), results
    reached = [max(int(word) for word in result.tail.split() if word.isdigit()) for result in results]
    return f"{median(reached)}, at most {max(reached)}"


def measure_cpu(folder: Path, script: str, **settings: float) -> str:
    shell = open_shell(folder, **settings)
    started_at = time.monotonic()
    cpu_before_s = time.process_time()
    result = shell.run(script)
    assert not result.failure, result
    return f"{(time.process_time() - cpu_before_s) / (time.monotonic() - started_at):.1%}"


def measure(folder: Path, *, sandbox: bool) -> dict[str, str]:
    figures = {
        "MB reached, with a limit of 200": measure_reach(
            folder, python(ALLOCATE), sandbox=sandbox, memory_limit_gb=0.2
        ),
        "Processes reached, with a limit of 50": measure_reach(folder, SPAWN, sandbox=sandbox, process_limit=50),
    }
    for name, script in benchmark.cases(WATCHED).items():
        unlimited = measure_cpu(folder, script, sandbox=sandbox)
        limited = measure_cpu(folder, script, sandbox=sandbox, memory_limit_gb=1, process_limit=512)
        figures[f"CPU for {name}"] = f"{unlimited} → {limited}"
    return figures


def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    with TemporaryDirectory(prefix="postroom-") as folder:
        unconfined = measure(Path(folder), sandbox=False)
        sandboxed = measure(Path(folder), sandbox=True)
    rows = [["", "without", "with the sandbox"], *([name, unconfined[name], sandboxed[name]] for name in unconfined)]
    table = report.to_markdown(rows)
    about = ABOUT.format(rounds=ROUNDS, load=os.getloadavg()[0])
    report.publish("limits", "Limits on memory and processes", f"{about}\n{table}")


if __name__ == "__main__":
    main()
