"""Measure what four pairs of screenshots add to the two starts of an application."""

import asyncio
import os
import shlex
import subprocess
import sys
import time
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from urllib.request import urlopen

import benchmark
import report
from checking.preview.studio import complete
from processes import client, free_port, serve
from requirements import require
from testbed import serve_local_gitea
from unattended.issues.publishing.project import configure

PATHS = benchmark.size(["/index.html", "/cart.html", "/orders.html", "/help.html"], smoke=["/index.html"])
MODULES = benchmark.size(30, smoke=1)
ABOUT = """\
The clock runs from the end of the agent's turn until the pull request on a local Gitea has its screenshots. The
application is Python's file server with four pages, each about 2,000 pixels long and with {modules} scripts. For
comparison, Chromium's own `--screenshot` is started once for each of the eight pictures, outside any sandbox. Figures
are medians of {rounds} rounds.
"""


def make_files() -> dict[str, str]:
    scripts = "".join(f'<script type="module" src="{each}.js"></script>' for each in range(MODULES))
    page = '<link rel="stylesheet" href="style.css"><h1>{}</h1>' + scripts
    row = "document.body.insertAdjacentHTML('beforeend', '<p>Item {}<p>In stock')"
    files = {path[1:]: page.format(path) for path in PATHS} | {
        f"{each}.js": row.format(each) for each in range(MODULES)
    }
    return files | {"style.css": "body { font: 16px sans-serif }\n"}


def time_peer(clone: Path, command: list[str], port: int) -> tuple[float, float]:
    """Return the seconds for one start of the application, and for eight pictures by Chromium alone."""
    started = time.monotonic()
    with subprocess.Popen(command, cwd=clone, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            while not _answers(port):
                assert time.monotonic() < started + 60
                time.sleep(0.01)
            ready = time.monotonic()
            flags = ["--headless", "--disable-gpu", "--disable-background-networking", "--disable-component-update"]
            flags += ["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--window-size=1280,2000"]
            flags += [f"--user-data-dir={clone}/profile", f"--screenshot={clone}/page.png"]
            for path in PATHS * 2:
                words = [require("chromium"), *flags, *["--no-sandbox"] * (os.geteuid() == 0)]
                subprocess.run([*words, f"http://127.0.0.1:{port}{path}"], capture_output=True, check=True, timeout=60)
            return ready - started, time.monotonic() - ready
        finally:
            server.kill()


def _answers(port: int) -> bool:
    try:
        urlopen(f"http://127.0.0.1:{port}/", timeout=5).close()
    except OSError:
        return False
    return True


async def time_issue(data: Path, hosted, paths: list[str]) -> float:
    before = {each.ref for each in hosted.pulls()}
    change = f"echo 'p {{ color: #{100 + len(before)} }}' >> style.css"
    (data / "agent").write_text(f"{change}{complete(*paths)} >/dev/null\ndate +%s.%N")
    hosted.label(hosted.open_issue())
    async with client(data, "boss") as boss, asyncio.timeout(120):
        await boss.request("POST", "/v1/sources/forge/poll")
        while not any(each.ref not in before and each.body.count("![") == 2 * len(paths) for each in hosted.pulls()):
            await asyncio.sleep(0.1)
        shown_at = time.time()
        [run, *_] = await boss.request("GET", "/v1/runs")
    return shown_at - float(run["summary"])


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=3)
    options = parser.parse_args()
    port = free_port()
    command = [sys.executable, "-m", "http.server", "--bind", "127.0.0.1", str(port)]
    runner = {"sandbox": True, "preview": {"command": shlex.join(command), "port": port}}
    with serve_local_gitea() as server, TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
        hosted, data = server.create_repository(), Path(folder)
        hosted.commit("main", make_files())
        configure(data, hosted, runner=runner, poll=True, repositories=[hosted.name], require_label=True)
        clone = hosted.clone(data / "clone")
        with serve(data):
            rounds = [
                (
                    *(asyncio.run(time_issue(data, hosted, each)) for each in ([], PATHS)),
                    *time_peer(clone, command, port),
                )
                for _ in range(options.rounds)
            ]
    without, with_pictures, start, peer = map(median, zip(*rounds, strict=True))
    added = with_pictures - without - 2 * start
    rows = [
        ["", "seconds"],
        ["Without screenshots", f"{without:.1f}"],
        ["With four pairs", f"{with_pictures:.1f}"],
        ["Two starts of the application", f"{2 * start:.1f}"],
        ["Added by Postroom", f"{added:.1f}"],
        ["Chromium alone", f"{peer:.1f}"],
    ]
    text = f"{ABOUT.format(modules=MODULES, rounds=options.rounds)}\n{report.to_markdown(rows)}\n\n"
    text += f"Postroom adds {added / peer:.2f} times what Chromium alone takes."
    report.publish("preview", "Screenshots", text)


if __name__ == "__main__":
    main()
