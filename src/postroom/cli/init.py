"""`postroom init`: connect a repository, so that a labelled issue becomes a pull request."""

import asyncio
import re
import sys
from functools import cache
from pathlib import Path

import click

from postroom.cli import output, service, service_environment
from postroom.cli.serve import load_settings
from postroom.core.files import expand_path
from postroom.core.request import call
from postroom.core.settings import Runner
from postroom.errors import Conflict, Forbidden, Invalid, NotFound, PostroomError, Unavailable
from postroom.forges.connect import FORGES, connect, locate
from postroom.forges.errors import ForgeError
from postroom.forges.model import Access, ForgeKind, Location
from postroom.onboarding import accounts, audience, boundary, credentials, forks, programs
from postroom.onboarding.checkout import Checkout
from postroom.onboarding.credentials import Credential
from postroom.onboarding.dialog import confirm, say
from postroom.onboarding.plan import KINDS, Plan
from postroom.onboarding.workplace import Workplace
from postroom.runners.lineup import tried_commands, variants
from postroom.runners.permissions import describe_permissions
from postroom.runners.trial.model import Commands, Failure, Outcome


@click.command()
@click.option("-y", "--yes", is_flag=True, help="Ask no questions, for scripts.")
@click.option("--program", help="Agent program. By default the first installed of claude, codex, opencode and others.")
@click.option("--fallback", metavar="PROGRAM", multiple=True, help="Go on with this program at a usage limit.")
@click.option("--setup", metavar="COMMAND", help='Shell command that prepares a workspace; "" for none.')
@click.option("--check", metavar="COMMAND", help='Shell command that must pass before publishing; "" for none.')
@click.option("--no-trial", is_flag=True, help="Do not run setup and check to prove them.")
@click.option("--sandbox/--no-sandbox", default=None, help="Run setup, agent and check in bubblewrap.")
@click.option("--update", is_flag=True, help="Offer today's settings to a repository that is set up already.")
@click.option("--token-file", metavar="FILE", help="Read the forge token from this file.")
@click.option("--app-id", metavar="ID", help="Log in as this GitHub App, instead of with a token.")
@click.option("--app-key", metavar="FILE", help="The GitHub App's private key.")
@click.option("--notify", metavar="URL", help="Send notifications to this Apprise URL, such as ntfys://ntfy.sh/TOPIC.")
@click.option("--forge", type=click.Choice(list(KINDS), case_sensitive=False), help="Skip detecting the forge.")
@click.option("--url", help="The forge's web address, if the git remote does not reveal it.")
@click.option("--remote", metavar="NAME", help="The git remote that has the issues, such as a fork's upstream.")
@click.option("--no-service", is_flag=True, help="Do not install and start the service.")
@click.option("--env", metavar="NAME", multiple=True, help="Also give the service this exported variable.")
def init(
    yes: bool,
    program: str | None,
    setup: str | None,
    check: str | None,
    token_file: str | None,
    forge: str | None,
    url: str | None,
    no_service: bool,
    no_trial: bool = False,
    sandbox: bool | None = None,
    update: bool = False,
    remote: str | None = None,
    app_id: str | None = None,
    app_key: str | None = None,
    notify: str | None = None,
    fallback: tuple[str, ...] = (),
    env: tuple[str, ...] = (),
) -> None:
    """Connect this repository: labelled issues become pull requests.

    Shows the settings and the agent's permissions, and asks before it changes anything. Idempotent.
    """
    settings, checkout = load_settings({}), Checkout.find(Path.cwd(), remote)
    service_environment.select(settings, extra=env)  # a wrong name is refused before any change
    location = _locate(checkout, KINDS.get(forge or ""), url)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    may_ask = not yes and sys.stdin.isatty()
    app, notify = _name_app(app_id, app_key, location), notify and audience.check_target(notify.strip())
    find_credential = cache(lambda: _find_credential(plan, token_file, app, may_ask=may_ask))
    checkout, location = forks.choose(checkout, plan, find_credential, is_named=bool(remote), yes=yes, say=say)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    workplace = Workplace(plan=plan, settings=settings, setup=setup, check=check, may_ask=may_ask)
    if not plan.has_runner:
        plan.add_runner(checkout, program=program, commands=Commands())
    if update:
        plan.offer_newer_settings()
    is_tried, outcome = "runner" in plan.tables and not no_trial, None
    try:
        credential = find_credential()
        if not plan.source:
            plan.add_source(credential)
        elif app:
            plan.tables["source"] = plan.tables.get("source", {"name": plan.source.name}) | {"token": app}
        if "runner" in plan.tables:
            programs.offer_fallbacks(plan, fallback, data=settings.data, may_ask=may_ask)
            programs.protect_subscriptions(plan, data=settings.data, may_ask=may_ask)
            workplace.propose(sandbox)
            if no_trial:
                workplace.add_report()
        _describe(plan, credential, is_tried=is_tried)
        if "runner" in plan.tables:
            say(" ".join(accounts.describe(plan.planned_runner, settings.data)))
            click.echo()
        if plan.tables and not (yes or confirm("Go ahead?", default=False)):
            raise Conflict("not confirmed, so nothing was changed", hint="postroom init --yes")
        access, fetch_variables = asyncio.run(_verify_access(plan, credential, checkout))
        _follow_forge(plan, checkout, access)
        if is_tried:
            outcome = _try(workplace, fetch_variables, credential)
        audience.offer_notifications(plan, access.account, url=notify, may_ask=may_ask)
        asyncio.run(_create_label(plan, credential))
    except ForgeError as error:
        raise PostroomError(str(error), hint=error.hint or None) from None
    runner = plan.planned_runner
    if plan.changes:
        plan.write(credential)
        say(f"Wrote {plan.file}.")
    if outcome:
        Failure(settings.data, runner.name).store(outcome, tried_commands(runner))
    is_running = _is_running() or (not no_service and _start_service(yes, env))
    click.echo()
    if "runner" in plan.tables:
        _warn(runner, outcome, check=workplace.recipe.summary)
    say(f'Add the label "{plan.label}" to an issue at {access.repository.url}')
    output.next_steps(
        *(f"{each}  # the sandbox cannot use your own login" for each in boundary.list_logins(runner, settings.data)),
        "postroom open" if is_running else "postroom serve  # nothing happens until the daemon runs",
    )


