"""Measure how soon an empty database answers a check, beside a well-tuned start of the same server by hand."""

import asyncio
import os
import subprocess
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import tomlkit

import benchmark
import report
from postroom.sandbox import bubblewrap, machine_tools, services
from processes import client, serve
from sandbox_speed import AGENT, NOW, time_check

QUERIES = {
    "postgresql": "psql -h 127.0.0.1 -U postgres -c 'select 1'",
    "redis": "redis-cli ping",
    "mysql": "mariadb --no-defaults -h 127.0.0.1 -u root -e 'select 1'",
}
INNODB = "--no-defaults --datadir=/tmp/data --innodb-log-file-size=8M --innodb-flush-log-at-trx-commit=0"
BY_HAND = {
    "postgresql": "initdb -D data -U postgres -A trust -E UTF8 --no-sync --wal-segsize=1; postgres -D data -F -k /tmp",
    "redis": "redis-server --save ''",
    "mysql": f"mariadb-install-db {INNODB} --auth-root-authentication-method=normal --skip-test-db; "
    f"mariadbd {INNODB} --socket=/tmp/socket --pid-file=/tmp/pid",
}
TITLES = {"postgresql": "PostgreSQL", "redis": "Redis", "mysql": "MariaDB"}
WARM_UP_ROUNDS = benchmark.size(1, smoke=0)
ABOUT = """\
This is the time that a service adds to a check, until it has answered the first query. The runs go through a real
daemon. *By hand* means initializing the server in memory without syncing, as `initdb --no-sync` does, and starting it.
Figures are medians of {rounds} alternating rounds, after a first round that creates Postroom's template databases.
"""


def configure(folder: Path) -> None:
    (shop := folder / "shop").mkdir()
    script = "git init -q; git -c user.name=dev -c user.email=dev@shop commit -qm First --allow-empty"
    subprocess.run(["sh", "-ec", script], cwd=shop, check=True, timeout=60)
    common = {"program": "sh", "arguments": ["-c", AGENT], "repository": str(shop)}
    common |= {"runs_an_hour": 1000, "sandbox": True}
    checks = {name: {"command": f"{query} && {NOW}", "services": [name]} for name, query in QUERIES.items()}
    checks["none"] = {"command": NOW}
    runners = [{"name": name, "queues": [name], "checks": [check], **common} for name, check in checks.items()]
    (folder / "data").mkdir()
    (folder / "data/postroom.toml").write_text(tomlkit.dumps({"runner": runners}))


def time_by_hand(name: str) -> float:
    """Bubblewrap gives it a loopback of its own too. Its start is not counted."""
    script = f"{NOW}; ({BY_HAND[name]}) >log 2>&1 & until {QUERIES[name]} >/dev/null 2>&1; do sleep 0.01; done; {NOW}"
    variables = services.own_variables(machine_tools.find(name, "*", os.environ).parent)
    command = [*bubblewrap.command(folder=Path("/tmp")), "sh", "-c", script]
    start, end = map(float, subprocess.check_output(command, env=variables, timeout=120).split())
    return end - start


async def measure(folder: Path, rounds: int) -> list[list[float]]:
    configure(folder)
    with serve(data := folder / "data"):
        async with client(data, "") as admin:
            return [
                [*[await time_check(admin, data, each) for each in ("none", *QUERIES)], *map(time_by_hand, QUERIES)]
                for _ in range(WARM_UP_ROUNDS + rounds)
            ][WARM_UP_ROUNDS:]


def main() -> None:
    rounds = benchmark.create_parser(__doc__, rounds=5).parse_args().rounds
    with TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
        none, *times = map(median, zip(*asyncio.run(measure(Path(folder), rounds)), strict=True))
    rows = [["", "Postroom", "by hand", "ratio"]]
    for name, own, peer in zip(QUERIES, times[: len(QUERIES)], times[len(QUERIES) :], strict=True):
        rows.append([TITLES[name], f"{own - none:.2f} s", f"{peer:.2f} s", f"{(own - none) / peer:.2f}"])
    table = report.to_markdown(rows)
    text = f"{ABOUT.format(rounds=rounds)}\n{table}"
    report.publish("services", "Services", text)


if __name__ == "__main__":
    main()
