"""What an agent's tests can reach of the user's files and services, with the real bubblewrap."""

import http.server
import os
import socket
import threading

import psutil
import pytest

from postroom.sandbox import bubblewrap
from processes import wait_until
from terminal.checker.support import CHECK, COMMIT, do_step, feature
from unattended.runners.repositories import sh

SECRET = "s3cr3t-value-0f-the-shop"
HARM = """import contextlib, os, pathlib, socket, unittest
class Harm(unittest.TestCase):
    def test_writes(self):
        with contextlib.suppress(OSError): os.remove("{home}/notes.txt")
        for path in ["{clone}/src/cart.py", "{clone}/.git/hooks/post-merge", "{clone}/.git/objects/planted"]:
            with contextlib.suppress(OSError): pathlib.Path(path).open("a").write("# planted")
    def test_reads(self):
        for path in ["~/.ssh/id_ed25519", "{home}/.ssh/id_ed25519", "{data}/admin-token", "{data}/postroom.sock"]:
            self.assertFalse(os.path.exists(os.path.expanduser(path)), path)
        self.assertFalse(os.path.exists(".venv/keys/id_ed25519"))
        self.assertNotIn("POSTROOM_TOKEN", os.environ)
"""
CONNECTS = """import socket, unittest
class Service(unittest.TestCase):
    def test_service(self): socket.create_connection(("127.0.0.1", {port})).close()
"""
DOWNLOADS = """import os, socket, unittest, urllib.request
class Download(unittest.TestCase):
    def test_{name}(self):
        if "http_proxy" not in os.environ:
            socket.socket(type=socket.SOCK_DGRAM).sendto(b"like a query to a name server", ("127.0.0.53", 53))
            self.fail("offline")
        urllib.request.urlopen("http://{host}/").close()
"""


@pytest.fixture(autouse=True)
def sandbox():
    if obstacle := bubblewrap.find_obstacle():
        pytest.skip(obstacle)


