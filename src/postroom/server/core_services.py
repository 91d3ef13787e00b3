"""The services that need only a database. The daemon and the embedded client both build on them."""

from postroom.agents.identity.service import Agents, LocatePane
from postroom.agents.messages.service import Messages
from postroom.core.db import Database
from postroom.queue.plans.service import Plans
from postroom.queue.plans.upkeep import PlanUpkeep
from postroom.queue.reservations.service import Reservations
from postroom.queue.schedules.service import Schedules
from postroom.queue.todos.blocking import Blocking
from postroom.queue.todos.service import Todos


class CoreServices:
    """Agents, their mail, and the work queue."""

    def __init__(self, database: Database, locate_pane: LocatePane | None = None) -> None:
        self.database = database
        self.agents = Agents(database, locate_pane)
        self.messages = Messages(database, self.agents)
        self.todos = Todos(database, self.agents)
        self.queues = self.todos.queues
        self.blocking = Blocking(self.todos)
        self.plans = Plans(self.todos)
        self.plan_upkeep = PlanUpkeep(self.todos)
        self.schedules = Schedules(self.todos)
        self.reservations = Reservations(database, self.agents, self.todos)
