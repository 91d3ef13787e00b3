"""Count what a backlog costs: the runs for overlapping pull requests, and the requests while many issues wait."""

import asyncio
import math
import tempfile
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, closing
from pathlib import Path
from unittest.mock import patch

import benchmark
import report
from asgi_server import serve_app
from conftest import Post
from postroom.core.settings import Settings
from postroom.server.app import create_app
from postroom.server.collaborators import Collaborators
from postroom.sources.access import METERED_INTERVAL_S, ApiSettings
from postroom.unattended.issues.service import SWEEP_S
from standins.forges.gitlab import GitLabServer
from standins.forges.memory import MemoryServer
from standins.launcher import StandInLauncher
from standins.pusher import StandInPusher
from standins.trackers.jira import JiraStandIn
from standins.trackers.linear import LinearServer
from unattended.issues.backlog import Backlog
from unattended.issues.conftest import InlineExecutor
from unattended.issues.publishing.project import add_tracker, configure, settle

OVERLAPPING = benchmark.size(6, smoke=2)
OPEN = benchmark.size(ApiSettings().max_open_pull_requests, smoke=1)
POLLS = benchmark.size(int(SWEEP_S // METERED_INTERVAL_S) + 1, smoke=2)
"""From one sweep to the next."""
PERIOD_S = POLLS * METERED_INTERVAL_S
TRACKERS = {"Linear": LinearServer, "Jira": JiraStandIn}
SERVICES = ["GitLab", *TRACKERS]
LONG_AGO_S = 3600
CLOCK_READERS = [
    "unattended.issues.service",
    "unattended.issues.notices.wait_notices",
    "sources.polling.poller",
    "sources.polling.service",
]


class Clock:
    """Moves the time of a daemon and its services, and has the daemon poll."""

    def __init__(self, post: Post, servers: set) -> None:
        self._post = post
        self._servers = servers
        self._now = 0.0

    def monotonic(self) -> float:
        return self._now

    async def step(self, seconds: float) -> None:
        state = self._post.app.state.services
        self._now += seconds
        for server in self._servers:
            server.let_pass(seconds)
        state.database.clock_offset_ms += int(1000 * seconds)
        await asyncio.gather(*map(state.polling.poll_now, state.sources.all))
        for name in state.sources.all:
            while min((await state.polling.store.waits())[name].values()) <= 0:  # many changes take several polls
                await state.polling.poll_now(name)
        await self._post.let_pass(0)
        failures = await settle(self._post)
        assert not failures, failures

    async def count_requests(self, server) -> int:
        """Poll for `PERIOD_S`, and return how many requests the server has got."""
        before = len(server.requests)
        for _ in range(POLLS):
            await self.step(METERED_INTERVAL_S)
        return len(server.requests) - before


@asynccontextmanager
async def daemon(hosted) -> AsyncIterator[Post]:
    """Run a daemon in this process, with stand-ins for the supervisor and for `git push`."""
    with (
        tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder,
        closing(StandInLauncher(hosted)) as launcher,
        patch("postroom.core.db.sqlite.ThreadPoolExecutor", InlineExecutor),
        patch("postroom.queue.todos.service.LONGEST_GAP_MS", math.inf),
        patch("unattended.issues.publishing.project.PATIENCE_S", 900),
    ):
        data = Path(folder)
        settings = Settings(data=data, database=f"sqlite:///{data}/postroom.db", config=data / "postroom.toml")
        pusher = StandInPusher(hosted.server)
        app = create_app(settings, Collaborators(launcher=launcher, pusher=pusher, connect_forge=hosted.connect_forge))
        async with app.router.lifespan_context(app), serve_app(app, settings.socket):
            yield Post(app, settings)


async def count_conflict_runs() -> int:
    with MemoryServer.serve() as server:
        hosted = server.create_repository()
        async with daemon(hosted) as post:
            backlog = Backlog(post, hosted)
            for pull in await backlog.open_pulls(OVERLAPPING):
                hosted.merge(pull.ref)
                await backlog.rest()
            assert len(hosted.read("main", "cart").split()) >= OVERLAPPING
            return len(await post.app.state.services.runners.list_runs()) - OVERLAPPING


async def measure_requests(name: str, waiting: int) -> list[str]:
    async with AsyncExitStack() as stack:
        hosted = stack.enter_context((MemoryServer if name in TRACKERS else GitLabServer).serve()).create_repository()
        project = stack.enter_context(TRACKERS[name].serve()).create_project() if name in TRACKERS else hosted
        server = project.server
        lift_limits(name, server)
        issues = [project.open_issue(f"Issue {number}") for number in range(OPEN + waiting)]
        for issue in issues:
            project.label(issue)

        post = await stack.enter_async_context(daemon(hosted))
        clock = Clock(post, {server, hosted.server})
        for module in CLOCK_READERS:
            stack.enter_context(patch(f"postroom.{module}.time", clock))
        await clock.step(LONG_AGO_S)
        write_settings(post.settings.data, hosted, project)
        await post.let_pass(0)
        await clock.step(0)
        assert len(hosted.pulls()) == OPEN, len(hosted.pulls())
        for pull in hosted.pulls():
            for job in ("lint", "test"):
                hosted.set_status(hosted.branches()[pull.head], "passed", name=job, log="ok")
        for seconds in (200, 200, 25):  # a poll, a sweep and the code host each read an issue after its first comment
            await clock.step(seconds)

        quiet = await clock.count_requests(server)  # also has one attempt to start each waiting issue
        before = [project.comments(issue) for issue in issues]
        hosted.merge(hosted.pulls()[0].ref)
        busy = await clock.count_requests(server)
        assert len(hosted.pulls()) == OPEN + 1
        edited = sum(project.comments(issue) != comments for issue, comments in zip(issues, before, strict=True))
    return [name, f"{quiet * 3600 // PERIOD_S:,}", str(busy - quiet), str(edited)]


def lift_limits(name: str, server) -> None:
    """Let a stand-in take the first reading of all issues at once, which a real service spreads over time."""
    if name == "GitLab":
        server.limits = dict.fromkeys(server.limits, 10**6)
    elif name == "Jira":
        server.per_second = dict.fromkeys(server.per_second, 10**6)


def write_settings(data: Path, hosted, project) -> None:
    source = {"poll": True, "require_label": True, "poll_interval_s": METERED_INTERVAL_S}
    source["max_open_pull_requests"] = OPEN
    configure(data, hosted, runner={"publish_to": "forge"}, repositories=[hosted.name], **source)
    (data / "agent").write_text("touch $POSTROOM_RUN; echo Done.")
    if project is not hosted:
        add_tracker(data, project, poll_interval_s=METERED_INTERVAL_S)


async def main(*, waiting: int, services: list[str]) -> None:
    runs = await count_conflict_runs()
    rows = [["Service", "Requests an hour, quiet", "More for a merge and a start", "Comments changed"]]
    for name in services:
        rows.append(await measure_requests(name, waiting))
    text = (
        f"When {OVERLAPPING} pull requests append to one file and are merged promptly, oldest first, "
        f"their conflicts cost {runs} runs.\n\n"
        f"In the table, {OPEN} pull requests are open and {waiting} more issues wait, with the settings of `init`. "
        f"The services are stand-ins on a simulated clock. Each figure is from {PERIOD_S} seconds. It leaves out git, "
        "the first reading of the issues, and GitLab's hourly full reading of each merge request. "
        "[Use of quotas](quotas.md) has the services' limits.\n\n" + report.to_markdown(rows)
    )
    report.publish("backlog", "A backlog", text)


if __name__ == "__main__":
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--waiting", type=int, default=benchmark.size(200, smoke=1))
    parser.add_argument("--services", nargs="*", choices=SERVICES, default=SERVICES)
    options = parser.parse_args()
    asyncio.run(main(waiting=options.waiting, services=options.services))
