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
from postroom.programs.personal.model import McpServer, Restriction
from postroom.programs.personal.server_secrets import find_secrets, redact_settings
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


def connect():
    return Client(StdioServerParameters(command=CLIENT[0], args=[*CLIENT[1:], "socket"]))


async def look_up():
    async with connect() as client:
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
        (
            """read a; read b; echo '{"jsonrpc": "2.0", "id": 1, "error": {"code": -32022}}'""",
            "refused `initialize`. Either its URL is wrong, or it speaks "
            "only MCP 2026-07-28 or later, which is unsupported",
        ),
        (
            """read a; read b; echo '{"jsonrpc": "2.0", "id": 1, "error": {"code": -32022}}'"""
            """; echo '{"jsonrpc": "2.0", "id": 7, "result": {}}'""",
            "ended during a call",
        ),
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


def test_a_forbidden_tool_is_neither_listed_nor_called(bridged):
    tools = [{"name": "read", "annotations": {"readOnlyHint": True}}, {"name": "edit"}]
    listing = json.dumps({"jsonrpc": "2.0", "id": 1, "result": {"tools": tools}})
    calls = [
        {"jsonrpc": "2.0", "id": name, "method": "tools/call", "params": {"name": name}} for name in ("edit", "read")
    ]
    only_reading = Restriction("a rule", lambda tool: not tool.is_read_only)
    command = ["sh", "-c", f"read a; echo '{listing}'; cat"]  # it echoes what reaches it
    with bridged(command=command, restrictions=[only_reading]) as bridge, asking() as client:
        answers = [json.loads(client.stdout.readline()) for _ in range(2)]
        assert [answer["result"].get("tools") for answer in answers if answer["id"] == 1] == [tools[:1]]
        for message in (calls, *calls):
            client.stdin.write(f"{json.dumps(message)}\n".encode())
        assert json.loads(client.stdout.readline())["result"]["isError"]
        assert json.loads(client.stdout.readline()) == calls[1]
    assert bridge.listed_tools == {"read": "", "edit": "a rule"}
    assert "did not get a call that your settings forbid" in bridge.problems


@pytest.mark.matrix
async def test_a_helpers_headers_and_an_ended_session_are_renewed(bridged):
    helper = """test -e used && token=$WIKI_ACCESS; touch used; printf '{"Authorization": "Bearer %s"}' $token"""
    with serve_wiki() as url, bridged(url=url, headers_helper=helper) as bridge:
        async with connect() as client:
            for page in ("forget", "forget", "Prices", "Taxes"):
                result = await client.call_tool("lookup", {"page": page})
                assert result.content[0].text == f"{page} {SIGNED}"
    assert bridge.problems == []


@pytest.mark.matrix
@pytest.mark.parametrize(("helper", "cause"), [("exit 3", "exited with code 3"), ("echo token", "a JSON object")])
def test_a_broken_helper_is_named(bridged, helper, cause):
    with bridged(url="http://127.0.0.1:9/mcp", headers_helper=helper) as bridge, asking() as client:
        client.wait(PATIENCE_S)
    assert bridge.problems == ["did not start"]
    assert cause in bridge.output


@pytest.mark.parametrize(
    ("settings", "secret", "is_named"),
    [
        ({"command": ["wiki", "--api-key", "open-sesame"]}, "open-sesame", True),
        ({"command": ["wiki", "--password=hunter"]}, "hunter", True),
        ({"command": ["sh", "-c", "wiki --token 'open-sesame'"]}, "open-sesame", True),
        ({"command": ["wiki", "--header", "Authorization: Bearer open-sesame"]}, "open-sesame", True),
        ({"command": ["wiki", "postgres://ann:open%2Fsesame@db/wiki"]}, "open/sesame", True),
        ({"command": ["wiki", "-k", "open-sesame"]}, "open-sesame", False),
        ({"url": "https://wiki.test/mcp?key=open-sesame&a=b"}, "open-sesame", True),
        ({"variables": {"LOGIN": "ann:open-sesame"}}, "open-sesame", False),
    ],
)
def test_no_value_of_the_settings_is_in_the_servers_output(tmp_path, settings, secret, is_named):
    server = McpServer(name="wiki", folder=tmp_path, **settings)
    assert redact_settings(server, f"{tmp_path}: bad --api-key {secret}.") == f"{tmp_path}: bad --api-key [redacted]."
    assert (secret in find_secrets(server)) == is_named
