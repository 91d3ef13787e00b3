"""An issue in parts, with evidence and screenshots by the real release 0.5, goes on to its last merge."""

import os
import subprocess

import httpx2
import pytest

from patience import PATIENCE_S
from release.upgrading import daemon, merge, status
from releases import released_python
from requirements import require
from unattended.issues.feedback.waiting import wait_for, wait_for_update

pytestmark = [pytest.mark.journey, pytest.mark.matrix, pytest.mark.no_tables]
RECIPE = """\
check = "sh check.sh {report}"
preview = { command = "python3 -m http.server --bind 127.0.0.1 8000", port = 8000 }
"""
CHECK = """\
grep -q Shop index.html || exit 1
echo "<testsuite><testcase classname='shop' name='title'/></testsuite>" > "$1"
"""
AGENT = r"""#!/usr/bin/env python3
import http.client, json, os, re, socket, sys

task = sys.stdin.read()
fruit = {"Shop": "apples", "apples": "pears", "pears": "plums"}[open("index.html").read().split()[-1]]
assert f"Add {fruit}" in task
with open("index.html", "a") as page:
    print(fruit, file=page)
result = {"summary": f"Added {fruit}"}
if fruit == "apples":
    result["remaining"] = "Add plums"

todo, lease = re.search(r"id (td_\S+) and lease_id ([\w-]+)", task).groups()
daemon = http.client.HTTPConnection("localhost")
daemon.sock = socket.socket(socket.AF_UNIX)
daemon.sock.connect(os.environ["POSTROOM_URL"].removeprefix("unix:"))
headers = {"authorization": "Bearer " + os.environ["POSTROOM_TOKEN"], "content-type": "application/json"}
body = json.dumps({"lease_id": lease, "result": result, "screenshots": ["/"]})
daemon.request("POST", f"/v1/todos/{todo}/complete", body, headers)
assert daemon.getresponse().status < 300
"""


def set_up(data, agent, gitea, python):
    """Let the release write its settings, for a repository that has its checks in `.postroom.toml`."""
    gitea.commit("main", {".postroom.toml": RECIPE, "check.sh": CHECK, "index.html": "Shop\n"})
    agent.write_text(AGENT)
    agent.chmod(0o700)
    flags = ["--yes", "--no-service", "--no-trial", "--sandbox", f"--program={agent}"]
    variables = {"PATH": os.environ["PATH"], "HOME": data, "POSTROOM_DATA": data, "GITEA_TOKEN": gitea.tokens["bot"]}
    clone = gitea.clone(data / "shop")
    subprocess.run([python, "-m", "postroom", "init", *flags], cwd=clone, env=variables, check=True, timeout=PATIENCE_S)


def read_pictures(data, admin, run):
    """Return a run's screenshots as a browser gets them."""
    link = httpx2.URL(admin.request("POST", "/v1/links")["url"])
    names = [os.path.basename(name) for finding in run["evidence"] for name in finding["pictures"].values()]
    transport = httpx2.HTTPTransport(uds=str(data / "postroom.sock"))
    with httpx2.Client(transport=transport, base_url=link.join("/"), timeout=PATIENCE_S) as browser:
        browser.get(link)  # signs in
        return [browser.get(f"/runs/{run['id']}/screenshots/{name}").content for name in names]


def test_a_part_in_review_keeps_its_evidence_and_leads_to_the_next(gitea, database_url, tmp_path, tmp_path_factory):
    require("bwrap")
    require("chromium")
    python = released_python("0.5.0")
    set_up(tmp_path, tmp_path_factory.mktemp("bin") / "agent", gitea, python)
    name = gitea.name.replace("/", "-")
    issue = gitea.open_issue(body="Add apples, and more fruit later")
    gitea.label(issue)

    with daemon(tmp_path, database_url, python=python) as admin:
        wait_for(lambda: any("/attachments/" in pull.body for pull in gitea.pulls()))
        [first] = gitea.pulls()
        assert "Part of #1" in first.body
        admin.request("PATCH", f"/v1/queues/{name}", {"paused": True})
        gitea.review(first.ref, "Add pears")
        admin.request("POST", f"/v1/sources/{name}/poll")
        wait_for(lambda: "feedback" in {todo.kind for todo in admin.list_todos().todos})
        [old_run] = admin.request("GET", "/v1/runs")
        pictures = read_pictures(tmp_path, admin, old_run)
        assert [picture[:4] for picture in pictures] == [b"\x89PNG"] * 2

    with daemon(tmp_path, database_url) as admin:
        [run] = admin.request("GET", "/v1/runs")
        for finding, old_finding in zip(run["evidence"], old_run["evidence"], strict=True):
            assert {key: finding[key] for key in old_finding} == old_finding
        assert read_pictures(tmp_path, admin, run) == pictures
        admin.request("PATCH", f"/v1/queues/{name}", {"paused": False})
        wait_for_update(gitea, first, 1)
        merge(gitea, first)
        admin.request("POST", f"/v1/sources/{name}/poll")
        wait_for(lambda: any(pull.state == "open" and "/attachments/" in pull.body for pull in gitea.pulls()))
        [last] = [pull for pull in gitea.pulls() if pull.state == "open"]
        assert "Closes #1" in last.body
        assert "1 test passes" in last.body
        merge(gitea, last)
        admin.request("POST", f"/v1/sources/{name}/poll")
        wait_for(lambda: "Postroom: merged" in status(gitea, issue))
        wait_for(lambda: list(gitea.branches()) == ["main"])
        assert [run["outcome"] for run in admin.request("GET", "/v1/runs")] == ["done"] * 3
        assert admin.request("GET", "/v1/status")["problems"] == []

    assert gitea.read("main", "index.html").split() == ["Shop", "apples", "pears", "plums"]
