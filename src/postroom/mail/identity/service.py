"""What is known of agents: under which name each one works, where it can be written to, and when it was seen."""

import asyncio
import dataclasses
import re
import time
from collections.abc import Awaitable, Callable, Sequence
from pathlib import Path

from postroom.core.address import RUN_TOKEN_PREFIX
from postroom.core.auth.model import Caller
from postroom.core.auth.service import ADMIN
from postroom.core.db import Change, Database, Transaction
from postroom.core.fields import AGENT_NAME
from postroom.core.process import Process, find_process, is_alive, read_directory, read_process
from postroom.errors import Conflict, Forbidden, Invalid, NotFound
from postroom.mail.identity.ancestry import acts_for, find_launcher
from postroom.mail.identity.gita import find_repositories
from postroom.mail.identity.model import NOWHERE, Address, Agent, AgentView, Attachment, Origin, find_branch
from postroom.mail.identity.store import AgentStore
from postroom.mail.identity.teams import ListRosters, Teams

ALIVE_MS = 60_000
"""An agent is alive if it was seen in this time."""
LOOK_EVERY_S = 5.0
"""How often the names of callers, and gita's names of repositories, are looked up again."""
PANE = re.compile(r"tmux:(.+):\d+:(%\d+)")

LocatePane = Callable[[str, str], Awaitable[Address]]


