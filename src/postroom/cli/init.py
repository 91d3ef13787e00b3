"""`postroom init`: connect a repository, so that a labelled issue becomes a pull request."""

import asyncio
import sys
import textwrap
from pathlib import Path

import click

from postroom.cli import output, service
from postroom.cli.onboarding import commands, credentials
from postroom.cli.onboarding.checkout import Checkout
from postroom.cli.onboarding.credentials import Credential
from postroom.cli.onboarding.plan import Plan
from postroom.cli.serve import load_settings
from postroom.core.files import expand_path
from postroom.core.request import call
from postroom.core.text import printable
from postroom.errors import Conflict, Forbidden, Invalid, NotFound, PostroomError, Unavailable
from postroom.forges.connect import FORGES, connect, locate
from postroom.forges.errors import ForgeError
from postroom.forges.model import Access, ForgeKind, Location
from postroom.runners.programs import program_for

KINDS: dict[str, ForgeKind] = {"github": "github", "gitlab": "gitlab", "gitea": "gitea", "forgejo": "gitea"}


@click.command()
@click.option("-y", "--yes", is_flag=True, help="Ask no questions, for scripts.")
@click.option("--program", help="Agent program. By default the first installed of claude, codex and opencode.")
@click.option("--setup", metavar="COMMAND", help='Shell command that prepares a workspace; "" for none.')
@click.option("--check", metavar="COMMAND", help='Shell command that must pass before publishing; "" for none.')
@click.option("--token-file", metavar="FILE", help="Read the forge token from this file.")
@click.option("--forge", type=click.Choice(list(KINDS), case_sensitive=False), help="Skip detecting the forge.")
@click.option("--url", help="The forge's web address, if the git remote does not reveal it.")
@click.option("--no-service", is_flag=True, help="Do not install and start the service.")
def init(
    yes: bool,
    program: str | None,
    setup: str | None,
    check: str | None,
    token_file: str | None,
    forge: str | None,
    url: str | None,
    no_service: bool,
) -> None:
    """Connect this repository: labelled issues become pull requests.

    Shows the settings and the agent's permissions, and asks before it changes anything. Idempotent.
    """
    settings, checkout = load_settings({}), Checkout.find(Path.cwd())
    location = _locate(checkout, KINDS.get(forge or ""), url)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    if not plan.has_runner:
        guessed = commands.guess(checkout.root)
        chosen = commands.Commands(
            setup=guessed.setup if setup is None else setup, check=guessed.check if check is None else check
        )
        plan.add_runner(checkout, program=program, commands=chosen)
    try:
        credential = _find_credential(plan, token_file, may_ask=not yes and sys.stdin.isatty())
        if not plan.source:
            plan.add_source(credential)
        _describe(plan, credential)
        if plan.tables and not (yes or _confirm("Go ahead?", default=False)):
            raise Conflict("not confirmed, so nothing was changed", hint="postroom init --yes")
        access = asyncio.run(_prepare_forge(plan, credential))
    except ForgeError as error:
        raise PostroomError(str(error), hint=error.hint or None) from None
    repository = access.repository
    if source := plan.tables.get("source"):
        source["accounts"] = [access.account]
    base = f"{checkout.remote}/{repository.default_branch}"
    if not plan.has_runner and base != checkout.base:
        plan.tables["runner"]["base"] = base
        _say(f"The base is {base} instead, the forge's default branch.")
    if plan.tables:
        plan.write(credential)
        _say(f"Wrote {plan.file}.")
    is_running = _is_running() or (not no_service and _start_service(yes))
    click.echo()
    _say(f'Add the label "{plan.label}" to an issue at {repository.url}')
    output.next_steps("postroom open" if is_running else "postroom serve  # nothing happens until the daemon runs")


def _locate(checkout: Checkout, kind: ForgeKind | None, url: str | None) -> Location:
    hint = "postroom init --forge gitea --url https://git.example.com"
    if url and (not url.startswith(("http://", "https://")) or set(url.strip()) & set("@?# ")):
        raise Invalid("--url takes a web address without credentials", hint=hint)
    try:
        return asyncio.run(locate(checkout.url, kind=kind, url=url))
    except ForgeError as error:
        raise NotFound(f"the forge of the remote {checkout.remote} was not found: {error}", hint=hint) from None


def _find_credential(plan: Plan, token_file: str | None, *, may_ask: bool) -> Credential:
    location = plan.location
    if plan.source:
        return credentials.resolve(plan.source.token, location)
    if token_file:
        return credentials.resolve(f"file:{expand_path(token_file).absolute()}", location)
    if found := credentials.find(location, [source.token for source in plan.neighbours if source.token]):
        return found
    forge = FORGES[location.kind]
    advice = f"Create one with {forge.scopes} at {location.url}{forge.token_page}"
    if not may_ask:
        raise NotFound(f"there is no token. {advice}", hint=f"{credentials.variables(location)[0]}=… postroom init")
    _say(f"No token was found. {advice}")
    return Credential(token=click.prompt("Token", hide_input=True).strip(), origin="your input")


def _describe(plan: Plan, credential: Credential) -> None:
    location = plan.location
    facts: dict[str, object] = {
        "forge": f"{location.kind} at {location.url}",
        "token": f"from {credential.origin}",
        "copy to": not credential.reference and plan.token_file,
    }
    click.echo(f"{output.details(location.repository, facts)}\n")
    if not plan.tables:
        _say(f"Already set up, so options have no effect. To change it, edit {plan.file}.")
        return
    _say(f"This will be added to {plan.file}:")
    click.echo(f"\n{output.indent(plan.text)}\n")
    _say(
        f'Postroom will create the label "{plan.label}". When a person with write access sets it on an issue, '
        "Postroom runs the agent, pushes a branch, opens a pull request and comments. "
        "Their comments on that issue and pull request go to the agent, and can start further runs. "
        "Open issues that already have the label count too."
    )
    click.echo()
    if runner := plan.tables.get("runner"):
        _say(f"The agent is allowed: {program_for(runner['program'], runner.get('arguments', ())).permissions()}.")
        _say("Setup and check run the agent's code as you. Set `wrapper` for a sandbox.")
        if "check" not in runner:
            output.warn("pull requests will be unchecked; name a command with --check")
        click.echo()


async def _prepare_forge(plan: Plan, credential: Credential) -> Access:
    """Verify the token's rights, then create the label."""
    async with connect(plan.location, credential.token) as forge:
        access = await forge.access()
        if access.problems:
            raise Forbidden(" ".join(access.problems), hint=f"replace the token from {credential.origin}")
        for warning in access.warnings:
            output.warn(warning)
        _say(f"The token of {access.account} can push and comment.")
        if plan.label and await forge.ensure_label(plan.label, description="Postroom works on this issue"):
            _say(f'Created the label "{plan.label}".')
        return access


def _is_running() -> bool:
    try:
        call("GET", "/health")
    except Unavailable:
        return False
    return True


def _start_service(yes: bool) -> bool:
    if not (yes or _confirm("Start Postroom now, and at each login?", default=True)):
        return False
    try:
        click.get_current_context().invoke(service.install, env=())
    except Unavailable as error:
        output.warn(f"the service was not started: {error}")
        return False
    return True


def _confirm(question: str, *, default: bool) -> bool:
    """Ask a question. The end of a script's input means no."""
    try:
        return click.confirm(question, default=default)
    except click.Abort:
        if sys.stdin.isatty():
            raise
        click.echo()
        return False


def _say(text: str) -> None:
    width = min(output.terminal_width(), 100)
    click.echo(textwrap.fill(printable(text), width, break_long_words=False, break_on_hyphens=False))
