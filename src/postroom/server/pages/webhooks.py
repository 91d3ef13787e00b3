"""The page of webhooks: how each source does, and what came last."""

from fastapi.responses import Response

from postroom.core.fields import Id
from postroom.server.pages.view import Form, Visit, router
from postroom.sources.model import Event, Refusal

SHOWN = 15
"""Requests per page."""


@router.get("/webhooks")
async def show_webhooks(view: Visit, cursor: Id | None = None, replayed: Id | None = None) -> Response:
    """Show the sources and one page of their requests, newest first."""
    webhooks = view.services.webhooks
    came: list[Event | Refusal] = [
        *await webhooks.find(view.caller, None, cursor and f"ev_{cursor}", SHOWN + 1),
        *(each for each in await webhooks.refusals(view.caller) if not cursor or _position(each) < cursor),
    ]
    came.sort(key=_position, reverse=True)
    sources = await webhooks.list_sources(view.caller)
    setup = {source.name: webhooks.source(source.name).contract.setup for source in sources}
    return await view.show(
        "webhooks.html",
        "Webhooks",
        sources=sources,
        came=came[:SHOWN],
        setup=setup,
        cursor=cursor,
        next_cursor=_position(came[SHOWN - 1]) if len(came) > SHOWN else None,
        replayed=replayed and await webhooks.get(view.caller, replayed),
    )


def _position(request: Event | Refusal) -> str:
    """Return the id without its prefix, which orders events and refusals together by time."""
    return request.id.partition("_")[2]


@router.post("/webhooks")
async def change_webhooks(view: Visit, form: Form) -> Response:
    """Replay an event, send a sample, or add a signing secret."""
    if "replay" in form:
        received = await view.services.webhooks.replay(view.caller, form["replay"])
        return view.reload(**{**view.request.query_params, "replayed": received.event_id})
    if "sample" in form:
        await view.services.webhooks.send_sample(view.caller, form["sample"])
    else:
        view.services.webhooks.rotate_secret(view.caller, form["source"], form["secret"], drop_old=False)
    return view.reload()
