"""What becomes of a webhook: it is verified, read, decided about, and stored together with its todos."""

import asyncio
import json
import secrets
import time
import uuid
from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import tomlkit
from tomlkit.items import AoT

from postroom.core.auth.model import Caller
from postroom.core.db import Batch, Change, Database
from postroom.core.ids import new_id
from postroom.core.text import clean
from postroom.errors import Conflict, Forbidden, Invalid, NotFound, Unauthenticated
from postroom.forges.hidden import remove_comments_in
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources import saved_tokens
from postroom.sources.arrival import Arrival
from postroom.sources.bodies import is_quick, parse
from postroom.sources.intake import Intake, plan
from postroom.sources.lookups import find_difference, find_line_comments, find_writers
from postroom.sources.model import (
    FACTS,
    KEEP_EVENTS_MS,
    Event,
    EventTodo,
    Explained,
    Facts,
    NewSource,
    Received,
    Refusal,
    SourceShown,
    Stored,
)
from postroom.sources.owner import IssueOwner
from postroom.sources.polling.store import wake_poller
from postroom.sources.providers import PROVIDERS
from postroom.sources.providers.provider import Body, values
from postroom.sources.registry import Sources
from postroom.sources.rules import Decision, Rule
from postroom.sources.settings import Source, check_provider, fingerprint, redact
from postroom.sources.settings_file import edit_sources
from postroom.sources.signatures import Refused, Signed, WebhookRequest
from postroom.sources.store import WebhookStore

DAY_S = 86_400
RETRY_WINDOW_MS = 30 * 60_000
"""For so long, a request without an id may be a retry of an earlier one with the same body."""
KEEP_REFUSALS = 200
MAX_REFUSALS_PER_S = 10
"""Nobody can fill the disk with forged requests."""
MAX_REFUSED_BODY = 4096
SAMPLES = Path(__file__).parent / "samples"
SAMPLE_ACCOUNT = "shop-bot"


