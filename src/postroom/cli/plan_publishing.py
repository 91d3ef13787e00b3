"""What `postroom plan publish` and `postroom plan revise` do and print."""

import sys
from dataclasses import asdict
from typing import Any

import click

from postroom.cli import output
from postroom.cli.settings import has_settings, load_settings
from postroom.core.console import say
from postroom.core.plans import PlanPull
from postroom.core.text import printable, some_of
from postroom.errors import Conflict
from postroom.git.repository import Repository
from postroom.terminal.checker.launch.start import require_repository
from postroom.terminal.publishing import publisher, revising
from postroom.terminal.publishing.finished_plan import find_plan, read_plan
from postroom.terminal.publishing.following import Follower
from postroom.terminal.publishing.pre_push import HookOptions
from postroom.terminal.publishing.publisher import Publication, PublishOptions
from postroom.terminal.publishing.pull_state import record_pull, refresh_pull
from postroom.terminal.team.moving import follow_move
from postroom.terminal.team.record import find_team


def publish_plan(id: str | None, *, draft: bool, dry_run: bool, follow: bool, yes: bool) -> None:
    git = require_repository("publishing")
    follow_move(git)
    plan = find_plan(git, id)
    settings = load_settings({}) if has_settings() else None
    options = PublishOptions(
        say=_say, agrees=lambda: yes or _ask(), draft=draft, dry_run=dry_run, hook=_choose_hook_options(git)
    )
    if follow:
        follower = Follower(git, plan["id"], settings, options, show=lambda *shown: _say(_describe(*shown)))
        ending = follower.run()
        output.answer(find_plan(git, plan["id"]), output.clean(ending))
        return

    finished = read_plan(git, plan)
    publication = publisher.publish(git, finished, settings, options)
    if publication.pull_request and not dry_run:
        record_pull(finished.id, publication.pull_request)
    output.answer(asdict(publication), _describe(publication, finished.title))
    if publication.outcome == "merged":
        output.next_steps("postroom team clean")
    elif publication.pull_request:
        output.next_steps(f"postroom plan publish {output.short(finished.id)} --follow  # takes up reviews and CI")


def revise_plan(id: str | None, text: str) -> dict[str, Any]:
    """Return the plan with its new step."""
    git = require_repository("revising")
    follow_move(git)
    plan = find_plan(git, id)
    sources = publisher.read_sources(load_settings({}) if has_settings() else None)
    with publisher.explaining_errors():
        if plan["pull_request"] and plan["pull_request"]["state"] != "merged":
            plan["pull_request"] = asdict(refresh_pull(plan["id"], PlanPull(**plan["pull_request"]), sources))
        feedback = revising.read_feedback(git, plan, sources)
    for note in dict.fromkeys(feedback.notes):
        _say(note)
    if not (text or feedback.keys):
        hint = f'postroom plan revise {output.short(plan["id"])} "TEXT"'
        raise Conflict("the plan has no new comment, failed check or conflict", hint=hint)
    if feedback.topics:
        _say(f"The revision takes up {some_of(list(dict.fromkeys(feedback.topics)))}.")
    return revising.add_revision(plan, feedback, text=text, is_asked=True)


def _choose_hook_options(git: Repository) -> HookOptions:
    team = find_team(git.main_folder)
    if team is None:
        return HookOptions()
    options = team.options
    return HookOptions(options.env, options.prepare, options.allow, wants_sandbox=not options.no_sandbox)


def _say(text: str) -> None:
    say(printable(text))


def _ask() -> bool:
    return sys.stdin.isatty() and click.confirm("Push them too?", default=False, err=True)


def _describe(publication: Publication, title: str) -> str:
    subject = f'"{title}" at {publication.commit[:7]}'
    if publication.outcome == "dry_run":
        return printable("\n".join([publication.preview, *publication.notes]))
    if publication.outcome == "merged":
        lines = [f"Nothing to publish: {publication.base} has the work of {subject}.", publication.url or ""]
    elif publication.outcome == "unchanged":
        lines = [f"Nothing was pushed: {publication.url} has {subject} already."]
    elif publication.outcome == "pushed":
        lines = [f"Pushed {subject} to {publication.branch}."]
        if publication.url:
            lines.append(f"Open its pull request: {publication.url}")
        lines.append(f"Its description is in {publication.description_file}")
    else:
        lines = [
            f"Published {subject} on {publication.branch}, for {publication.base}.",
            f"{publication.outcome.capitalize()} {publication.url}",
        ]
    return "\n".join(output.clean(line) for line in [*lines, *publication.notes] if line)
