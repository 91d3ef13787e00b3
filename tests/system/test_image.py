"""The image, by the commands of its guide: with Podman, the real Gitea and Claude Code (`make test-image`)."""

import re
import subprocess
from contextlib import suppress
from pathlib import Path

import httpx2
import psycopg
import pytest

from leftovers import temporary_folder
from patience import PATIENCE_S
from postgres import serve_postgres
from processes import free_port
from standins.model import Model
from system.container import Container, build_image, wait_for
from unattended.runners.real.site import COMPLETE

pytestmark = [pytest.mark.image, pytest.mark.timeout(2700)]

UNMASK = "--security-opt 'unmask=/proc/*'"
SANDBOX_TEST = """
import pathlib, unittest
import cart

class Shop(unittest.TestCase):
    def test_total(self):
        self.assertEqual(cart.total([1, 2]), 3)

    def test_runs_in_the_sandbox(self):
        self.assertEqual(pathlib.Path("/proc/1/comm").read_text().strip(), "bwrap")
        self.assertFalse(pathlib.Path("/data/admin-token").exists())
"""
PROJECT = {
    ".gitignore": "__pycache__\n",
    "cart.py": "def total(prices):\n    return sum(prices)\n",
    "test_cart.py": SANDBOX_TEST,
    "index.html": "<h1>The cart is empty</h1>\n",
}
CHECK = "python3 -m unittest"
PREVIEW = '[runner.preview]\ncommand = "python3 -m http.server --bind 127.0.0.1 8000"\nport = 8000'
EDIT = "sed -i s/empty/full/ index.html"


@pytest.fixture(scope="module")
def image():
    build_image()


@pytest.fixture
def model():
    model = Model()
    with model.server:
        yield model
        model.server.shutdown()


@pytest.fixture
def container(image, model):
    variables = {
        "ANTHROPIC_API_KEY": "stand-in-key",
        "ANTHROPIC_BASE_URL": model.url,
        "HTTP_PROXY": model.url,  # so that no request leaves this machine
        "HTTPS_PROXY": model.url,
        "NO_PROXY": "127.0.0.1,localhost",
    }
    with temporary_folder() as name:
        folder = Path(name)
        folder.chmod(0o755)  # where the tests run as root, rootless Podman is another user
        container = Container(folder, variables)
        yield container
        container.remove()


@pytest.fixture
def shop(gitea):
    gitea.commit("main", PROJECT)
    return gitea


def test_a_label_leads_to_a_pull_request_that_was_checked_in_the_sandbox(container, shop, model):
    container.start()
    container.connect(shop, f"--strict --check '{CHECK}'")
    container.shell(f"echo '{PREVIEW}' >> /data/postroom.toml")
    assert "'tini' != 'bwrap'" in container.shell(f"cd shop; {CHECK}", check=False)
    assert re.search(r"Uid:\t10001\t.*CapBnd:\t0+\n", container.shell("cat /proc/1/status"), re.DOTALL)
    report = container.shell("postroom doctor")
    assert "starts, and cannot reach your files" in report
    assert "the browser starts" in report
    assert "a command over a small test limit was stopped" in report

    tool, arguments = COMPLETE
    model.script = [("Bash", {"command": EDIT}), (tool, arguments | {"screenshots": ["/"]}), "It is full."]
    shop.label(shop.open_issue())
    [pull] = wait_for(shop.pulls)
    assert "full" in shop.read(pull.head, "index.html")
    assert re.search(r"✅.*2 tests pass", pull.body), pull.body

    links = wait_for(lambda: re.findall(r"/attachments/[\w-]+", shop.pulls()[0].body))
    before, after = (httpx2.get(shop.url + link, timeout=PATIENCE_S).content for link in dict.fromkeys(links))
    assert before.startswith(b"\x89PNG")
    assert after.startswith(b"\x89PNG")
    assert before != after


def test_a_replaced_container_is_the_same_machine_and_finishes_the_interrupted_work(container, shop, model):
    container.start()
    container.connect(shop, f"--check '{CHECK}'")
    model.script = [("Bash", {"command": f"{EDIT}; tail -f /dev/null"})]
    issue = shop.open_issue()
    shop.label(issue)
    wait_for(lambda: container.shell("pgrep -x tail || true"))
    [todo] = container.ask("todo list")
    [before] = container.ask("status")["machines"]

    model.script = [("Bash", {"command": "true"})] * 3 + [COMPLETE, "It is full."]
    container.replace({"$(hostname -s)": "renamed"})
    [pull] = wait_for(shop.pulls)
    assert "full" in shop.read(pull.head, "index.html")
    assert container.ask(f"todo show {todo['id']}")["attempt"] == 2
    [after] = container.ask("status")["machines"]
    assert after["name"] == before["name"]
    assert after["daemon"] == before["daemon"]


def test_without_the_sandboxs_option_init_doctor_and_status_name_it(container, shop, model):
    container.start({UNMASK: ""})
    assert UNMASK in container.connect(shop, check=False)
    assert container.ask("runner list") == []

    container.replace()
    container.shell("rm -rf shop")
    container.connect(shop, f"--no-trial --check '{CHECK}'")
    container.replace({UNMASK: ""})
    assert UNMASK in container.shell("postroom doctor", check=False)
    shop.label(shop.open_issue())
    wait_for(lambda: UNMASK in container.shell("postroom status", check=False))
    assert model.requests == []


def test_a_container_joins_a_team_and_stays_one_machine(container, shop):
    port = free_port()
    url = f"postgresql://postgres@127.0.0.1:{port}/postgres"
    with serve_postgres(f"-h 127.0.0.1 -p {port}"), psycopg.connect(url, autocommit=True) as database:
        container.start()
        container.connect(shop, f"--no-trial --check '{CHECK}' --database {url}")
        container.replace()
        [machine] = wait_for(lambda: database.execute("select daemon, name from machines").fetchall())

        # As in the Compose file, a variable names the database, and the sandbox has no option.
        container.replace({"$(hostname -s)": "renamed", UNMASK: f"--env POSTROOM_DATABASE={url}"})
        [status] = container.ask("status")["machines"]
        assert status["is_local"]
        assert (status["daemon"], status["name"]) == machine


def sign_in(container):
    """Return the page behind the link of `postroom open`, or None if nothing listens there."""
    link = container.ask("open")["other_url"]
    with suppress(httpx2.ConnectError):
        return httpx2.get(link, follow_redirects=True, timeout=PATIENCE_S).raise_for_status().text


def test_the_pages_open_on_the_hosts_network_and_through_the_relay(container):
    container.start()
    assert "Overview" in sign_in(container)

    container.replace({"--network host": "--network none"})
    assert sign_in(container) is None
    with subprocess.Popen(["bash", "-c", f"exec {container.commands('Open the pages')}"]) as relay:
        try:
            assert "Overview" in wait_for(lambda: sign_in(container))
        finally:
            relay.terminate()
