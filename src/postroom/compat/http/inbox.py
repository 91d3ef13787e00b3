"""0.1's inbox: a log with a cursor, which reading does not change. Unread mail is what is still queued today."""

import re

from pydantic import Field

from postroom.compat.http import views
from postroom.compat.http.messages import Poll, show_all
from postroom.compat.http.names import find_agents, mailbox
from postroom.compat.http.route import Call, Fields, Json, Limit, Shared, route
from postroom.core.fields import Id, Note
from postroom.errors import Invalid

END = 2**62


class Read(Poll):
    mailbox: Id | None = Field(default=None, alias="for")
    since: Note = ""
    limit: Limit = 50


class MarkRead(Fields):
    mailbox: Id | None = Field(default=None, alias="for")
    since: Note


async def _position(call: Call, name: str, since: str) -> int | None:
    if match := re.fullmatch(r"s\.([0-9]{1,18})", since or "s.0"):
        return int(match[1])
    rows = await call.query("position", agent=name, id=since.removeprefix("after."))
    return rows[0][0] if rows else None


async def _page(call: Call, name: str, since: str, limit: int) -> Json:
    agent = (await find_agents(call, name)).get(name)
    await call.state.messages.number_waiting(name)
    unread = await call.query("unread", agent=name, until=END)
    if since in ("latest", "after."):
        wanted = unread[:limit] if since == "latest" else unread
        since = f"s.{wanted[-1][1] - 1 if wanted else agent.inbox_seq if agent else 0}"
    after = await _position(call, name, since)
    rows = await call.query(
        "letters", agent=name, after=after or 0, after_id=since if after is None else "", limit=limit
    )
    receipts, letters = await call.state.messages.load([id for (id,) in rows]), []
    for receipt in receipts:
        receipt.deliveries = [each for each in receipt.deliveries if each.agent == name]
    for receipt, letter in zip(receipts, await show_all(call, receipts), strict=True):
        [delivery], [stored] = letter.pop("deliveries"), receipt.deliveries
        at, after = delivery["delivered_at"] or letter["created_at"], stored.inbox_seq
        letters.append(letter | {"delivery": delivery, "handed_off_at": at, "read": stored.state != "pending"})
    next_since = since if after is None else f"s.{after}"
    return {"mailbox": name, "messages": letters, "next_since": next_since, "unread": len(unread)}


def _extend(new: Json) -> Json:
    """A program that goes on with `next_since` gets 0.1's inbox from then on. A bare `after.` is all unread mail."""
    messages = [views.content(each) | each for each in new["messages"]]
    next_since = f"after.{messages[-1]['id']}" if messages else "after."
    return new | {"mailbox": new["agent"], "messages": messages, "next_since": next_since}


@route(
    "GET", "/v1/inbox", Shared(fields="limit", query=r"for=|since=(s\.\d+|latest|after\.[^&]*)(&|$)", extend=_extend)
)
async def read(call: Call, given: Read) -> Json:
    name, page = await mailbox(call, given.mailbox, "for"), {}

    async def look() -> list[Json]:
        page.update(await _page(call, name, given.since, given.limit))
        return list(page["messages"])

    await call.state.database.signals.wait(look, [f"agent:{name}"], given.wait_s)
    return page


@route("POST", "/v1/inbox/read")
async def mark_read(call: Call, given: MarkRead) -> Json:
    name = await mailbox(call, given.mailbox, "for")
    await call.state.messages.number_waiting(name)
    if (until := await _position(call, name, given.since)) is None:
        raise Invalid(f"this is neither a next_since nor a message in the inbox of {name}", field="since")
    while unread := await call.query("unread", agent=name, until=until):
        await call.state.messages.mark_delivered(name, [id for id, _ in unread])
    return await _page(call, name, given.since, 50)
