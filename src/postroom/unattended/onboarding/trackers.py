"""The steps of `init --tracker`: a second source, whose issues the repository's runner works on."""

import os
import re
import shlex
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any, Self

from pydantic import ValidationError

from postroom.core import settings_loader
from postroom.core.dialog import Dialog, Rows
from postroom.errors import Conflict, Forbidden, Invalid, NotFound
from postroom.forges.connect import TRACKERS
from postroom.forges.credentials import Credential, file_reference
from postroom.forges.errors import BadToken, Denied
from postroom.forges.standalone import StandaloneTracker
from postroom.forges.tokens import read_token
from postroom.sources import saved_tokens
from postroom.sources.access import DEFAULT_URLS, ApiSettings
from postroom.sources.settings import Source
from postroom.unattended.onboarding.options import Options
from postroom.unattended.onboarding.plan import LABEL, Plan, create_labels, free_name, read_settings

TOKEN_PARTS = {
    "linear": {"LINEAR_API_KEY": "API key"},
    "jira": {"JIRA_EMAIL": "E-mail address", "JIRA_API_TOKEN": "API token"},
}
"""The variable and the question for each part of a token. Colons join the parts, of which the last is secret."""


@dataclass(frozen=True, kw_only=True)
class TrackerSteps:
    """Plans and verifies the source for an issue tracker."""

    source: Source
    """As it is in the settings, or will be."""
    project: str
    credential: Credential

    @classmethod
    def begin(cls, plan: Plan, options: Options, dialog: Dialog) -> Self:
        """Find out or ask what the source needs, and add it to the plan unless the settings have it."""
        assert options.tracker
        provider = options.tracker
        settings = read_settings(plan.file)
        of_provider = [source for source in settings.source if source.provider == provider]
        existing = next((source for source in of_provider if source.polled and source.queue == plan.queue), None)
        url, project = _find_project(options, existing, dialog)
        sources_on_site = [source for source in of_provider if source.base_url == url]
        _plan_publishing(plan)
        label = plan.label or LABEL
        for source in sources_on_site:
            if not source.polls(project):
                continue
            if source.queue == plan.queue:
                return cls(source=source, project=project, credential=_credential_of(source, plan, options))
            if source.trigger_label.casefold() == label.casefold():
                raise Conflict(
                    f'the label "{label}" in {project} already starts work in the queue {source.queue}',
                    hint=f"give the source {source.name} another trigger_label in {plan.file}",
                )

        credential = _find_credential(replace(options, project=project), url, sources_on_site, dialog)
        name = free_name(f"{plan.queue}-{provider}", settings)
        token = credential.reference or f"file:{saved_tokens.file_for(plan.data, name)}"
        table: dict[str, Any] = {"name": name, "provider": provider}
        if url != DEFAULT_URLS.get(provider):
            table["url"] = url
        table.update(token=token, projects=[project], queue=plan.queue)
        if label != LABEL:
            table["trigger_label"] = label
        table.update(require_label=True, poll=True, publish=True, replies=True)
        plan.tables["source:tracker"] = table
        return cls(source=Source.model_validate(table), project=project, credential=credential)

    @property
    def project_title(self) -> str:
        """Such as `the Linear team ENG`."""
        kind = TRACKERS[self.source.provider]
        return f"the {kind.title} {kind.project_noun} {self.project}"

    def describe(self) -> Rows:
        """Return the rows that the user agrees to."""
        label = self.source.trigger_label
        purpose = f'Postroom also starts when a member puts "{label}" on an issue of {self.project_title}.'
        token = f"Its token is from {self.credential.origin}"
        if not self.credential.reference:
            token += f"; it will be saved in {self.source.token.removeprefix('file:')}"
        return [("tracker", purpose), ("", token)]

    async def verify(self) -> list[str]:
        """Check the token's rights, and return notes."""
        async with self._connect() as tracker:
            access = await tracker.access()
        if access.problems:
            raise Forbidden(" ".join(access.problems), hint=f"replace the token from {self.credential.origin}")
        note = f"In {self.project_title}, Postroom writes as {access.account}."
        if not self.credential.reference:
            note += f" The token from {self.credential.origin} is saved."
        return [note, *access.warnings]

    def describe_disclosure(self, plan: Plan) -> str:
        """Return a note unless the source lets the work on private issues go to a public repository."""
        if self.source.disclose:
            return ""
        return (
            f"The issues of {self.project_title} are private. Their work goes to a public repository only after a "
            f"person releases it, unless the source {self.source.name} in {plan.file} has disclose = true."
        )

    async def create_label(self) -> str:
        """Create the trigger label. Return a note if somebody else has to."""
        label = self.source.trigger_label
        if not label:
            return ""
        try:
            async with self._connect() as tracker:
                await create_labels(tracker, label)
        except Denied as error:
            request = f'Ask an owner of {self.project_title} to create the label "{label}"'
            return f"{request}, since Postroom could not ({error})."
        return ""

    def save_token(self, plan: Plan) -> None:
        if not self.credential.reference:
            plan.data.mkdir(0o700, parents=True, exist_ok=True)
            settings_loader.write(saved_tokens.file_for(plan.data, self.source.name), f"{self.credential.token}\n")

    def _connect(self) -> StandaloneTracker:
        kind = TRACKERS[self.source.provider]
        return kind(url=self.source.base_url, project=self.project, token=self.credential.token)


