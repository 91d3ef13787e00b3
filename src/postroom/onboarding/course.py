"""The course of `init`: find out, ask, try, write."""

import asyncio
import re
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from postroom.core.files import expand_path
from postroom.core.settings import Runner, Settings
from postroom.errors import Conflict, Forbidden, Invalid, NotFound, PostroomError
from postroom.forges.connect import FORGES, connect, locate
from postroom.forges.errors import ForgeError
from postroom.forges.model import Access, ForgeKind, Location
from postroom.onboarding import accounts, audience, credentials, forks, programs, proof, summary
from postroom.onboarding.checkout import Checkout
from postroom.onboarding.credentials import Credential
from postroom.onboarding.dialog import Dialog
from postroom.onboarding.plan import KINDS, Plan
from postroom.onboarding.workplace import Workplace
from postroom.runners.lineup import name_of, variants
from postroom.runners.permissions import describe_permissions
from postroom.runners.trial.model import Commands, Outcome

NOT_CONFIRMED = "not confirmed, so nothing was changed"


@dataclass(frozen=True, kw_only=True)
class Options:
    """The flags of `init` with these names."""

    program: str | None = None
    fallback: tuple[str, ...] = ()
    setup: str | None = None
    check: str | None = None
    no_trial: bool = False
    strict: bool = False
    sandbox: bool | None = None
    update: bool = False
    show_settings: bool = False
    token_file: str | None = None
    app_id: str | None = None
    app_key: str | None = None
    notify: str | None = None
    forge: str | None = None
    url: str | None = None
    remote: str | None = None


@dataclass(frozen=True, kw_only=True)
class Connected:
    """A repository whose settings are written."""

    plan: Plan
    url: str
    outcome: Outcome | None
    notes: list[str] = field(default_factory=list)


def connect_repository(folder: Path, options: Options, settings: Settings, dialog: Dialog) -> Connected:
    """Nothing is changed before the user has agreed; raise PostroomError."""
    try:
        return _connect(Checkout.find(folder, options.remote), options, settings, dialog)
    except ForgeError as error:
        raise PostroomError(str(error), hint=error.hint or None) from None


def _connect(checkout: Checkout, options: Options, settings: Settings, dialog: Dialog) -> Connected:
    with dialog.waiting("finding the forge"):
        location = _locate(checkout, KINDS.get(options.forge or ""), options.url)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    app = _name_app(options.app_id, options.app_key, location)
    notify = options.notify and audience.check_target(options.notify.strip())
    find_credential = cache(lambda: _find_credential(plan, options.token_file, app, dialog))
    checkout, location = forks.choose(checkout, plan, find_credential, is_named=bool(options.remote), dialog=dialog)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    workplace = Workplace(plan=plan, settings=settings, setup=options.setup, check=options.check, dialog=dialog)
    if not plan.has_runner:
        plan.add_runner(checkout, program=options.program, commands=Commands())
    if options.update:
        plan.offer_newer_settings()
    credential = find_credential()
    if not plan.source:
        plan.add_source(credential)
    elif app:
        plan.tables["source"] = plan.tables.get("source", {"name": plan.source.name}) | {"token": app}
    if "runner" in plan.tables:
        programs.offer_fallbacks(plan, options.fallback, data=settings.data, dialog=dialog)
        programs.protect_subscriptions(plan, data=settings.data, dialog=dialog)
        workplace.propose(options.sandbox)
        if options.no_trial:
            workplace.add_report()
    is_tried = "runner" in plan.tables and not options.no_trial
    _introduce(plan, credential, settings, dialog, is_tried=is_tried)
    if not is_tried:
        _show_settings(plan, options, dialog)
    if plan.tables and not (dialog.yes or dialog.confirm("Go ahead?", default=False)):
        raise Conflict(NOT_CONFIRMED, hint="postroom init --yes")

    with dialog.waiting("checking the token"):
        access, fetch_variables = asyncio.run(_verify_access(plan, credential, checkout))
    notes, outcome = [*access.warnings, _follow_forge(plan, checkout, access)], None
    if is_tried:
        outcome = workplace.prove(fetch_variables, token=credential.token)
    elif options.strict:
        outcome = proof.prove_again(plan.planned_runner, settings, dialog)
    notes = [*(outcome.notes if outcome else ()), proof.find_unused_file(plan.planned_runner), *notes]
    if is_tried and outcome:
        _confirm_outcome(plan, outcome, notes, dialog, is_shown=_show_settings(plan, options, dialog))
    notes.append(audience.offer_notifications(plan, access.account, url=notify, dialog=dialog))

    with dialog.waiting("creating the label"):
        asyncio.run(_create_label(plan, credential))
    if plan.changes:
        plan.write(credential)
    if is_tried and outcome:
        proof.record(plan.planned_runner, outcome, settings)
    return Connected(plan=plan, url=access.repository.url, outcome=outcome, notes=notes)


