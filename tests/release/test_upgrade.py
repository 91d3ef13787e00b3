"""Work that a real earlier release has begun goes on to its merge, with that release's settings and programs."""

import os
import subprocess
from itertools import cycle

import pytest

from release.upgrading import daemon, merge, said, status
from releases import COMMITS, released_python
from unattended.issues.feedback.waiting import wait_for, wait_for_update
from unattended.issues.publishing.project import STATUS_MARKER

pytestmark = [pytest.mark.journey, pytest.mark.matrix, pytest.mark.no_tables]
ENGINES = ["sqlite", "postgresql"]
*OLDER, LATEST = COMMITS
CASES = [*zip(OLDER, cycle(ENGINES)), *((LATEST, engine) for engine in ENGINES)]
"""The engines take turns for older releases, since test_data.py migrates every release's data on both."""
AGENT = """#!/bin/sh
task=$(cat)
todo=$(echo "$task" | grep -o 'td_[0-9a-f-]*' | head -1)
echo $(cat node_modules/setups) >> {journal}-setups
case $task in
  *"Take plums"*) echo answer >> {journal}; echo plums > basket ;;
  *"The basket is wrong"*) echo question >> {journal}; {python} -m postroom todo ask "$todo" "Which fruit?" ;;
  *"Add pears"*) echo review >> {journal}; echo pears >> cart ;;
  *) echo issue >> {journal}; echo apples >> cart ;;
esac
"""


def set_up(data, gitea, python, version):
    """Let the release write its settings.

    The agent notes each task in `data/journal`, and in `data/journal-setups` who has set up its workspace.
    """
    (data / "release").write_text("old\n")
    (data / "agent").write_text(AGENT.format(python=python, journal=data / "journal"))
    (data / "agent").chmod(0o700)
    setup = "mkdir -p node_modules; echo '*' > node_modules/.gitignore"
    setup += f"; cat {data}/release >> node_modules/setups"
    flags = ["--yes", "--no-service", f"--program={data}/agent", f"--setup={setup}", "--check=test -f README.md"]
    flags += ["--no-trial", "--no-sandbox"] * (version != "0.3.0")
    variables = {"PATH": os.environ["PATH"], "HOME": data, "POSTROOM_DATA": data, "GITEA_TOKEN": gitea.tokens["bot"]}
    subprocess.run(
        [python, "-m", "postroom", "init", *flags], cwd=gitea.clone(data / "shop"), env=variables, check=True
    )


@pytest.mark.parametrize(("version", "database_url"), CASES, indirect=["database_url"])
def test_a_review_and_a_question_outlive_the_upgrade(gitea, database_url, version, tmp_path):
    set_up(tmp_path, gitea, python := released_python(version), version)
    name = gitea.name.replace("/", "-")
    reviewed, asked = (gitea.open_issue(body=body) for body in ("The cart is empty", "The basket is wrong"))

    def poll():
        boss.request("POST", f"/v1/sources/{name}/poll")

    with daemon(tmp_path, database_url, python=python) as boss:
        assert boss.request("GET", "/v1/status")["version"] == version
        wait_for(lambda: any(each["polled_at"] for each in boss.request("GET", "/v1/polls")))
        gitea.label(reviewed)
        gitea.label(asked)
        poll()
        wait_for(lambda: said(gitea, asked))
        wait_for(lambda: "ready for review" in status(gitea, reviewed))
        [pull] = gitea.pulls()
        boss.request("PATCH", f"/v1/queues/{name}", {"paused": True})
        gitea.review(pull.ref, "Almost", lines=[("cart", 1, "Add pears")])
        poll()
        wait_for(lambda: "feedback" in {each.kind for each in boss.list_todos().todos})
    before = (tmp_path / "journal").read_text()
    (tmp_path / "release").write_text("new\n")
    if version == "0.3.0":  # it had no sandbox, and the agent writes its journal outside the workspace
        config = tmp_path / "postroom.toml"
        config.write_text(config.read_text().replace("[[runner]]\n", "[[runner]]\nsandbox = false\n"))

    with daemon(tmp_path, database_url) as boss:
        boss.request("PATCH", f"/v1/queues/{name}", {"paused": False})
        wait_for_update(gitea, pull, 1)
        gitea.comment(asked, "Take plums")
        poll()
        wait_for(lambda: "ready for review" in status(gitea, asked))
        for each in gitea.pulls():
            merge(gitea, each)
            poll()
        wait_for(lambda: all("merged" in status(gitea, issue) for issue in (reviewed, asked)))
        wait_for(lambda: list(gitea.branches()) == ["main"])
        todos = [(each.kind, each.state) for each in boss.list_todos().todos]
        assert todos == [("feedback", "done"), ("issue", "done"), ("issue", "done")]
        assert boss.request("GET", "/v1/status")["problems"] == []

    assert sorted(before.split()) == ["issue", "question"]
    assert sorted((tmp_path / "journal").read_text().removeprefix(before).split()) == ["answer", "review"]
    set_up_by = "new" if version == "0.3.0" else "old"  # 0.3 kept no workspace
    assert (tmp_path / "journal-setups").read_text().splitlines() == ["old", "old", set_up_by, set_up_by]
    assert [each.state for each in gitea.pulls()] == ["merged"] * 2
    assert [len(said(gitea, each)) for each in (reviewed, asked, pull.ref)] == [0, 1, 1]
    assert [status(gitea, each).count(STATUS_MARKER) for each in (reviewed, asked)] == [1, 1]
    assert [gitea.read("main", each) for each in ("cart", "basket")] == ["apples\npears\n", "plums\n"]
