"""`postroom rehearse`: its steps, its clean-up and its report."""

import json
import re
from unittest.mock import AsyncMock, patch

import pytest

from postroom.core.settings import Runner
from postroom.forges.github import GitHub
from postroom.forges.model import Ref
from postroom.unattended.rehearsal.environment import TOKEN
from postroom.unattended.rehearsal.names import Name
from postroom.unattended.rehearsal.steps import RehearsalSteps
from standins.forges.driver import git
from unattended.rehearsal.user import STEPS, assert_is_clean, passed


def test_nothing_is_written_without_consent(gitlab, user):
    code, said = user.run(gitlab, "rehearse")
    assert code == 1, said
    assert "not confirmed" in said
    code, said = user.run(gitlab, "rehearse", "--yes", "--report", "missing/report.json")
    assert code == 1, said
    assert "the report cannot be written" in said
    assert gitlab.labels() == []
    assert gitlab.items == {}


@pytest.mark.parametrize(
    ("kind", "daemon"),
    [
        ("github", "scripted"),
        ("gitlab", "scripted"),
        pytest.param("github", "real", marks=[pytest.mark.journey, pytest.mark.matrix]),
    ],
)
def test_it_passes_after_init_and_reports_nothing_private(kind, daemon, script_daemon, user, tmp_path, request):
    hosted = request.getfixturevalue(kind)
    if daemon == "scripted":
        script_daemon(hosted)
    else:
        hosted.server.failing_push = None  # the daemon would wait long before it tries again
    flags = ["--yes", "--no-service", "--no-trial", "--no-sandbox", "--program=true", "--check=true"]
    code, said = user.run(hosted, "init", *flags)
    assert code == 0, said
    assert "postroom rehearse" in said
    assert hosted.items == {}
    other = hosted.open_issue("A planted title", "A planted text", by="stranger")
    hosted.label(other)
    hosted.label(other, "planted-label")
    before = user.files()

    def fail_real_ci(request):
        for pull in hosted.find(pull=True):
            if not any(each.name == "planted-ci" for each in hosted.statuses.get(pull.sha, ())):
                hosted.set_status(pull.sha, "failed", name="planted-ci", description="A planted failure")

    hosted.server.intercept = fail_real_ci
    code, said = user.run(hosted, "rehearse", "--yes", "--report", tmp_path / "report", token=None)
    assert code == 0, said
    assert passed(said) == STEPS
    assert_is_clean(hosted, user)
    assert user.files() == before
    assert hosted.comments(other) == []
    assert hosted.items[other].state == "open"
    [pull] = hosted.find(pull=True)
    subjects = git(hosted.folder, "log", "--format=%s", pull.sha).splitlines()
    assert [each.endswith("[skip ci]") for each in subjects] == [True] * 4
    assert len(hosted.comments(pull.ref)) == 3  # the person's, and a reply for each update

    text = (tmp_path / "report").read_text()
    assert not re.findall(
        r"planted|secret-token|stranger|owner|shop|127\.0\.0\.1", text.replace('"permission": "owner"', "")
    )
    report = json.loads(text)
    assert [each["step"] for each in report["steps"]] == STEPS
    created = [each["path"] for each in report["requests"] if each.get("answer", {}).get("status") == 201]
    assert "/REPOSITORY/issues" in created
    assert ("/REPOSITORY/pulls" in created) == (daemon == "real")


def test_the_next_one_cleans_up_after_a_kill(github, script_daemon, user):
    script_daemon(github)
    github.server.failing_push = None
    github.label(github.open_issue(), elsewhere := f"postroom-rehearsal-{Name.new().id[:8]}{'0' * 8}")
    with patch.object(RehearsalSteps, "clean_up", AsyncMock(return_value="")):  # a kill skips it
        user.run(github, "rehearse", "--yes")
    github.reopen(Ref(number=2))  # as if the kill had come before its closing
    assert len(github.branches()) == 3

    code, said = user.run(github, "rehearse", "--yes")
    assert code == 0, said
    assert "also those of 1 interrupted rehearsal" in said
    assert [each.ref.number for each in github.find(state="open")] == [1]
    github.label_names.remove(elsewhere)  # a rehearsal that may be under way on another machine has kept it
    assert_is_clean(github, user)


def test_without_the_right_to_write_issues_the_task_comes_as_a_todo(github, script_daemon, user, monkeypatch):
    monkeypatch.setattr(GitHub, "_token_can_comment", AsyncMock(return_value=False))  # as Gitea tells in advance
    script_daemon(github)
    github.server.fine_grained = True
    github.server.permissions["issues"] = "read"
    code, said = user.run(github, "rehearse", "--yes", token="bot")
    assert code == 1
    assert re.search(r"issue: skipped: the token may not create a label[^!]* permission to write Issues", said), said
    assert passed(said) == ["pull request", "clean-up"], said
    assert "failed status: skipped: the token may not set a commit status" in said
    assert_is_clean(github, user)


@pytest.mark.parametrize(
    "fault", [{"problems": [{"kind": "runner", "why": "no room"}]}, {"publication_failure": "no room."}]
)
def test_a_step_that_fails_names_the_daemons_reason_and_all_is_cleaned_up(github, script_daemon, user, fault):
    script_daemon(github, **fault)
    code, said = user.run(github, "rehearse", "--yes")
    assert code == 1
    assert re.search(r"✗ [^✓!]*: no room[^✓!]* ✓ clean-up", said), said
    assert "For a bug report" in said
    assert_is_clean(github, user)


@pytest.mark.journey
def test_a_missing_permission_is_named(gitea, user):
    token = gitea.server.create_token("bot", "write:repository read:issue read:user")
    code, said = user.run(gitea, "rehearse", "--yes", token=token)
    assert code == 1
    assert re.search(r"issue: skipped: the token may not create a label[^!]* the scope write:issue", said), said
    assert passed(said) == ["pull request", "failed status", "clean-up"], said
    assert_is_clean(gitea, user)


@pytest.mark.parametrize("hosted", ["github", pytest.param("gitea", marks=pytest.mark.journey)], indirect=True)
def test_a_contributor_rehearses_through_the_fork(hosted, script_daemon, user):
    if hosted.kind == "github":
        script_daemon(hosted)
    fork = hosted.fork(by="stranger")
    git(fork.clone(user.home / "shop"), "remote", "add", "upstream", hosted.clone_url)
    code, said = user.run(hosted, "rehearse", "--yes", "--remote=upstream", token="stranger")
    assert code == 0, said
    assert passed(said) == ["token", "pull request", "comment", "follow-up", "clean-up"]
    assert [each.base for each in hosted.pulls()] == ["main"]
    assert_is_clean(hosted, user)
    assert_is_clean(fork, user)


def test_the_daemon_commits_as_the_users_runner_and_gets_no_file_with_the_token(github, script_daemon, user):
    environments = script_daemon(github, publication_failure="this is far enough")
    user.run(github, "init", "--yes", "--no-service", "--no-trial", "--no-sandbox", "--program=true")
    file = user.data / "postroom.toml"
    file.write_text(file.read_text().replace("[[runner]]", "[[runner]]\nsign_off = true"))
    user.run(github, "rehearse", "--yes")
    [environment] = environments
    assert Runner(**environment.runner).sign_off
    assert environment.source["token"] == f"env:{TOKEN}"
    assert environment.source["require_label"]
    assert not environment.source["push_to_pull_requests"]
