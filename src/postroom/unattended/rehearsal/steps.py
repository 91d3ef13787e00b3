"""The steps of a rehearsal. Each acts as a person would, and returns what it has seen the daemon do."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from typing import Any

from postroom.core.markup import marker_of, with_marker
from postroom.errors import PostroomError
from postroom.forges.ci import STATUSES
from postroom.forges.errors import Denied, Missing
from postroom.forges.forge import Forge
from postroom.forges.model import Access, Action, PullRequest, Ref
from postroom.forges.person import PEOPLE, Right
from postroom.git.repository import GitError
from postroom.unattended.rehearsal.agent import FILE, ask_for
from postroom.unattended.rehearsal.cleanup import clean_up
from postroom.unattended.rehearsal.environment import RehearsalEnvironment
from postroom.unattended.rehearsal.retries import retrying
from postroom.unattended.rehearsal.target import NAME, Target

STEP_S = 240
"""Enough for a pause at a rate limit, and for some retries of a push."""
POLL_S = {"github": 2, "gitea": 1, "gitlab": 11}
"""GitLab has a small quota, and a note counts only after `REVIEW_GAP`."""
EXPLANATION = "`postroom rehearse` tests here whether Postroom works with this repository. Nothing needs to be done."
_LASTING = ("dead", "held", "runner", "approval")
"""The kinds of problem that do not pass by themselves."""


class Skipped(Exception):
    """A step was left out, for this reason."""


class RehearsalSteps:
    """The steps of one rehearsal, and what they have created on the forge so far."""

    def __init__(self, environment: RehearsalEnvironment, target: Target, forge: Forge) -> None:
        self._environment = environment
        self._name = environment.name
        self._target = target
        self._forge = forge
        self._person = PEOPLE[forge.location.kind](forge)
        self._access: Access | None = None
        self._issue: Ref | None = None
        self._pull: PullRequest | None = None
        self._is_started = self._is_labelled = self._has_commented = False

    @property
    def by_name(self) -> dict[str, Callable[[], Awaitable[str]]]:
        return {
            "token": self._check_token,
            "issue": self._open_issue,
            "label": self._label,
            "pull request": self._await_pull,
            "comment": self._comment,
            "follow-up": self._await_follow_up,
            "failed status": self._fail_status,
        }

    @property
    def has_begun(self) -> bool:
        """Whether anything may have been written."""
        return bool(self._access)

    async def clean_up(self) -> str:
        self._environment.stop_daemon()
        found = await retrying(
            lambda: clean_up(
                self._environment, self._forge, self._person, lambda each: each == self._name or each.is_over
            )
        )
        earlier = len(found - {self._name})
        also = f", also those of {earlier} interrupted rehearsal{'s' * (earlier > 1)}" * bool(earlier)
        return f"all is closed, and the branches and the label are deleted{also}" if found else "nothing was left"

    async def _check_token(self) -> str:
        access = await retrying(self._forge.access)
        if not await retrying(lambda: self._forge.branch_head(access.repository.default_branch)):
            raise PostroomError("the repository is empty, so the rehearsal's branch would become its default branch")
        self._access = access
        if access.problems:
            raise PostroomError(" ".join(access.problems))
        return " ".join([f"{access.account} can write.", *access.warnings])

    async def _open_issue(self) -> str:
        """The marker and the closing keep other daemons away: see `daemon.Confined`."""
        name, body = self._name, with_marker(f"{EXPLANATION}\n\n{ask_for('issue')}", "rehearsal")
        assert self._access
        if not self._access.repository.has_issues:
            raise Skipped("the repository's issues are turned off")
        with self._needing("issues", "create a label and an issue"):
            await retrying(lambda: self._forge.ensure_label(str(name), description="Temporary"))
            ref = await retrying(lambda: self._person.open_issue(name.title, body))
            await retrying(lambda: self._person.close(ref))
        if (await retrying(lambda: self._forge.issue(ref))).open:
            raise PostroomError(f"{ref} is still open, so its label could start a paid run elsewhere")
        self._issue = ref
        return f"opened {ref}, and closed it so that no other daemon takes it"

    async def _label(self) -> str:
        if not (ref := self._issue):
            raise Skipped("there is no issue")
        await self._start()
        with self._needing("issues", "set a label"):
            await retrying(lambda: self._person.add_label(ref, str(self._name)))
        await self._until("the label has started no run", lambda work: work["rounds"], polls=True)
        self._is_labelled = True
        return f"a poll found {self._name}, and the agent started"

    async def _await_pull(self) -> str:
        """Without a label, the task comes as from `postroom do`."""
        if not self._is_labelled:
            await self._start()
            todo = {"queue": NAME, "title": self._name.title, "payload": {"text": ask_for("issue")}}
            self._environment.call("POST", "/v1/todos", todo)
        pull = await self._await_push("issue")
        if self._is_labelled and self._issue:
            await self._await_reply(self._issue)
        return pull.url

    async def _comment(self) -> str:
        pull = self._require_pull()
        with self._needing("comments", "comment"):
            await retrying(lambda: self._person.comment(pull.ref, ask_for("comment")))
        await self._until("the comment has started no run", lambda work: work["rounds"][1:], polls=True)
        self._has_commented = True
        return "a poll found it on the pull request, and the agent started again"

    async def _await_follow_up(self) -> str:
        if not self._has_commented:
            raise Skipped("there is no comment")
        pull = await self._await_push("comment")
        await self._await_reply(pull.ref)
        return f"{pull.head_sha[:7]} does what the comment asks, and Postroom has replied"

    async def _fail_status(self) -> str:
        pull, name, rounds = self._require_pull(), str(self._name), 1 + self._has_commented
        with self._needing("statuses", "set a commit status"):
            await retrying(lambda: self._person.fail_status(pull, name=name, description=ask_for("status")))
        if STATUSES in (await retrying(lambda: self._forge.check_results(pull.head_sha))).refused:
            raise Skipped(f"the token may not read commit statuses. It needs {self._person.needs['statuses']}")
        await self._until("the failed status has started no run", lambda work: work["rounds"][rounds:], polls=True)
        pull = await self._await_push("status")
        if self._has_commented:
            await self._await_reply(pull.ref, count=2)
        return f"a poll found it, and {pull.head_sha[:7]} repairs it"

    async def _start(self) -> None:
        """Start the daemon, and wait for its first poll, before which nothing is news."""
        if self._is_started:
            return
        assert self._access
        environment = self._environment
        git = environment.git
        origin = {
            "remote.origin.url": self._forge.git_url,
            "remote.origin.fetch": "+refs/heads/*:refs/remotes/origin/*",
        }
        for key, value in (origin | self._target.identity).items():
            git("config", key, value)
        with self._needing("code", "push"):
            base = await retrying(self._prepare_base)
        settings = self._target.settings(environment, self._access, base=base)
        environment.start_daemon(settings, token=self._target.credential.token)
        self._is_started = True
        await self._until(
            "the first poll has not ended",
            lambda _: any(
                each["polled_at"] or (each["error"] and not self._issue)
                for each in environment.call("GET", "/v1/polls")
            ),
        )

    async def _prepare_base(self) -> str:
        """A base without files has no CI and no code owners, and a merge into it would change nothing.

        With a fork nothing may be pushed to the repository itself, so the base is its default branch.
        """
        assert self._access
        git = self._environment.git
        base = self._access.repository.default_branch if self._forge.fork else self._name.base
        if self._forge.fork:
            self._environment.remote(self._forge, "fetch", "--no-tags", "origin", f"+{base}:refs/remotes/origin/{base}")
            return base
        if not git.resolve("HEAD"):
            committer = git if {"user.name", "user.email"} <= self._target.identity.keys() else git.by("postroom")
            committer("commit", "--allow-empty", f"--message={self._name.title} [skip ci]")
        self._environment.remote(self._forge, "push", "origin", f"HEAD:refs/heads/{base}")
        return base

    async def _await_push(self, word: str) -> PullRequest:
        """Return the pull request once the forge shows a head that has the word."""

        def is_published(work: Any) -> bool:
            return bool(work["pull"] and self._has_word(work["pull"]["head"], word) and not work["is_publishing"])

        own = (await self._until("the agent's change was not published", is_published))["pull"]
        deadline = time.monotonic() + STEP_S
        while (pull := await retrying(lambda: self._forge.pull_request(own["number"]))).head_sha != own["head"]:
            await self._pause(deadline, "the pull request does not show the pushed commit", 3)
        self._pull = pull
        return pull

    async def _await_reply(self, ref: Ref, *, count: int = 1) -> None:
        deadline = time.monotonic() + STEP_S
        while True:
            history = await retrying(lambda: self._forge.activities(ref))
            if sum(each.action == Action.COMMENT and bool(marker_of(each.text)) for each in history) >= count:
                return
            await self._pause(deadline, f"Postroom has not commented on {ref}", 3)

    async def _until(self, failure: str, holds: Callable[[Any], object], *, polls: bool = False) -> Any:
        """Return the daemon's view of its work, once that meets a condition."""
        deadline, polled_at = time.monotonic() + STEP_S, -float("inf")
        while True:
            [work, *_] = self._environment.call("GET", "/v1/issues")["issues"] or [{"rounds": [], "pull": None}]
            if holds(work):
                return work
            if work.get("publication_failure") and not work["is_publishing"]:
                hint = f"A pull request needs {self._person.needs['pulls']}."
                raise PostroomError(f"{failure}: {work['publication_failure'].rstrip('.')}", hint=hint)
            if polls and time.monotonic() > polled_at + POLL_S[self._forge.location.kind]:
                self._environment.call("POST", f"/v1/sources/{NAME}/poll")
                polled_at = time.monotonic()
            await self._pause(deadline, failure, 0.2)

    async def _pause(self, deadline: float, failure: str, seconds: float) -> None:
        """Raise PostroomError, with the daemon's reasons, if waiting is of no use."""
        problems, is_late = self._environment.call("GET", "/v1/status")["problems"], time.monotonic() > deadline
        reasons = [each["why"] for each in problems if is_late or each["kind"] in _LASTING]
        if reasons or is_late:
            raise PostroomError(": ".join([failure + f" within {STEP_S} s" * is_late, *reasons]))
        await asyncio.sleep(seconds)

    def _has_word(self, commit: str, word: str) -> bool:
        try:
            return word in self._environment.git("show", f"{commit}:{FILE}").split()
        except GitError:
            return False

    def _require_pull(self) -> PullRequest:
        if not self._pull:
            raise Skipped("there is no pull request")
        return self._pull

    @contextmanager
    def _needing(self, right: Right, act: str) -> Iterator[None]:
        """GitHub answers 404 to many a request that is not allowed."""
        try:
            yield
        except (Denied, Missing) as error:
            raise Skipped(f"the token may not {act}. It needs {self._person.needs[right]}. ({error})") from None
