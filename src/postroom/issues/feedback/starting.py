"""What a run needs from the forge before it starts: credentials for fetching, and the commits to merge."""

import asyncio
import re
from contextlib import suppress
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from postroom.core.settings import Runner
from postroom.forges.errors import ForgeError
from postroom.issues.feedback.inspection import read_condition
from postroom.issues.feedback.model import FEEDBACK
from postroom.issues.publishing.effects import describe
from postroom.issues.publishing.model import REPAIR
from postroom.issues.publishing.origin import Origin, facts_of, open_forge, origin_of
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.service import RETRY_START_S, Publishing
from postroom.queue.todos.model import Todo
from postroom.runners.model import StartDecision
from postroom.runners.workspaces import remotes
from postroom.runners.workspaces.git import Repository
from postroom.sources.service import Webhooks
from postroom.sources.trust import has_name

ON_THEIR_COMMIT = ("reviewed", "mention", "checks")
"""The presets' kinds of todo that can ask for changes to a pull request which Postroom did not open."""


@dataclass(frozen=True, kw_only=True)
class Starter:
    webhooks: Webhooks
    publishing: Publishing

    async def before_start(self, runner: Runner, todo: Todo) -> StartDecision:
        decision = await self.publishing.before_start(runner, todo)
        if decision.veto is not None:
            return decision
        source = self.webhooks.sources.get(todo.source or "")
        origin = origin_of(source, todo) if source and source.is_forge else None
        credentials = await self._credentials(runner, origin) if runner.fetch else {}
        git = Repository(runner.repository, **credentials)
        if origin and todo.kind in (REPAIR, FEEDBACK):
            decision = await self._confirm_follow_up(git, origin, todo)
        elif origin and origin.item and todo.kind in ON_THEIR_COMMIT:
            commit = str(facts_of(todo).get("ref"))
            if await asyncio.to_thread(_obtain, git, commit, online=runner.fetch):
                decision = replace(decision, merge=[commit])
        return replace(decision, fetch_variables=credentials)

    async def _confirm_follow_up(self, git: Repository, origin: Origin, todo: Todo) -> StartDecision:
        """Veto an outdated repair. Merge a conflicting base, since the agent may not be allowed to."""
        pulls = await OwnPulls(self.webhooks.db).of_subject(origin.subject)
        if not pulls:  # a rule may use the same kind
            return StartDecision()
        try:
            forge, _ = await open_forge(self.webhooks.forges, origin)
            condition = await read_condition(forge, pulls[-1])
        except ForgeError as error:
            return StartDecision(veto=f"cannot confirm the work: {describe(error)}", retry_in_s=RETRY_START_S)
        is_repair = todo.kind == REPAIR
        if is_repair and condition.head != facts_of(todo).get("ref"):
            return StartDecision(veto="the pull request has a newer commit")
        if is_repair and condition.is_healthy:
            return StartDecision(veto="nothing is left to repair")
        remote = await asyncio.to_thread(remotes.default_remote, git)
        merges = is_repair if condition.conflict is None else condition.conflict
        return StartDecision(merge=[f"{remote}/{condition.base}"] if remote and merges else [])

    async def _credentials(self, runner: Runner, origin: Origin | None) -> dict[str, str]:
        """Return git's variables for the source that covers the default remote. An SSH remote is read over HTTP."""
        sources = [each for each in self.webhooks.sources.values() if each.is_forge and each.token]
        found = await asyncio.to_thread(remotes.list_remotes, runner.repository) if sources else []
        for remote, source in [(remote, source) for remote in found[:1] for source in sources]:
            address = urlsplit(source.base_url)
            name = remote.repository.removeprefix(f"{address.path.strip('/')}/")
            covered = [*source.repositories, *([origin.repository] if origin and origin.source == source.name else [])]
            if not has_name(covered, name):
                continue
            url = await asyncio.to_thread(Repository(runner.repository), "config", f"remote.{remote.name}.url")
            is_alias = source.queue in runner.queues and has_name(runner.serves, name) and not re.match("https?:", url)
            if remote.host == address.hostname or is_alias:
                with suppress(ForgeError):  # the user's own credentials may still work
                    if origin and origin.source == source.name and has_name([origin.repository], name):
                        forge, _ = await open_forge(self.webhooks.forges, origin)  # git follows no rename
                    else:
                        forge = await self.webhooks.forges.get(source.name, name)
                    return forge.git_environment(instead_of=url)
        return {}


def _obtain(git: Repository, commit: str, *, online: bool) -> bool:
    """Fetch by id rather than by branch: approval of a fork's code covers only that commit."""
    if not re.fullmatch(r"[0-9a-f]{40,64}", commit):
        return False
    if online and not git.resolve(commit) and (remote := remotes.default_remote(git)):
        remotes.fetch(git, remote, commit)
    return bool(git.resolve(commit))
