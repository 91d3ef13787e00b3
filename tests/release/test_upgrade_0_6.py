"""A pull request of the real release 0.6 goes on to its merge, with that release's recipe, results and reader."""

import json
import os
import subprocess
import tomllib
from contextlib import closing

import httpx2
import pytest

from patience import PATIENCE_S
from processes import free_port
from release.upgrading import daemon, merge, status
from releases import released_python
from requirements import require
from unattended.issues.feedback.waiting import wait_for, wait_for_update

pytestmark = [pytest.mark.journey, pytest.mark.matrix, pytest.mark.no_tables]
TEST = """\
const cart = require("../cart.js")
require("node:test")("{name}", () => require("node:assert").ok(cart().includes("{name}")))
"""
FILES = {
    "package.json": json.dumps({"name": "shop", "scripts": {"test": "node --test"}}),
    "cart.js": 'module.exports = () => [\n  "bread",\n]\n',
    "test/bread.test.js": TEST.format(name="bread"),
}
AGENT = f"""#!/usr/bin/env python3
import pathlib, sys

fruit = "pears" if "Add pears" in sys.stdin.read() else "apples"
cart = pathlib.Path("cart.js")
cart.write_text(cart.read_text().replace("]", f'  "{{fruit}}",\\n]'))
pathlib.Path(f"test/{{fruit}}.test.js").write_text({TEST!r}.format(name=fruit))
"""


def init(python, data, gitea, *flags):
    variables = {"PATH": os.environ["PATH"], "HOME": data, "POSTROOM_DATA": data, "GITEA_TOKEN": gitea.tokens["bot"]}
    variables["npm_config_offline"] = "true"  # or that release would download a tool for coverage
    command = [python, "-m", "postroom", "init", "--yes", "--no-service", "--no-sandbox", *flags]
    subprocess.run(command, cwd=data / "shop", env=variables, check=True, timeout=PATIENCE_S)


def accept_invitation(data, admin):
    """Return the browser of a reader who has signed in."""
    link = httpx2.URL(admin.request("POST", "/v1/invitations", {"name": "guest", "role": "reader"})["url"])
    browser = httpx2.Client(
        transport=httpx2.HTTPTransport(uds=str(data / "postroom.sock")),
        base_url="http://postroom.localhost",
        headers={"sec-fetch-site": "same-origin"},
        timeout=PATIENCE_S,
    )
    assert browser.post(link.raw_path.decode()).is_redirect
    return browser


def test_a_review_goes_on_with_the_provisional_recipe_which_then_gives_way(gitea, database_url, tmp_path):
    require("npm")
    python = released_python("0.6.0")
    name = gitea.name.replace("/", "-")
    port = str(free_port())  # it is part of the name of a session's cookie
    agent = tmp_path / "agent"
    agent.write_text(AGENT)
    agent.chmod(0o700)
    gitea.commit("main", FILES)
    clone = gitea.clone(tmp_path / "shop")
    init(python, tmp_path, gitea, f"--program={agent}", "--write-recipe")
    settings = (tmp_path / "postroom.toml").read_text()
    [runner] = tomllib.loads(settings)["runner"]
    assert runner["provisional"]
    assert "{report}" in (clone / ".postroom.toml").read_text()
    issue = gitea.open_issue(body="Add apples")
    gitea.label(issue)

    with daemon(tmp_path, database_url, python=python, POSTROOM_PORT=port) as admin:
        wait_for(lambda: "ready for review" in status(gitea, issue))
        [pull] = gitea.pulls()
        assert "2 tests pass" in pull.body
        admin.request("PATCH", f"/v1/queues/{name}", {"paused": True})
        gitea.review(pull.ref, "Add pears")
        admin.request("POST", f"/v1/sources/{name}/poll")
        wait_for(lambda: "feedback" in {todo.kind for todo in admin.list_todos().todos})
        [old_run] = admin.request("GET", "/v1/runs")
        reader = accept_invitation(tmp_path, admin)
    assert list((tmp_path / "results").iterdir())

    with daemon(tmp_path, database_url, POSTROOM_PORT=port) as admin, closing(reader):
        page = reader.get(f"/runs/{old_run['id']}")
        assert page.status_code == 200
        assert "without the fix" in page.text
        assert reader.post(f"/runs/{old_run['id']}/messages", data={"text": "Add plums"}).status_code == 403

        admin.request("PATCH", f"/v1/queues/{name}", {"paused": False})
        wait_for_update(gitea, pull, 1)
        wait_for(lambda: "3 tests pass" in gitea.pulls()[0].body)
        assert "without the fix" in gitea.pulls()[0].body
        merge(gitea, pull)
        admin.request("POST", f"/v1/sources/{name}/poll")
        wait_for(lambda: "Postroom: merged" in status(gitea, issue))
        assert [run["outcome"] for run in admin.request("GET", "/v1/runs")] == ["done"] * 2
        assert admin.request("GET", "/v1/status")["problems"] == []

        gitea.commit("main", {".postroom.toml": 'check = "node --test"\n'})
        todo = admin.create(name, "Add pears again")
        wait_for(lambda: any(run["ended_at"] for run in admin.request("GET", f"/v1/runs?todo_id={todo.id}")))
        [run] = admin.request("GET", f"/v1/runs?todo_id={todo.id}")
        assert run["check_command"] == "node --test"

    assert "pears" in gitea.read("main", "cart.js")
