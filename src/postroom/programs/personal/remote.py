"""A process that serves a remote MCP server on stdio. The first line of its input has the server's settings."""

import json
import os
import subprocess
import sys
from collections.abc import AsyncGenerator
from contextlib import AsyncExitStack, suppress

import anyio
import httpx2
from mcp.client.sse import sse_client
from mcp.client.streamable_http import MCP_SESSION_ID, streamable_http_client
from mcp.shared.inbound import MCP_PROTOCOL_VERSION_HEADER
from mcp.shared.message import ClientMessageMetadata, SessionMessage
from mcp_types import METHOD_NOT_FOUND, JSONRPCRequest, JSONRPCResponse, jsonrpc_message_adapter

from postroom.programs.delivery import CALL_TIMEOUT_S, START_TIMEOUT_S

IDLE_TIMEOUT_S = 24 * 3600
"""With SSE, one stream lasts for the whole turn."""
HELPER_TIMEOUT_S = 10
_INITIALIZED = {"jsonrpc": "2.0", "method": "notifications/initialized"}


class Reconnection(httpx2.Auth):
    """Repeats a request that the server has refused because the helper's headers or the session have expired."""

    def __init__(self, name: str, url: str, helper: str) -> None:
        self._helper = helper
        self._variables = os.environ | {"CLAUDE_CODE_MCP_SERVER_NAME": name, "CLAUDE_CODE_MCP_SERVER_URL": url}
        self._headers = self._run_helper()
        self._handshake: httpx2.Request | None = None
        self._session = ""
        """Replaces the first session, which is the only one that the MCP library knows."""

    async def async_auth_flow(self, request: httpx2.Request) -> AsyncGenerator[httpx2.Request, httpx2.Response]:
        has_session = MCP_SESSION_ID in request.headers
        if not has_session:
            self._handshake = request
        response = yield self._update(request)
        if response.status_code == httpx2.codes.UNAUTHORIZED and self._helper:
            self._headers = await anyio.to_thread.run_sync(self._run_helper)
            response = yield self._update(request)
        if response.status_code == httpx2.codes.NOT_FOUND and has_session and request.method == "POST":
            assert self._handshake
            response = yield self._update(self._handshake)
            if MCP_SESSION_ID not in response.headers:
                raise ConnectionError(f"its session has ended, and it refused a new one (HTTP {response.status_code})")
            self._session = response.headers[MCP_SESSION_ID]
            headers = {name: value for name, value in request.headers.items() if name != "content-length"}
            notice = httpx2.Request(
                "POST", request.url, headers=headers, json=_INITIALIZED, extensions=request.extensions
            )
            yield self._update(notice)
            response = yield self._update(request)
        if response.status_code == httpx2.codes.UNAUTHORIZED:
            raise PermissionError("HTTP 401. It needs a valid token in a header; a program's OAuth login is not used.")

    def _update(self, request: httpx2.Request) -> httpx2.Request:
        request.headers.update(self._headers)
        if self._session and MCP_SESSION_ID in request.headers:
            request.headers[MCP_SESSION_ID] = self._session
        return request

    def _run_helper(self) -> dict[str, str]:
        """Return the headers that the helper prints. No error quotes its output, whose secrets the bridge lacks."""
        if not self._helper:
            return {}
        process = subprocess.run(
            self._helper,
            shell=True,
            env=self._variables,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            timeout=HELPER_TIMEOUT_S,
        )
        if process.returncode:
            raise OSError(f"its headersHelper exited with code {process.returncode}")
        with suppress(ValueError, AttributeError):
            headers = {name: value.strip() for name, value in json.loads(process.stdout).items()}
            if all(value.isascii() and value.isprintable() for value in headers.values()):
                return headers
        raise ValueError("its headersHelper did not print a JSON object of valid headers")


async def relay(*, name: str, url: str, headers: dict[str, str], headers_helper: str, is_sse: bool) -> None:
    auth = Reconnection(name, url, headers_helper)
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
            transport = sse_client(url, headers, timeout=START_TIMEOUT_S, sse_read_timeout=IDLE_TIMEOUT_S, auth=auth)
        else:
            timeout = httpx2.Timeout(START_TIMEOUT_S, read=CALL_TIMEOUT_S)
            client = httpx2.AsyncClient(headers=headers, timeout=timeout, auth=auth)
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


def main() -> None:
    settings = json.loads(sys.stdin.readline())
    try:
        anyio.run(lambda: relay(**settings))
    except Exception as error:
        cause = error
        while isinstance(cause, ExceptionGroup):
            cause = cause.exceptions[0]
        print(f"{type(cause).__name__}: {cause}", file=sys.stderr, flush=True)
        os._exit(1)  # a thread still waits for input


if __name__ == "__main__":
    main()
