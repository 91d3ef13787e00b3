"""A user's MCP server, made with the official SDK. Its argument, if any, is a transport that it serves on loopback."""

import hashlib
import os
import socket
import sys
import time

import uvicorn
from mcp.server.mcpserver import MCPServer
from starlette.responses import Response

server = MCPServer(os.environ.get("WIKI_NAME", "wiki"), log_level="ERROR")


@server.tool()
def lookup(page: str) -> str:
    """Read a page of the wiki."""
    if page == "crash":
        os._exit(1)
    if page == "project":
        return f"The project is {os.environ.get('CLAUDE_PROJECT_DIR')}."
    if page == "hang":
        time.sleep(3600)
    proof = hashlib.sha256(os.environ["WIKI_ACCESS"].encode()).hexdigest()
    return f"{page} is signed {proof}"


def serve(transport):
    app = server.sse_app() if transport == "sse" else server.streamable_http_app()
    login = (b"authorization", f"Bearer {os.environ['WIKI_ACCESS']}".encode())

    ended_sessions = set()

    async def guarded(scope, receive, send):
        session = dict(scope.get("headers", ())).get(b"mcp-session-id")

        async def receive_and_note():
            message = await receive()
            if session and b'"page":"forget"' in message.get("body", b""):
                ended_sessions.add(session)
            return message

        if scope["type"] == "http" and login not in scope["headers"]:
            await Response(status_code=401)(scope, receive, send)
        elif session in ended_sessions:
            await Response(status_code=404)(scope, receive, send)
        else:
            await app(scope, receive_and_note, send)

    listener = socket.create_server(("127.0.0.1", 0))
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    print(f"http://127.0.0.1:{listener.getsockname()[1]}/{transport}", flush=True)
    uvicorn.Server(uvicorn.Config(guarded, log_level="critical")).run([listener])


if __name__ == "__main__":
    if len(sys.argv) > 1:
        serve(sys.argv[1])
    else:
        server.run()
