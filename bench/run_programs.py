"""Count the programs that one sandboxed run with setup, a clean check and evidence executes."""

import asyncio
import re
import shlex
import subprocess
import sys
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

import benchmark
import report
from processes import client, serve, until

FILES = {
    ".gitignore": "installed\n",
    "cart.sh": "price=1\n",
    "tests/test_cart.sh": '. ./cart.sh\ntest "$price" -ge 1\n',
}
AGENT = """\
echo price={price} > cart.sh
echo 'test "$price" -ge {price}' >> tests/test_cart.sh
echo Done
"""
RUNNER = """\
[[runner]]
name = "fixer"
queues = ["fixes"]
program = "sh"
arguments = ["{agent}"]
repository = "{repository}"
setup = "echo yes > installed"
check = "sh tests/test_cart.sh"
sandbox = true
"""
ABOUT = """\
These are the successful `execve` calls of the daemon and its descendants, from a new todo to the end of its supervisor.
The run is sandboxed, with setup, a clean check and evidence, in a repository without a remote. The agent changes a code
file and a test file. The check workspace is cold for a runner's first todo, and warm for its second.
"""
_EXECVE = re.compile(r'execve\("([^"]+)", \[(.*)\]')


def make_repository(folder: Path) -> None:
    for name, text in FILES.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    script = "git init -qb main; git add .; git -c user.name=ann -c user.email=ann@shop commit -qm 'Add the cart'"
    subprocess.run(["sh", "-ec", script], cwd=folder, check=True)


def write_traced_python(file: Path, *, python: str, trace: Path) -> None:
    """Write a script that starts Python under strace, and keeps its process id."""
    options = ["-D", "-f", "--successful-only", "--trace=execve", "--string-limit=200", f"--output={trace}"]
    file.write_text(f'#!/bin/sh\nexec strace {shlex.join([*options, python])} "$@"\n')
    file.chmod(0o700)


async def trace_run(data: Path, trace: Path) -> list[tuple[str, str]]:
    """Take a new todo through its run, and return the path and the arguments of each program."""
    async with client(data, "boss") as boss, asyncio.timeout(300):
        await boss.request("GET", "/v1/status")
        start = len(trace.read_text())
        todo = await boss.create("fixes", "Raise the price")
        runs = []
        while not (runs and runs[0]["ended_at"]):
            await asyncio.sleep(0.5)
            runs = await boss.request("GET", f"/v1/runs?todo_id={todo['id']}")
    [run] = runs
    assert run["outcome"] == "done", run
    assert run["rounds"] == 1, run
    assert any("without_fix" in finding["kind"] for finding in run["evidence"]), run
    await until(lambda: not (data / "runs" / f"{run['id']}.json").exists())
    return _EXECVE.findall(trace.read_text()[start:])


def measure(folder: Path, python: str) -> dict[str, list[tuple[str, str]]]:
    data = folder / "data"
    agent = folder / "agent.sh"
    trace = folder / "trace"
    make_repository(folder / "shop")
    write_traced_python(folder / "python", python=python, trace=trace)
    data.mkdir()
    (data / "postroom.toml").write_text(RUNNER.format(agent=agent, repository=folder / "shop"))
    calls = {}
    with serve(data, python=str(folder / "python"), warm=False):
        for price, case in enumerate(("cold", "warm"), start=2):
            agent.write_text(AGENT.format(price=price))
            calls[case] = asyncio.run(trace_run(data, trace))
    return calls


def main() -> None:
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--python", default=sys.executable, help="measure the Postroom of another environment")
    parser.add_argument("--list", action="store_true", help="also print each command line")
    options = parser.parse_args()
    with TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
        calls = measure(Path(folder), options.python)
    if options.list:
        for case, programs in calls.items():
            for _, arguments in programs:
                print(case, arguments)

    cold = Counter(Path(path).name for path, _ in calls["cold"])
    warm = Counter(Path(path).name for path, _ in calls["warm"])
    rows = [["program", "cold", "warm"]]
    rows += [[name, str(cold[name]), str(warm[name])] for name, _ in (cold + warm).most_common()]
    rows.append(["all", str(cold.total()), str(warm.total())])
    text = f"{ABOUT}\n{report.to_markdown(rows)}"
    report.publish("processes", "Programs that a run executes", text)


if __name__ == "__main__":
    main()
