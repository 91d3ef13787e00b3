"""The outbox effect that removes a merged pull request's branch. No unmerged commit is lost."""

import asyncio
import re
from dataclasses import dataclass

from postroom.forges.forge import Forge
from postroom.issues.publishing.effects import DAEMON
from postroom.issues.publishing.model import OwnPull
from postroom.issues.publishing.origin import Origin, open_forge
from postroom.issues.publishing.pulls import OwnPulls
from postroom.queue.outbox.model import Attempt, Effect, RetryAfter
from postroom.queue.todos.model import TodoFilter
from postroom.queue.todos.service import Todos
from postroom.runners.service import Runners
from postroom.runners.workspaces import remotes
from postroom.runners.workspaces.git import FETCH_TIMEOUT_S, GitError, Repository
from postroom.runners.workspaces.saving import CONTINUATION
from postroom.sources.connections import Connections

CLEANUP = "cleanup"
TIMEOUT_S = 4 * FETCH_TIMEOUT_S
RUN_WAIT_S = 5


def cleanup_effect(pull: OwnPull) -> Effect:
    origin = Origin(source=pull.source, subject=pull.subject, repository=pull.repository, item=f"!{pull.number}")
    title = f"Delete the merged branch {pull.branch}"
    return Effect(kind=CLEANUP, title=title, payload=origin.model_dump(), subject=pull.subject, daemon=pull.daemon)


@dataclass(frozen=True, kw_only=True)
class Cleanup:
    todos: Todos
    runners: Runners
    connections: Connections

    async def perform(self, attempt: Attempt) -> dict[str, list[str]]:
        """Return the branches that were kept."""
        origin = Origin.model_validate(attempt.payload)
        pull = (await OwnPulls(self.todos.db).of_subject(origin.subject))[-1]
        if pull.number != origin.ref.number or not self.connections.source(origin.source).publish:
            return {"kept": [pull.branch]}
        page = await self.todos.find(DAEMON, TodoFilter(subject=pull.subject))
        runs = [run for todo in page.todos for run in await self.runners.list_runs(todo.id)]
        if any(not run.ended_at for run in runs):  # a cancelled run still saves its work to the branch
            raise RetryAfter("a run on the branch has not ended", seconds=RUN_WAIT_S)
        forge, repository = await open_forge(self.connections, origin)
        tip = await asyncio.to_thread(_read_remote, pull, forge, repository.clone_url)
        kept = await asyncio.to_thread(_remove_local, pull)
        if tip == pull.head:
            await forge.delete_branch(pull.branch)
        elif tip:
            kept.append(f"{pull.branch} on the forge")
        return {"kept": kept}


def _read_remote(pull: OwnPull, forge: Forge, url: str) -> str:
    """Download the merged commit, and return the branch's commit on the forge or ""."""
    git = Repository(pull.folder, **forge.git_environment())
    if not git.resolve(pull.head):
        remotes.fetch(git, url, "--end-of-options", pull.head)
    try:
        return git("ls-remote", url, f"refs/heads/{pull.branch}", timeout_s=FETCH_TIMEOUT_S).partition("\t")[0]
    except GitError as error:
        raise forge.git_error(str(error)) from None


def _remove_local(pull: OwnPull) -> list[str]:
    """Unmerged work gets another name, so that the subject's next todo starts from the base."""
    git, kept = Repository(pull.folder), []
    merged = git.resolve(pull.head)
    for ref, commit in git.refs("refs/heads").items():
        name = ref.removeprefix("refs/heads/")
        if not re.fullmatch(f"{re.escape(pull.branch)}({CONTINUATION})*", name):
            continue
        if git("for-each-ref", "--format=%(worktreepath)", ref):
            kept.append(name)
            continue
        if not (merged and git.contains(merged, commit)):
            kept.append(f"{name}-unmerged-{commit[:8]}")
            git("update-ref", f"refs/heads/{kept[-1]}", commit)
        git("update-ref", "-d", ref, commit)
    for ref in git.refs(f"refs/remotes/*/{pull.branch}"):
        git("update-ref", "-d", ref)
    return kept