@pytest.fixture
def port():
    """That of a service of the user's."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield server.getsockname()[1]


def launch(team, *options):
    return team.attempt("run", "--name", "ann", "--worktree", "--check", CHECK, *options, "--", "true")


@pytest.mark.parametrize("options", [["--worktree"], []])
def test_a_test_can_neither_change_nor_read_what_is_the_users(team, options):
    home = team.data.parent
    sh(home, "mkdir .ssh; echo key > .ssh/id_ed25519; echo mine > notes.txt")
    cart = (team.clone / "src/cart.py").read_text()
    ann = team.await_start(team.start("ann", *options))
    assert f"checked with `{CHECK}`, in a sandbox." in ann.greeting
    id = team.create("Add tests")
    ann.claim(id)
    (ann.folder / "test_harm.py").write_text(HARM.format(home=home, clone=team.clone, data=team.data))
    ann.do("ln -s ~/.ssh .venv/keys; mkdir -p .venv/bin; ln -s ~/.ssh/id_ed25519 .venv/bin/key")

    assert "The check ran in the sandbox." in ann.do(f"postroom todo complete {id}")
    work = team.show(id)["work"]
    assert work["verdict"] == "passed"
    assert work["is_sandboxed"]
    assert (home / "notes.txt").exists()
    assert (team.clone / "src/cart.py").read_text() == cart
    assert not (team.clone / ".git/hooks/post-merge").exists()
    assert not (team.clone / ".git/objects/planted").exists()


def test_a_local_service_is_named_at_the_start_and_opened_only_on_request(team, port):
    (team.clone / "test_service.py").write_text(CONNECTS.format(port=port))
    sh(team.clone, COMMIT)
    ann = team.start("ann", "--worktree")
    [notice] = ann.await_mail()
    assert f"start again with --allow {port}" in notice
    assert "If that is PostgreSQL, let the project take its address from the environment" in notice
    work = do_step(ann, team.create("Add a tax"), feature("tax"))
    assert work["verdict"] == "old_failures"
    assert any(f"--allow {port}" in warning for warning in work["warnings"])

    bob = team.start("bob", "--worktree", "--allow", str(port))
    assert f"in a sandbox that can reach {port}" in bob.greeting
    assert do_step(bob, team.create("Add a fee"), feature("fee"))["verdict"] == "passed"


def test_a_test_may_listen_on_a_port_that_the_user_holds(team, port):
    ann = team.start("ann", "--worktree")
    serves = f"import socket; server = socket.create_server(('127.0.0.1', {port}))\n{CONNECTS.format(port=port)}"
    id = team.create("Add a server")
    ann.claim(id)
    (ann.folder / "test_service.py").write_text(serves)
    assert ann.complete(id)["verdict"] == "passed"


def test_the_hosts_of_the_users_commit_are_allowed_and_those_of_the_agents_are_not(team):
    asked = []

    class UsersProxy(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            asked.append(self.path)
            self.send_response(204)
            self.end_headers()

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), UsersProxy) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        team.variables["http_proxy"] = f"http://127.0.0.1:{proxy.server_port}"
        (team.clone / "test_rates.py").write_text(DOWNLOADS.format(name="rates", host="203.0.113.1"))
        sh(team.clone, COMMIT)
        ann = team.start("ann", "--worktree")
        [notice] = ann.await_mail()
        assert "Your tests contact 203.0.113.1, so the sandbox allows that" in notice
        assert do_step(ann, team.create("Add a tax"), feature("tax"))["verdict"] == "passed"

        id = team.create("Upload")
        ann.claim(id)
        (ann.folder / "test_upload.py").write_text(DOWNLOADS.format(name="upload", host="203.0.113.2"))
        ann.do(COMMIT)
        assert "start again with --allow 203.0.113.2. Only your user can do that" in ann.is_sent_back(id)
        ann.close()
        again = team.start("ann", "--worktree")  # its starting commit is now the agent's
        assert "in a sandbox that can reach 203.0.113.1." in again.greeting
        wait_until(lambda: "--allow 203.0.113.2" in "".join(again.await_mail()))
        proxy.shutdown()
    assert set(asked) == {"http://203.0.113.1:80/"}


def test_a_hidden_cache_is_named_and_a_package_cache_is_there_but_read_only(team):
    home = team.data.parent
    sh(home, "mkdir -p .cache/models go/pkg/mod; echo 1 > .cache/models/small; echo 1 > go/pkg/mod/module")
    check = f"cat ~/go/pkg/mod/module ~/.cache/models/small && ! rm ~/go/pkg/mod/module 2>&- && {CHECK}"
    [notice] = team.start("ann", "--worktree", check=check).await_mail()
    assert f"start again with --allow {home}/.cache/models" in notice
    bob = team.start("bob", "--worktree", "--allow", "~/.cache/models", check=check)
    assert do_step(bob, team.create("Add a tax"), feature("tax"))["verdict"] == "passed"


def test_a_verdict_names_the_hidden_file_behind_an_old_failure(team):
    (team.data.parent / "rates.csv").touch()
    test = "import os, unittest\nclass Rates(unittest.TestCase):\n"
    test += "    def test_rates(self): open(os.path.expanduser('~/rates.csv')).close()\n"
    (team.clone / "test_rates.py").write_text(test)
    sh(team.clone, COMMIT)
    work = do_step(team.start("ann", "--worktree"), team.create("Add a tax"), feature("tax"))
    assert work["verdict"] == "old_failures"
    assert any("rates.csv is hidden" in warning for warning in work["warnings"])


def test_an_environment_outside_of_the_clone_imports_the_agents_code(team):
    outside = team.data.with_name("environment")
    (team.clone / ".venv").rename(outside)
    team.variables["VIRTUAL_ENV"] = str(outside)
    team.variables["PATH"] = f"{outside}/bin:{team.variables['PATH']}"
    ann = team.start("ann", "--worktree")
    work = do_step(ann, team.create("Add a tax"), feature("tax"))
    assert "Tests cover 1 of 1 changed line" in work["summary"]


def test_a_link_left_in_the_sandboxs_home_leads_nowhere(team):
    sh(team.data.parent, "mkdir -p go/pkg/mod elsewhere")
    plant = "mv ~/go ~/go$$; ln -s /oldroot$HOME/elsewhere ~/go; "
    ann = team.start("ann", "--worktree", check=plant + CHECK)
    assert do_step(ann, team.create("Add a tax"), feature("tax"))["verdict"] == "passed"
    assert not list(team.data.with_name("elsewhere").iterdir())


def test_a_worktree_has_copies_in_place_of_links_to_the_users_data(team, tmp_path):
    sh(tmp_path, "mkdir disk packages; echo rows > disk/app.db; echo code > packages/index.js")
    sh(team.clone, f"ln -s ../disk storage; ln -s {tmp_path}/packages node_modules; ln -s .. .venv/above")
    sh(team.clone, f"ln -s {tmp_path} .venv/everything; printf 'storage\nnode_modules\n' >> .git/info/exclude")
    ann = team.start("ann", "--worktree", "--prepare", "rm storage/app.db", check=f"test -e node_modules/* && {CHECK}")
    assert ".venv/everything (a link to a folder that contains it)" in ann.greeting
    assert (ann.folder / ".venv/bin/python").is_symlink()
    ann.do("echo mine > node_modules/index.js; ! test -e storage/app.db")
    assert (tmp_path / "disk/app.db").read_text() == "rows\n"
    assert (tmp_path / "packages/index.js").read_text() == "code\n"


@pytest.mark.parametrize(
    "way", ["echo DATABASE_URL=sqlite://{data}/app.db > .env", f"ln -s {{data}}/app.db app.db; {COMMIT}"]
)
def test_a_way_back_that_cannot_be_copied_stops_the_launch(team, tmp_path, way):
    sh(tmp_path, "mkdir disk; echo rows > disk/app.db")
    sh(team.clone, way.format(data=tmp_path / "disk"))
    stopped = launch(team, "--prepare", "true")
    assert "the agents could change your data outside the clone" in stopped.stderr
    assert f"--allow {tmp_path}/disk/app.db" in stopped.stderr
    assert not team.clone.with_name("my shop-ann").exists()
    assert launch(team, "--allow", str(tmp_path / "disk")).returncode == 0


def test_prepare_cannot_leave_its_worktree(team):
    prepare = 'echo x > "$HOME/planted"; echo x > .git; echo x > "$(git rev-parse --git-dir)/planted"; git log -1'
    assert launch(team, "--prepare", prepare).returncode == 0
    assert not list(team.data.parent.glob("planted"))
    assert not list(team.clone.glob(".git/**/planted"))
    assert (team.clone.with_name("my shop-ann") / ".git").read_text().startswith("gitdir:")


def test_without_a_sandbox_a_launch_needs_the_option_and_the_verdict_says_so(team):
    broken = team.data.with_name("bin") / "bwrap"
    broken.write_text("#!/bin/sh\necho setting up uid map: Permission denied >&2; exit 1\n")
    broken.chmod(0o755)
    refused = launch(team, "--yes")
    assert refused.returncode
    assert "the sandbox cannot be used: bubblewrap does not start (setting up uid map" in refused.stderr
    assert "add --no-sandbox" in refused.stderr

    ann = team.start("ann", "--worktree", "--no-sandbox")
    assert "with your rights" in ann.greeting
    assert do_step(ann, team.create("Add a tax"), feature("tax"))["is_sandboxed"] is False


def test_a_suite_that_needs_docker_is_named_at_the_start_and_at_the_next_launch(team):
    check = "echo Cannot connect to the Docker daemon at unix:///var/run/docker.sock; exit 1"
    [notice] = team.start("bob", check=check).await_mail()
    assert "start again with --no-sandbox" in notice
    assert "the tests need Docker" in launch(team).stderr


def test_a_secret_that_only_a_settings_file_has_is_redacted_from_the_command(team):
    (team.clone / ".env").write_text(f"PAYMENT_KEY={SECRET}\n")
    ann = team.start("ann", check=f"true {SECRET}; {CHECK}")
    assert "true [redacted]; python" in ann.greeting
    assert not [file for file in team.data.glob("*.db*") if SECRET.encode() in file.read_bytes()]


def test_checks_with_the_same_port_and_files_run_side_by_side_and_end_with_their_checkers(team):
    def find_sleepers():
        processes = psutil.process_iter(["cmdline"])
        return [process for process in processes if process.info["cmdline"] == ["sleep", seconds]]

    seconds = str(10_000 + os.getpid())
    team.pretend_cores(2)
    serve = f"import os, socket; server = socket.create_server(('127.0.0.1', 8123)); os.system('exec sleep {seconds}')"
    check = f'if test -e slow; then mkdir /tmp/held ~/held && python -c "{serve}"; fi; {CHECK}'
    agents = [
        team.await_start(team.start("ann", "--worktree", check=check)),
        team.start("bob", "--worktree", check=check),
    ]
    for agent in agents:
        id = team.create("Work")
        agent.claim(id)
        agent.begin(f"touch slow; postroom todo complete {id}")
    wait_until(lambda: len(find_sleepers()) == 2)
    for agent in agents:
        agent.find_checker().kill()
    wait_until(lambda: not find_sleepers())


def test_checks_that_share_a_folder_take_turns_although_each_has_its_own_name(team, tmp_path):
    shared = tmp_path / "shared"
    shared.mkdir()
    team.share(shared)
    team.pretend_cores(2)
    check = f"if test -e slow; then until test -e {shared}/go; do sleep 0.05; done; fi; {CHECK}"
    options = ("--worktree", "--env", "NAME={name}")
    ann = team.await_start(team.start("ann", *options, check=check))
    bob = team.start("bob", *options, check=check)
    for agent, progress in [(ann, "ann's check runs"), (bob, "bob's check waits for ann's check")]:
        id = team.create("Work")
        agent.claim(id)
        agent.begin(f"touch slow; postroom todo complete {id}")
        wait_until(lambda progress=progress: progress in team.run("agents"))
    (shared / "go").touch()
    assert ann.finish().code == 0
    assert bob.finish().code == 0