def _follow_forge(plan: Plan, checkout: Checkout, access: Access) -> None:
    if source := plan.tables.get("source"):
        found = {"accounts": [access.account], **forks.trust(access)}
        written = plan.source.model_fields_set if plan.source else ()
        source |= {key: value for key, value in found.items() if key not in written}
        if plan.source and "token" in source:  # it becomes an app
            source["accounts"] = [access.account]
    base = f"{checkout.remote}/{access.repository.default_branch}"
    if not plan.has_runner and base != checkout.base:
        plan.tables["runner"]["base"] = base
        say(f"The base is {base} instead, the forge's default branch.")


def _try(workplace: Workplace, fetch_variables: dict[str, str], credential: Credential) -> Outcome:
    """Run the trial, and show the settings again if it has changed them."""
    plan = workplace.plan
    shown = dict(plan.tables["runner"])
    outcome = workplace.prove(fetch_variables, token=credential.token)
    if has_changed := plan.tables["runner"] != shown:
        click.echo(f"\n{output.indent(plan.text)}\n")
    needs_consent = workplace.may_ask and (has_changed or not outcome.has_passed)
    question = "Write these settings?" if outcome.has_passed else "Write the settings anyway?"
    if needs_consent and not confirm(question, default=outcome.has_passed):
        raise Conflict("not confirmed, so nothing was changed", hint="postroom init --setup COMMAND --check COMMAND")
    return outcome


def _warn(runner: Runner, outcome: Outcome | None, *, check: str) -> None:
    if not check:
        output.warn("pull requests will be unchecked; name a command with `postroom init --update --check COMMAND`")
    if outcome and outcome.verdict == "unproved":
        output.warn("see for yourself that the check runs the tests; the trial could not prove that")
    if outcome and not outcome.has_passed and outcome.verdict != "no_check":
        output.warn(f"THE TRIAL FAILED: {outcome.reason}. Mend that, then run: postroom runner try {runner.name}")
    if not outcome and runner.sandbox and not runner.allow_hosts:
        output.warn(
            f"without a trial the sandbox knows no hosts; add them with: postroom runner allow {runner.name} HOST"
        )


