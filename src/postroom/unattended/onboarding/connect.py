"""Connect a repository: find its forge and token, ask the user, run the trial, and write the settings."""

import asyncio
import re
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path

from postroom.checking.detect.model import TrialOutcome
from postroom.core.dialog import Dialog, Rows
from postroom.core.files import expand_path
from postroom.core.settings import Runner, Settings
from postroom.errors import Forbidden, Invalid, NotFound, PostroomError
from postroom.forges import credentials
from postroom.forges.connect import FORGES, connect, locate
from postroom.forges.credentials import Credential
from postroom.forges.errors import ForgeError, UnknownForge
from postroom.forges.model import Access, ForgeKind, Location
from postroom.sources.settings_file import SettingsFile
from postroom.sources.trust import plan_label_for
from postroom.unattended.onboarding import document, forks, notifications
from postroom.unattended.onboarding.checkout import Checkout
from postroom.unattended.onboarding.options import Options
from postroom.unattended.onboarding.plan import KINDS, Plan, create_labels, free_name, read_settings
from postroom.unattended.onboarding.runner_plan import RunnerPlan
from postroom.unattended.onboarding.runner_steps import RunnerSteps
from postroom.unattended.onboarding.team import Team
from postroom.unattended.onboarding.trackers import TrackerSteps


@dataclass(frozen=True, kw_only=True)
class Connected:
    """A repository whose settings are written."""

    plan: RunnerPlan
    name: str
    """What people call the repository."""
    is_update: bool
    invitation: str
    """How to give it work."""
    outcome: TrialOutcome | None
    notes: list[str] = field(default_factory=list)


class _NoForge(NotFound):
    """A remote is a path, or its host has answered and is no forge."""


def connect_repository(folder: Path, options: Options, settings: Settings, dialog: Dialog, team: Team) -> Connected:
    """Set up the repository around a folder; raise PostroomError. Nothing is changed before the user has agreed."""
    checkout = Checkout.find(folder, options.remote)
    try:
        if checkout.remote:
            try:
                plan = _plan_for_remote(checkout, options, settings, dialog)
            except _NoForge:
                if _needs_forge(options) or options.remote or _is_publishing(checkout, settings):
                    raise
                dialog.say(
                    f"The remote {checkout.remote} is on no known forge, so init continues without it. "
                    "If it is on GitHub, GitLab or Gitea, pass --forge and --url."
                )
                checkout = replace(checkout, remote="", url="", base="HEAD")
            else:
                return _connect_to_forge(checkout, plan, options, settings, dialog, team)
        return _connect_locally(checkout, options, settings, dialog, team)
    except ForgeError as error:
        raise PostroomError(str(error), hint=error.hint or None) from None


def find_forge(checkout: Checkout, options: Options, settings: Settings, dialog: Dialog) -> tuple[Plan, Credential]:
    """Find the repository and the token as `init` would, and change nothing. A given token overrules a source's."""
    plan = _plan_for_remote(checkout, options, settings, dialog)
    reference = credentials.file_reference(options.token_file) if options.token_file else ""
    find_credential = cache(lambda: _find_credential(plan, None, reference, dialog))
    _, location = forks.choose(checkout, plan, find_credential, is_named=bool(options.remote), dialog=dialog)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    return plan, find_credential()


def _needs_forge(options: Options) -> bool:
    remote_only = (options.token_file, options.app_id, options.app_key, options.forge, options.url, options.notify)
    return any(remote_only) or bool(options.tracker)


def _find_runner(checkout: Checkout, existing: SettingsFile) -> Runner | None:
    return next((runner for runner in existing.runner if runner.repository.resolve() == checkout.root.resolve()), None)


def _is_publishing(checkout: Checkout, settings: Settings) -> bool:
    """Return whether the clone is connected to a forge already, as with `--forge` and `--url`."""
    runner = _find_runner(checkout, read_settings(settings.config))
    return bool(runner and runner.publish_to)


