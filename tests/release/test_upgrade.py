"""Work that the real release 0.3 has begun goes on to its merge, with the same settings and programs."""

import io
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest

from issues.feedback.test_loop import wait_for, wait_for_update
from issues.publishing.project import configure
from postroom import SyncClient
from processes import client, serve

pytestmark = [pytest.mark.timeout(400), pytest.mark.no_tables]
RELEASE = "6d02e3a"
AGENT = f"""
task=$(cat)
todo=$(echo "$task" | grep -o 'td_[0-9a-f-]*' | head -1)
case $task in
  *"Take plums"*) echo plums > basket ;;
  *"The basket is wrong"*) {sys.executable} -m postroom todo ask "$todo" "Which fruit?" ;;
  *) echo $POSTROOM_RUN >> cart ;;
esac
"""


@pytest.fixture
def released_source(tmp_path_factory):
    archive = subprocess.run(["git", "archive", RELEASE, "src"], cwd=Path(__file__).parents[2], capture_output=True)
    if archive.returncode:
        pytest.skip("this checkout lacks the history: git fetch --unshallow")
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extractall(folder := tmp_path_factory.mktemp("release"), filter="data")
    return str(folder / "src")


def test_a_review_and_a_question_outlive_the_upgrade(gitea, database_url, released_source, tmp_path):
    polling = {"poll": True, "poll_interval_s": 0.5, "repositories": [gitea.name], "require_label": True}
    configure(tmp_path, gitea, accounts=["bot"], **polling)
    (tmp_path / "agent").write_text(AGENT)
    settings = (tmp_path / "postroom.toml").read_text()

    with serve(tmp_path, POSTROOM_DATABASE=database_url, PYTHONPATH=released_source) as old:
        reviewed, asked = (gitea.open_issue(body=body) for body in ("The cart is empty", "The basket is wrong"))
        gitea.label(reviewed)
        gitea.label(asked)
        [pull] = wait_for(gitea.pulls)
        wait_for(lambda: "ready for review" in str(gitea.comments(reviewed)))
        wait_for(lambda: len(gitea.comments(asked)) == 2 and "Which fruit?" in str(gitea.comments(asked)))
        with SyncClient(client(tmp_path, "boss")) as boss:
            assert "/v1/issues" not in boss.request("GET", "/openapi.json")["paths"], "this is not the release"
            boss.request("PATCH", "/v1/queues/inbox", {"paused": True})
            gitea.review(pull.ref, "Almost", lines=[("cart", 1, "Add pears")])
            wait_for(lambda: boss.list_todos().todos[0].kind == "feedback")
        old.terminate()
        assert old.wait(30) == 0

    with serve(tmp_path, POSTROOM_DATABASE=database_url), SyncClient(client(tmp_path, "boss")) as boss:
        boss.request("PATCH", "/v1/queues/inbox", {"paused": False})
        wait_for_update(gitea, pull, 1)
        gitea.comment(asked, "Take plums")
        [answered] = wait_for(lambda: [each for each in gitea.pulls() if each.ref != pull.ref])
        for issue, each in ((reviewed, pull), (asked, answered)):
            gitea.merge(each.ref)
            wait_for(lambda issue=issue: "merged" in gitea.comments(issue)[0].body)
        wait_for(lambda: list(gitea.branches()) == ["main"])
        assert [(each.kind, each.state) for each in boss.list_todos().todos] == [
            ("feedback", "done"),
            *[("issue", "done")] * 2,
        ]
        assert boss.request("GET", "/v1/status")["problems"] == []
    assert (len(gitea.read("main", "cart").split()), gitea.read("main", "basket")) == (2, "plums\n")
    assert (tmp_path / "postroom.toml").read_text() == settings
