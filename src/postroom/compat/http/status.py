"""The status and traces."""

from postroom.compat.http import endpoints, queues, views
from postroom.compat.http.route import Call, Json, Shared, route

STEPS = {
    "sent": "admitted",
    "delivered": "handed off",
    "expired": "lease lapsed",
    "dead": "dead letter",
    "notified": "rung",
}


def _summary(new: Json) -> Json:
    return {"ready": not new["fault"], "warnings": [f"{each['what']}: {each['why']}" for each in new["problems"]]}


@route("GET", "/v1/status", Shared(extend=lambda new: new | _summary(new)))
async def status(call: Call) -> Json:
    new = views.dump(await call.state.monitor.status(call.caller))
    attached = (await endpoints.find(call, endpoints.Filter()))["endpoints"]
    pushed = {each["mailbox"]: each for each in attached if each["carrier"] != "inbox"}
    queued = [each for each in new["mail"] if each["state"] == "queued" and each["agent"] in pushed]
    deliveries = {
        "pending": sum(each["count"] for each in queued),
        "failed": sum(each["count"] for each in new["mail"] if each["state"] == "failed"),
        "deferred": [
            views.pick(pushed[each["agent"]], "target mailbox carrier")
            | {"reason": each["reason"], "since": each["oldest_at"], "waiting": each["count"]}
            for each in queued
            if each["reason"]
        ],
        "endpoints": {"live": sum(each["live"] for each in attached), "standing": len(attached)},
    }
    [(engine,)] = await call.query("engine")
    sources = list(call.state.webhooks.sources) if call.caller.role == "admin" else []
    shown = views.pick(new, "version now") | _summary(new) | await queues.find(call)
    return shown | {"engine": engine, "deliveries": deliveries, "sources": sources}


def _add_details(new: Json) -> Json:
    for step in new["steps"]:
        step["detail"] = ": ".join(filter(None, (step["who"], step["text"])))
    return new


@route("GET", "/v1/trace/{id}", Shared(extend=_add_details))
async def trace(call: Call) -> Json:
    new = _add_details(views.dump(await call.state.tracer.trace(call.caller, call.path["id"])))
    steps = [
        views.pick(step, "at id detail") | {"what": STEPS.get(step["what"], step["what"])}
        for step in new["steps"]
        if step["what"] not in ("waiting", "due")
    ]
    return {"id": new["id"], "steps": steps}
