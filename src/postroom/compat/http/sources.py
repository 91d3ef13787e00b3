"""Sources, samples and reloads."""

import uuid

from pydantic import TypeAdapter

from postroom.compat.http.route import Call, Fields, Json, Shared, route
from postroom.compat.settings.hooks import receipt
from postroom.compat.settings.samples import samples, signed_sample
from postroom.compat.settings.sources import OldSource
from postroom.core.fields import Time
from postroom.sources.model import Event
from postroom.sources.settings import Source, fingerprint


class Fire(Fields):
    kind: str | None = None


@route("GET", "/v1/sources", Shared())
async def list_sources(call: Call) -> Json:
    webhooks = call.state.webhooks
    sources = [
        _source(webhooks.registry.configured[each.name], each.last) for each in await webhooks.list_sources(call.caller)
    ]
    return {
        "sources": sources,
        "warnings": [f"the source {each['name']} verifies nothing" for each in sources if each["insecure"]],
        "settings_file": str(webhooks.file) if webhooks.file.exists() else None,
        "data": str(call.state.data),
        "addresses": [f"http://127.0.0.1:{port}" for port in (webhooks.port, call.state.port)],
    }


@route("POST", "/v1/reload")
async def reload(call: Call) -> Json:
    call.state.webhooks.reload(call.caller)
    return await list_sources(call)


@route("POST", "/v1/sources/{source}/fire")
async def fire(call: Call, given: Fire) -> Json:
    call.caller.check_admin()
    webhooks, name = call.state.webhooks, call.path["source"]
    sample = signed_sample(webhooks.source(name), given.kind, id=uuid.uuid4().hex)
    received = await webhooks.receive(name, sample)
    status, answer = (200, received) if isinstance(received, str) else (202, await receipt(webhooks.db, vars(received)))
    return {"path": f"/hooks/{name}", "bytes": len(sample.body), "status": status, "answer": answer}


def _source(source: Source, last: Event | None) -> Json:
    old = source if isinstance(source, OldSource) else None
    labels = old.secret_labels if old else [f"secrets[{number}]" for number in range(len(source.secrets))]
    matched = None
    for label, secret in zip(labels, source.secrets, strict=False):
        if last and fingerprint(secret) == last.secret:
            matched = {"secret": label, "at": TypeAdapter(Time).dump_python(last.received_at, mode="json")}
    return {
        "name": source.name,
        "provider": old.written_provider if old else source.provider,
        "queue": None if old and "queue" not in old.model_fields_set else source.queue,
        "path": f"/hooks/{source.name}",
        "rules": len(source.rules) if source.rule or source.preset else 0,
        "ignore_authors": source.ignore_authors,
        "insecure": bool(old and old.insecure),
        "local": bool(old and old.is_local),
        "max_bytes": source.max_bytes,
        "secrets": labels,
        "matched": matched,
        "samples": list(samples(source)),
    }