def _locate(checkout: Checkout, kind: ForgeKind | None, url: str | None) -> Location:
    hint = "postroom init --forge gitea --url https://git.example.com"
    if url and (not url.startswith(("http://", "https://")) or set(url.strip()) & set("@?# ")):
        raise Invalid("--url takes a web address without credentials", hint=hint)
    try:
        return asyncio.run(locate(checkout.url, kind=kind, url=url))
    except ForgeError as error:
        raise NotFound(f"the forge of the remote {checkout.remote} was not found: {error}", hint=hint) from None


def _name_app(id: str | None, key: str | None, location: Location) -> str:
    """Return the token reference for a GitHub App, if the flags name one."""
    if not (id or key):
        return ""
    if not (id and key and location.kind == "github" and re.fullmatch(r"[\w.]+", id.strip())):
        raise Invalid("an app needs GitHub, its id and its key", hint="postroom init --app-id 1234 --app-key app.pem")
    return f"app:{id.strip()}:{expand_path(key).absolute()}"


def _find_credential(plan: Plan, token_file: str | None, app: str, *, may_ask: bool) -> Credential:
    location = plan.location
    if app:
        return credentials.resolve(app, location)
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
    say(f"No token was found. {advice}")
    return Credential(token=click.prompt("Token", hide_input=True).strip(), origin="your input")


def _describe(plan: Plan, credential: Credential, *, is_tried: bool) -> None:
    location = plan.location
    facts: dict[str, object] = {
        "forge": f"{location.kind} at {location.url}",
        "token": f"from {credential.origin}",
        "copy to": not credential.reference and plan.token_file,
    }
    click.echo(f"{output.details(location.repository, facts)}\n")
    if not plan.tables:
        say(f"Already set up, so options have no effect. To change it, add --update or edit {plan.file}.")
        return
    if plan.changes:
        say(f"This will be {'set in' if plan.source and plan.has_runner else 'added to'} {plan.file}:")
        click.echo(f"\n{output.indent(plan.text)}\n")
    say(
        f'Postroom will create the label "{plan.label}". When a person with write access sets it on an issue, '
        "Postroom runs the agent, pushes a branch, opens a pull request and comments. "
        "Their comments on that issue and pull request go to the agent, and can start further runs. "
        "Open issues that already have the label count too."
    )
    click.echo()
    if "runner" in plan.tables:
        runner = plan.planned_runner
        say(f"The agent is allowed: {describe_permissions(runner)}.")
        for each in () if runner.sandbox else variants(runner)[1:]:
            say(f"{each.program} is allowed: {describe_permissions(each)}.")
        if not (runner.sandbox or runner.wrapper):
            say("Without a sandbox, the agent's code runs with all your rights.")
        if is_tried:
            hosts = " The hosts that they contact are added to `allow_hosts`." if runner.sandbox else ""
            say(f"First, setup and check are run in a temporary workspace, and others are tried if they fail.{hosts}")
        click.echo()


async def _verify_access(plan: Plan, credential: Credential, checkout: Checkout) -> tuple[Access, dict[str, str]]:
    """Verify the token's rights. Also return the variables with which git uses it."""
    async with connect(plan.location, credential.token) as forge:
        access = await forge.access()
        forks.require_issues(forge, access.repository)
        if access.problems:
            raise Forbidden(" ".join(access.problems), hint=f"replace the token from {credential.origin}")
        for warning in access.warnings:
            output.warn(warning)
        say(f"The token of {access.account} can push and comment.")
        return access, forge.git_environment(instead_of=checkout.url)


async def _create_label(plan: Plan, credential: Credential) -> None:
    async with connect(plan.location, credential.token) as forge:
        if plan.label and await forge.ensure_label(plan.label, description="Postroom works on this issue"):
            say(f'Created the label "{plan.label}".')


def _is_running() -> bool:
    try:
        call("GET", "/health")
    except Unavailable:
        return False
    return True


def _start_service(yes: bool, env: tuple[str, ...]) -> bool:
    if not (yes or confirm("Start Postroom now, and at each login?", default=True)):
        return False
    try:
        click.get_current_context().invoke(service.install, env=env)
    except Unavailable as error:
        output.warn(f"the service was not started: {error}")
        return False
    return True
