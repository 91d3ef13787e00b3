"""`POST /hooks/NAME` for a source of release 0.1."""

from typing import Any

from fastapi.responses import JSONResponse
from pydantic_core import from_json
from starlette.datastructures import Headers, MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from postroom.compat.services import services_in
from postroom.compat.settings.sources import OldSource
from postroom.core.db import Database


class OldHooks:
    """Tells an old source where a request arrived, and gives the response its old form."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if not scope.get("path", "").startswith("/hooks/"):
            return await self.app(scope, receive, send)
        webhooks = services_in(scope).webhooks
        if not isinstance(source := webhooks.sources.get(scope["path"].split("/")[2]), OldSource):
            return await self.app(scope, receive, send)
        _, port = scope.get("server") or ("", None)
        if source.is_local and port in (None, webhooks.port):  # the socket is local, and the port is for tunnels
            MutableHeaders(scope=scope)["host"] = "localhost" if port is None else "hooks-port"
        messages: list[Message] = []

        async def collect(message: Message) -> None:
            messages.append(message)

        await self.app(scope, receive, collect)
        if messages[0]["status"] < 300 and Headers(scope=messages[0])["content-type"] == "application/json":
            return await JSONResponse(await receipt(webhooks.db, from_json(messages[1]["body"])), 202)(
                scope, receive, send
            )
        for message in messages:
            await send(message)
        return None


async def receipt(db: Database, received: dict[str, Any]) -> dict[str, Any]:
    """Return the response to a webhook with an object for each todo."""
    id = received["event_id"]
    rows = await db.run("old_settings.event_todos", id=id) if received["todos"] else []
    todos = [{"todo_id": todo, "queue": queue, "rule": rule, "created": by == id} for todo, queue, rule, by in rows]
    return received | {"todos": todos}