class Webhooks:
    """Receives webhooks from the sources in the settings file."""

    def __init__(self, todos: Todos, registry: Sources, issues: IssueOwner, port: int, data: Path) -> None:
        self.db = todos.db
        self.store = WebhookStore(todos.db)
        self.todos = todos
        self.registry = registry
        self.issues = issues
        self.forges = registry.forges
        self.file = registry.file
        self.port = port
        self.data = data
        self.large_body = asyncio.Lock()
        """Held while a large incoming body is in memory."""
        self.medium_bodies = asyncio.Semaphore(32)
        """Held likewise for the bodies that are too many, rather than too large, to be all in memory."""
        self.stored_body = asyncio.Lock()
        """Held while a stored body, which may be large, is loaded and parsed."""
        self.record = Batch(self._record)
        self.refused_at = deque([0.0] * MAX_REFUSALS_PER_S, MAX_REFUSALS_PER_S)

    @property
    def sources(self) -> dict[str, Source]:
        """The sources by name."""
        return self.registry.all

    async def receive(self, name: str, request: WebhookRequest) -> Received | str:
        """Store a genuine request with its todos, and return what its provider wants to hear.

        Raise Unauthenticated for any other, always with the same words.
        """
        return await self._receive(self.source(name), request)

    async def _receive(self, source: Source, request: WebhookRequest) -> Received | str:
        try:
            if is_quick(request.body):
                genuine = source.receive(request, time.time())
            else:
                genuine = await asyncio.to_thread(source.receive, request, time.time())
        except Refused as refusal:
            await self.refuse(source, request, str(refusal))
            raise Unauthenticated("the request could not be verified") from None
        new_event, shown = new_id("ev"), request._replace(headers=redact(request, source.secrets))
        arrival = Arrival(id=new_event, source=source, request=shown, genuine=genuine)
        if not genuine.is_identified:
            arrival = await self._tell_from_earlier(arrival)
        arrival = await self._complete(arrival)
        await self.todos.add_queues(arrival.queues)
        id, todos = await self.record(arrival)
        if genuine.facts.stops:  # also for a redelivery, in case the first delivery was interrupted here
            await self._stop(source, id, genuine.facts)
        if source.polls(repository := genuine.facts.repository):
            await self.todos.transaction(lambda tx: wake_poller(tx, source.name, repository))
        received = Received(id, [todo.id for todo in todos or await self.store.todos([id])], duplicate=id != new_event)
        return received if genuine.answer is None else genuine.answer

    async def replay(self, caller: Caller, id: str) -> Received:
        """Make the todos that today's rules want for a stored event, where none lives under their keys."""
        caller.check_admin()
        event = await self.get(caller, id)
        source = self.source(event.source)
        facts, decision = await self._read_stored(event)
        await self.todos.add_queues([new.queue for _, new in decision.todos])

        async def decide_again(tx: TodoTransaction) -> list[EventTodo]:
            await WebhookStore(tx).decide_again(event.id, facts.kind, facts.title, decision.summary)
            return await Intake(self.todos, tx).replay(plan(decision, event_id=event.id, source=source.name))

        todos = await self.todos.transaction(decide_again)
        self.db.signals.publish([Change(f"todos:{source.queue}", event.id, "received")])
        return Received(event.id, [todo.id for todo in todos])

    async def explain(self, caller: Caller, id: str) -> Explained:
        """Return an event, and what today's rules would make of it. Nothing changes."""
        event = await self.get(caller, id)
        facts, decision = await self._read_stored(event)
        if caller.trusted_only:
            decision = decision._replace(steps=[])  # a step can quote hidden text
        return Explained(event, facts, decision.steps, [new for _, new in decision.todos], decision.untrusted)

    async def try_rules(self, caller: Caller, name: str, request: WebhookRequest) -> Explained:
        """Return the same for a request that need not be genuine, and is not stored."""
        caller.check_admin()
        facts, decision = await _read(self.source(name), request, "trial")
        return Explained(None, facts, decision.steps, [new for _, new in decision.todos], decision.untrusted)

    async def get(self, caller: Caller, id: str) -> Event:
        """Return an event. Six characters of its id are enough. Agents see those behind the todos that they may see."""
        found = await self.store.get(id)
        if caller.role != "admin":
            for event in found:
                event.todos = tuple(todo for todo in event.todos if todo.queue and caller.may_use(todo.queue))
            found = [event for event in found if event.todos]
        if not found:
            raise NotFound(f"there is no event {id}")
        if len(found) > 1:
            raise Conflict(f"{id} may be {' or '.join(event.id for event in found)}", hint="use the whole id")
        if caller.trusted_only and not await self.store.is_trusted(found[0].id):
            raise Forbidden(f"event {id} is not the text of a trusted or approved todo")
        return found[0]

    async def get_body(self, caller: Caller, id: str) -> bytes:
        """Return what was posted, byte for byte. A run gets only what `read_body` returns."""
        if caller.trusted_only:
            return json.dumps(await self.read_body(caller, id)).encode()
        event = await self.get(caller, id)
        async with self.stored_body:
            return (await self.store.request(event.id)).body

    async def read_body(self, caller: Caller, id: str) -> Body:
        """Return what was posted as a JSON object for an agent's prompt."""
        event = await self.get(caller, id)
        source = self.source(event.source) if caller.trusted_only else self.sources.get(event.source)
        async with self.stored_body:
            request = await self.store.request(event.id)
            return await asyncio.to_thread(_readable, source, request, trusted_only=caller.trusted_only)

    async def find(self, caller: Caller, source: str | None, cursor: str | None, limit: int) -> list[Event]:
        """Return events, newest first."""
        caller.check_admin()
        return await self.store.find(source, cursor, limit)

    async def refusals(self, caller: Caller) -> list[Refusal]:
        """Return the last requests that were not genuine, newest first."""
        caller.check_admin()
        return await self.store.refusals()

    def source(self, name: str) -> Source:
        """Return a source; raise NotFound if there is none of that name."""
        return self.registry.get(name)

    async def list_sources(self, caller: Caller) -> list[SourceShown]:
        """Return all sources, each with its newest event and refusal, and what came in the last 24 hours."""
        caller.check_admin()
        refusals, shown = await self.store.refusals(), []
        for name in self.sources:
            source = self._show(name, events=await self.store.find(name, None, 1))
            source.received, source.ignored = await self.store.count(name, DAY_S)
            refused = [refusal for refusal in refusals if refusal.source == name]
            source.last_refusal = refused[0] if refused else None
            source.refused = sum(refusal.received_at > 1000 * (time.time() - DAY_S) for refusal in refused)
            shown.append(source)
        return shown

    def list_rules(self, caller: Caller, name: str) -> list[Rule]:
        """Return a source's rules in their order."""
        caller.check_admin()
        return self.source(name).rules

    def add_source(self, caller: Caller, new: NewSource) -> SourceShown:
        """Add a source to the settings file. This is the only time that its secret is shown."""
        caller.check_admin()
        if new.name in self.sources:
            raise Conflict(f"there is a source {new.name} already", field="name")
        provider, secret = new.provider or new.name, (new.secret or "").strip() or secrets.token_hex(32)
        try:
            check_provider(provider)
        except ValueError as error:
            raise Invalid(str(error), field="provider") from None
        table = tomlkit.item({"name": new.name, "provider": provider, "queue": new.queue, "secrets": [secret]})
        table.trivia.indent = "\n"
        self.registry.configure(edit_sources(self.file, self.data, lambda found: found.append(table)))
        return self._show(new.name, secret=secret)

    def rotate_secret(self, caller: Caller, name: str, secret: str | None, drop_old: bool) -> SourceShown:
        """Put a new secret before those of a source. With `drop_old` only the given or else the newest one stays."""
        caller.check_admin()
        name, new = self.source(name).name, (secret or "").strip() or (None if drop_old else secrets.token_hex(32))

        def rotate(found: AoT) -> None:
            for table in found:
                if table["name"] == name:
                    known = [*([new] if new else []), *table.get("secrets", [])]
                    table["secrets"] = known[:1] if drop_old else known

        self.registry.configure(edit_sources(self.file, self.data, rotate))
        return self._show(name, secret=new)

    def remove_source(self, caller: Caller, name: str) -> None:
        """Remove a source from the settings file, and the token that `init` has saved for it. Its events stay."""
        caller.check_admin()
        name, tokens = self.source(name).name, saved_tokens.list_files([self.source(name)], self.data)
        left = edit_sources(
            self.file, self.data, lambda found: found.pop([table["name"] for table in found].index(name))
        )
        self.registry.configure(left)
        for file in tokens - saved_tokens.list_files(left.values(), self.data):
            file.unlink(missing_ok=True)

    async def send_sample(self, caller: Caller, name: str) -> Received | str:
        """Receive a request as the provider would send it now, signed with the source's newest secret."""
        caller.check_admin()
        source = self.source(name)
        if source.provider not in PROVIDERS:
            raise Invalid(f"{source.provider} is polled, and has no sample", hint=f"postroom source poll {name}")
        if not source.secrets:
            source = source.model_copy(update={"secrets": [secrets.token_hex(32)]})
        provider, id, now = source.contract, uuid.uuid4().hex, str(int(time.time()))
        text = (SAMPLES / f"{source.provider}.json").read_text().replace("{id}", id).replace('"{now_ms}"', f"{now}000")
        account = source.accounts[0].removesuffix("[bot]") if source.accounts else SAMPLE_ACCOUNT
        sample = json.loads(text.replace(SAMPLE_ACCOUNT, json.dumps(account.replace("*", "x"))[1:-1]))
        signed = Signed(json.dumps(sample["body"]).encode(), id, now)
        headers = {**dict.fromkeys(provider.id_headers[:1], id), provider.time_header: now, **sample["headers"]}
        proof = provider.sign(source.secrets[0], signed)
        return await self._receive(source, WebhookRequest(headers | proof, signed.body, is_sample=True))

    async def tick(self) -> None:
        """Delete old events. Called every second, by every daemon."""
        await self.store.delete_old(KEEP_EVENTS_MS)

    async def _read_stored(self, event: Event) -> tuple[Facts, Decision]:
        async with self.stored_body:
            return await _read(self.source(event.source), await self.store.request(event.id), event.key)

    async def _tell_from_earlier(self, arrival: Arrival) -> Arrival:
        """Give a request without an id the key of the event that it retries, or else a new one.

        A product that signs its requests repeats a body only in a retry. A script with a token also does so for new
        work. The new key follows from the earlier event, so that two copies that arrive at once get the same.
        """
        source = arrival.source
        digest = arrival.genuine.key
        earlier = await self.store.find_same_body(source.name, digest)
        if earlier is None:
            return arrival
        is_signed = not (source.signature and source.signature.algorithm == "none")
        is_retry = earlier.age_ms < RETRY_WINDOW_MS and (is_signed or not earlier.is_finished)
        return await asyncio.to_thread(arrival.with_key, earlier.key if is_retry else f"{digest} {earlier.id}")

    async def _complete(self, arrival: Arrival) -> Arrival:
        """Leave a webhook to the poll that will report the same thing, or else look up what its payload lacks."""
        source, facts = arrival.source, arrival.genuine.facts
        if arrival.request.is_sample:
            return arrival
        if facts.issue.actions and source.polls(facts.repository):
            return arrival.skip("starts a poll")
        if reason := await self.issues.take_webhook(source, facts):
            return arrival.skip(reason)
        if facts.issue.is_vague:
            facts = await find_difference(self.store, source, facts)
        decision = arrival.genuine.decision
        if decision.todos:
            facts = await find_line_comments(self.forges, source, facts)
        if decision.untrusted and (decision.todos or facts.issue.actions):
            facts = await find_writers(self.forges, source, facts)
        return arrival if facts is arrival.genuine.facts else await asyncio.to_thread(arrival.with_facts, facts)

    async def _record(self, arrivals: Sequence[Arrival]) -> list[Stored]:
        """Store requests that came at the same moment in one transaction."""
        return await self.todos.transaction(lambda tx: self.issues.record(tx, arrivals))

    async def refuse(self, source: Source, request: WebhookRequest, reason: str) -> None:
        """Keep a refused request for the operator, unless too many come."""
        if time.monotonic() - self.refused_at[0] < 1:
            return
        self.refused_at.append(time.monotonic())
        body = clean(request.body[:MAX_REFUSED_BODY].decode(errors="replace"))
        for known in source.secrets:
            body = body.replace(known, "[redacted]")
        await self.store.refuse(source.name, reason, redact(request, source.secrets), body, KEEP_REFUSALS)

    async def _stop(self, source: Source, event_id: str, facts: Facts) -> None:
        """Cancel the todos that a session had before its stop signal, whichever rules created them."""
        caller = Caller(name=f"source:{source.name}", role="admin")
        unfinished = await self.store.unfinished_before(event_id, source=source.name, kind=facts.kind)
        for id, payload in unfinished.items():
            if facts.stops in values(payload, "item"):
                with suppress(Conflict):  # it has just finished
                    await self.todos.cancel(caller, id, reason=f"stop signal {event_id}")

    def _show(self, name: str, *, events: Sequence[Event] = (), secret: str | None = None) -> SourceShown:
        source, url = self.sources[name], f"http://127.0.0.1:{self.port}/hooks/{name}"
        last = events[0] if events else None
        is_newest = last is not None and last.secret in map(fingerprint, source.secrets[:1])
        return SourceShown(
            name=name,
            provider=source.provider,
            queue=source.queue,
            url=url,
            file=str(self.file),
            last=last,
            uses_newest_secret=is_newest,
            secret=secret,
            polls=source.poll,
            accepts_webhooks=bool(source.secrets),
        )