class Agents:
    """All agents. Each one has the same name on all ways."""

    def __init__(self, db: Database, locate_pane: LocatePane | None = None, list_rosters: ListRosters = list) -> None:
        self.db = db
        self.store = AgentStore(db)
        self.teams = Teams(self.store, list_rosters)
        self._locate_pane = locate_pane
        self.gone: set[str] = set()
        """Agents that were seen to go. The queue gives back what they held, and removes them here."""
        self.on_leave: list[Callable[[str], None]] = []
        """Called with the name of each agent that has gone or was removed."""
        self.names: dict[tuple[str, Origin], str] = {}
        """The names of those who called lately. Each request of a client asks for its own."""
        self.naming = asyncio.Lock()
        """Two first calls of one agent get one name."""
        self.seen: dict[str, bool] = {}
        self.looked_at = 0.0

    async def identify(self, caller: Caller, origin: Origin) -> str:
        """Return the one name of the agent with these ids: its process first, then its session, then its pane.

        A given name wins, unless another live process has it: then it was only inherited. An agent that nobody knows
        is named after its folder. Raise Forbidden if a given name belongs to another token.
        """
        key = caller.token, origin
        if key not in self.names:
            async with self.naming:
                if key not in self.names:
                    self.names[key] = await self._find_name(caller, origin)
        self.saw(self.names[key])
        return self.names[key]

    async def register_run(self, name: str) -> None:
        """Make a runner's agent known, so that it can send and receive messages. The name outlives the run's token."""
        if name not in self.seen:
            await self.store.use(name, ADMIN, NOWHERE)
        self.saw(name)

    async def drop_inherited(self, origin: Origin, process_id: str) -> Origin:
        """Return the origin without the ids and the name that the calling process has only inherited from an agent."""
        process = find_process(process_id)
        if process is None:  # on another machine or in a sandbox, where its ancestry is unknown
            return origin
        known = await self.store.by_ids(origin.ids)
        for agent in {agent.name: agent for agent in known.values()}.values():
            ids = [id for id in known if known[id].name == agent.name]
            programs, pane = await self._programs(agent.name), next(filter(PANE.fullmatch, ids), None)
            has_place = agent.endpoint_id or agent.parked_endpoint_id
            if (programs or has_place) and not await asyncio.to_thread(acts_for, process, programs, pane):
                origin = origin._replace(
                    ids=tuple(id for id in origin.ids if PANE.fullmatch(id) and id != pane),
                    name=None if origin.name == agent.name else origin.name,
                    inherited_from=agent.name if pane else origin.inherited_from,
                )
        return origin

    async def attach_caller(self, caller: Caller, wanted: Attachment, origin: Origin) -> Agent:
        """Attach the caller where it runs; raise Conflict if that detaches a running agent without `wanted.replace`."""
        occupant, ids = origin.inherited_from, list(origin.ids)
        for id, agent in (await self.store.by_ids(ids)).items():
            programs = await self._programs(agent.name)
            if not PANE.fullmatch(id):
                if programs and agent.name != caller.name:  # the session of the agent that has started this one
                    ids.remove(id)
            elif agent.adapter == "tmux" and agent.endpoint_id and any(program.in_front for program in programs):
                is_same_agent = agent.name == caller.name and wanted.name in (None, agent.name)
                occupant = None if is_same_agent else agent.name
        if occupant and not wanted.replace:
            hint = f"postroom attach {wanted.name or 'NAME'} --replace"
            raise Conflict(f"this pane belongs to {occupant}, which would be detached", field="place", hint=hint)
        return await self.attach(caller, await self.find_place(ids), wanted, origin)

    async def resolve(self, caller: Caller, name: str) -> str:
        """Return the name of the agent with this name or id; raise Forbidden if it belongs to another token."""
        known = await self.store.by_ids([name])
        name = known[name].name if known else name
        if caller.run:
            if name != caller.name:
                raise Forbidden(f"this run may act only as {caller.name}", field="agent")
        elif caller.role != "admin":
            owners = [None, caller.token]
            if caller.token.startswith(RUN_TOKEN_PREFIX) and name != ADMIN:  # the user may start one agent in both ways
                owners.append(ADMIN)
            owner = await self.store.owner(name)
            if owner not in owners:
                raise Forbidden(f"{name} belongs to another token", field="agent")
            if owner is None and not await self._may_read_mail(caller, name):
                hint = f"choose another name, or use a token of that name: postroom token create {name}"
                raise Forbidden(f"{name} has mail that is not meant for this token", field="agent", hint=hint)
        return name

    async def _may_read_mail(self, caller: Caller, name: str) -> bool:
        """Whether a token may take a free name, and with it the mail that others have sent there."""
        is_users_own = caller.role == "admin" or caller.token.startswith(RUN_TOKEN_PREFIX)
        return is_users_own or not await self.store.has_mail_from_others(name, caller.token)

    async def names_of(self, ids: Sequence[str]) -> set[str]:
        """Return the known agents with these ids, without registering one."""
        return {agent.name for agent in (await self.store.by_ids(ids)).values()}

    async def locate_pane(self, socket: str, pane: str) -> Address:
        """Return the address of a tmux pane."""
        if self._locate_pane is None:
            raise Invalid("only a daemon can deliver to a tmux pane")
        return await self._locate_pane(socket, pane)

    async def find_place(self, ids: Sequence[str]) -> Address:
        """Return the address of the session or pane among these ids; without one, messages have to be fetched."""
        for id in ids:
            if id.startswith("ses_"):
                return Address("opencode", {"session": id}, tuple(ids))
            if pane := PANE.fullmatch(id):
                return dataclasses.replace(await self.locate_pane(pane[1], pane[2]), ids=tuple(ids))
        return Address(None, {} if ids else {"place": "inbox"}, tuple(ids))

    async def attach(self, caller: Caller, address: Address, wanted: Attachment, origin: Origin = NOWHERE) -> Agent:
        """Say where an agent can be written to, and what it listens to. Messages that wait for its name go there.

        Raise Conflict if the name is alive elsewhere, unless `wanted.replace` says that this one takes its place.
        """
        for queue in wanted.queues:
            if not caller.may_use(queue):
                raise NotFound(f"there is no queue {queue}", field="queues")
        await self.leave_closed()
        known = await self.store.by_ids(address.ids)
        for id in known:
            if not id.startswith("tmux:"):  # a program that has ended leaves its pane to others
                await self.resolve(caller, id)
        name = wanted.name or next((known[id].name for id in address.ids if id in known), caller.name)
        if name == caller.token and address.ids and not wanted.name:  # a person, for an agent that will run there
            name = await self._use_free(caller, _name_of(origin) or name, origin)
        name = await self._use(caller, name)
        repositories = wanted.repositories or find_repositories(origin.directory or "")
        topics = {"channel": wanted.channels, "repository": repositories, "queue": wanted.queues}

        async def work(tx: Transaction) -> Agent | None:
            store = AgentStore(tx)
            agent = await store.attach(
                name,
                caller.token,
                address,
                program=origin.program,
                directory=origin.directory,
                ack_within_ms=wanted.ack_within_s and 1000 * wanted.ack_within_s,
                max_attempts=wanted.max_attempts,
                has_tools=wanted.has_tools,
                repository=origin.repository,
                replace=wanted.replace or name == caller.name,
                alive_ms=ALIVE_MS,
            )
            if agent:
                await store.move_ids(name, address.ids)
                await store.set_gita_directory(name, None if wanted.repositories else origin.directory)
                await store.subscribe(name, [(kind, topic) for kind, topics in topics.items() for topic in topics])
            return agent

        agent = await self.db.transaction(work)
        if agent is None:
            raise Conflict(
                f"{name} is already active in another pane or session",
                field="name",
                hint=f"postroom attach {name} --replace",
            )
        self.names.clear()
        self.db.signals.publish([Change(f"agent:{name}", "", "attached", name)])
        return agent

    async def detach(self, caller: Caller, name: str) -> None:
        """End an attachment. What is sent to the agent waits until it is attached again, or fetches it."""
        agent = await self.get(await self.resolve(caller, await self.teams.resolve(caller, name)))
        if await self.store.detach(agent.name):
            self.leave(agent.name)

    async def add_queue(self, caller: Caller, name: str, queue: str) -> None:
        """Let an agent also learn of the work in this queue."""
        agent = await self.get(await self.resolve(caller, name))
        await self.store.add_topics(agent.name, [("queue", queue)])
        self.db.signals.publish([Change(f"queue:{queue}")])

    async def follow_gita(self) -> None:
        """Subscribe agents to the repositories that gita has added or renamed since they were attached."""
        changes = [
            (name, directory, repository)
            for name, directory, known in await self.store.gita_directories()
            for repository in find_repositories(directory)
            if repository != known
        ]
        if changes:
            await self.db.transaction(lambda tx: AgentStore(tx).rename_repositories(changes))

    async def remove(self, caller: Caller, name: str) -> None:
        """Forget an agent that has gone. Its name is free, and its messages wait for whoever takes it."""
        caller.check_admin()
        if not await self.db.transaction(lambda tx: AgentStore(tx).remove(name, ALIVE_MS)):
            raise Conflict(f"{name} is still active")
        self._report_leave(name)
        self.names.clear()
        self.db.signals.publish([Change(f"agent:{name}", "", "removed", name)])

    async def leave_closed(self) -> None:
        """Detach the agents whose panes on this machine have closed. The dispatcher looks less often."""
        for agent in await self.store.in_panes():
            if read_process(agent.pane_pid):
                continue
            if await self.store.detach(agent.name, agent.endpoint_id or agent.parked_endpoint_id) and agent.endpoint_id:
                self.leave(agent.name)

    async def end_program(self, name: str, endpoint_id: str | None = None) -> bool:
        """Detach an agent whose program has ended, and return whether it was attached. It keeps its pane."""
        return await self.db.transaction(lambda tx: AgentStore(tx).end_program(name, endpoint_id))

    async def resume(self, name: str) -> None:
        """Attach an agent again, since a program has started in the pane that it has kept."""
        if await self.store.resume(name):
            self.db.signals.publish([Change(f"agent:{name}", "", "attached", name)])

    def leave(self, name: str) -> None:
        """Note that an agent was seen to go."""
        self.gone.add(name)
        self._report_leave(name)
        self.db.signals.publish([Change(f"agent:{name}", "", "gone", name)])

    async def get(self, name: str) -> Agent:
        """Return an agent; raise NotFound if nobody has this name."""
        if agent := await self.store.get(name):
            return agent
        raise NotFound(f"there is no agent {name}", hint="postroom agents")

    async def list_agents(self, caller: Caller) -> list[AgentView]:
        """Return all agents, and what they listen to."""
        agents = await self.store.all(ALIVE_MS, caller.may_use)
        subscriptions = await self.store.subscriptions()
        awaited = {wait.sender: wait.recipient for wait in await self.store.reply_waits()}
        running = {name for id, name, is_idle in await self.store.processes() if not _has_ended(id, is_idle)}
        stopped = await self.teams.list_stopped()
        for agent in agents:
            agent.is_running = agent.name in running
            agent.is_stopped = agent.name in stopped and not agent.is_running
            agent.check_progress = await self.store.describe_checks(caller, agent.name) if agent.check else []
            if agent.name in awaited:
                agent.awaits = f"a reply from {awaited[agent.name]}"
            topics = {"channel": agent.channels, "repository": agent.repositories, "queue": agent.queues}
            for name, kind, topic in subscriptions:
                if name == agent.name and (kind != "queue" or caller.may_use(topic)):
                    topics[kind].append(topic)
            if agent.is_running:
                agent.directory = await self._find_directory(agent.name) or agent.directory
            agent.branch = agent.directory and find_branch(agent.directory)
        return agents

    def saw(self, name: str, working: bool = True) -> None:
        """Note a sign of life. The next tick writes it."""
        self.seen[name] = working or self.seen.get(name, False)

    async def record_seen(self) -> None:
        """Store which agents have called since the last time."""
        if self.seen:
            seen, self.seen = self.seen.copy(), {}  # an inline call may still add to the old one
            await self.store.saw(seen)

    async def tick(self) -> None:
        """Write down who was seen, and find out who has gone."""
        await self.record_seen()
        for name in await self.store.detach_revoked():
            self.leave(name)
        if time.monotonic() > self.looked_at + LOOK_EVERY_S:
            self.looked_at = time.monotonic()
            self.names.clear()
            await self.follow_gita()
        await self._find_living()

    def _report_leave(self, name: str) -> None:
        for callback in self.on_leave:
            callback(name)

    async def _programs(self, name: str) -> list[Process]:
        """Return the agent's processes that are running on this machine."""
        ids = [id for id, agent, _ in await self.store.processes() if agent == name]
        return [process for id in ids if (process := find_process(id))]

    async def _find_directory(self, name: str) -> str | None:
        """Return where an agent's program is now, as after it has entered a worktree. Its launcher stays behind."""
        programs = await self._programs(name)
        launchers = {program.parent for program in programs}
        return next((read_directory(program.pid) for program in programs if program.pid not in launchers), None)

    async def _find_living(self) -> dict[str, str]:
        """Return the processes that live, each with its agent, and forget the others. Who had no other one has gone."""
        await self.leave_closed()  # else a notice could still go to the pane of a process that has ended
        living: dict[str, str] = {}
        ended: dict[str, str] = {}
        for id, name, idle in await self.store.processes():
            (ended if _has_ended(id, idle) else living)[id] = name
        if ended:
            await self.store.remove_ids(list(ended))
            self.names.clear()
            for name in set(ended.values()) - set(living.values()):
                await self.end_program(name)
                self.leave(name)
        return living

    async def _find_name(self, caller: Caller, origin: Origin) -> str:
        ids, given = origin.ids, origin.name
        process = next((id for id in ids if id.startswith("pid:")), "")
        living, is_shell = await self._find_living(), all(id.startswith("tmux:") for id in ids)
        for _ in range(30):
            if process and self.gone:  # what the last agent of this name held goes back before this one claims anything
                await asyncio.sleep(0.1)
        known = {id: agent for id, agent in (await self.store.by_ids(ids)).items() if agent.token == caller.token}
        if given == ".":  # it is named after its folder, whoever was in its pane before
            given, known = None, {id: agent for id, agent in known.items() if agent.directory == origin.directory}
        if is_shell:  # a program that has ended leaves its pane to a person
            known = {id: agent for id, agent in known.items() if not agent.program or agent.name in living.values()}
        own = living.get(process) or living.get(find_launcher(process) or "")
        for name in [*([given] if given else []), *(known[id].name for id in ids if id in known)]:
            if not process or own == name or name not in living.values():
                name = await self._use(caller, name, origin)
                await self.store.add_ids(name, ids)
                if process and any(PANE.fullmatch(id) and agent.name == name for id, agent in known.items()):
                    await self.resume(name)
                return name
        if is_shell:
            return await self._use(caller, caller.token)
        # opencode tells its MCP servers neither by whose session they are called nor in which pane it runs.
        may_be_session = origin.program == "opencode" and not origin.name
        session = await self.store.session_in(origin.directory, caller.token) if may_be_session else None
        name = session or await self._use_free(caller, given or _name_of(origin) or origin.program or "agent", origin)
        await self.store.add_ids(name, ids)
        return name

    async def _use_free(self, caller: Caller, wish: str, origin: Origin) -> str:
        """Let the first of the names `shop`, `shop-2` … that nobody uses belong to the caller's token."""
        name, number = wish, 1
        while True:
            may_take = await self.store.owner(name) or await self._may_read_mail(caller, name)
            if may_take and await self.store.use_free(name, caller.token, origin, ALIVE_MS):
                return name
            number += 1
            name = f"{wish}-{number}"

    async def _use(self, caller: Caller, name: str, origin: Origin = NOWHERE) -> str:
        """Let a name belong to the caller's token; raise Forbidden if it belongs to another one."""
        name = caller.token if name == caller.token else await self.resolve(caller, name)
        if not re.fullmatch(AGENT_NAME, name):
            raise Invalid(f"{name!r} cannot be the name of an agent", field="agent")
        await self.store.use(name, caller.token, origin)
        return name


def _has_ended(process_id: str, is_idle: bool) -> bool:
    """Of a process on another machine nobody knows. It counts as ended after an hour without a call."""
    lives = is_alive(process_id)
    return is_idle if lives is None else not lives


def _name_of(origin: Origin) -> str:
    return re.sub(r"[^A-Za-z0-9]+", "-", Path(origin.directory or "").name).strip("-")[:50]
