"""Measure what tools from conda-forge add to a command in the sandbox, once they are downloaded."""

import time
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import benchmark
import report
from postroom.sandbox.needs import NO_NEEDS, Needs
from sandbox.support import open_shell

TOOLS = {"libmagic": "*", "python": "3.14.0", "node": "22", "pnpm": "10", "postgresql": "16", "pgvector": "*"}
ABOUT = """\
An empty command runs in the sandbox, without tools and with six from conda-forge: Python, Node, pnpm, PostgreSQL,
pgvector and libmagic. Figures are medians of {rounds} alternating rounds.
"""


def time_commands(folder: Path, needs: Needs) -> list[float]:
    """Return the times of a new shell's first command, which looks for the tools, and of its second."""
    shell = open_shell(folder, install_tools=True)
    times = []
    for _ in range(2):
        started_at = time.monotonic()
        result = shell.run(":", needs=needs)
        times.append(time.monotonic() - started_at)
        assert not result.failure, result
    return times


def main() -> None:
    rounds = benchmark.create_parser(__doc__, rounds=21).parse_args().rounds
    needs = Needs(tools=benchmark.cases(TOOLS))
    with TemporaryDirectory(prefix="postroom-") as scratch:
        folder = Path(scratch)
        time_commands(folder, needs)
        samples = [(time_commands(folder, NO_NEEDS), time_commands(folder, needs)) for _ in range(rounds)]
    rows = [["", "without tools", "with tools", "added"]]
    for position, title in enumerate(["A run's first command", "Each further one"]):
        plain_s = median(plain[position] for plain, _ in samples)
        tools_s = median(with_tools[position] for _, with_tools in samples)
        rows.append([title, f"{plain_s:.3f} s", f"{tools_s:.3f} s", f"{tools_s - plain_s:.3f} s"])
    table = report.to_markdown(rows)
    report.publish("tools", "Tools", f"{ABOUT.format(rounds=rounds)}\n{table}")


if __name__ == "__main__":
    main()
