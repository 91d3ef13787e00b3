"""The services that need only a database. The daemon and the embedded client both build on them."""

from typing import Any, TypeVar

import postroom.mail.messages.routes
import postroom.queue.checks.routes
import postroom.queue.plans.routes
import postroom.queue.queues.routes
import postroom.queue.reservations.routes
import postroom.queue.schedules.routes
import postroom.queue.todos.routes
from postroom.core.auth.model import Caller
from postroom.core.db import Database
from postroom.errors import PostroomError
from postroom.git.merge_command import write_merge_command
from postroom.mail.identity.service import Agents, LocatePane
from postroom.mail.identity.teams import ListRosters
from postroom.mail.messages.service import Messages
from postroom.queue.checks.service import CheckedAttempts, Checks
from postroom.queue.plans.service import Plans, StepBriefing
from postroom.queue.plans.upkeep import PlanUpkeep
from postroom.queue.reservations.service import Reservations
from postroom.queue.schedules.service import Schedules
from postroom.queue.todos.blocking import Blocking
from postroom.queue.todos.requests import Outcome
from postroom.queue.todos.service import Todos
from postroom.server.branch_tips import find_tip

T = TypeVar("T")

OPERATIONS = (
    postroom.queue.todos.routes.operation,  # routes are tried in order, and these are the busiest
    postroom.mail.messages.routes.operation,
    postroom.queue.plans.routes.operation,
    postroom.queue.schedules.routes.operation,
    postroom.queue.queues.routes.operation,
    postroom.queue.reservations.routes.operation,
    postroom.queue.checks.routes.operation,
)


class CoreServices:
    """Agents, their mail, and the work queue."""

    def __init__(
        self, database: Database, locate_pane: LocatePane | None = None, list_rosters: ListRosters = list
    ) -> None:
        self.database = database
        self.agents = Agents(database, locate_pane, list_rosters)
        self.messages = Messages(database, self.agents)
        self.checked_attempts = CheckedAttempts(database)
        self.todos = Todos(
            database,
            self.agents,
            after_claim=self.checked_attempts.after_claim,
            brief_step=StepBriefing(database, write_merge_command).brief,
            propose=self.propose,
        )
        self.queues = self.todos.queues
        self.blocking = Blocking(self.todos)
        self.checks = Checks(self.todos)
        self.plans = Plans(self.todos, find_tip)
        self.plan_upkeep = PlanUpkeep(self.todos, self.plans)
        self.schedules = Schedules(self.todos)
        self.reservations = Reservations(database, self.agents, self.todos)
        self._by_class: dict[type, Any] = {}

    async def propose(self, caller: Caller, outcome: Outcome) -> PostroomError | None:
        """Hold an outcome back until its work is checked, or return why not."""
        return await self.checks.propose(caller, outcome)

    def find(self, kind: type[T]) -> T:
        """Return the one service of a class, for the routes and tools of lower packages."""
        if kind not in self._by_class:
            [self._by_class[kind]] = (each for each in vars(self).values() if isinstance(each, kind))
        service: T = self._by_class[kind]
        return service
