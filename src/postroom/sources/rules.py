"""Rules: which todos an event becomes. The first rule that matches decides."""

import hashlib
import re
import tomllib
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from string import Formatter
from typing import Annotated, Any, NamedTuple, TypeVar

from pydantic import AfterValidator, BaseModel, BeforeValidator, ConfigDict, Field

from postroom.forges.accounts import matches
from postroom.queue.queues.model import MaxAttempts
from postroom.queue.todos.requests import NewTodo, Priority
from postroom.sources.model import FACTS, Facts
from postroom.sources.providers.provider import first_line, prose

Values = TypeVar("Values", str, dict[str, str], dict[str, list[str]])

MAX_TEXT_BYTES = 16_384
"""How much of an event's text its todo has."""
MAX_APPENDED_CHARACTERS = 131_072
"""How much text a todo collects from several events."""
ME = "@me"
"""In `when` it means the source's own accounts, or anybody if it has none."""


def check_facts(values: Values) -> Values:
    """Raise ValueError if a key, or a word in the braces of a template, is no fact."""
    names = _words(values) - {"source", "provider", "delivery"} if isinstance(values, str) else values.keys()
    for name in names - FACTS:
        raise ValueError(f"there is no {name}; use one of {', '.join(sorted(FACTS))}")
    return values


def check_conditions(when: dict[str, list[str]]) -> dict[str, list[str]]:
    """Raise ValueError if a condition can never hold."""
    for name, patterns in check_facts(when).items():
        if not patterns:
            raise ValueError(f"{name} has no value to match")
        if name == "branch" and all(pattern.startswith("refs/") for pattern in patterns):
            raise ValueError("a branch is matched by its name, without refs/heads/")
    return when


Template = Annotated[str, AfterValidator(check_facts)]
Patterns = Annotated[list[str], BeforeValidator(lambda value: [value] if isinstance(value, str) else value)]


class Rule(BaseModel):
    """One `[[source.rule]]` table."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    name: str = ""
    """The name shown in events and traces. Defaults to `rule N`."""
    when: Annotated[dict[str, Patterns], AfterValidator(check_conditions)] = {}
    """Patterns by fact. Every fact must match one of its patterns; an empty table matches every event."""
    drop: bool = False
    """Create no todo for a matching event."""
    goes_on: Annotated[bool, Field(alias="continue")] = False
    """Evaluate the following rules even after a match."""
    queue: Template = ""
    """Template for the todo's queue. Defaults to the source's queue."""
    kind: Template = "{kind}.{action}"
    """Template for the todo's kind."""
    title: Template = "{repository}{number}: {title}"
    """Template for the todo's title."""
    key: Template = "{source}:{delivery}"
    """Template for the idempotency key. An event updates the waiting todo that has the same queue and key."""
    subject: Template | None = None
    """Template for the todo's subject, or `""` for none. Defaults to the event's issue, pull request or thread."""
    append: bool = False
    """When updating a waiting todo, add the event's text to the todo's text instead of replacing it."""
    assignee: Template = ""
    """Template for the only agent that may claim the todo. By default, any agent may."""
    priority: Priority = 0
    """The todo's priority. Higher values are claimed first."""
    max_attempts: MaxAttempts | None = None
    """Attempts before the todo becomes a dead letter. Defaults to the queue's setting."""
    delay_s: Annotated[float, Field(ge=0)] = 0
    """Seconds before the todo can be claimed."""

    def mismatch(self, facts: Facts, accounts: Sequence[str]) -> str:
        """Return the first condition that does not hold, in words, or an empty text."""
        for name, patterns in self.when.items():
            value = getattr(facts, name)
            known = [value] if isinstance(value, str) else list(value) or [""]
            if name == "kind":
                known.append(f"{facts.kind}.{facts.action}")
            if name == "number":
                known.append(facts.number.strip(" #!-"))
            wanted = name_accounts(patterns, accounts)
            if not any(matches(one, pattern) for one in known for pattern in wanted):
                return f"{name} is {', '.join(filter(None, known)) or 'empty'}, not {' or '.join(wanted)}"
        return ""


class Decision(NamedTuple):
    """What an event becomes: todos with the rules that make them, and how each rule was judged."""

    todos: list[tuple[str, NewTodo]]
    steps: list[str]
    appending: frozenset[str] = frozenset()
    """The names of the rules that have `append` set."""
    untrusted: str = ""
    """Why the todos need approval; empty if they do not."""

    @property
    def summary(self) -> str:
        """The rules that make todos, or why there are none."""
        return ", ".join(rule for rule, _ in self.todos) or self.steps[-1]


@cache
def load_preset(provider: str) -> list[Rule]:
    """Return the rules that come with a provider."""
    file = Path(__file__).parent / "presets" / f"{provider}.toml"
    return [Rule(**table) for table in tomllib.loads(file.read_text())["rule"]] if file.exists() else []


