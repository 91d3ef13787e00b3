"""Sources: the `[[source]]` tables of the settings file, and how each one reads a request."""

import hashlib
import re
from dataclasses import replace
from functools import cached_property
from typing import Annotated, Any, NamedTuple, Self

from pydantic import AfterValidator, BaseModel, ConfigDict, Field, TypeAdapter, ValidationInfo, model_validator

from postroom.core import settings
from postroom.core.fields import QueueName
from postroom.forges.accounts import EVERYONE, matches
from postroom.forges.feedback import is_own
from postroom.forges.hidden import remove_comments
from postroom.queue.todos.requests import Priority
from postroom.sources.access import DEFAULT_URLS, FORGE_KINDS, TRACKER_KINDS, ApiSettings
from postroom.sources.bodies import parse
from postroom.sources.issues import PULL_RULE, IssuePolicy
from postroom.sources.mentions import MAX_CHARACTERS, find_mentions
from postroom.sources.model import Facts, SourceName
from postroom.sources.providers import OTHER_NAMES, POLLED_ONLY, PROVIDERS
from postroom.sources.providers.generic import Signature
from postroom.sources.providers.provider import Body, Provider, first_line, text
from postroom.sources.rehearsals import is_rehearsed
from postroom.sources.rules import Decision, Rule, check_facts, decide, fit_key, load_preset, name_accounts
from postroom.sources.signatures import Refused, Signed, WebhookRequest, check_time, contains, verify
from postroom.sources.trust import TrustPolicy

CREDENTIAL = re.compile("signature|token|secret|auth|cookie|api-?key")
UNRESOLVED_SECRET = "whsec_" + "A" * 32
"""Stands in for a reference when a file is only validated. Every provider accepts its format."""

_polled_facts = TypeAdapter(Facts)


class Genuine(NamedTuple):
    """A request that was verified and read."""

    key: str
    """The provider's id of it, which is the same when it is sent again."""
    facts: Facts
    decision: Decision
    secret: str
    """The fingerprint of the one that has signed it."""
    may_be_copied: bool
    """The key is not signed: anybody who has seen the request can send it under another one."""
    answer: str | None
    """The text that the provider wants back."""
    is_identified: bool = True
    """Whether it has an id or a time. If not, the key is its body's digest, which a later event may have too."""


def read_secrets(values: list[str], info: ValidationInfo) -> list[str]:
    """Return the secrets, with `env:NAME` and `file:PATH` references resolved."""
    resolve = (info.context or {}).get("resolve_secrets", True)
    secrets: list[str] = []
    for value in values:
        if value.startswith(("env:", "file:")):
            secrets += settings.resolve_secret(value) if resolve else [UNRESOLVED_SECRET]
        else:
            secrets.append(value)
    for secret in secrets:
        if not secret or secret != secret.strip() or re.match(r"v\d+a?[,=]|sha\d+=", secret):
            raise ValueError("a secret must have no blanks around it, and no prefix such as v1, or sha256=")
    return secrets


def fingerprint(secret: str) -> str:
    """Return what tells secrets apart without showing them."""
    return hashlib.sha256(secret.encode()).hexdigest()[:6]


def check_provider(name: str) -> str:
    """Return the name by which a provider is known here; raise ValueError if there is none."""
    name = OTHER_NAMES.get(name.lower(), name.lower())
    if name not in (known := sorted({*PROVIDERS, *TRACKER_KINDS})):
        raise ValueError(f"there is no provider {name}; use one of {', '.join([*known, *OTHER_NAMES])}")
    return name


def check_author(name: str) -> str:
    """Return an entry of `trusted_authors` without `@`; raise ValueError for a pattern."""
    name = name.strip().removeprefix("@")
    if not name or (name != EVERYONE and re.search(r"[*?]", name)):
        raise ValueError(
            'use whole account names, or "*" for everyone: anybody could register a name that fits a pattern'
        )
    return name


