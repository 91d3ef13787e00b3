import json
import os
import re
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

import psutil
import pytest
import tomlkit

from commands import postroom
from patience import PATIENCE_S
from postroom.forges.model import Ref
from postroom.forges.person import GiteaPerson
from postroom.rehearsal.names import Name
from processes import free_port, serve, until
from releases import released_python
from standins.forges.driver import git

STEPS = ["token", "issue", "label", "pull request", "comment", "follow-up", "failed status", "clean-up"]
slow = pytest.mark.slow


class User:
    """Has a clone, a data folder, and a folder for temporary files whose path is short enough for a socket."""

    def __init__(self, home, temporary):
        self.home, self.temporary, self.data = home, Path(temporary), home / "data"

    def start(self, hosted, *words, token="owner"):
        if not (clone := self.home / "shop").exists():
            hosted.clone(clone)
        variables = {
            "PATH": os.environ["PATH"],
            "HOME": self.home,
            "TMPDIR": self.temporary,
            "POSTROOM_DATA": self.data,
        }
        for name in ("GITEA_TOKEN", "GITLAB_TOKEN", "GH_ENTERPRISE_TOKEN") if token else ():
            variables[name] = hosted.tokens.get(token, token)
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        return subprocess.Popen(
            [sys.executable, "-m", "postroom", *words], cwd=clone, env=variables, text=True, **pipes
        )

    def run(self, hosted, *words, token="owner"):
        process = self.start(hosted, *words, token=token)
        said = " ".join(process.communicate(timeout=4 * PATIENCE_S)[0].split())
        return process.returncode, said

    def files(self):
        return {each: each.read_bytes() for each in self.home.rglob("*") if each.is_file()}


@pytest.fixture
def user(tmp_path):
    (tmp_path / "home").mkdir()
    with tempfile.TemporaryDirectory(dir="/tmp") as temporary:
        yield User(tmp_path / "home", temporary)


def passed(said):
    return re.findall(r"✓ ([a-z -]+):", said)


def assert_is_clean(hosted, user):
    assert list(hosted.branches()) == ["main"]
    assert not [each for each in hosted.labels() if Name.of(each)]
    assert {each.state for each in hosted.pulls()} <= {"closed"}
    assert not list(user.temporary.iterdir())


def test_nothing_is_written_without_consent(gitlab, user):
    code, said = user.run(gitlab, "rehearse")
    assert (code, "not confirmed" in said) == (1, True), said
    code, said = user.run(gitlab, "rehearse", "--yes", "--report", "missing/report.json")
    assert (code, "the report cannot be written" in said) == (1, True), said
    assert (gitlab.labels(), gitlab.items) == ([], {})


@slow
@pytest.mark.parametrize("hosted", ["github", "gitlab"], indirect=True)
def test_it_passes_after_init_and_reports_nothing_private(hosted, user, tmp_path):
    flags = ["--yes", "--no-service", "--no-trial", "--no-sandbox", "--program=true", "--check=true"]
    code, said = user.run(hosted, "init", *flags)
    assert (code, "postroom rehearse" in said, hosted.items) == (0, True, {}), said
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
    assert (code, passed(said)) == (0, STEPS), said
    assert_is_clean(hosted, user)
    assert user.files() == before
    assert (hosted.comments(other), hosted.items[other].state) == ([], "open")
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
    assert {"/REPOSITORY/issues", f"/REPOSITORY/{'pulls' if hosted.kind == 'github' else 'merge_requests'}"} <= {
        *created
    }