def _connect_locally(checkout: Checkout, options: Options, settings: Settings, dialog: Dialog, team: Team) -> Connected:
    """Set up a runner for `postroom do`, in a repository without a remote on a forge."""
    root = checkout.root
    if _needs_forge(options):
        raise NotFound(f"{root} has no git remote, which these options need", hint="git remote add origin URL")
    existing = read_settings(settings.config)
    runner = _find_runner(checkout, existing)
    name = team.name_runner(free_name(root.name, existing))
    plan = RunnerPlan(file=settings.config, name=name, queue=name, runner=runner)
    steps = RunnerSteps(plan=plan, options=options, settings=settings, dialog=dialog, has_settings=plan.has_runner)
    steps.begin(checkout)
    steps.propose()

    action = "Updating" if runner else "Setting up"
    purpose = "For each `postroom do`, Postroom runs the agent, and saves its work to a new local branch."
    steps.confirm(f"{action} {root}, which has no remote on a forge", purpose=[("tasks", purpose)])
    notes = ["For pull requests, add a remote on a forge, and run `postroom init --remote NAME`."]
    outcome, notes = steps.prove(notes, fetch_variables={}, token="")

    if plan.changes:
        settings.data.mkdir(0o700, parents=True, exist_ok=True)
        document.store(plan.file, plan.changes)
    notes.append(steps.record(outcome))
    outcome, preview_notes = steps.add_preview(outcome, fetch_variables={}, token="")
    notes += preview_notes
    invitation = 'Give it a task: postroom do "…"'
    return Connected(
        plan=plan, name=root.name, is_update=plan.has_runner, invitation=invitation, outcome=outcome, notes=notes
    )


def _connect_to_forge(
    checkout: Checkout, plan: Plan, options: Options, settings: Settings, dialog: Dialog, team: Team
) -> Connected:
    """Set up a source and a runner, so that a labelled issue becomes a pull request."""
    app = _app_reference(options.app_id, options.app_key, plan.location)
    notify_url = options.notify
    if notify_url:
        notify_url = notifications.check_target(notify_url.strip())
    # The token is looked up at its first use, for the plan of that moment, so that the user is asked only once.
    find_credential = cache(lambda: _find_credential(plan, options.token_file, app, dialog))
    checkout, location = forks.choose(checkout, plan, find_credential, is_named=bool(options.remote), dialog=dialog)
    plan = Plan(file=settings.config, data=settings.data, location=location, team=team)

    has_settings = bool(plan.source or plan.has_runner)
    steps = RunnerSteps(plan=plan, options=options, settings=settings, dialog=dialog, has_settings=has_settings)
    steps.begin(checkout)
    if options.check is None:
        plan.adopt_team_recipe()
    credential = find_credential()
    if not plan.source:
        plan.add_source(credential)
    elif app:
        plan.tables.setdefault("source", {"name": plan.source.name})["token"] = app
    tracker = TrackerSteps.begin(plan, options, dialog) if options.tracker else None
    steps.propose()

    action = "Updating" if plan.source else "Connecting"
    title = f"{action} {location.repository} on {location.url}"
    steps.confirm(title, access=_describe_token(plan, credential), purpose=_describe_purpose(plan, tracker))

    notes = []
    with dialog.waiting("checking the token"):
        access, fetch_variables = asyncio.run(_verify_access(plan, credential, checkout))
        if tracker:
            notes += asyncio.run(tracker.verify())
            notes.append(tracker.describe_disclosure(plan))
    notes += access.warnings
    notes.append(plan.compare_with_team())
    _plan_accounts(plan, access)
    notes.append(_plan_base(plan, checkout, access))
    outcome, notes = steps.prove(notes, fetch_variables=fetch_variables, token=credential.token)
    notes.append(notifications.offer_notifications(plan, access.account, url=notify_url, dialog=dialog))

    with dialog.waiting("creating the label"):
        asyncio.run(_create_label(plan, credential))
        if tracker:
            notes.append(asyncio.run(tracker.create_label()))
            tracker.save_token(plan)
    if plan.changes:
        plan.write(credential)
    notes.append(steps.record(outcome))
    outcome, preview_notes = steps.add_preview(outcome, fetch_variables=fetch_variables, token=credential.token)
    notes += preview_notes
    return Connected(
        plan=plan,
        name=location.repository,
        is_update=bool(plan.source and plan.has_runner),
        invitation=_write_invitation(plan, access, tracker),
        outcome=outcome,
        notes=notes,
    )


def _plan_for_remote(checkout: Checkout, options: Options, settings: Settings, dialog: Dialog) -> Plan:
    """Return an empty plan for the checkout's own remote, which may yet turn out to be a fork."""
    with dialog.waiting("finding the forge"):
        location = _locate(checkout, KINDS.get(options.forge or ""), options.url)
    return Plan(file=settings.config, data=settings.data, location=location)


