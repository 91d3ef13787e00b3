"""A process that serves a remote MCP server on stdio. The first line of its input has the URL and the headers."""

import json
import os
import sys
from contextlib import AsyncExitStack

import anyio
import httpx2
from mcp.client.sse import sse_client
from mcp.client.streamable_http import streamable_http_client
from mcp.shared.inbound import MCP_PROTOCOL_VERSION_HEADER
from mcp.shared.message import ClientMessageMetadata, SessionMessage
from mcp_types import METHOD_NOT_FOUND, JSONRPCRequest, JSONRPCResponse, jsonrpc_message_adapter

from postroom.programs.delivery import CALL_TIMEOUT_S, START_TIMEOUT_S

IDLE_TIMEOUT_S = 24 * 3600
"""With SSE, one stream lasts for the whole turn."""


async def relay(url: str, headers: dict[str, str], is_sse: bool) -> None:
    negotiated: dict[str, str] = {}

    async def print_answers() -> None:
        async for item in answers:
            if isinstance(item, Exception):
                raise item
            if isinstance(item.message, JSONRPCResponse) and "protocolVersion" in item.message.result:
                negotiated[MCP_PROTOCOL_VERSION_HEADER] = item.message.result["protocolVersion"]
            print(item.message.model_dump_json(by_alias=True, exclude_unset=True), flush=True)
        raise ConnectionError("the server has closed the connection")

    async with AsyncExitStack() as stack:
        if is_sse:
            transport = sse_client(url, headers, timeout=START_TIMEOUT_S, sse_read_timeout=IDLE_TIMEOUT_S)
        else:
            timeout = httpx2.Timeout(START_TIMEOUT_S, read=CALL_TIMEOUT_S)
            client = httpx2.AsyncClient(headers=headers, timeout=timeout, event_hooks={"response": [_require_login]})
            transport = streamable_http_client(url, http_client=await stack.enter_async_context(client))
        answers, requests = await stack.enter_async_context(transport)
        tasks = await stack.enter_async_context(anyio.create_task_group())
        tasks.start_soon(print_answers)
        while line := await anyio.to_thread.run_sync(sys.stdin.readline, abandon_on_cancel=True):
            message = jsonrpc_message_adapter.validate_json(line)
            if isinstance(message, JSONRPCRequest) and message.method == "server/discover":
                _decline(message)
            else:
                await requests.send(SessionMessage(message, ClientMessageMetadata(headers=dict(negotiated))))
        tasks.cancel_scope.cancel()


def _decline(request: JSONRPCRequest) -> None:
    """Make the program fall back to `initialize`. Later protocol versions differ between stdio and HTTP."""
    error = {"code": METHOD_NOT_FOUND, "message": "Method not found"}
    print(json.dumps({"jsonrpc": "2.0", "id": request.id, "error": error}), flush=True)


async def _require_login(response: httpx2.Response) -> None:
    if response.status_code == httpx2.codes.UNAUTHORIZED:
        raise PermissionError("HTTP 401. It needs a valid token in a header; a program's OAuth login is not used.")


def main() -> None:
    settings = json.loads(sys.stdin.readline())
    try:
        anyio.run(relay, settings["url"], settings["headers"], settings["is_sse"])
    except Exception as error:
        cause = error
        while isinstance(cause, ExceptionGroup):
            cause = cause.exceptions[0]
        print(f"{type(cause).__name__}: {cause}", file=sys.stderr, flush=True)
        os._exit(1)  # a thread still waits for input


if __name__ == "__main__":
    main()
