"""Run a runner's trial on the terminal, and say what it has found."""

import sys
from collections.abc import Mapping
from dataclasses import replace
from typing import Literal

import click

from postroom.cli import output
from postroom.core.settings import Runner, Settings, read
from postroom.onboarding.dialog import say
from postroom.runners.environment import Secrets
from postroom.runners.lineup import config_of, variants
from postroom.runners.supervision.shell import describe_refusal
from postroom.runners.testing.commands import without_report
from postroom.runners.trial.model import Outcome, Request
from postroom.runners.trial.process import run_trial

SHOWN_LINES = 25
SHOWN_TESTS = 5


def prove(
    runner: Runner,
    settings: Settings,
    secrets: Secrets,
    *,
    fetch_variables: Mapping[str, str],
    search: Literal["none", "files", "agent"] = "none",
    learns_hosts: bool = False,
    adds_report: bool = False,
    failed: Outcome | None = None,
) -> Outcome:
    """Of `setup`, `check` and `directory`, those that the runner does not set are open."""
    config = config_of(variants(runner)[0], settings.data.resolve(), private=secrets.files)
    request = Request(config=config, search=search, learns_hosts=learns_hosts, adds_report=adds_report)
    environment = replace(secrets.environment(runner.environment), fetch_variables=dict(fetch_variables))
    say(f"Trying {runner.base} in a fresh workspace{', inside the sandbox' if runner.sandbox else ''}:")
    outcome = run_trial(request, environment, tell=_show_progress, failed=failed)
    if outcome.verdict == "proved":
        check = f"`{without_report(outcome.check)}`" if outcome.check else "The list of checks"
        say(f"{check} passes on the base{_describe_old_failures(outcome)}, and fails on broken code.")
    elif outcome.output:
        click.echo(f"\n{output.indent(chr(10).join(outcome.output.splitlines()[-SHOWN_LINES:]))}\n")
    if outcome.reason:
        say(f"{outcome.reason[0].upper()}{outcome.reason[1:]}.")
    if outcome.refused:
        click.echo(describe_refusal(runner.name, outcome.refused))
    return outcome


def _describe_old_failures(outcome: Outcome) -> str:
    shown, rest = outcome.old_failures[:SHOWN_TESTS], len(outcome.old_failures[SHOWN_TESTS:])
    names = output.clean(", ".join(shown)) + f" and {rest} more" * bool(rest)
    return f" except for {names}, which pull requests will name" if shown else ""


def read_secrets(settings: Settings) -> Secrets:
    """Return what the daemon would keep from a run."""
    secrets = Secrets()
    secrets.learn(read(settings.config) | {"database": settings.database})
    secrets.files.add(str(settings.config.absolute()))
    return secrets


def _show_progress(kind: str, text: str) -> None:
    """On a terminal, a command's latest line of output stands below its step."""
    is_live = sys.stdout.isatty()
    click.echo("\r\x1b[K" * is_live, nl=False)
    if kind == "warning":
        output.warn(text)
    elif kind != "output":
        click.echo(f"{'  ' if kind == 'step' else '    '}{output.clean(text)}")
    elif is_live:
        click.secho(
            f"    {output.clean(text).encode('ascii', 'replace').decode()}"[: output.terminal_width() - 1],
            dim=True,
            nl=False,
        )
