"""What a run starts from."""

import pytest

from issues.feedback.followed import on, sqlite
from issues.publishing.project import Project
from postroom.forges.git import authorization
from standins.forges.driver import git

pytestmark = sqlite


@on("gitea")
@pytest.mark.parametrize("scheme", ["http", "ssh"])
async def test_a_private_repository_is_fetched_with_the_token_which_the_agent_never_sees(
    post, hosted, scheme, monkeypatch
):
    monkeypatch.setenv("GIT_SSH_COMMAND", "false")
    project, seen = Project(post, hosted), post.settings.data / "seen"
    await project.configure(runner={"base": "origin/main"}, publish=False, replies=False)
    if scheme == "ssh":
        git(project.folder, "remote", "set-url", "origin", f"git@127.0.0.1:{hosted.name}.git")
    latest = hosted.commit("main", {"news": "new\n"})
    hosted.api("PATCH", "", private=True)
    todo = await project.work(f"(env; git config --list; cat $POSTROOM_DATA/runs/*.json) > {seen}")
    [run] = await project.state.runners.list_runs(todo.id)
    assert (run.base_commit, list(run.warnings)) == (latest, [])
    assert hosted.tokens["bot"] not in seen.read_text()
    assert authorization(hosted.tokens["bot"]) not in seen.read_text()


@on("github")
async def test_a_review_of_another_pull_request_is_worked_on_with_its_files(post, hosted):
    project = Project(post, hosted)
    await project.configure(token="", publish=False, replies=False)
    reviewed = hosted.commit("feature", {"feature": "reviewed\n"})
    hosted.commit("feature", {"feature": "pushed later\n"})
    todo = await project.work("grep reviewed feature", kind="reviewed", facts={"ref": reviewed})
    assert todo.state == "done"


@on("gitea")
async def test_a_renamed_repository_is_still_fetched(post, hosted):
    project = Project(post, hosted)
    await project.configure(runner={"base": "origin/main"}, publish=False, replies=False)
    latest = hosted.commit("main", {"news": "new\n"})
    hosted.rename()
    [run] = await project.state.runners.list_runs((await project.work()).id)
    assert (run.base_commit, list(run.warnings)) == (latest, [])
