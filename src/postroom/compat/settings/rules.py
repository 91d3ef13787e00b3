"""Rules in the form of release 0.1, evaluated by today's `decide`."""

# ruff: noqa: RUF012  # pydantic copies mutable defaults

import hashlib
import re
import tomllib
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from typing import Annotated, Any, ClassVar, Literal, Self

from pydantic import AfterValidator, ConfigDict, Field, model_validator

from postroom.compat.settings.facts import bare_number, changed_label, event_title
from postroom.core.fields import QueueName
from postroom.core.settings import AgentName
from postroom.queue.todos.requests import NewTodo
from postroom.sources.model import FACTS, Facts
from postroom.sources.providers.provider import first_line
from postroom.sources.rules import Patterns, Rule, make_payload

BODY_HINT = "kept with the event: GET /v1/events/{event_id}"
Condition = Literal[
    "kind", "action", "label", "author", "repository", "branch", "outcome", "target", "changed", "mention"
]
RENAMED = {"label": "labels", "target": "targets", "mention": "mentions"}
OLD_WORDS = ("event_title", "label", "target")
WORDS = (FACTS - {"text", "subject"}) | {"source", "provider", "delivery", *OLD_WORDS}
PLACEHOLDER = re.compile(r"\{\{|\}\}|\{(\w+)\}|[{}]")
DEFAULT_KEY = "{source}:{delivery}"


def _check_template(template: str) -> str:
    for found in PLACEHOLDER.finditer(template):
        if found[0] not in ("{{", "}}") and found[1] not in WORDS:
            raise ValueError(f"{found[0]} is no placeholder; use one of {', '.join(sorted(WORDS))}, or double a brace")
    return template


Template = Annotated[str, Field(min_length=1), AfterValidator(_check_template)]


class OldRule(Rule):
    """A rule with `match`. Its todos have no subject, and a later event with the same key leaves them unchanged."""

    model_config = ConfigDict(frozen=False)

    match: dict[Condition, Annotated[Patterns, Field(min_length=1)]] = {}
    name: Annotated[str, Field(pattern=r"^[A-Za-z0-9._-]{1,64}$")] = ""
    queue: QueueName = ""
    kind: Annotated[str, Field(pattern=r"^[A-Za-z0-9][A-Za-z0-9._:/-]{0,127}$")] = ""
    title: Template = "{event_title}"
    key: Template = DEFAULT_KEY
    assignee: AgentName = ""
    delay_s: Annotated[int, Field(ge=0, le=365 * 86_400)] = 0

    updates: ClassVar[bool] = False

    @model_validator(mode="after")
    def check(self) -> Self:
        """Refuse a mix of both forms, and fill `when` for `rule list` and the web pages."""
        if mixed := self.model_fields_set & {"when", "subject", "append"}:
            raise ValueError(f"{min(mixed)} cannot be used in a rule of Postroom 0.1")
        if self.drop and self.goes_on:
            raise ValueError("use drop or continue, not both")
        self.when.update({RENAMED.get(name, name): patterns for name, patterns in self.match.items()})
        return self

    def mismatch(self, facts: Facts, accounts: Sequence[str]) -> str:
        """Unlike today, a missing fact matches no pattern, not even `*`."""
        for name, patterns in self.match.items():
            value = (name == "label" and changed_label(facts)) or getattr(facts, RENAMED.get(name, name))
            known = [value] if value and isinstance(value, str) else value
            if not any(fits(each, patterns) for each in known):
                return f"{name} is {', '.join(known) or 'missing'}, not {' or '.join(patterns)}"
        return ""

    def make_todo(self, facts: Facts, words: Mapping[str, str], *, trusted: bool) -> NewTodo:
        """Return the todo that 0.1 created, with today's additional payload fields."""
        number, title = bare_number(facts), event_title(words["provider"], facts)
        old = {"label": changed_label(facts), "target": next(iter(facts.targets), "")}
        known = {name: value if isinstance(value := getattr(facts, name), str) else ", ".join(value) for name in FACTS}
        known |= {**words, **old, "number": number, "event_title": title}
        if len(facts.targets) == 1:
            known["targets"] = ""
        is_complete = all(known[word] for word in PLACEHOLDER.findall(self.key) if word)
        key = re.sub(r"[\x00-\x1f\x7f]", " ", (self.key if is_complete else DEFAULT_KEY).format_map(known))
        payload = make_payload(facts) | old | {"number": number and int(number), "title": facts.title or title}
        payload["body"] = BODY_HINT
        return NewTodo(
            queue=self.queue or words["queue"],
            kind=self.kind or re.sub(r"[^A-Za-z0-9._:/-]+", "-", f"{facts.kind}.{facts.action}").strip("._:/-")[:128],
            title=first_line(self.title.format_map(known).replace("\n", " ")) or facts.kind or "event",
            payload={name: value for name, value in payload.items() if value != ""},
            idempotency_key=key if len(key) <= 256 else f"{key[:191]}~{hashlib.sha256(key.encode()).hexdigest()}",
            assignee=self.assignee or None,
            priority=self.priority,
            max_attempts=self.max_attempts,
            delay_s=self.delay_s,
            trusted=trusted,
        )


def fits(value: str, patterns: Sequence[str]) -> bool:
    """Compare in any case, first literally for names such as `app[bot]`, then as a glob with character classes."""
    return any(value.casefold() == each or fnmatchcase(value.casefold(), each) for each in map(str.casefold, patterns))


def to_table(rule: Rule) -> dict[str, Any]:
    """Return a rule as 0.1 stored and showed it."""
    old_names = {new: old for old, new in RENAMED.items()}
    match = {old_names.get(name, name): each[0] if len(each) == 1 else each for name, each in rule.when.items()}
    table = rule.model_dump(by_alias=True, exclude_defaults=True, exclude={"when", "match"})
    return table | ({"match": match} if match else {})


@cache
def presets() -> dict[str, list[dict[str, Any]]]:
    """Return the rule tables of each provider's preset."""
    return tomllib.loads(Path(__file__).with_name("presets.toml").read_text())


def preset_rules(provider: str, logins: list[str]) -> list[Rule]:
    """Return a preset for these accounts."""
    accounts = {"@me": logins or ["*"], "@logins": logins}
    rules: list[Rule] = []
    for table in presets()[provider]:
        match = {name: accounts.get(str(value), value) for name, value in table["match"].items()}
        rules.append(OldRule(**table | {"match": {name: value for name, value in match.items() if value}}))
    return rules
