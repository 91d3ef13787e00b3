"""A source's stored rules, and dry runs."""

import json
from collections.abc import Callable
from typing import Any

from pydantic import NonNegativeInt, TypeAdapter

from postroom.compat.http.route import Call, Fields, Json, Shared, route
from postroom.compat.settings.facts import event_title
from postroom.compat.settings.rules import OldRule, to_table
from postroom.compat.settings.samples import samples
from postroom.compat.settings.webhooks import OldWebhooks
from postroom.core.fields import Id, Time
from postroom.errors import Invalid, NotFound
from postroom.sources.settings import Source
from postroom.sources.signatures import WebhookRequest

PATH = "/v1/sources/{source}/rules"
TODO_FIELDS = {"queue", "title", "kind", "priority", "assignee", "idempotency_key", "max_attempts", "payload"}


class Edit(Fields):
    version: NonNegativeInt | None = None


class Put(Edit):
    rules: list[OldRule]
    version: NonNegativeInt


class Add(Edit):
    rule: OldRule
    at: NonNegativeInt | None = None


class Remove(Edit):
    name: str


class Move(Remove):
    at: NonNegativeInt


class Trial(Fields):
    event_id: Id | None = None
    body: Any = None
    headers: dict[str, str] | None = None
    kind: str | None = None
    rules: list[OldRule] | None = None


@route("GET", PATH, Shared())
async def get(call: Call) -> Json:
    call.caller.check_admin()
    webhooks: OldWebhooks = call.state.webhooks
    await webhooks.registry.read_rule_sets()
    name = webhooks.source(call.path["source"]).name
    stored, source = webhooks.registry.rule_set(name), webhooks.registry.configured[name]
    rules = {
        "source": name,
        "version": stored.version,
        "rules": [to_table(rule) for rule in stored.rules],
        "settings": [to_table(rule) for rule in source.rules if source.rule or source.preset],
        "created_by": stored.created_by,
        "created_at": stored.created_at and TypeAdapter(Time).dump_python(stored.created_at, mode="json"),
        "broken": None,
    }
    return {"rules": rules}


@route("PUT", PATH)
async def put(call: Call, given: Put) -> Json:
    return await _edit(call, given, lambda _: given.rules)


@route("POST", f"{PATH}/add")
async def add(call: Call, given: Add) -> Json:
    return await _edit(call, given, lambda rules: _insert(given.rule, rules, given.at))


@route("POST", f"{PATH}/move")
async def move(call: Call, given: Move) -> Json:
    return await _edit(call, given, lambda rules: _insert(*_split(rules, given.name), given.at))


@route("POST", f"{PATH}/remove")
async def remove(call: Call, given: Remove) -> Json:
    return await _edit(call, given, lambda rules: _split(rules, given.name)[1])


@route("POST", f"{PATH}/test")
async def dry_run(call: Call, given: Trial) -> Json:
    call.caller.check_admin()
    webhooks: OldWebhooks = call.state.webhooks
    source = webhooks.source(call.path["source"])
    if (given.event_id is None) == (given.body is None):
        raise Invalid("give either event_id or body", field="event_id")
    event = await webhooks.get(call.caller, given.event_id) if given.event_id else _request(source, given)
    facts, decision = await webhooks.dry_run(source.name, event, given.rules)
    trial = {
        "kind": facts.kind,
        "action": facts.action or None,
        "title": event_title(source.provider, facts),
        "state": "routed" if decision.todos else "unparsed" if facts.kind == "unreadable" else "ignored",
        "reason": None if decision.todos else decision.summary,
        "todos": [
            {"rule": rule, **todo.model_dump(include=TODO_FIELDS), "delay_s": todo.delay_s or None}
            for rule, todo in decision.todos
        ],
        "trace": decision.steps,
        "rules_version": (given.rules is None and webhooks.registry.rule_set(source.name).version) or None,
    }
    return {"trial": trial}


def _request(source: Source, given: Trial) -> WebhookRequest:
    """Build a request whose `kind` is a sample's name, or the value of the provider's event header."""
    known, headers = samples(source), {}
    if given.kind:
        first = next(iter(known.values()))
        headers = dict(known[given.kind].headers) if given.kind in known else dict.fromkeys(first.headers, given.kind)
    headers |= {name.lower(): value for name, value in (given.headers or {}).items()}
    body = given.body if isinstance(given.body, str) else json.dumps(given.body)
    return WebhookRequest.read([(name.encode(), value.encode()) for name, value in headers.items()], body.encode())


async def _edit(call: Call, given: Edit, change: Callable[[list[OldRule]], list[OldRule]]) -> Json:
    await call.state.webhooks.registry.edit_rules(call.caller, call.path["source"], change, version=given.version)
    return await get(call)


def _split(rules: list[OldRule], name: str) -> tuple[OldRule, list[OldRule]]:
    """Return the named rule, and the others."""
    others = {rule.name: rule for rule in rules}
    if name not in others:
        raise NotFound(f"there is no stored rule {name[:64]}", field="name")
    return others.pop(name), list(others.values())


def _insert(rule: OldRule, rules: list[OldRule], at: int | None) -> list[OldRule]:
    if at is None:
        return [*rules, rule]
    if at > len(rules):
        raise Invalid(f"use a position from 0 to {len(rules)}", field="at")
    return [*rules[:at], rule, *rules[at:]]