async def proves_own_code(db: Database, source: Source, event_id: str | None) -> bool:
    """Whether a stored event shows that the commit it names is from the repository itself, and not from a fork."""
    store = WebhookStore(db)
    if not event_id or not await store.get(event_id):
        return False
    _, facts = await asyncio.to_thread(source.read, await store.request(event_id))
    return facts.provenance.code == "own"


async def _read(source: Source, request: WebhookRequest, key: str) -> tuple[Facts, Decision]:
    """Return what a request says, and what the rules make of it."""

    def read() -> tuple[Facts, Decision]:
        _, facts = source.read(request)
        return source.visible(facts), source.decide(facts, key, is_sample=request.is_sample)

    return await asyncio.to_thread(read)


def _readable(source: Source | None, request: WebhookRequest, *, trusted_only: bool) -> Body:
    """Return a body without hidden comments. With `trusted_only`, leave out what no approval has covered."""
    if source is None:
        return _parse_leniently(request.body)
    body, facts = source.read(request)
    if trusted_only and not request.is_sample and source.trust.objection(facts.provenance):
        return {name: value for name, value in vars(source.visible(facts)).items() if value and name in FACTS}
    body = body or _parse_leniently(request.body)
    if trusted_only and facts.provenance.is_check:
        body.pop("last_run", None)  # Forgejo adds the run before, which may be a fork's
    if trusted_only and isinstance(run := body.get("workflow_run"), dict):
        run.pop("display_title", None)  # a pull request's title, whose author the payload does not name
    return remove_comments_in(body) if source.trust.applies_to(facts.provenance) else body


def _parse_leniently(raw: bytes) -> Body:
    try:
        return parse(raw)
    except ValueError:
        return {"text": raw.decode(errors="replace")}