def _introduce(plan: Plan, credential: Credential, settings: Settings, dialog: Dialog, *, is_tried: bool) -> None:
    location, runner = plan.location, plan.planned_runner
    if not plan.tables:
        dialog.say(f"Already set up, so options have no effect. To change it, add --update or edit {plan.file}.")
        return
    saved = f"; it will be saved in {plan.token_file}" * (not credential.reference)
    hosts = (
        " They may reach any outside host then, and the sandbox will admit those that they contact." * runner.sandbox
    )
    rows = [("token", f"from {credential.origin}{saved}")]
    rows += [("first", f"The project's setup and tests are run in a temporary checkout.{hosts}")] * is_tried
    rows.append(
        (
            "label",
            f'When a person with write access puts "{plan.label}" on an issue, or has done so, Postroom runs the '
            "agent, pushes a branch, opens a pull request and comments. Their comments can start further runs.",
        )
    )
    if "runner" in plan.tables:
        rows += _describe_rights(runner, is_tried=is_tried)
        rows += [("who pays", " ".join(accounts.describe(runner, settings.data)))] * (not dialog.yes)
        rows += summary.describe_notes([] if dialog.yes else [proof.find_unused_file(runner)])
    if not (dialog.yes or plan.source):
        rows.append(("settings", f"{plan.file}; with --show-settings you see them before they are written"))
    dialog.show(f"{'Updating' if plan.source else 'Connecting'} {location.repository} on {location.url}", rows)
    dialog.say()


def _describe_rights(runner: Runner, *, is_tried: bool) -> list[tuple[str, str]]:
    programs = variants(runner)[:1] if runner.sandbox else variants(runner)
    rows = [
        ("agent", f"{name_of(each.program)} is allowed: {describe_permissions(each, before_trial=is_tried)}.")
        for each in programs
    ]
    rows += [("", "It also gets the tools of the setup and tests that are found.")] * (is_tried and not runner.sandbox)
    is_confined = runner.sandbox or runner.wrapper
    return rows + [("", "Without a sandbox, its code runs with all your rights.")] * (not is_confined)


def _show_settings(plan: Plan, options: Options, dialog: Dialog) -> bool:
    """Show the changes on request, and before they touch what the user may have written. Return whether it did."""
    if not (plan.changes and (options.show_settings or ((plan.source or plan.has_runner) and not dialog.yes))):
        return False
    dialog.say(f"This will be {'set in' if plan.source and plan.has_runner else 'added to'} {plan.file}:")
    dialog.quote(plan.text)
    return True


def _confirm_outcome(plan: Plan, outcome: Outcome, notes: list[str], dialog: Dialog, *, is_shown: bool) -> None:
    if not (dialog.may_ask and plan.changes):
        return
    if outcome.has_passed:
        if is_shown and not dialog.confirm("Write these settings?", default=True):
            raise Conflict(NOT_CONFIRMED, hint="postroom init --setup COMMAND --check COMMAND")
    else:
        problems = summary.describe_problems(outcome, plan.planned_runner)
        dialog.show(summary.name_problems(outcome), [*summary.describe_notes(notes), *problems])
        if not dialog.confirm("Write the settings anyway?", default=False):
            hint = f"postroom init{' --update' * plan.has_runner}  # once that is mended, or with --setup and --check"
            raise Conflict(f"{outcome.reason}, so nothing was changed", hint=hint)


def _follow_forge(plan: Plan, checkout: Checkout, access: Access) -> str:
    """Plan what only the forge knows. Return a note, if that changes the base."""
    if source := plan.tables.get("source"):
        found = {"accounts": [access.account], **forks.trust(access)}
        written = plan.source.model_fields_set if plan.source else ()
        source |= {key: value for key, value in found.items() if key not in written}
        if plan.source and "token" in source:  # it becomes an app
            source["accounts"] = [access.account]
    base = f"{checkout.remote}/{access.repository.default_branch}"
    if plan.has_runner or base == checkout.base:
        return ""
    plan.tables["runner"]["base"] = base
    return f"The base is {base}, the forge's default branch."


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


def _find_credential(plan: Plan, token_file: str | None, app: str, dialog: Dialog) -> Credential:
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
    if not dialog.may_ask:
        raise NotFound(f"there is no token. {advice}", hint=f"{credentials.variables(location)[0]}=… postroom init")
    dialog.say(f"No token was found. {advice}")
    return Credential(token=dialog.ask("Token", hide=True), origin="your input")


async def _verify_access(plan: Plan, credential: Credential, checkout: Checkout) -> tuple[Access, dict[str, str]]:
    """Verify the token's rights. Also return the variables with which git uses it."""
    async with connect(plan.location, credential.token) as forge:
        access = await forge.access()
        forks.require_issues(forge, access.repository)
        if access.problems:
            raise Forbidden(" ".join(access.problems), hint=f"replace the token from {credential.origin}")
        return access, forge.git_environment(instead_of=checkout.url)


async def _create_label(plan: Plan, credential: Credential) -> None:
    async with connect(plan.location, credential.token) as forge:
        if plan.label:
            await forge.ensure_label(plan.label, description="Postroom works on this issue")
