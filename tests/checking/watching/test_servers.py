"""Which servers a run of the tests has talked to."""

from contextlib import ExitStack

import psutil
import pytest

from checking.watching.listeners import listening
from checking.watching.runners import PYTHON
from postroom.checking.watching.servers import OtherServers

PYTHON_CLIENTS = {
    "http.client": "import http.client; http.client.HTTPConnection('localhost', PORT).connect()",
    "asyncio": "import asyncio; asyncio.run(asyncio.open_connection('127.0.0.1', PORT))",
    "probe": "import socket; socket.socket().connect_ex(('localhost', PORT))",
    "child": """import subprocess, sys
    subprocess.run([sys.executable, '-c', 'import socket; socket.create_connection(("localhost", PORT))'])""",
}
NODE_CLIENTS = {
    "fetch": "fetch('http://127.0.0.1:PORT').then((response) => response.text())",
    "child": "require('child_process').execFileSync('node', ['-e', `require('net').connect(PORT, '127.0.0.1').end()`])",
}


@pytest.fixture
def clone(tmp_path):
    (tmp_path / "clone/web").mkdir(parents=True)
    return tmp_path / "clone"


@pytest.fixture
def servers(project, clone):
    return OtherServers([clone], own=project.root)


def run_python(project, servers, code, port=0):
    test = f"def call():\n    {code}\nimport unittest\nclass Test(unittest.TestCase):\n    def test(self): call()\n"
    project.write({"test_shop.py": test.replace("PORT", str(port))})
    return project.run(f"{PYTHON} -m unittest", servers=servers)


@pytest.mark.parametrize("client", PYTHON_CLIENTS)
def test_a_connection_of_python_names_the_checkout_of_its_server(project, clone, servers, client):
    with listening(clone / "web") as port, listening(clone):
        assert run_python(project, servers, PYTHON_CLIENTS[client], port).has_passed
    assert servers.contacted == {f"{clone} (port {port})"}


@pytest.mark.parametrize("client", NODE_CLIENTS)
def test_a_connection_of_node_names_the_checkout_of_its_server(project, clone, servers, client):
    with listening(clone) as port:
        test = f"require('node:test')('calls', async () => {{ await {NODE_CLIENTS[client]} }})"
        project.write({"shop.test.js": test.replace("PORT", str(port))})
        assert project.run("node --test", servers=servers).has_passed
    assert servers.contacted == {f"{clone} (port {port})"}


def test_a_worktree_inside_the_clone_is_named_as_itself(project, clone):
    servers = OtherServers([clone, clone / "web"], own=project.root)
    with listening(clone / "web") as port:
        run_python(project, servers, PYTHON_CLIENTS["probe"], port)
    assert servers.contacted == {f"{clone}/web (port {port})"}


def test_a_server_counts_if_it_ends_or_starts_during_the_run(clone, servers, tmp_path):
    with ExitStack() as first, ExitStack() as second:
        ports = [first.enter_context(listening(clone))]
        with servers.watch(tmp_path):
            first.close()
            ports.append(second.enter_context(listening(clone)))
            (tmp_path / "connections").write_text(f"::1 {ports[0]}\n127.0.0.1 {ports[1]}\n")
    assert servers.contacted == {f"{clone} (port {port})" for port in ports}


def test_the_same_port_of_another_host_does_not_count(clone, servers, tmp_path):
    with listening(clone) as port, servers.watch(tmp_path):
        (tmp_path / "connections").write_text(f"shop.example {port}\n")
    assert not servers.contacted


def test_the_servers_of_the_run_itself_and_of_other_projects_do_not_count(project, tmp_path, tmp_path_factory):
    servers = OtherServers([tmp_path], own=project.root)
    for folder in (project.root, tmp_path_factory.mktemp("other")):
        with listening(folder) as port:
            assert run_python(project, servers, PYTHON_CLIENTS["http.client"], port).has_passed
    assert not servers.contacted


@pytest.mark.parametrize(
    ("program", "counts"),
    [
        ("/usr/lib/postgresql/15/bin/postgres", False),
        ("/opt/homebrew/bin/mailpit", False),
        ("{clone}/.pixi/envs/default/bin/redis-server", False),
        ("{clone}/target/debug/shop", True),
        ("/tmp/go-build42/b001/exe/shop", True),
        ("/Library/Frameworks/Python.app/Contents/MacOS/Python", True),
    ],
)
def test_only_a_program_that_may_run_the_projects_code_counts(clone, servers, tmp_path, monkeypatch, program, counts):
    monkeypatch.setattr(psutil.Process, "exe", lambda _: program.format(clone=clone))
    with listening(clone) as port, servers.watch(tmp_path):
        (tmp_path / "connections").write_text(f"127.0.0.1 {port}\n")
    assert bool(servers.contacted) == counts


@pytest.mark.parametrize(
    ("call", "error"),
    [
        ("psutil.pids", PermissionError(1, "Operation not permitted")),
        ("psutil.Process.cwd", SystemError()),
        ("psutil.Process.net_connections", psutil.AccessDenied()),
    ],
)
def test_a_refused_look_at_processes_does_not_end_the_run(project, clone, servers, tmp_path, monkeypatch, call, error):
    def refuse(*_):
        raise error

    with listening(clone) as port, monkeypatch.context() as patches:
        patches.setattr(call, refuse)
        with servers.watch(tmp_path):
            (tmp_path / "connections").write_text(f"127.0.0.1 {port}\n")
    assert not servers.contacted


def test_a_refused_connection_is_not_blamed_on_the_hooks(project, clone, servers):
    with listening(clone) as port:
        pass
    result = run_python(project, servers, PYTHON_CLIENTS["http.client"], port)
    assert "ConnectionRefusedError" in result.command.tail
    assert "postroom_watch/connections" not in result.command.tail
