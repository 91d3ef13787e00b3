"""`postroom do`: give this repository's runner a task, and follow it to its pull request."""

import os
import subprocess
import sys
import time
from contextlib import suppress
from typing import Any
from urllib.parse import quote

import click

from postroom.cli import output
from postroom.cli.command import Command, WrongUsage, remember
from postroom.cli.first_steps import advising_init
from postroom.cli.issues import describe_check, describe_evidence
from postroom.cli.output import short
from postroom.core.files import decode, normalize_newlines
from postroom.core.request import call, call_until
from postroom.core.text import clean
from postroom.errors import Conflict, Invalid, NotFound, PostroomError, Unavailable
from postroom.unattended.task_text import MAX_CHARACTERS, PLAN_FIRST, todo_for

GIT_TIMEOUT_S = 30
POLL_S = 0.3
REMIND_S = 30
RESTART_S = 60
"""How long the daemon may be away."""
PHASES = {
    "prepare": "preparing the workspace",
    "setup": "running setup",
    "agent": "the agent is working",
    "verify": "the agent waits for its checks",
    "person": "a person has taken over",
    "save": "saving the work",
    "check": "running the checks",
    "evidence": "comparing with the base",
    "review": "the reviewer is reading",
}


@click.command(cls=Command)
@click.argument("words", metavar="TEXT", nargs=-1, required=True)
@click.option("--runner", "name", metavar="NAME", help="Which runner, if this repository has several.")
@click.option("--no-wait", is_flag=True, help="Return at once.")
@click.option("--plan", is_flag=True, help="Get a plan first. No code is published until you approve it.")
def do(words: tuple[str, ...], name: str | None, no_wait: bool, plan: bool = False) -> None:
    """Give this repository's agent a task, and print its pull request. With - as TEXT, read stdin.

    Without a forge, print the branch. Ctrl-C only stops watching.
    """
    text, roots = _read_task(words), _find_roots()
    with advising_init():
        runners = call("GET", "/v1/runners")
    runner = _choose(runners, roots, name)
    new = todo_for(text, runner["runner"], {agent["runner"]: agent["queues"] for agent in runners})
    if plan:
        new["kind"] = PLAN_FIRST
    todo = call("POST", "/v1/todos", new)["todo"]
    remember(todo["id"])
    if no_wait:
        output.answer(todo, f"{short(todo['id'])} is queued for {runner['runner']}")
        output.next_steps(f"postroom todo show {short(todo['id'])}")
        return
    watch = _Watch(todo["id"], runner["runner"])
    try:
        watch.follow()
    except KeyboardInterrupt:
        click.echo(f"\nThe work goes on. To end it: postroom todo cancel {short(todo['id'])}", err=True)
        raise click.Abort from None


def _read_task(words: tuple[str, ...]) -> str:
    most_bytes = 4 * MAX_CHARACTERS + 4
    content = sys.stdin.buffer.read(most_bytes + 1) if words == ("-",) else os.fsencode(" ".join(words))
    try:
        text: str | None = clean(normalize_newlines(decode(content))).strip() if len(content) <= most_bytes else None
    except ValueError as error:
        raise Invalid(f"the task cannot be read: {error}") from None
    if text is None or len(text) > MAX_CHARACTERS:
        hint = "commit the long text as a file, and name that in the task"
        raise Invalid(f"the task is longer than {MAX_CHARACTERS:,} characters", hint=hint)
    if not text:
        raise WrongUsage("the task is empty", hint='postroom do "Show a message for an empty cart"')
    return text


def _find_roots() -> list[str]:
    """Return this working tree's folder, and that of the clone which it belongs to."""
    command = ["git", "rev-parse", "--path-format=absolute", "--show-toplevel", "--git-common-dir"]
    with suppress(subprocess.SubprocessError):
        said = subprocess.run(command, capture_output=True, check=True, timeout=GIT_TIMEOUT_S).stdout
        top, common = os.fsdecode(said).splitlines()
        return [os.path.realpath(each) for each in (top, os.path.dirname(common))]
    raise NotFound(f"{os.getcwd()} is not in a git repository", hint="cd YOUR-REPOSITORY")


def _choose(runners: list[Any], roots: list[str], name: str | None) -> Any:
    """A runner that opens pull requests comes first."""
    here = [
        each for each in runners if each["name"] == each["runner"] and os.path.realpath(each["repository"]) in roots
    ]
    if not here:
        others = ", ".join(sorted({each["repository"] for each in runners}))
        raise NotFound(f"no runner works on {roots[0]}" + f", only on {others}" * bool(others), hint="postroom init")
    found = [each for each in here if (each["name"] == name if name else each["publish_to"])] or here * (not name)
    if len(found) != 1:
        names = ", ".join(each["name"] for each in here)
        raise WrongUsage(f"name one of this repository's runners: {names}", hint="postroom do --runner NAME TEXT")
    return found[0]