def decide(
    rules: Sequence[Rule],
    facts: Facts,
    words: Mapping[str, str],
    accounts: Sequence[str],
    *,
    visible: Facts,
    untrusted: str,
    vetoes: Mapping[str, str],
) -> Decision:
    """Go through the rules. `words` has the source, its queue, the provider and the delivery's key.

    Rules match `facts`, hidden comments included. Todos are made from `visible`. `vetoes` says, by name, why a rule
    is passed over even if it matches.
    """
    if facts.stops:
        return Decision(todos=[], steps=["stop signal: cancels the session's todos"])
    decision = Decision(
        todos=[], steps=[], appending=frozenset(rule.name for rule in rules if rule.append), untrusted=untrusted
    )
    outcome = "no rule matches"
    for rule in rules or [Rule(name="every event")]:
        if why := rule.mismatch(facts, accounts):
            decision.steps.append(f"{rule.name}: {why}")
            continue
        if veto := vetoes.get(rule.name):
            decision.steps.append(f"{rule.name}: {veto}")
            outcome = veto
            continue
        if not rule.drop:
            decision.todos.append((rule.name, _make_todo(rule, visible, words, trusted=not untrusted)))
        decision.steps.append(f"{rule.name}: {'dropped' if rule.drop else 'todo'}")
        if not rule.goes_on:
            return decision
    if not decision.todos:
        decision.steps.append(outcome)
    return decision


def append_text(earlier: Any, payload: Any) -> Any:
    """Return a payload whose text continues that of an earlier payload, which a user may have edited freely."""
    text = f"{prose(earlier, 'text')}\n\n{prose(payload, 'text')}".strip("\n")
    if len(text) > MAX_APPENDED_CHARACTERS:
        text = "[cut: earlier events have the rest]\n" + text[-MAX_APPENDED_CHARACTERS:]
    return {**payload, "text": text}


def name_accounts(patterns: Sequence[str], accounts: Sequence[str]) -> list[str]:
    """Return the patterns with the accounts in the place of `@me`."""
    us = [account.removesuffix("[bot]") for account in accounts] or ["?*"]
    return [name for pattern in patterns for name in (us if pattern == ME else [pattern])]


def _make_todo(rule: Rule, facts: Facts, words: Mapping[str, str], *, trusted: bool) -> NewTodo:
    """Fill in a rule's templates. Facts may be anything, so what does not fit a todo is changed or left out."""
    known = {
        name: value if isinstance(value, str) else ", ".join(value)
        for name, value in vars(facts).items()
        if name in FACTS
    }
    known |= {**words, "text": first_line(facts.text)}
    complete = all(known[word] for word in _words(rule.key))  # else unlike events would share a key
    key = (rule.key if complete else "{source}:{delivery}").format_map(known)
    assignee = rule.assignee.format_map(known).removesuffix("[bot]")
    todo = NewTodo(
        queue=re.sub(r"[^a-z0-9._/-]+", "-", rule.queue.format_map(known).lower()).strip("-._/")[:128]
        or words["queue"],
        kind=re.sub(r"[^A-Za-z0-9_.:/-]+", "-", rule.kind.format_map(known)).strip(".")[:128],
        title=rule.title.format_map(known).strip(": ")[:500] or facts.kind or "event",
        payload=make_payload(facts),
        idempotency_key=fit_key(key),
        assignee=assignee if re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]{0,63}", assignee) else None,
        priority=rule.priority,
        max_attempts=rule.max_attempts,
        delay_s=rule.delay_s,
        trusted=trusted,
    )
    return todo.model_copy(update={"subject": fit_key(_subject(rule, todo, known)) or None})


def _subject(rule: Rule, todo: NewTodo, known: Mapping[str, str]) -> str:
    """Return a todo's subject. By default, work for another queue or an assignee does not hold up the rest."""
    if rule.subject is not None:
        return rule.subject.format_map(known) if all(known[word] for word in _words(rule.subject)) else ""
    scopes = [todo.queue if todo.queue != known["queue"] else None, todo.assignee]
    return known["subject"] and "@".join([known["subject"], *filter(None, scopes)])


def fit_key(key: str) -> str:
    """Return an idempotency key or subject, or its hash if it is too long or has control characters."""
    return key if re.fullmatch(r"[^\x00-\x1f\x7f]{0,256}", key) else hashlib.sha256(key.encode()).hexdigest()


def make_payload(facts: Facts) -> dict[str, Any]:
    """Return what a todo says of its event. A long text is cut; the event has all of it."""
    known = {name: value for name, value in vars(facts).items() if value and name in FACTS and name != "subject"}
    if len(text := facts.text.encode()) > MAX_TEXT_BYTES:
        known["text"] = text[:MAX_TEXT_BYTES].decode(errors="ignore") + "\n[cut: get_event has the rest]"
    return known


def _words(template: str) -> set[str]:
    """Return the words in braces."""
    return {name for _, name, _, _ in Formatter().parse(template) if name is not None}
