"""A real daemon that learns of a person's pull request only from the webhooks of a real Gitea."""

import pytest

from processes import free_port, serve
from unattended.issues import agent
from unattended.issues.feedback.waiting import wait_for
from unattended.issues.publishing.project import configure


@pytest.mark.matrix
@pytest.mark.journey
def test_a_failed_check_a_mention_and_a_label_each_give_one_push(gitea, tmp_path):
    def wait_for_pushes(count):
        wait_for(lambda: sum("Pushed" in each.body for each in gitea.comments(pull)) == count)
        wait_for(lambda: "pushed to this pull request" in str(gitea.comments(pull)))

    port, settings = free_port(), {"push_to_pull_requests": True, "repair_authors": ["owner"], "poll_interval_s": 3600}
    configure(tmp_path, gitea, accounts=["bot"], **settings)
    gitea.add_webhook(f"http://127.0.0.1:{port}/hooks/forge", "secret")
    with serve(tmp_path, POSTROOM_HOOKS_PORT=str(port)):
        head, pull = gitea.commit("feature", {"feature": ""}), gitea.open_pull("feature")
        gitea.set_status(head, "failed")
        wait_for_pushes(1)
        gitea.comment(pull, "@bot once more")
        wait_for_pushes(2)
        gitea.label(pull)
        wait_for_pushes(3)
    assert len(gitea.read("feature", "cart").split()) == 3
    assert len(gitea.pulls()) == 1


@pytest.mark.matrix
@pytest.mark.journey
def test_a_review_request_and_the_command_each_give_one_review(gitea, tmp_path):
    def wait_for_reviews(count):
        wait_for(lambda: len(gitea.line_comments(pull)) == count)
        wait_for(lambda: "Postroom: reviewed" in str(gitea.comments(pull)))

    port = free_port()
    configure(tmp_path, gitea, accounts=["bot"], review_pull_requests=True, poll_interval_s=3600)
    remark = {"path": "feature", "line": 1, "text": "@bot review"}
    (tmp_path / "agent").write_text(agent.complete(summary="Hm", remarks=[remark]))
    gitea.add_webhook(f"http://127.0.0.1:{port}/hooks/forge", "secret")
    with serve(tmp_path, POSTROOM_HOOKS_PORT=str(port)):
        gitea.commit("feature", {"feature": "new\n"})
        pull = gitea.open_pull("feature")
        gitea.request_review(pull)
        wait_for_reviews(1)
        gitea.comment(pull, "@bot review")
        wait_for_reviews(2)
    assert len(list(tmp_path.glob("runs/*.log"))) == 2
