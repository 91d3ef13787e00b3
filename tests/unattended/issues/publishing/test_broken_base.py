"""The issues that wait for a broken base say so, and go on once it is repaired."""

import pytest

from engines import on_sqlite
from postroom.unattended.runners.rechecks import base_pauses
from processes import until
from unattended.issues.marks import on
from unattended.issues.publishing.project import Project, settle

pytestmark = pytest.mark.real_run


@pytest.fixture
def collaborators(collaborators, monkeypatch):
    monkeypatch.setattr(base_pauses, "FETCH_EVERY_S", 0.5)  # before the daemon starts
    return collaborators


@on_sqlite
@on("github")
async def test_each_waiting_issue_says_why_and_gets_its_pull_request_after_the_repair(post, hosted):
    projects = [Project(post, hosted), Project(post, hosted)]
    await projects[0].configure(runner={"setup": "cat lock", "pause_on_broken_base": True})
    todo_ids = [await project.add() for project in projects]
    await until(lambda: post.app.state.services.runners.obstacles.by_queue()["inbox"])
    await post.let_pass(0)

    def says_why(project):
        return any("cat lock" in comment.body for comment in hosted.comments(project.issue))

    await until(lambda: all(map(says_why, projects)))
    for project, todo_id in zip(projects, todo_ids, strict=True):
        assert f"`postroom runner start {todo_id}`" in project.status()
        assert project.comments() == []

    hosted.commit("main", {"lock": "1\n"})
    assert await settle(post) == []
    for project in projects:
        assert "ready for review" in project.status()
