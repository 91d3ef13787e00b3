"""Count the requests to each metered service while ten pull requests wait for a review, with the settings of `init`."""

import tempfile
import time
from bisect import bisect_left
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import benchmark
import report
from postroom.sources.access import METERED_INTERVAL_S
from processes import serve
from standins.forges.github import GitHubServer
from standins.forges.gitlab import GitLabServer
from standins.trackers.jira import JiraStandIn
from standins.trackers.linear import QUOTAS, LinearServer
from unattended.issues.publishing.project import add_tracker, configure

PULLS = benchmark.size(10, smoke=1)
LABELS = benchmark.size(3, smoke=1)
INTERVAL_S = benchmark.size(METERED_INTERVAL_S, smoke=1)
SETTLE_S = benchmark.size(600, smoke=0)
"""Until the first sweep after the work is over."""
TRACKERS = {"Linear": LinearServer, "Jira": JiraStandIn}
LIMITS = {
    "GitLab": "5,000 requests an hour, 100 a minute",
    "Linear": f"{QUOTAS['requests']:,} requests and {QUOTAS['complexity']:,} points an hour",
    "Jira": "65,000 points an hour (apps only), 100 reads a second",
}


def wait_for(condition, timeout_s: float) -> float:
    started = time.monotonic()
    while not condition():
        assert time.monotonic() < started + timeout_s, "the daemon has not got that far"
        time.sleep(0.2)
    return time.monotonic() - started


def points(name: str, server) -> int:
    return server.used["complexity"] if name == "Linear" else sum(server.points.values()) if name == "Jira" else 0


def measure(name: str, minutes: float) -> str:
    with ExitStack() as stack:
        data = Path(stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        hosted = stack.enter_context((GitHubServer if name in TRACKERS else GitLabServer).serve()).create_repository()
        project = stack.enter_context(TRACKERS[name].serve()).create_project() if name in TRACKERS else hosted
        source = {"repositories": [hosted.name], "poll": True, "require_label": True}
        source |= {"poll_interval_s": INTERVAL_S} if project is hosted else {}
        limits = {"max_open_pull_requests": PULLS + LABELS}  # the status comment of a waiting issue can be late
        configure(data, hosted, runner={"publish_to": "forge"}, **source, **limits)
        if project is not hosted:
            add_tracker(data, project, poll_interval_s=INTERVAL_S, **limits)
        server, times, hosted.server.speed = project.server, [], 1
        server.intercept = lambda request: times.append(time.monotonic())
        for number in range(PULLS):
            project.label(project.open_issue(f"Issue {number}"))
        stack.enter_context(serve(data))
        wait_for(lambda: len(hosted.pulls()) == PULLS, 3600)
        for pull in hosted.pulls():
            for job in ("lint", "test"):
                hosted.set_status(hosted.branches()[pull.head], "passed", name=job, log="ok")
        time.sleep(SETTLE_S)
        times.clear()
        before = points(name, server)
        time.sleep(60 * minutes)
        counted, used = list(times), (points(name, server) - before) * 60 / minutes
        waits = []
        for _ in range(LABELS):  # each label after the first is set just after a poll, which is the worst case
            project.label(issue := project.open_issue())
            waits.append(wait_for(lambda: project.comments(issue), 300))
    busiest = max((bisect_left(counted, at + 60) - number for number, at in enumerate(counted)), default=0)
    hour = f"{len(counted) * 60 / minutes:,.0f}" + f" ({used:,.0f} points)" * bool(used)
    return f"| {name} | {LIMITS[name]} | {hour} | {busiest} | {max(waits):.0f} s |"


def main(*, minutes: float) -> None:
    with ThreadPoolExecutor() as threads:
        rows = "\n".join(threads.map(lambda name: measure(name, minutes), LIMITS))
    text = (
        f"One repository has {PULLS} open pull requests, each with a passed pipeline, and nothing happens for "
        f"{minutes:g} minutes. The services are stand-ins on loopback, and the settings are those of `init`.\n\n"
        "| Service | Its free quota | Requests an hour | In the busiest minute | Label to status comment, at worst |\n"
        f"| --- | --- | ---: | ---: | ---: |\n{rows}"
    )
    report.publish("quotas", "Use of quotas", text)


if __name__ == "__main__":
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--minutes", type=float, default=benchmark.size(60, smoke=0.002))
    main(minutes=parser.parse_args().minutes)
