"""Measure what the sandbox adds to a step and to `npm ci`, beside the same runner without it."""

import asyncio
import shutil
import subprocess
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

import tomlkit

import benchmark
import report
from postroom.client import Client
from processes import client, serve

PACKAGE = Path(__file__).parent.parent / "tests/payloads"
NOW = "date +%s.%N"
AGENT = f"{NOW} | tee ended.txt"
"""It changes a file, so that no stored result stands in for the check."""
NPM_CI = benchmark.size("npm ci", smoke="npm ci --dry-run")
CHECKS = {"step": NOW, "npm": f"{NPM_CI} --silent --ignore-scripts --no-audit --cache .npm && {NOW}"}
ABOUT = """\
Two runners of one daemon differ only in `sandbox`. The clock runs from the end of the agent to the end of the check,
which is either an empty step or `npm ci` for `tests/payloads` with an empty cache, so that every package passes the
proxy. Figures are medians of {rounds} alternating rounds.
"""


def configure(folder: Path) -> None:
    (shop := folder / "shop").mkdir()
    for name in ("package.json", "package-lock.json"):
        shutil.copy(PACKAGE / name, shop)
    (shop / ".gitignore").write_text("node_modules\n.npm\n")
    script = "git init -q; git add .; git -c user.name=dev -c user.email=dev@shop commit -qm First"
    subprocess.run(["sh", "-ec", script], cwd=shop, check=True, timeout=60)
    registry = subprocess.check_output(["npm", "config", "get", "registry"], text=True, timeout=60)
    common = {"program": "sh", "arguments": ["-c", AGENT], "repository": str(shop), "runs_an_hour": 1000}
    common["allow_hosts"] = [urlsplit(registry.strip()).netloc]
    runners = [
        {"name": f"{name}-{place}", "queues": [f"{name}-{place}"], "check": check, "sandbox": place == "in", **common}
        for name, check in CHECKS.items()
        for place in ("in", "out")
    ]
    (folder / "data").mkdir()
    (folder / "data/postroom.toml").write_text(tomlkit.dumps({"runner": runners}))


async def time_check(admin: Client, data: Path, queue: str) -> float:
    id = (await admin.request("POST", "/v1/todos", {"queue": queue, "title": "Check"}))["todo"]["id"]
    async with asyncio.timeout(300):
        while not await admin.request("GET", f"/v1/runs?todo_id={id}") or any(data.glob("runs/*.json")):
            await asyncio.sleep(0.2)
    [run] = await admin.request("GET", f"/v1/runs?todo_id={id}")
    assert run["outcome"] == "done", run
    return float(run["check_output"].split()[-1]) - float(run["summary"])


async def measure(folder: Path, rounds: int) -> list[list[float]]:
    configure(folder)
    queues = [f"{name}-{place}" for name in CHECKS for place in ("out", "in")]
    with serve(data := folder / "data"):
        async with client(data, "") as admin:
            return [[await time_check(admin, data, queue) for queue in queues] for _ in range(rounds)]


def main() -> None:
    rounds = benchmark.create_parser(__doc__, rounds=5).parse_args().rounds
    with TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
        step, boxed_step, npm, boxed_npm = map(median, zip(*asyncio.run(measure(Path(folder), rounds)), strict=True))
    rows = [
        ["", "without", "with the sandbox", "added"],
        ["A step", f"{step:.2f} s", f"{boxed_step:.2f} s", f"{boxed_step - step:.2f} s"],
        ["`npm ci`", f"{npm:.2f} s", f"{boxed_npm:.2f} s", f"{boxed_npm / npm - 1:.0%}"],
    ]
    table = report.to_markdown(rows)
    text = f"{ABOUT.format(rounds=rounds)}\n{table}"
    report.publish("sandbox", "The sandbox", text)


if __name__ == "__main__":
    main()
