"""What every MCP tool has in common: results and errors that a model can use, and the way in at `/mcp`."""

import asyncio
import codecs
import json
from collections.abc import Collection
from contextlib import suppress
from contextvars import ContextVar
from functools import cache, cached_property
from typing import Any

from fastapi import Request
from mcp import MCPError
from mcp.server.mcpserver import Context, MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.server.mcpserver.resolve import Resolve
from mcp.server.mcpserver.tools import Tool as FunctionTool
from mcp.server.transport_security import TransportSecuritySettings
from mcp_types import INVALID_PARAMS, CallToolResult, TextContent, Tool
from pydantic import TypeAdapter, ValidationError
from pydantic_core import to_json
from starlette.requests import ClientDisconnect
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from postroom.core.http import limits
from postroom.core.http.body import LimitedRequest
from postroom.core.http.http import while_connected
from postroom.core.http.mcp_call import ToolCall
from postroom.core.http.services import services_of
from postroom.core.http.short_answers import UNNEEDED, shorten
from postroom.core.text import check_depth, count_values, explain, read_json
from postroom.errors import Invalid, PostroomError

MAX_ANSWER = 24 * 1024
"""What is longer, agent programs cut themselves, or put into a file."""
PART = 8000
"""The characters in each part of a long answer."""
CUT = (
    "This was cut, since it is too long. To read it in chunks, call get_todo, get_event or swarm_read with its id "
    "and part=1."
)

_is_for_model = ContextVar("is_for_model", default=False)
_adapter = cache(TypeAdapter)
build_tool = cache(FunctionTool.from_function)
"""The apps of one process share the tools, whose schemas take longer to build than the rest of an app."""


def answer(value: object, part: int | None = None, *, known: Collection[str] = ()) -> CallToolResult:
    """Return a dataclass as the answer of a tool: as text for the model, and as data for the client.

    Of a long one, a tool that has the argument `part` returns the text part by part. Otherwise an agent program gets a
    short form, without the fields that are `known` to it from this call or from its claim.
    """
    kind: Any = type(value)
    data = _adapter(kind).dump_python(value, mode="json", exclude_none=True)
    if _is_for_model.get() and not part:
        data = shorten(value, data, {*UNNEEDED, *known})
    is_cut = not part and len(to_json(data)) > MAX_ANSWER
    data = _exact({"cut": CUT, **_fit(data, MAX_ANSWER)} if is_cut else data)
    text = to_json(data).decode()
    if part:
        parts = [text[start : start + PART] for start in range(0, len(text), PART)]
        text = f"Part {part} of {len(parts)}:\n{''.join(parts[part - 1 : part])}"
        return CallToolResult(content=[TextContent(type="text", text=text)])
    whole, room = data, MAX_ANSWER
    while len(text.encode()) > MAX_ANSWER:
        room = room * 4 // 5
        data = {"cut": CUT, **_fit(whole, room)}
        text = to_json(data).decode()
    return CallToolResult(content=[TextContent(type="text", text=text)], structured_content=data)


class ToolServer(MCPServer):
    """An MCP server whose tools may raise PostroomError. The model then sees the code, the field and the hint."""

    @cached_property
    def _parameters(self) -> dict[str, dict[str, Any]]:
        """A cache of each tool's parameter schemas."""
        return {}

    async def list_tools(self) -> list[Tool]:
        """Return the tools with schemas that cost a model no more to read than they have to."""
        return [
            tool.model_copy(update={"input_schema": _plain(tool.input_schema)}) for tool in await super().list_tools()
        ]

    async def call_tool(self, name: str, arguments: dict[str, Any], context: Context | None = None) -> Any:
        """Call a tool; unlike the SDK, refuse arguments that it does not know, and take null as left out."""
        if name not in self._parameters:
            self._parameters.update({tool.name: tool.input_schema["properties"] for tool in await self.list_tools()})
        try:
            if name in self._parameters:
                await _prepare(arguments, self._parameters[name])
        except Invalid as invalid:
            return _refusal(invalid)
        try:
            return await super().call_tool(name, arguments, context)
        except ToolError as error:
            match error.__cause__:
                case PostroomError() as refusal:
                    return _refusal(refusal)
                case ValidationError() as wrong:
                    first = wrong.errors()[0]
                    return _refusal(Invalid(explain(first), field=".".join(map(str, first["loc"]))))
            raise

    async def get_prompt(self, name: str, arguments: Any = None, context: Context | None = None) -> Any:
        """Refuse any prompt: there is none. The SDK would write each refusal into the log."""
        raise MCPError(INVALID_PARAMS, f"there is no prompt {name}")

    def as_app(self) -> ASGIApp:
        """Return the ASGI app of the tools, for requests with a `state.caller`, while `session_manager` runs.

        There are no sessions, so that no client has to notice when the daemon is restarted.
        """
        security = TransportSecuritySettings(enable_dns_rebinding_protection=False)  # `http.LocalOnly` does it
        self.streamable_http_app(json_response=True, stateless_http=True, transport_security=security)
        return self._serve

    async def _serve(self, scope: Scope, receive: Receive, send: Send) -> None:
        request = LimitedRequest(scope, receive)
        _is_for_model.set(request.headers.get("postroom-answers") == "short")
        async with request.slots:
            body = (await request.read_json_body(limits.MCP)).removeprefix(codecs.BOM_UTF8)
            unread: list[Message] = [{"type": "http.request", "body": body}]

            async def replay() -> Message:
                return unread.pop() if unread else await receive()

            with suppress(ClientDisconnect):  # the SDK itself would go on with a call whose client has left
                if call := ToolCall.read(request, body):
                    response = await while_connected(receive, call.serve(self))
                    await response(scope, receive, send)
                else:
                    await while_connected(receive, self.session_manager.handle_request(scope, replay, send))


