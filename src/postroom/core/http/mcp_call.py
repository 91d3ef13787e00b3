"""Serves an ordinary tool call with the SDK's `serve_one`.

For protocol versions with a handshake, the SDK's transport builds streams and task groups around every request, which
costs more than most tools. Every other request, including a malformed one, is left to that transport.
"""

from dataclasses import dataclass, field
from typing import Any, NoReturn, Self

import anyio
from mcp.server.connection import Connection
from mcp.server.mcpserver import MCPServer
from mcp.server.runner import modern_error_data, serve_one
from mcp.server.streamable_http import check_accept_headers
from mcp.shared.exceptions import NoBackChannelError
from mcp.shared.message import ServerMessageMetadata
from mcp.shared.transport_context import TransportContext
from mcp_types import (
    DEFAULT_NEGOTIATED_VERSION,
    JSONRPCError,
    JSONRPCRequest,
    JSONRPCResponse,
    RequestId,
    jsonrpc_message_adapter,
)
from mcp_types.version import HANDSHAKE_PROTOCOL_VERSIONS
from pydantic_core import from_json
from starlette.requests import Request
from starlette.responses import Response

from postroom.core.http import limits

JSON = "application/json"
METHOD = "tools/call"


@dataclass(kw_only=True)
class ToolCall:
    """One call, and its `DispatchContext`. A JSON response has no room for notifications, so they are dropped."""

    request_id: RequestId
    params: dict[str, Any] | None
    version: str
    message_metadata: ServerMessageMetadata
    cancel_requested: anyio.Event = field(default_factory=anyio.Event)
    transport = TransportContext(kind="streamable-http", can_send_request=False)
    can_send_request = False

    @classmethod
    def read(cls, request: Request, body: bytes) -> Self | None:
        """Return the call in a request, or None if the SDK's transport should handle the request."""
        version = request.headers.get("mcp-protocol-version", DEFAULT_NEGOTIATED_VERSION)
        is_json = request.headers.get("content-type") == JSON and check_accept_headers(request)[0]
        if not is_json or version not in HANDSHAKE_PROTOCOL_VERSIONS or len(body) > limits.DEFAULT.bytes:
            return None
        try:
            message = jsonrpc_message_adapter.validate_python(from_json(body), by_name=False)
        except ValueError:
            return None
        if not isinstance(message, JSONRPCRequest) or message.method != METHOD:
            return None
        metadata = ServerMessageMetadata(request_context=request)
        return cls(request_id=message.id, params=message.params, version=version, message_metadata=metadata)

    async def serve(self, server: MCPServer) -> Response:
        """Run the call through the server's validation, middleware and handler."""
        connection = Connection.from_envelope(self.version, None, None)
        reply: JSONRPCResponse | JSONRPCError
        try:
            result = await serve_one(
                server.session_manager.app, self, METHOD, self.params, connection=connection, lifespan_state={}
            )
            reply = JSONRPCResponse(jsonrpc="2.0", id=self.request_id, result=result)
        except Exception as error:
            reply = JSONRPCError(jsonrpc="2.0", id=self.request_id, error=modern_error_data(error))
        return Response(reply.model_dump_json(by_alias=True, exclude_unset=True), media_type=JSON)

    async def send_raw_request(self, method: str, *arguments: Any, **options: Any) -> NoReturn:
        raise NoBackChannelError(method)

    async def notify(self, *arguments: Any, **options: Any) -> None:
        pass

    async def progress(self, *arguments: Any, **options: Any) -> None:
        pass
