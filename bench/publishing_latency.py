"""Measure the time from a stored event to its open pull request, with an agent and a check that end at once."""

import statistics
import sys
import tempfile
from pathlib import Path

import report
from issues.publishing.crashes import crashing
from requirements import require
from standins.forges.gitea import serve_gitea

ISSUES = 20
ELAPSED_MS = """
    select pull_requests.created_at - (select min(received_at) from events where subject = pull_requests.subject)
    from pull_requests where subject = ?
"""


def measure(daemon) -> tuple[float, float]:
    """Return the seconds for one issue: in all, and without the forge's time for the push and the pull request."""
    hosted, forge_s = daemon.hosted, []

    def clock(write, forward):
        response = forward()
        if write in ("push", "pull"):
            forge_s.append(response.elapsed.total_seconds())
        return response

    daemon.proxy.intercept = clock
    hosted.label(issue := hosted.open_issue())
    daemon.until(lambda: daemon.post("sources/forge/poll"))
    [(total_ms,)] = daemon.until(lambda: daemon.sql(ELAPSED_MS, f"gitea:{hosted.name}{issue}"))
    daemon.settle()
    return total_ms / 1000, total_ms / 1000 - sum(forge_s)


def main() -> None:
    with (
        serve_gitea(require("gitea")) as server,
        tempfile.TemporaryDirectory() as data,
        crashing(Path(data), server.create_repository()) as daemon,
    ):
        total, own = zip(*(measure(daemon) for _ in range(ISSUES)), strict=True)
    rows = {"Total": total, "Without Gitea's handling of the push and the pull request": own}
    text = (
        f"The clock runs from the stored event to the open pull request, for {ISSUES} issues on a local Gitea. "
        "The agent and the check end immediately.\n\n"
        "| Time | Median | Maximum |\n| --- | --- | --- |\n"
    )
    text += "".join(f"| {name} | {statistics.median(s):.2f} s | {max(s):.2f} s |\n" for name, s in rows.items())
    print(text)
    if "--write" in sys.argv:
        report.write("From an event to its pull request", "make bench NAME=publishing ARGS=--write", text)


if __name__ == "__main__":
    main()
