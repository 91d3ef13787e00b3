"""The statements of `agents.sql` as methods: plain values in, models out."""

import json
from collections.abc import Callable, Collection, Mapping
from typing import Any

from postroom.core.auth.model import Caller
from postroom.core.check_requests import CheckProgress
from postroom.core.db import Database, Row, Transaction
from postroom.core.ids import new_id
from postroom.core.work import Work
from postroom.mail.identity.model import NOWHERE, Address, Agent, AgentView, Origin, ReplyWait, local_reach


class AgentStore:
    """The tables `agents`, `agent_ids` and `subscriptions`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def get(self, name: str) -> Agent | None:
        """Return the agent with this name."""
        rows = await self.db.run("agents.get", name=name)
        return Agent(*rows[0]) if rows else None

    async def all(self, alive_ms: int, may_use: Callable[[str], bool]) -> list[AgentView]:
        """Return all agents by name, without what they listen to. Who was seen in this time is alive.

        An agent's todo and its last checked work are left out unless their queues may be used.
        """
        rows = await self.db.run("agents.list", alive_ms=alive_ms)
        agents = []
        for *columns, alive, todo, awaits, check, work, todo_queue, work_queue in rows:
            agent = AgentView(*(*columns, bool(alive), None, None, check))
            if todo and may_use(todo_queue):
                agent.todo = todo
                agent.awaits = awaits
            if work and may_use(work_queue):
                agent.work = Work.load(work)
            agents.append(agent)
        return agents

    async def describe_checks(self, caller: Caller, agent: str | None, todo_id: str | None = None) -> list[str]:
        """Return a sentence for each check of an agent that runs or waits, as far as the caller may know of it."""
        sentences = []
        for kind, checked_id, queue, stored in await self.db.run("agents.check_progress", agent=agent):
            progress = CheckProgress(**json.loads(stored))
            if progress.holder and caller.queues is not None:  # the holder may work for another queue
                progress = CheckProgress(state="behind_other")
            is_visible = caller.may_use(queue) if queue else caller.queues is None or caller.name == agent
            if is_visible and todo_id in (None, checked_id):
                sentences.append(f"{agent}'s {'`verify`' if kind == 'verify' else 'check'} {progress.describe()}.")
        return sentences

    async def by_ids(self, ids: Collection[str]) -> dict[str, Agent]:
        """Return the agents that are known by these ids."""
        return {id: Agent(*row) for id, *row in await self.db.run("agents.by_ids", ids=ids)}

    async def has_mail_from_others(self, name: str, token: str) -> bool:
        """Return whether a name has mail that no agent of this token has sent."""
        return bool(await self.db.run("agents.mail_from_others", name=name, token=token))

    async def owner(self, name: str) -> str | None:
        """Return the token to which a name belongs."""
        rows = await self.db.run("agents.owner", name=name)
        return rows[0][0] if rows else None

    async def use(self, name: str, token: str | None = None, origin: Origin = NOWHERE) -> None:
        """Let a name belong to a token, unless another token has used it. Without a token it stays free.

        An opencode session's own id is also its address.
        """
        await self.db.run("agents.use", name=name, token=token, **_seen(origin, name))

    async def use_free(self, name: str, token: str, origin: Origin, alive_ms: int) -> bool:
        """Let a name belong to a token if nobody works under it now."""
        return bool(await self.db.run("agents.use_free", name=name, token=token, alive_ms=alive_ms, **_seen(origin)))

    async def add_ids(self, name: str, ids: Collection[str]) -> None:
        """Let the agent be known by those of these ids that nobody else is known by."""
        rows = await self.db.run("agents.add_ids", name=name, rows=[{"id": id} for id in ids])
        await self._move_mail(name, [id for (id,) in rows])

    async def move_ids(self, name: str, ids: Collection[str]) -> None:
        """Let the agent be known by these ids, and nobody else."""
        await self.db.run("agents.move_ids", name=name, rows=[{"id": id} for id in ids])
        await self._move_mail(name, ids)

    async def session_in(self, directory: str | None, token: str) -> str | None:
        """Return the agent whose opencode session is the only one that is attached in this folder."""
        rows = await self.db.run("agents.session_in", directory=directory, token=token)
        return rows[0][0] if rows else None

    async def processes(self) -> list[tuple[str, str, bool]]:
        """Return the ids of all processes, each with its agent, and whether that was not seen for an hour."""
        return [(id, agent, bool(idle)) for id, agent, idle in await self.db.run("agents.processes")]

    async def remove_ids(self, ids: Collection[str]) -> None:
        """Forget ids."""
        await self.db.run("agents.remove_ids", ids=ids)

    async def attach(self, name: str, token: str, address: Address, *, alive_ms: int, **more: Any) -> Agent | None:
        """Say where an agent can be written to. None: it is alive elsewhere, and may not be replaced."""
        values = {"adapter": address.adapter, "address": address.data, "reach": address.reach}
        rows = await self.db.run(
            "agents.attach", name=name, token=token, endpoint_id=new_id("ep"), alive_ms=alive_ms, **values, **more
        )
        if not rows:
            return None
        await self.db.run("agents.leave_place", name=name, adapter=address.adapter, address=values["address"])
        return Agent(*rows[0])

    async def detach(self, name: str, endpoint_id: str | None = None) -> bool:
        """End an agent's attachment, or only this one."""
        return bool(await self.db.run("agents.detach", name=name, endpoint_id=endpoint_id))

    async def remove(self, name: str, alive_ms: int) -> bool:
        """Forget what is known of an agent, if it is not attached and was not seen in this time."""
        if not await self.db.run("agents.remove", name=name, alive_ms=alive_ms):
            return False
        await self.db.run("agents.unsubscribe", name=name)
        await self.db.run("agents.remove_all_ids", name=name)
        return True

    async def in_panes(self) -> list[Agent]:
        """Return the agents that have a pane on this machine, also if their program there has ended."""
        return [Agent(*row) for row in await self.db.run("agents.in_panes", reach=local_reach())]

    async def end_program(self, name: str, endpoint_id: str | None) -> bool:
        """Detach an agent that has no process left, and forget what its hooks have said."""
        if not await self.db.run("agents.end_program", name=name, endpoint_id=endpoint_id):
            return False
        await self.db.run("agents.forget_session", name=name)
        return True

    async def resume(self, name: str) -> bool:
        """Give an agent its parked endpoint back."""
        return bool(await self.db.run("agents.resume", name=name))

    async def detach_revoked(self) -> list[str]:
        """End the attachments of agents whose token is no more, and return their names."""
        return [name for (name,) in await self.db.run("agents.detach_revoked")]

    async def subscribe(self, name: str, topics: Collection[tuple[str, str]]) -> None:
        """Let the agent listen to these topics, each with its kind, and to no others."""
        await self.db.run("agents.unsubscribe", name=name)
        await self.add_topics(name, topics)

    async def add_topics(self, name: str, topics: Collection[tuple[str, str]]) -> None:
        """Let the agent also listen to these topics."""
        rows = [{"kind": kind, "topic": topic} for kind, topic in topics]
        await self.db.run("agents.subscribe", name=name, rows=rows)

    async def set_gita_directory(self, name: str, directory: str | None) -> None:
        """Let the agent follow gita's name for this folder, or for none."""
        await self.db.run("agents.set_gita_directory", name=name, directory=directory)

    async def gita_directories(self) -> list[Row]:
        """Return name, folder and present repository of the attached agents that follow gita."""
        return await self.db.run("agents.gita_directories", reach=local_reach())

    async def rename_repositories(self, changes: Collection[tuple[str, str, str]]) -> None:
        """Apply rows of name, folder and new repository, except to agents that were attached elsewhere meanwhile."""
        for name, directory, repository in sorted(changes):
            if await self.db.run("agents.lock_gita_directory", name=name, directory=directory):
                await self.db.run("agents.leave_repositories", name=name)
                await self.add_topics(name, [("repository", repository)])

    async def subscriptions(self) -> list[tuple[str, str, str]]:
        """Return agent, kind and topic of all subscriptions."""
        return [(agent, kind, topic) for agent, kind, topic in await self.db.run("agents.subscriptions")]

    async def reply_waits(self) -> list[ReplyWait]:
        """Return who waits for whose reply now."""
        return [ReplyWait(*row) for row in await self.db.run("agents.reply_waits")]

    async def saw(self, seen: Mapping[str, bool]) -> None:
        """Note that agents were seen, and whether they worked."""
        await self.db.run("agents.saw", rows=[{"name": name, "working": seen[name]} for name in seen])

    async def _move_mail(self, name: str, ids: Collection[str]) -> None:
        """Give the agent what was sent to its ids before anybody knew its name."""
        if ids:
            await self.db.run("agents.leave_session", name=name, ids=ids)
            await self.db.run("agents.move_mail", name=name, ids=ids)


def _seen(origin: Origin, *ids: str) -> dict[str, Any]:
    """Return what is known of a program, and where it can be written to if it is an opencode session."""
    session = next((id for id in (*ids, *origin.ids) if id.startswith("ses_")), None)
    place = {"adapter": "opencode", "address": {"session": session}, "endpoint_id": new_id("ep")}
    return {"program": origin.program, "directory": origin.directory, **(place if session else dict.fromkeys(place))}