async def _prepare(arguments: dict[str, Any], schemas: dict[str, Any]) -> None:
    """Apply the rules of HTTP bodies to a tool's arguments, in place; raise Invalid if they break one."""
    for key in [key for key, value in arguments.items() if value is None]:
        del arguments[key]
    for key, value in arguments.items():
        if key not in schemas:
            raise Invalid("there is no such argument", field=key[:100])
        if _needs_check(value):
            try:
                arguments[key] = await asyncio.to_thread(_read_structure, value, schemas[key].get("type"))
            except ValueError as error:
                raise Invalid(str(error), field=key) from None


def _needs_check(value: Any) -> bool:
    """Return whether a value could be over a limit. A short, flat list or object cannot."""
    if isinstance(value, list | dict):
        items = value.values() if isinstance(value, dict) else value
        return len(items) > limits.DEFAULT.values or not all(isinstance(item, str | bool | None) for item in items)
    return isinstance(value, str) and value.lstrip().startswith(("[", "{"))


def _read_structure(value: Any, kind: str | None) -> Any:
    """Check a list or object. Some clients send them as JSON in a string, which the SDK would parse without limits."""
    if isinstance(value, str):
        count_values(value, limits.MCP.values)
        if kind != "string":
            with suppress(json.JSONDecodeError):
                value = read_json(value)
    if kind == "array" and len(value) > limits.DEFAULT.values:
        raise ValueError(f"more than {limits.DEFAULT.values:,} items")
    check_depth(value)
    return value


def request_of(context: Context) -> Request:
    """Return the HTTP request by which a tool was called."""
    request = context.request_context.request
    assert isinstance(request, Request)
    return request


def provide(kind: type) -> Resolve:
    """Mark a tool's argument as the service of this class. The model neither sees nor gives it."""

    async def find(context: Context) -> Any:
        return services_of(request_of(context)).find(kind)

    return Resolve(find)


def _exact(value: Any) -> Any:
    """Return a JSON value with large numbers as text, since many clients round them."""
    match value:
        case int() if abs(value) > 2**53:
            return str(value)
        case list():
            return [_exact(item) for item in value]
        case dict():
            return {key: _exact(item) for key, item in value.items()}
    return value


def _fit(value: Any, room: int) -> Any:
    """Return a JSON value in about `room` bytes: its largest parts are cut, and long lists end early."""
    if len(to_json(value)) <= room:
        return value
    if isinstance(value, str | int):
        return str(value).encode()[:room].decode(errors="ignore") + "…"
    keys = range(len(value)) if isinstance(value, list) else sorted(value, key=lambda key: len(to_json(value[key])))
    kept = {}
    for place, key in enumerate(keys):
        if room <= 0:
            break
        kept[key] = _fit(value[key], max(room // (len(value) - place), 100))
        room -= len(to_json([key, kept[key]]))
    return list(kept.values()) if isinstance(value, list) else {key: kept[key] for key in value if key in kept}


def _plain(schema: Any) -> Any:
    """Return a JSON schema without titles, and without null, which is the same as leaving out."""
    match schema:
        case {"properties": dict(properties), **rest}:
            return {**_plain(rest), "properties": {name: _plain(field) for name, field in properties.items()}}
        case {"anyOf": [only, {"type": "null"}], **rest}:
            return _plain({**only, **rest})
        case dict():
            return {
                key: _plain(item) for key, item in schema.items() if key != "title" and (key, item) != ("default", None)
            }
        case list():
            return [_plain(item) for item in schema]
    return schema


def _refusal(error: PostroomError) -> CallToolResult:
    shown = error.as_json()
    text = ": ".join(part for part in (error.code, error.field, str(error)) if part)
    if error.hint:
        separator = "\n\n" if "\n" in text else ": "  # after a command's output, it would read as a part of that
        text += separator + error.hint
    return CallToolResult(content=[TextContent(type="text", text=text)], structured_content=shown, is_error=True)
