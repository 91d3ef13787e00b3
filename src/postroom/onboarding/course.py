"""The course of `init`: find out, ask, try, write."""

import asyncio
import re
from functools import cache
from pathlib import Path

from postroom.core.files import expand_path
from postroom.core.settings import Settings
from postroom.errors import Forbidden, Invalid, NotFound, PostroomError
from postroom.forges.connect import FORGES, connect, locate
from postroom.forges.errors import ForgeError
from postroom.forges.model import Access, ForgeKind, Location
from postroom.onboarding import audience, credentials, document, forks
from postroom.onboarding.checkout import Checkout
from postroom.onboarding.credentials import Credential
from postroom.onboarding.dialog import Dialog
from postroom.onboarding.plan import KINDS, LABEL_DESCRIPTION, Plan, free_name, read_settings
from postroom.onboarding.runner_course import Connected, Options, RunnerCourse
from postroom.onboarding.runner_plan import RunnerPlan
from postroom.onboarding.team import Team
from postroom.onboarding.trackers import TrackerCourse


def connect_repository(
    folder: Path, options: Options, settings: Settings, dialog: Dialog, team: Team | None = None
) -> Connected:
    """Nothing is changed before the user has agreed; raise PostroomError."""
    checkout = Checkout.find(folder, options.remote)
    try:
        return (_connect if checkout.remote else _connect_locally)(checkout, options, settings, dialog, team or Team())
    except ForgeError as error:
        raise PostroomError(str(error), hint=error.hint or None) from None


def _connect_locally(checkout: Checkout, options: Options, settings: Settings, dialog: Dialog, team: Team) -> Connected:
    """Without a remote, a runner serves `postroom do`."""
    remote_only = (options.token_file, options.app_id, options.app_key, options.forge, options.url, options.notify)
    if any(remote_only) or options.tracker:
        raise NotFound(f"{checkout.root} has no git remote, which these options need", hint="git remote add origin URL")
    known, root = read_settings(settings.config), checkout.root
    runner = next((each for each in known.runner if each.repository.resolve() == root.resolve()), None)
    name = team.name_runner(free_name(root.name, known))
    plan = RunnerPlan(file=settings.config, name=name, queue=name, runner=runner, place={})
    course = RunnerCourse(plan=plan, options=options, settings=settings, dialog=dialog, is_known=plan.has_runner)
    course.begin(checkout)
    course.propose()
    what = "For each `postroom do`, Postroom runs the agent, and saves its work to a new local branch."
    course.agree(f"{'Updating' if runner else 'Setting up'} {root}, which has no git remote", what=("tasks", what))
    notes = ["For pull requests, add a remote on a forge, and run `postroom init` again."]
    outcome = course.prove(notes, fetch_variables={}, token="")
    if plan.changes:
        settings.data.mkdir(0o700, parents=True, exist_ok=True)
        document.store(plan.file, plan.changes)
    course.record(outcome, notes)
    invitation = 'Give it a task: postroom do "…"'
    return Connected(
        plan=plan, name=root.name, is_update=plan.has_runner, invitation=invitation, outcome=outcome, notes=notes
    )


def _connect(checkout: Checkout, options: Options, settings: Settings, dialog: Dialog, team: Team) -> Connected:
    with dialog.waiting("finding the forge"):
        location = _locate(checkout, KINDS.get(options.forge or ""), options.url)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    app = _name_app(options.app_id, options.app_key, location)
    notify = options.notify and audience.check_target(options.notify.strip())
    find_credential = cache(lambda: _find_credential(plan, options.token_file, app, dialog))
    checkout, location = forks.choose(checkout, plan, find_credential, is_named=bool(options.remote), dialog=dialog)
    plan = Plan(file=settings.config, data=settings.data, location=location, team=team)
    is_known = bool(plan.source or plan.has_runner)
    course = RunnerCourse(plan=plan, options=options, settings=settings, dialog=dialog, is_known=is_known)
    course.begin(checkout)
    if options.check is None:
        plan.adopt_team_recipe()
    credential = find_credential()
    if not plan.source:
        plan.add_source(credential)
    elif app:
        plan.tables["source"] = plan.tables.get("source", {"name": plan.source.name}) | {"token": app}
    tracker = TrackerCourse.begin(plan, options, dialog) if options.tracker else None
    course.propose()
    saved = f"; it will be saved in {plan.token_file}" * (not credential.reference)
    what = (
        f'When a person with write access puts "{plan.label}" on an issue, Postroom runs the agent, pushes a branch, '
        "opens a pull request and comments. This includes open issues that already have the label. "
        "Comments by people with write access can start further runs."
    )
    title = f"{'Updating' if plan.source else 'Connecting'} {location.repository} on {location.url}"
    token = [("token", f"from {credential.origin}{saved}")]
    course.agree(title, before=token, what=("label", what), after=tracker.describe() if tracker else ())

    with dialog.waiting("checking the token"):
        access, fetch_variables = asyncio.run(_verify_access(plan, credential, checkout))
        notes = [*asyncio.run(tracker.verify()), tracker.note_disclosure(plan)] if tracker else []
    notes += [*access.warnings, plan.compare_with_team(), _follow_forge(plan, checkout, access)]
    outcome = course.prove(notes, fetch_variables=fetch_variables, token=credential.token)
    notes.append(audience.offer_notifications(plan, access.account, url=notify, dialog=dialog))

    with dialog.waiting("creating the label"):
        asyncio.run(_create_label(plan, credential))
        if tracker:
            notes.append(asyncio.run(tracker.create_label()))
            tracker.save_token(plan)
    if plan.changes:
        plan.write(credential)
    label = tracker.source.trigger_label if tracker else plan.label
    where = f"of {tracker.place}" if tracker else f"at {access.repository.url}"
    course.record(outcome, notes)
    return Connected(
        plan=plan,
        name=location.repository,
        is_update=bool(plan.source and plan.has_runner),
        invitation=f'Add the label "{label}" to an issue {where} or run: postroom do "…"',
        outcome=outcome,
        notes=notes,
    )


def find_forge(checkout: Checkout, options: Options, settings: Settings, dialog: Dialog) -> tuple[Plan, Credential]:
    """Find the repository and the token as `init` would, and change nothing. A given token overrules a source's."""
    with dialog.waiting("finding the forge"):
        location = _locate(checkout, KINDS.get(options.forge or ""), options.url)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    given = options.token_file and f"file:{expand_path(options.token_file).absolute()}"
    find_credential = cache(lambda: _find_credential(plan, None, given or "", dialog))
    _, location = forks.choose(checkout, plan, find_credential, is_named=bool(options.remote), dialog=dialog)
    plan = Plan(file=settings.config, data=settings.data, location=location)
    return plan, find_credential()


def _follow_forge(plan: Plan, checkout: Checkout, access: Access) -> str:
    """Plan what only the forge knows. Return a note, if that changes the base."""
    if source := plan.tables.get("source"):
        found = {"accounts": [access.account], **forks.trust(access)}
        written = plan.source.model_fields_set if plan.source else plan.team_source.keys()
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
    dialog.say("A separate account is best: with your own token, you cannot approve the pull requests.")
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
            await forge.ensure_label(plan.label, description=LABEL_DESCRIPTION)