class Source(ApiSettings, BaseModel):
    """`[[source]]`: one provider whose events arrive by webhook or polling, with its credentials and rules."""

    model_config = ConfigDict(extra="forbid", frozen=True, hide_input_in_errors=True)

    name: SourceName
    """Name of the source. Its endpoint is `/hooks/NAME`."""
    provider: Annotated[str, AfterValidator(check_provider)]
    """Provider whose signature scheme and payload format apply, such as `github` or `generic`."""
    secrets: Annotated[list[str], AfterValidator(read_secrets), Field(repr=False)] = []
    """Accepted signing secrets, newest first. Each is a literal, `env:NAME` or `file:PATH`. Optional with `poll`."""
    queue: QueueName = "inbox"
    """Queue for todos whose rule names none."""
    accounts: list[str] = []
    """The agents' account names at the provider, which `@me` matches in rules."""
    ignore_authors: list[str] = []
    """Authors whose events create no todos."""
    trusted_authors: list[Annotated[str, AfterValidator(check_author)]] | None = None
    """Accounts without write access that need no approval, or `["*"]`. See [Trust](../unattended/trust.md)."""
    bots: list[str] = []
    """Trusted bots that the forge does not mark as bots. Their comments count toward the limit on automatic rounds."""
    trigger_label: str = "postroom"
    """The label with which a trusted person approves an issue or pull request, or `""` for none."""
    require_label: bool = False
    """Whether the built-in rules take only issues and pull requests that have the trigger label."""
    todos_per_issue: Annotated[int, Field(ge=1)] = 10
    """How many trusted todos an issue's events may create in 24 hours. Further todos need approval."""
    priorities: dict[str, Priority] = {}
    """Maps labels and a tracker's priority names to priorities from -100 to 100. Some, like `urgent`, are built in."""
    preset: bool = True
    """Whether the provider's built-in rules apply after the source's own."""
    rule: list[Rule] = []
    """Rules that turn events into todos, evaluated in order."""
    signature: Signature | None = None
    """Custom signature scheme that replaces the provider's."""
    facts: Annotated[dict[str, str], AfterValidator(check_facts)] = {}
    """Paths into the payload, by fact name, that add to or override the facts the provider extracts."""
    tolerance_s: Annotated[int, Field(ge=1)] = 300
    """Replay protection: the maximum difference between a signed timestamp and the clock, in seconds."""
    max_bytes: Annotated[int, Field(ge=1024, le=32 * 1024 * 1024)] = 25 * 1024 * 1024
    """Maximum size of a request body; a larger one gets 413. The default covers GitHub's maximum."""

    @model_validator(mode="after")
    def check(self) -> Self:
        """Raise ValueError if a secret cannot sign, or a rule can never match."""
        self.fit_defaults(self.provider)
        self.check_api(self.provider)
        if self.provider not in PROVIDERS and (self.secrets or not self.poll):
            raise ValueError(
                f"{self.provider} is polled, and takes no webhooks: postroom init --tracker {self.provider}"
            )
        if not (self.secrets or self.poll):
            raise ValueError("a source needs at least 1 entry in secrets, or poll = true")
        if self.require_label and not (self.is_tracker and self.trust.label):
            raise ValueError("require_label needs a forge or polled projects, and a trigger_label")
        for secret in self.secrets:
            self.contract.sign(secret, Signed(b""))
        last = ""
        for rule in self.rules[: len(self.rule)]:
            kinds, authors = rule.when.get("kind", [""]), rule.when.get("author", [""])
            if last:
                raise ValueError(f"{rule.name} can never match: {last} decides about every event")
            if set(kinds) <= set(self.contract.no_work):
                raise ValueError(f"{rule.name} can never match: {kinds[0]} makes no work")
            if set(authors) <= set(self.ignore_authors):
                raise ValueError(f"{rule.name} can never match: ignore_authors has {authors[0]}")
            last = "" if rule.when or rule.goes_on else rule.name
        return self

    @cached_property
    def contract(self) -> Provider:
        """What is particular to the provider, with this source's own signature if it has one."""
        provider = PROVIDERS.get(self.provider, POLLED_ONLY)
        return self.signature.put_in(provider) if self.signature else provider

    @cached_property
    def rules(self) -> list[Rule]:
        """Its own rules, then those that come with the provider. A rule without a name is called by its number."""
        own = [rule.model_copy(update={"name": rule.name or f"rule {n}"}) for n, rule in enumerate(self.rule, 1)]
        preset = load_preset(self.provider) if self.preset else []
        return own + [rule for rule in preset if rule.name != PULL_RULE or self.takes_pulls]

    @cached_property
    def trust(self) -> TrustPolicy:
        """Whose events may start a runner. Unless the provider is asked who is a member, `publish` needs names."""
        authors = self.trusted_authors or [] if self.publish and not self.is_forge else self.trusted_authors
        return TrustPolicy(authors=authors, accounts=self.accounts, label=self.trigger_label.strip())

    @cached_property
    def issues(self) -> IssuePolicy:
        """What starts and stops work on an issue."""
        return IssuePolicy(label=self.trust.label, require_label=self.require_label, accounts=self.accounts)

    @property
    def is_forge(self) -> bool:
        """Whether the provider hosts repositories."""
        return self.provider in FORGE_KINDS

    @property
    def is_tracker(self) -> bool:
        """Whether its API can be asked about its issues."""
        return self.is_forge or bool(self.poll and self.projects)

    @property
    def base_url(self) -> str:
        """The provider's address, without a trailing slash."""
        return self.url or DEFAULT_URLS.get(self.provider, "")

    @property
    def team_settings(self) -> str:
        """The written settings that all machines should share, as JSON. Each machine has its own credentials."""
        shared = Source.model_fields.keys() - {"token", "secrets"}
        return self.model_dump_json(include=shared, exclude_unset=True, by_alias=True, warnings=False)

    def is_preset(self, rule: str) -> bool:
        """Return whether the rule of this name is built in."""
        return self.preset and all(own.name != rule for own in self.rules[: len(self.rule)])

    def ignores(self, author: str) -> bool:
        """Return whether an account is in `ignore_authors`."""
        return bool(author) and any(matches(author, name) for name in self.ignore_authors)

    def receive(self, request: WebhookRequest, now: float) -> Genuine:
        """Find out who has sent a request, and only then read it. Raise Refused if it is not genuine."""
        if not self.secrets:
            raise Refused("this source has no secrets, so it accepts no webhooks")
        headers, provider = request.headers, self.contract
        id = next((headers[name] for name in provider.id_headers if name in headers), "")
        found = re.search(r"\b\d{10,13}\b", headers.get(provider.time_header, ""))
        signed = Signed(request.body, id, found[0] if found else "")
        check_time(signed.time, now, self.tolerance_s)
        secret = self.verify(request, signed)
        body, facts = self.read(request)
        if provider.time_path:
            check_time(text(body, provider.time_path), now, self.tolerance_s)
        delivery = facts.id or first_line(id)
        key = delivery or f"{hashlib.sha256(request.body).hexdigest()} {signed.time}".strip()
        may_be_copied = not (facts.id or signed.time)
        is_identified = bool(delivery or signed.time)
        decision = self.decide(facts, key, is_sample=request.is_sample)
        return Genuine(key, facts, decision, fingerprint(secret), may_be_copied, provider.answer(body), is_identified)

    def verify(self, request: WebhookRequest, signed: Signed) -> str:
        """Return the secret that has signed a request; raise Refused if none has."""
        return verify(self.contract.sign, self.secrets, request, signed)

    def read(self, request: WebhookRequest) -> tuple[Body, Facts]:
        """Return the body and its facts. One that cannot be read is an event too, since a retry would not help."""
        try:
            body = parse(request.body)
        except ValueError as error:
            facts = Facts(kind="unreadable", title=f"unreadable: {error}"[:200])
            return {}, replace(facts, provenance=self.contract.provenance(facts, {}))
        facts = _polled_facts.validate_python(body) if request.is_polled else self.contract.read(request.headers, body)
        more: dict[str, Any] = {"kind": first_line(facts.kind), "mentions": self._mentions(facts)}
        more |= {name: found for name, path in self.facts.items() if (found := text(body, path))}
        facts = replace(facts, **more, new_text="", old_text="")
        about = facts.subject or self.contract.subject(facts)
        subject = about and fit_key(f"{self.provider}:{about}")
        if not request.is_polled:
            facts = replace(
                facts, provenance=self.contract.provenance(facts, body), issue=self.contract.issue(facts, body)
            )
        return body, replace(facts, subject=subject)

    def visible(self, facts: Facts) -> Facts:
        """Return the facts without hidden comments, unless the source trusts its events unchecked."""
        return replace(facts, text=remove_comments(facts.text)) if self.trust.applies_to(facts.provenance) else facts

    def decide(self, facts: Facts, key: str, *, is_sample: bool = False) -> Decision:
        """Return the todos that an event becomes."""
        if facts.kind in self.contract.no_work:
            return Decision([], [f"{facts.kind} makes no work"])
        if any(is_own(action, facts.text) for action in facts.issue.actions):
            return Decision([], ["Postroom wrote this"])
        if is_rehearsed(facts, self.trust.label):
            return Decision([], ["it belongs to a rehearsal"])
        if self.ignores(facts.author) and not (self.is_forge and facts.kind == "status"):  # CI often uses a bot's token
            return Decision([], [f"the author {facts.author} is ignored"])
        words = self.words(key)
        untrusted = "" if is_sample or self.trust.approves(facts.provenance) else self.trust.objection(facts.provenance)
        vetoes = {} if is_sample else self._vetoes(facts)
        decision = decide(
            self.rules, facts, words, self.accounts, visible=self.visible(facts), untrusted=untrusted, vetoes=vetoes
        )
        for _, todo in decision.todos if is_sample else ():
            todo.payload["sample"] = True
        return decision

    def words(self, key: str) -> dict[str, str]:
        """Return what templates can name besides the facts."""
        return {"source": self.name, "provider": self.provider, "queue": self.queue, "delivery": key}

    def _vetoes(self, facts: Facts) -> dict[str, str]:
        """Return, by name, why built-in rules make no todo even if they match."""
        objection = self.issues.objection(facts)
        no_accounts = "" if self.accounts else "the source has no accounts to be mentioned"
        preset = [rule for rule in self.rules if self.is_preset(rule.name)]
        vetoes = {rule.name: objection or (no_accounts if "mentions" in rule.when else "") for rule in preset}
        more = self.issues.pull_objections(facts) if self.takes_pulls else {}
        if self.reviews_pulls:
            more |= self.issues.review_objections(facts)
        return vetoes | {name: why for name, why in more.items() if name in vetoes}

    def _mentions(self, facts: Facts) -> list[str]:
        """Return whom a text calls and did not call before. Markdown is slow: it is read only if a rule may match."""
        wanted = [name for rule in self.rules for name in name_accounts(rule.when.get("mentions", []), self.accounts)]
        if not any(matches(facts.new_text[:MAX_CHARACTERS], f"*@{name}*") for name in wanted):
            return []
        before = find_mentions(facts.old_text)
        return [name for name in find_mentions(facts.new_text) if name not in before]


def redact(request: WebhookRequest, secrets: list[str]) -> dict[str, str]:
    """Return the headers without what may be a secret."""

    def is_secret(name: str, value: str) -> bool:
        return bool(CREDENTIAL.search(name)) or any(contains(value, secret) for secret in secrets)

    return {name: "[redacted]" if is_secret(name, value) else value[:1000] for name, value in request.headers.items()}