def _plan_publishing(plan: Plan) -> None:
    """Let the runner publish the tracker's work through the source of its forge."""
    if not plan.publish_to:
        raise Conflict(
            "--tracker needs a source that may open pull requests in this repository",
            hint=f"set publish = true in {plan.file}",
        )
    runner = plan.planned_runner
    if not runner.publish_to:
        plan.tables["runner:tracker"] = {"name": runner.name, "publish_to": plan.publish_to}


def _find_project(options: Options, existing: Source | None, dialog: Dialog) -> tuple[str, str]:
    """Return the tracker's address and the project's key: from the flags, from the `existing` source, or by asking."""
    provider = options.tracker or ""
    kind = TRACKERS[provider]
    url = options.tracker_url
    project = options.project
    if existing:
        url = url or existing.base_url
        project = project or existing.projects[0]
    url = url or DEFAULT_URLS.get(provider)
    if dialog.may_ask:
        url = url or dialog.ask(f"Address of your {kind.title} site")
        project = project or dialog.ask(f"Key of the {kind.title} {kind.project_noun}, such as ENG for ENG-7")

    hint = f"postroom init --tracker {provider} --project ENG"
    if provider not in DEFAULT_URLS:
        hint += " --tracker-url https://acme.atlassian.net"
    if not url:
        raise Invalid(f"the {kind.title} site is not named", hint=hint)
    if not project:
        raise Invalid(f"the {kind.title} {kind.project_noun} is not named", hint=hint)
    try:
        checked = ApiSettings(url=_site_of(url), projects=[project])
    except ValidationError as error:
        problem = error.errors()[0]
        subject = "address" if problem["loc"] == ("url",) else f"key of the {kind.project_noun}"
        message = problem["msg"].removeprefix("Value error, ")
        raise Invalid(f"the {subject} is not valid: {message}", hint=hint) from None
    return checked.url, checked.projects[0]


def _site_of(url: str) -> str:
    """Return a tracker's base address. People paste the address of the page that they are on."""
    url = url.strip()
    if "://" not in url:
        url = f"https://{url}"
    if re.match(r"https://linear\.app(/|$)", url):
        return DEFAULT_URLS["linear"]
    return re.sub(r"^(\w+://[^/]+)/(browse|jira|projects|issues|secure)\b.*", r"\1", url)


def _read_variables(provider: str) -> dict[str, str]:
    return {name: os.environ.get(name, "").strip() for name in TOKEN_PARTS[provider]}


def _given_credential(options: Options, url: str) -> Credential | None:
    """Return the token from the named file, or from the environment."""
    if options.tracker_token_file:
        return _resolve(file_reference(options.tracker_token_file), url)
    parts = _read_variables(options.tracker or "")
    if all(parts.values()):
        return Credential(token=":".join(parts.values()), origin=" and ".join(f"${name}" for name in parts))
    return None


def _credential_of(source: Source, plan: Plan, options: Options) -> Credential:
    """Return an existing source's token. A given one replaces it, if `init` has saved the former."""
    if source.token == f"file:{saved_tokens.file_for(plan.data, source.name)}":
        given = _given_credential(options, source.base_url)
        if given:
            return replace(given, reference="")
    return _resolve(source.token, source.base_url)


def _find_credential(options: Options, url: str, sources_on_site: list[Source], dialog: Dialog) -> Credential:
    """Return the token that was given, or that of another source at this address, or ask for one."""
    given = _given_credential(options, url)
    if given:
        return given
    for source in sources_on_site:
        with suppress(BadToken):
            if source.token:
                return _resolve(source.token, url)
    provider = options.tracker or ""
    kind = TRACKERS[provider]
    advice = f"token for {kind.title} was found. {kind.token_help}"
    if dialog.may_ask:
        dialog.say(f"No {advice}")
        return _ask_for_token(provider, dialog)
    variables = " ".join(f"{name}=…" for name in TOKEN_PARTS[provider])
    flags = ["--tracker", provider, "--project", options.project or ""]
    if url != DEFAULT_URLS.get(provider):
        flags += ["--tracker-url", url]
    raise NotFound(f"no {advice}", hint=f"{variables} postroom init {shlex.join(flags)}")


def _ask_for_token(provider: str, dialog: Dialog) -> Credential:
    """Ask for the parts of a token that the environment lacks."""
    exported = _read_variables(provider)
    secret_name = list(exported)[-1]
    parts = []
    for name, question in TOKEN_PARTS[provider].items():
        parts.append(exported[name] or dialog.ask(question, hide=name == secret_name))
    is_whole_token = ":" in parts[-1]
    return Credential(token=parts[-1] if is_whole_token else ":".join(parts), origin="your input")


def _resolve(reference: str, url: str) -> Credential:
    return Credential(token=read_token(reference, url), origin=reference.removeprefix("file:"), reference=reference)