class _Watch:
    """Reports on stderr. Only the outcome goes to stdout."""

    def __init__(self, id: str, runner: str) -> None:
        self._id, self._runner, self._started_at = id, runner, time.monotonic()
        self._said, self._said_at = "", 0.0

    def follow(self) -> None:
        click.echo(f"{short(self._id)} is queued for {self._runner}. Ctrl-C only stops watching.", err=True)
        while (todo := _get(f"/v1/todos/{self._id}"))["state"] != "done":
            if todo["reason"]:
                problem = "was cancelled" if todo["reason"] == "cancelled" else "failed"
                raise PostroomError(f"the task {problem}: {todo['note']}", hint=f"postroom trace {short(self._id)}")
            if todo["blocked"] == "answer":
                self._answer(todo["questions"][-1]["question"], number=len(todo["questions"]))
            else:
                self._tell(self._describe(todo))
                time.sleep(POLL_S)
        issue = None
        with suppress(NotFound):
            while (issue := _get(f"/v1/issues/{quote(f'todo:{self._id}', safe='')}"))["is_publishing"]:
                self._tell("publishing")
                time.sleep(POLL_S)
        self._conclude(todo, next(iter(_get("/v1/runs", todo_id=self._id)), None), issue)

    def _describe(self, todo: Any) -> str:
        for run in _get("/v1/runs", todo_id=self._id, limit=1):
            if not run["ended_at"]:
                return PHASES.get(run["phase"], "starting") + (f" (turn {run['rounds']})" if run["rounds"] > 1 else "")
        if todo["available_at"] and todo["note"]:
            return f"it will be tried again: {todo['note'].splitlines()[0]}"
        if todo["state"] != "claimed" and todo["queue"] in [
            each["name"] for each in _get("/v1/queues") if each["paused"]
        ]:
            return f"queued, while its queue is paused: postroom queue set {todo['queue']} --resume"
        agents = [each for each in _get("/v1/runners") if each["runner"] == self._runner]
        for agent in agents:
            if agent.get("waits_for_slot") and todo["state"] != "claimed":
                return f"queued, while {self._runner} {agent['state']}"
        is_free = todo["state"] == "claimed" or any(each["status"] == "idle" for each in agents)
        pause = agents[0]["pause"] if agents else None
        if pause and pause["cause"] == "broken_base" and not is_free:
            return (
                f"queued, since {pause['reason'].removesuffix('.')}. "
                f"Once that is fixed: postroom runner resume {self._runner}. "
                f"To start anyway: postroom runner start {short(self._id)}"
            )
        return "starting" if is_free else f"queued, while {self._runner} {agents[0]['state'] if agents else 'is gone'}"

    def _answer(self, question: str, *, number: int) -> None:
        topic = _get(f"/v1/todos/{self._id}/gate")
        heading = f"Postroom needs your approval of {topic}" if topic else "The agent asks"
        click.echo(f"\n{heading}:\n{output.indent(question)}\n", err=True)
        if not sys.stdin.isatty():
            awaited = "approval" if topic else "an answer"
            hint = f"postroom todo answer {short(self._id)} --question {number} TEXT"
            raise Conflict(f"the task waits for {awaited}", hint=hint)
        try:
            answer = click.prompt("Answer", err=True)
        except click.Abort:
            raise KeyboardInterrupt from None
        try:
            call("POST", f"/v1/todos/{self._id}/answer", {"answer": answer, "question": number})
        except Conflict:
            output.warn("Your answer was not used, since the question is no longer open.")

    def _tell(self, text: str) -> None:
        if text != self._said or time.monotonic() > self._said_at + REMIND_S:
            self._said, self._said_at = text, time.monotonic()
            click.echo(f"{self._said_at - self._started_at:5.0f} s  {output.clean(text)}", err=True)

    def _conclude(self, todo: Any, run: Any, issue: Any) -> None:
        result, pull, branch = todo["result"], issue and issue["pull"], run and run["branch"]
        given = result if isinstance(result, dict) else {"summary": result}
        words = given.get("description") or given.get("summary") or (run and run["summary"]) or result
        data = {"todo": todo, "branch": branch, "pull_request": pull and pull["url"]}
        if run and run["warnings"]:
            for warning in run["warnings"]:
                output.warn(warning)
            click.echo(f"To read the run's log: postroom runner log {short(run['id'])}", err=True)
        if not (branch or pull):
            output.answer(data, output.indent(words))
            return
        check = describe_evidence(run["evidence"]) or (run["check_command"] and f"check {describe_check(run)}")
        click.echo("".join(f"\n{output.indent(each)}\n" for each in (words, check) if each), err=True)
        if given.get("remaining"):
            lead = "The next part begins after the merge" if pull else "This is left undone"
            click.echo(f"{lead}:\n{output.indent(given['remaining'])}\n", err=True)
        if issue and not pull and issue["publication_failure"]:
            hint = f"postroom issues show {issue['name']}"
            raise PostroomError(f"the work is on the branch {branch}, but {issue['publication_failure']}", hint=hint)
        output.answer(data, output.clean(pull["url"] if pull else branch))


def _get(path: str, **query: Any) -> Any:
    with suppress(Unavailable):
        return call("GET", path, **query)
    click.echo(f"The daemon does not answer. Waiting {RESTART_S} s for it.", err=True)
    return call_until(lambda _: call("GET", path, **query), RESTART_S, lambda _: True)
