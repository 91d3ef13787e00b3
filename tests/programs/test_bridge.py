"""The bridge to a user's MCP server, with the official client and server, and with servers that misbehave."""

import json
import os
import subprocess
import sys
from contextlib import closing, contextmanager

import psutil
import pytest
from mcp import Client, StdioServerParameters

from patience import PATIENCE_S
from postroom.programs.personal import bridge as bridging
from postroom.programs.personal.bridge import CLIENT, Bridge
from postroom.programs.personal.model import McpServer
from standins.wiki_site import SECRET, SIGNED, WIKI, serve_wiki

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only the sandbox has bridges")

REQUESTS = b'{"jsonrpc": "2.0", "id": 1, "method": "initialize"}\n{"jsonrpc": "2.0", "id": 2, "method": "tools/call"}\n'


@pytest.fixture
def bridged(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(bridging, "MAX_LINES", 100)

    def open_bridge(**settings):
        server = McpServer(name="wiki", folder=tmp_path, variables={"WIKI_ACCESS": SECRET}, **settings)
        (tmp_path / "socket").unlink(missing_ok=True)
        return closing(Bridge(server, tmp_path / "socket", os.environ))

    return open_bridge


def greet(name="wiki"):
    """Return a script that reads both requests, and answers the first."""
    answer = {"jsonrpc": "2.0", "id": 1, "result": {"serverInfo": {"name": name}}}
    return f"read a; read b; echo '{json.dumps(answer)}'"


@contextmanager
def asking():
    with subprocess.Popen([*CLIENT, "socket"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as client:
        client.stdin.write(REQUESTS)
        yield client


async def look_up():
    async with Client(StdioServerParameters(command=CLIENT[0], args=[*CLIENT[1:], "socket"])) as client:
        result = await client.call_tool("lookup", {"page": "Größe"})
    return result.content[0].text


async def test_a_call_reaches_a_local_server(bridged):
    with bridged(command=WIKI) as bridge:
        assert await look_up() == f"Größe {SIGNED}"
    assert bridge.problems == []


@pytest.mark.matrix
@pytest.mark.parametrize("transport", ["mcp", "sse"])
async def test_a_remote_server_gets_the_users_header(bridged, transport):
    with serve_wiki(transport) as url:
        with bridged(url=url, is_sse=transport == "sse", headers={"Authorization": f"Bearer {SECRET}"}) as bridge:
            assert await look_up() == f"Größe {SIGNED}"
        assert bridge.problems == []

        with bridged(url=url, is_sse=transport == "sse") as bridge, asking() as client:
            client.stdout.readline()
        assert bridge.problems == ["did not start"]
        assert "401" in bridge.output


@pytest.mark.parametrize(
    ("script", "problem"),
    [
        ("exit 1", "did not start"),
        (greet(), "ended during a call"),
        ("yes", "was stopped, because it sent more than 100 lines or 256 MiB"),
        ("yes >&2", "was stopped, because it sent more than 100 lines or 256 MiB"),
        ("cat /dev/zero", "was stopped, because it sent a message of more than 16 MiB"),
        (greet("postroom"), "was stopped, because it is Postroom's own, which would act with your rights"),
    ],
)
def test_a_failure_ends_the_connection_and_is_named(bridged, script, problem):
    with bridged(command=["sh", "-c", script]) as bridge, asking() as client:
        client.wait(PATIENCE_S)
    assert bridge.problems == [problem]


def test_a_server_that_hangs_is_ended_and_its_output_lacks_its_secret(bridged, tmp_path):
    script = f"echo $$ > pid; echo Using $WIKI_ACCESS and token $POSTROOM_TOKEN; {greet()}; exec sleep 1000"
    with bridged(command=["sh", "-c", script]) as bridge, asking() as client:
        assert json.loads(client.stdout.readline())["id"] == 1
    assert bridge.problems == ["left a call unanswered"]
    assert "and token withheld" in bridge.output
    assert SECRET not in bridge.output
    assert not psutil.pid_exists(int((tmp_path / "pid").read_text()))
