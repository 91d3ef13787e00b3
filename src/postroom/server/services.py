"""Every service of the daemon is built here, once."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from functools import partial

from starlette.requests import Request

from postroom.checking.local_copy import expiry
from postroom.core.auth.invitations import Invitations
from postroom.core.auth.model import Caller, Role
from postroom.core.auth.routes import identify
from postroom.core.auth.service import Auth
from postroom.core.check_requests import MARKER
from postroom.core.db import Database
from postroom.core.http.limits import Admission
from postroom.core.machine import machine_id
from postroom.core.settings import Settings
from postroom.core.tool_loading import ToolLoading
from postroom.errors import PostroomError, Unavailable
from postroom.mail.coordination import socket
from postroom.mail.coordination.operations import Operations
from postroom.mail.delivery import tmux
from postroom.mail.delivery.adapter import Adapter
from postroom.mail.delivery.dispatcher import Dispatcher
from postroom.mail.delivery.missed_stops import MissedStops
from postroom.mail.delivery.opencode import Opencode
from postroom.mail.delivery.pane_watcher import PaneWatcher
from postroom.mail.delivery.programs import Program
from postroom.mail.delivery.session import Sessions
from postroom.mail.delivery.stops import Stops
from postroom.mail.delivery.webhook import Webhook
from postroom.mail.identity.model import local_reach
from postroom.programs.trouble import find_kind
from postroom.queue.checks.checkers import Checkers
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.service import Outbox
from postroom.queue.outbox.worker import OutboxWorker
from postroom.queue.todos.model import Todo
from postroom.queue.todos.notices import Notices
from postroom.queue.todos.requests import Outcome
from postroom.queue.todos.search import TodoSearch
from postroom.sandbox.cleanup import Marker, end_processes
from postroom.server.collaborators import Collaborators
from postroom.server.core_services import CoreServices
from postroom.server.hooks.run_mail import RunMail
from postroom.server.hooks.service import Hooks
from postroom.server.monitoring.activity import Activity
from postroom.server.monitoring.background import Background
from postroom.server.monitoring.health import Ticker
from postroom.server.monitoring.model import Status
from postroom.server.monitoring.status import Monitor
from postroom.server.monitoring.trace import Tracer
from postroom.server.monitoring.waits import PersonWaits
from postroom.server.monitoring.watcher import ProblemWatcher
from postroom.server.settings_upgrade import SettingsUpgrade
from postroom.server.settings_watcher import SettingsWatcher
from postroom.sources.polling.service import Polling
from postroom.sources.registry import Sources
from postroom.sources.service import Webhooks
from postroom.terminal.team.record import list_rosters
from postroom.unattended.issues.destinations import fetching
from postroom.unattended.issues.ledger.service import Board
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.ledger.waits import Waits
from postroom.unattended.issues.notices.wait_notices import WaitNotices
from postroom.unattended.issues.publishing.service import register_handlers
from postroom.unattended.issues.reconciling.rechecks import Rechecks
from postroom.unattended.issues.reconciling.takeover import Takeover, list_reserved
from postroom.unattended.issues.service import Issues
from postroom.unattended.runners.machines.service import Machines
from postroom.unattended.runners.service import Runners


class Services(CoreServices):
    """The daemon's services. Their background work runs inside `running`."""

    terminal: Operations
    """Exists while the services run."""

    def __init__(
        self, database: Database, settings: Settings, programs: list[Program], collaborators: Collaborators
    ) -> None:
        super().__init__(database, tmux.locate, partial(list_rosters, settings.data))
        name = f"{local_reach()}:{settings.data.resolve()}"
        self.settings = settings
        self.port = settings.port
        self.data = settings.data.absolute()
        self.programs = {process: program.title for program in programs for process in program.processes}
        self.last_status: dict[tuple[Role, frozenset[str] | None], tuple[int, Status]] = {}
        """By role and allowed queues: the count of published signals, and the status that a page showed then."""

        self.admission = Admission()
        self.identify: Callable[[Request], Awaitable[object]] = identify
        # The runners are built on `Auth`, which therefore looks them up at each call.
        self.auth = Auth(database, settings.token_file, lambda digest: self.runners.reports.identify(digest))
        self.invitations = Invitations(database, settings.browser_url)
        self.search = TodoSearch(self.todos)
        self.notices = Notices(database)
        self.outbox = Outbox(self.todos, name)
        self.notifications = Notifications(self.outbox, settings)
        missed_stops = MissedStops(settings.data)
        self.checkers = Checkers(self.todos, self.agents, self.checked_attempts, _end_check_processes)
        self.hooks = Hooks(database, self.agents, self.messages, self.todos, self.notices, missed_stops, self.checkers)

        self.sources = Sources(settings.config, collaborators.connect_forge)
        self.forges = self.sources.forges
        self.issues = Issues(
            sources=self.sources,
            outbox=self.outbox,
            notifications=self.notifications,
            is_runner_claim=self._is_runner_claim,
        )
        self.webhooks = Webhooks(self.todos, self.sources, self.issues, settings.hooks_port, settings.data)
        self.polling = Polling(todos=self.todos, sources=self.sources, issues=self.issues, daemon=name)
        machines = Machines(
            database,
            daemon=self.outbox.daemon,
            name=settings.machine or machine_id(),
            lost_after_s=settings.lost_after_s,
        )
        self.runners: Runners = Runners(
            auth=self.auth,
            blocking=self.blocking,
            settings=settings,
            launcher=collaborators.launcher,
            machines=machines,
            list_reserved=partial(list_reserved, self.outbox),
            before_start=self.issues.before_start,
            on_usage=lambda tx, todo_id: Ledger(tx).note_usage(todo_id),
        )
        self.run_mail = RunMail(self.messages, self.runners.reports, self.auth)
        waits = Waits(todos=self.todos, obstacles=self.runners.obstacles, machines=machines, sources=self.sources)
        register_handlers(
            outbox=self.outbox,
            runners=self.runners,
            connections=self.forges,
            pusher=collaborators.pusher,
            replies=self.issues.replies,
            waits=waits,
            notifications=self.notifications,
        )
        self.rechecks = Rechecks(outbox=self.outbox, runners=self.runners, sources=self.sources)
        wait_notices = WaitNotices(waits=waits, writebacks=self.issues.writebacks, replies=self.issues.replies)
        self.board = Board(self.todos, waits, read_budget=self.runners.read_issue_budget)

        receivers = Webhook(settings.webhook, self.agents)
        stops = Stops(database, find_kind)
        panes = Sessions(database, tmux.Tmux(programs), missed_stops, ToolLoading(settings.data), stops)
        adapters: dict[str, Adapter] = {"tmux": panes, "session": panes, "webhook": receivers}
        if settings.opencode:
            adapters["opencode"] = Opencode(settings.opencode)
        self.dispatcher = Dispatcher(database, self.agents, adapters, name)

        self.settings_watcher = SettingsWatcher(
            settings.config, sources=self.sources, notifications=self.notifications, runners=self.runners
        )
        self.ticks: list[Callable[[], Awaitable[None]]] = [
            SettingsUpgrade(settings.config, settings.data, database=database, queues=self.queues).tick,
            self.settings_watcher.tick,
            self.issues.writebacks.tick,
            self.notifications.share_targets,
            self.agents.tick,
            PaneWatcher(self.agents, panes.panes).tick,
            self.messages.tick,
            self.runners.steering.pass_on_unread,
            self.todos.tick,
            self.checkers.tick,
            self.webhooks.tick,
            self.runners.tick,
            Takeover(outbox=self.outbox, runners=self.runners, sources=self.sources).tick,
            wait_notices.tick,
            self.notices.tick,
            self.dispatcher.tick,
            receivers.tick,
            self.polling.tick,
            self.reservations.release_departed,
            self.plan_upkeep.tick,
            self.schedules.tick,
        ]
        self.ticker = Ticker(database, self.ticks)
        self.background = Background()
        self.tracer = Tracer(database, self.todos, self.messages, self.webhooks, self.runners)
        self.activity = Activity(database)
        self.monitor = Monitor(
            db=database,
            data=self.data,
            ticker=self.ticker,
            background=self.background,
            todos=self.todos,
            messages=self.messages,
            sources=self.sources,
            issues=self.issues,
            runners=self.runners,
            outbox=self.outbox,
            polling=self.polling,
            waits=PersonWaits(database, self.board),
            checks=[self.notifications.problems],
        )

    async def propose(self, caller: Caller, outcome: Outcome) -> PostroomError | None:
        if caller.run:
            return await self.runners.reports.propose(caller, outcome)
        return await super().propose(caller, outcome)

    def _is_runner_claim(self, todo: Todo) -> bool:
        return self.runners.has_claimed(todo)

    async def tick(self) -> None:
        """Do what time does in every part."""
        async with self.ticker.exclusive():
            for part in self.ticks:
                await part()

    @asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        """Tick once, then do the background work and serve the terminal socket."""
        with suppress(Unavailable):  # a database may come later
            await self.tick()
        credentials = partial(fetching.variables, self.sources, origin=None)
        self.background.start(
            {
                "tick": self.ticker.run,
                "todo notices": self.notices.run,
                "mail delivery": self.dispatcher.run,
                "runners": self.runners.run,
                "shared logs": self.runners.shared_logs.run,
                "rechecks": self.rechecks.run,
                "proofs": partial(self.runners.reprover.run, credentials),
                "broken bases": partial(self.runners.base_pauses.watch, credentials),
                "local copies": partial(expiry.expire_regularly, self.settings.data),
                "polling": self.polling.run,
                "outbox": OutboxWorker(self.outbox, lambda: self.sources.all).run,
                "problem notifications": ProblemWatcher(self.notifications, self.monitor).run,
            }
        )
        try:
            async with socket.serve(self.settings, self.agents, self.messages) as self.terminal:
                yield
        finally:
            await self.background.stop()
            await self.forges.close()


def _end_check_processes(checker_id: str) -> None:
    end_processes(Marker(MARKER, checker_id), grace_s=0)
