"""The resources `queue://NAME` and `inbox://NAME`."""

from urllib.parse import unquote

from fastapi import Request
from mcp import MCPError
from mcp_types import INVALID_PARAMS, Resource
from pydantic_core import to_json

from postroom.compat.http import inbox, queues, todos, views
from postroom.compat.http.route import Call, Json, validate
from postroom.compat.mcp import results
from postroom.compat.services import services_in
from postroom.errors import Invalid, PostroomError

MIME = "application/json"


def find(request: Request) -> list[Resource]:
    caller = request.state.caller
    uris = [
        f"inbox://{caller.name}",
        *(f"queue://{each.name}" for each in services_in(request.scope).queues.list_queues(caller)),
    ]
    return [Resource(uri=uri, name=uri.partition("://")[2], mime_type=MIME) for uri in uris]


async def read(request: Request, uri: str) -> str:
    kind, _, name = unquote(uri).partition("://")
    call = Call(state=services_in(request.scope), caller=request.state.caller, path={"name": name})
    try:
        if kind not in ("queue", "inbox"):
            raise Invalid("there is no such resource", field="uri")
        return to_json(await (_queue if kind == "queue" else _inbox)(call, name)).decode()
    except PostroomError as error:
        raise MCPError(INVALID_PARAMS, str(error), {"uri": uri[:1000], **error.as_json()}) from None


async def _queue(call: Call, name: str) -> Json:
    shown = views.pick((await queues.get(call))["queue"], "paused pending claimed parked dead oldest_pending_age_s")
    pending = (await todos.find(call, todos.Filter(queue=name, state="pending")))["todos"]
    shown["claimable"] = results.leading(results.line(todo) for todo in pending if not todo["available_at"])
    if shown["pending"] > len(shown["claimable"]):
        shown["rest"] = f"call list_todos with queue={name} and state=pending"
    return {"queue": name} | shown


async def _inbox(call: Call, name: str) -> Json:
    page = await inbox.read(call, validate(inbox.Read, {"for": name, "since": "latest"}))
    page["messages"] = results.leading(map(results.letter, reversed(page["messages"])))[::-1]
    if page["unread"] > len(page["messages"]):
        page["rest"] = f"call swarm_read with for={name}"
    return page