@slow
async def test_no_other_daemon_gets_a_todo(gitea, user, tmp_path):
    """Each source has a queue of its name. Only the old daemon's `eager` gets no statuses: a rehearsal skips those."""
    common = {"provider": "gitea", "url": gitea.url, "token": "env:FORGE", "repositories": [gitea.name]}
    talking = {"publish": True, "replies": True, "respond_to": "comments", "trusted_authors": ["*"]}
    polling, hooked = {"poll": True, "poll_interval_s": 2}, {"secrets": ["a-secret"]}
    old = {
        "polls": polling,
        "talks": polling | talking | {"accounts": ["bot"]},
        "same-account": polling | talking | {"accounts": ["owner"], "require_label": True},
        "labelled": hooked | talking | {"require_label": True},
        "eager": hooked | talking,
    }
    rule = {"when": {"kind": ["issues", "issue_comment", "pull_request", "status"]}}
    new = old | {"repairs": polling | talking | {"repair_authors": ["owner"]}, "ruled": hooked | {"rule": [rule]}}
    daemons = {tmp_path / "old": (old, {"python": released_python("0.4.0")}), tmp_path / "new": (new, {})}
    with ExitStack() as stack:
        for data, (sources, variables) in daemons.items():
            data.mkdir()
            tables = [common | each | {"name": name, "queue": name} for name, each in sources.items()]
            (data / "postroom.toml").write_text(tomlkit.dumps({"source": tables}))
            port = free_port()
            stack.enter_context(serve(data, "--hooks-port", port, FORGE=gitea.tokens["bot"], **variables))
            for name in [name for name, each in sources.items() if "secrets" in each]:
                config = {"url": f"http://127.0.0.1:{port}/hooks/{name}", "content_type": "json", "secret": "a-secret"}
                events = ["issues", "issue_comment", "pull_request", "push", "create", "delete"]
                events += ["status"] * (name != "eager" or sources is new)
                gitea.api("POST", "hooks", type="gitea", active=True, events=events, config=config)

        code, said = user.run(gitea, "rehearse", "--yes", "--ignore-webhooks")
        assert (code, passed(said)) == (0, STEPS), said
        assert_is_clean(gitea, user)

        gitea.label(gitea.open_issue("Real work"))  # shows that each source is awake, and has read all before
        for data, (sources, _) in daemons.items():

            def todos(data=data):
                found = json.loads(postroom(data, "todo", "list", "--limit=200", "--json"))
                return [each for each in found if each["queue"] in new]

            await until(lambda sources=sources: {each["queue"] for each in todos()} == {*sources})
            assert [each["title"] for each in todos() if "Real work" not in each["title"]] == []

        user.data = tmp_path / "old"
        (tmp_path / "token").write_text(gitea.tokens["owner"])
        code, said = user.run(gitea, "rehearse", "--yes", "--token-file", tmp_path / "token")
        assert (code, "its source polls could start a paid run" in said) == (1, True), said
    async with gitea.connect("owner") as forge:
        assert await GiteaPerson(forge).has_status_webhook()


@slow
async def test_the_next_one_cleans_up_after_a_kill(github, user):
    github.hooks.append(["status"])
    github.server.failing_push = None
    github.label(github.open_issue(), elsewhere := f"postroom-rehearsal-{Name.new().id[:8]}{'0' * 8}")
    with user.start(github, "rehearse", "--yes") as first:
        await until(lambda: github.pulls() or first.poll() is not None)
        daemons = psutil.Process(first.pid).children()
        first.kill()
    await until(lambda: not any(each.is_running() and each.status() != "zombie" for each in daemons))
    github.reopen(Ref(number=2))  # as if the kill had come before its closing
    assert len(github.branches()) == 3

    code, said = user.run(github, "rehearse", "--yes")
    assert (code, "also those of 1 interrupted rehearsal" in said) == (0, True), said
    assert "failed status: skipped: a webhook reports statuses" in said
    assert not any(each.name.startswith("postroom") for found in github.statuses.values() for each in found)
    assert [each.ref.number for each in github.find(state="open")] == [1]
    github.label_names.remove(elsewhere)  # a rehearsal that may be under way on another machine has kept it
    assert_is_clean(github, user)


@slow
def test_a_missing_permission_is_named(gitea, user):
    token = gitea.server.create_token("bot", "write:repository read:issue read:user")
    code, said = user.run(gitea, "rehearse", "--yes", token=token)
    assert code == 1
    assert re.search(r"issue: skipped: the token may not create a label[^!]* the scope write:issue", said), said
    assert passed(said) == ["pull request", "clean-up"], said
    assert "may not list the webhooks" in said
    assert_is_clean(gitea, user)


@pytest.mark.matrix
def test_a_contributor_rehearses_through_the_fork(gitea, user):
    fork = gitea.fork(by="stranger")
    git(fork.clone(user.home / "shop"), "remote", "add", "upstream", gitea.clone_url)
    code, said = user.run(gitea, "rehearse", "--yes", "--remote=upstream", token="stranger")
    assert (code, passed(said)) == (0, ["token", "pull request", "comment", "follow-up", "clean-up"]), said
    assert [each.base for each in gitea.pulls()] == ["main"]
    assert_is_clean(gitea, user)
    assert_is_clean(fork, user)
