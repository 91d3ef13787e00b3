"""`plan publish --follow`. Each round starts from what the daemon and the forge have, so a kill loses nothing."""

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict
from typing import Any

from postroom.core.plans import PlanPull
from postroom.core.request import call
from postroom.core.settings import Settings
from postroom.core.text import some_of
from postroom.errors import Conflict, TooSlow, Unavailable
from postroom.git.repository import Repository
from postroom.terminal.publishing import revising
from postroom.terminal.publishing.finished_plan import find_plan, read_plan
from postroom.terminal.publishing.publisher import (
    Publication,
    PublishOptions,
    TargetConflict,
    explaining_errors,
    publish,
    read_sources,
)
from postroom.terminal.publishing.pull_state import record_pull, refresh_pull

PLAN_POLL_S = 1.0
FORGE_POLL_S = 20.0


class Follower:
    """Publishes a plan, and has it revised, until its pull request is merged or closed."""

    def __init__(
        self,
        git: Repository,
        plan_id: str,
        settings: Settings | None,
        options: PublishOptions,
        *,
        show: Callable[[Publication, str], None],
    ) -> None:
        self._git = git
        self._id = plan_id
        self._settings = settings
        self._sources = read_sources(settings)
        self._options = options
        self._show = show
        self._said: set[str] = set()
        self._seen: object = None
        self._step_count = 0
        self._next_poll_at = 0.0

    def run(self) -> str:
        """Return why there is nothing more to follow. Raise PostroomError for what only the user can repair."""
        while True:
            if ending := self.advance():
                return ending
            time.sleep(PLAN_POLL_S)

    def advance(self) -> str:
        """Do what is due, and return "" unless that was the end."""
        try:
            plan = find_plan(self._git, self._id)
            seen = (plan["state"], [(step["status"], step["blocked"]) for step in plan["steps"]])
            if seen == self._seen and time.monotonic() < self._next_poll_at:
                return ""
            if len(plan["steps"]) != self._step_count:  # what stops a further revision has to be said again
                self._said.clear()
            self._step_count = len(plan["steps"])
            self._seen = seen
            self._next_poll_at = time.monotonic() + FORGE_POLL_S
            with explaining_errors():
                return self._follow(plan)
        except (Unavailable, TooSlow) as error:
            self._say_once(f"{error}. Trying again.")
            return ""

    def _follow(self, plan: dict[str, Any]) -> str:
        pull = PlanPull(**plan["pull_request"]) if plan["pull_request"] else None
        was_open = pull is not None and pull.state == "open"
        if pull and pull.state != "merged":
            pull = refresh_pull(self._id, pull, self._sources)
            plan["pull_request"] = asdict(pull)
        is_published = pull is not None and pull.step in [result["step"] for result in plan["results"]]
        if pull and pull.state != "open" and (was_open or is_published):
            rest = (
                ""
                if is_published
                else f" It lacks the plan's newer work. For a new pull request: postroom plan publish {self._id}"
            )
            return f"{pull.url} was {pull.state}.{rest}"
        if plan["state"] != "done":
            self._wait_for_steps(plan)
            return ""

        if not is_published:
            with suppress(TargetConflict):  # the revision below repairs that
                return self._publish(plan, has_pull=bool(pull))
        self._revise(plan, must_change=not is_published)
        return ""

    def _wait_for_steps(self, plan: dict[str, Any]) -> None:
        hint = f"postroom plan show {self._id}"
        if plan["state"] not in ("running", "stuck"):
            raise Conflict(f'not every step of the plan "{plan["title"]}" has succeeded', hint=hint)
        if plan["state"] == "stuck":
            self._say_once(f"The plan is stuck behind a step that did not succeed: {hint}")
        for step in plan["steps"]:
            if step["blocked"] == "approval":
                self._say_once(f"A step waits for your approval: postroom todo show {step['id']}")
            elif step["blocked"] == "answer":
                questions = call("GET", f"/v1/todos/{step['id']}")["questions"]
                command = f"postroom todo answer {step['id']} --question {len(questions)} TEXT"
                self._say_once(f"A step asks: {questions[-1]['question']}\nTo answer: {command}")
        self._say_once(f"Waiting for the plan: {plan['counts'].get('done', 0)} of {len(plan['steps'])} steps are done.")

    def _publish(self, plan: dict[str, Any], *, has_pull: bool) -> str:
        finished = read_plan(self._git, plan)
        if finished.obstacle and has_pull:
            self._say_once(f'Nothing is pushed. {finished.obstacle} To go on: postroom plan revise {self._id} "TEXT"')
            return ""
        if finished.obstacle:
            raise Conflict(finished.obstacle, hint=f"postroom plan publish {self._id} --draft")
        publication = publish(self._git, finished, self._settings, self._options)
        if publication.pull_request:
            record_pull(self._id, publication.pull_request)
        self._show(publication, finished.title)
        if publication.outcome == "pushed":
            raise Conflict(
                "there is no pull request to follow", hint="set a token for the forge, and repeat this command"
            )
        self._next_poll_at = 0
        return "There is nothing left to follow." if publication.outcome == "merged" else ""

    def _revise(self, plan: dict[str, Any], *, must_change: bool) -> None:
        feedback = revising.read_feedback(self._git, plan, self._sources)
        for note in feedback.notes:
            self._say_once(note)
        topics = some_of(list(dict.fromkeys(feedback.topics)))
        remedy = f'Comment on the pull request, or run: postroom plan revise {self._id} "TEXT"'
        if limit := revising.find_limit(plan, feedback):
            self._say_once(f"Postroom has stopped after {limit}, and has not handled {topics}. {remedy}")
        elif feedback.keys:
            revising.add_revision(plan, feedback, is_asked=False)
            self._options.say(f"A revision takes up {topics}.")
        elif must_change or feedback.merges:
            self._say_once(f"The last revision has not merged {some_of(list(feedback.merges))}. {remedy}")
        else:
            self._say_once(f"Following {plan['pull_request']['url']}. Ctrl-C stops; repeat the command to resume.")

    def _say_once(self, text: str) -> None:
        if text not in self._said:
            self._said.add(text)
            self._options.say(text)