def _describe_token(plan: Plan, credential: Credential) -> Rows:
    text = f"from {credential.origin}"
    if not credential.reference:
        text += f"; it will be saved in {plan.token_file}"
    return [("token", text)]


def _describe_purpose(plan: Plan, tracker: TrackerSteps | None) -> Rows:
    text = (
        f'When a person with write access puts "{plan.label}" on an issue, Postroom runs the agent, pushes a branch, '
        "opens a pull request and comments. This includes open issues that already have the label. "
        "Comments by people with write access can start further runs. "
        f'With the second label, "{plan_label_for(plan.label)}", the agent proposes a plan first.'
    )
    rows = [("label", text)]
    if tracker:
        rows += tracker.describe()
    return rows


def _write_invitation(plan: Plan, access: Access, tracker: TrackerSteps | None) -> str:
    if tracker:
        label = tracker.source.trigger_label
        issue = f"an issue of {tracker.project_title}"
    else:
        label = plan.label
        issue = f"an issue at {access.repository.url}"
    return f'Add the label "{label}" to {issue} or run: postroom do "…"'


def _plan_accounts(plan: Plan, access: Access) -> None:
    """Name the token's account in the planned source. Settings that somebody has written stay."""
    table = plan.tables.get("source")
    if not table:
        return
    written = plan.source.model_fields_set if plan.source else plan.team_source.keys()
    for name, value in {"accounts": [access.account], **forks.trust(access)}.items():
        if name not in written:
            table[name] = value
    if plan.source and "token" in table:  # it becomes an app
        table["accounts"] = [access.account]


def _plan_base(plan: Plan, checkout: Checkout, access: Access) -> str:
    """Give a new runner the forge's default branch as its base. Return a note if the clone knows another one."""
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
        kind_of_error = _NoForge if isinstance(error, UnknownForge) else NotFound
        raise kind_of_error(f"the forge of the remote {checkout.remote} was not found: {error}", hint=hint) from None


def _app_reference(app_id: str | None, key_file: str | None, location: Location) -> str:
    """Return the token reference for a GitHub App, if the flags name one."""
    if not (app_id or key_file):
        return ""
    if not (app_id and key_file and location.kind == "github" and re.fullmatch(r"[\w.]+", app_id.strip())):
        raise Invalid(
            "a GitHub App needs a repository on GitHub, a valid --app-id, and --app-key",
            hint="postroom init --app-id 1234 --app-key app.pem",
        )
    return f"app:{app_id.strip()}:{expand_path(key_file).absolute()}"


def _find_credential(plan: Plan, token_file: str | None, reference: str, dialog: Dialog) -> Credential:
    """Return the token of the `reference`, of the existing source, of the file or of this machine, or ask for one."""
    location = plan.location
    if reference:
        return credentials.resolve(reference, location)
    if plan.source:
        return credentials.resolve(plan.source.token, location)
    if token_file:
        return credentials.resolve(credentials.file_reference(token_file), location)
    credential = credentials.find(location, [source.token for source in plan.sources_on_forge if source.token])
    if credential:
        return credential
    forge = FORGES[location.kind]
    advice = f"Create one with {forge.scopes} at {location.url}{forge.token_page}"
    if not dialog.may_ask:
        raise NotFound(f"there is no token. {advice}", hint=f"{credentials.variables(location)[0]}=… postroom init")
    dialog.say(f"No token was found. {advice}")
    dialog.say("A separate account is best: with your own token, you cannot approve the pull requests.")
    return Credential(token=dialog.ask("Token", hide=True), origin="your input")


async def _verify_access(plan: Plan, credential: Credential, checkout: Checkout) -> tuple[Access, dict[str, str]]:
    """Verify the token's rights. Also return the variables with which git uses it."""
    async with connect(plan.location, credential.token) as forge:
        access = await forge.access()
        forks.require_issues(forge, access.repository)
        if access.problems:
            hint = f"correct that on the forge, or replace the token from {credential.origin}"
            raise Forbidden(" ".join(access.problems), hint=hint)
        return access, forge.git_environment(instead_of=checkout.url)


async def _create_label(plan: Plan, credential: Credential) -> None:
    async with connect(plan.location, credential.token) as forge:
        if plan.label:
            await create_labels(forge, plan.label)
