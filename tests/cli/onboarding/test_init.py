"""`postroom init` in clones of hosted repositories."""

import asyncio
import os
import pty
import re
import subprocess
import sys
import tomllib

import pytest

from patience import PATIENCE_S
from postroom.onboarding.credentials import VARIABLES
from processes import client, serve, until
from requirements import require
from standins.forges.driver import git


async def test_init_and_a_label_lead_to_a_checked_pull_request(hosted, init, tmp_path):
    hosted.commit("main", {"Makefile": "test:\n\tgrep fixed cart\n"})
    token = {VARIABLES[hosted.kind][0]: hosted.tokens["owner"] + "\r"}
    code, said = init(hosted.clone(tmp_path / "shop"), "--yes", "--program", "../bin/fixer", **token)
    assert code == 0, said
    assert "`postroom serve` starts it" in said
    assert hosted.tokens["owner"] not in said + (tmp_path / "d/postroom.toml").read_text()
    assert [file.stat().st_mode & 0o777 for file in tmp_path.glob("d/tokens/*")] == [0o600]
    assert "postroom" in hosted.labels()
    [source] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["source"]
    assert (source["accounts"], source["respond_to"]) == (["owner"], "comments")
    hosted.open_issue("Not for Postroom")
    hosted.label(issue := hosted.open_issue())
    with serve(tmp_path / "d"):
        await until(hosted.pulls)
        async with client(tmp_path / "d", "anna") as anna:
            assert len((await anna.request("GET", "/v1/todos"))["todos"]) == 1
    [pull] = hosted.pulls()
    assert f"Closes {issue}" in pull.body
    assert "make test" in pull.body
    assert hosted.read(pull.head, "cart") == "fixed\n"


def test_init_is_idempotent_and_adds_further_repositories(github, gitlab, init, tmp_path):
    file = tmp_path / "d/postroom.toml"
    file.parent.mkdir()
    file.write_text("\ufeff# mine\r\nport = 7000")
    shop, login = github.clone(tmp_path / "shop"), {"GH_LOGIN": github.tokens["bot"]}
    code, said = init(shop, "--check", "make test", typed="y\nn\n", **login)
    assert (code, "editing the workspace" in said) == (0, True), said
    first = file.read_text()
    code, said = init(shop, "--no-service", **login)
    assert (code, "Already set up" in said, file.read_text()) == (0, True, first)
    (tmp_path / "token").write_text(gitlab.tokens["bot"])
    assert init(gitlab.clone(tmp_path / "blog"), "--yes", "--token-file", "~/token")[0] == 0
    settings = tomllib.loads(file.read_text())
    assert file.read_text().startswith("# mine\nport = 7000\n")
    assert [source["token"] for source in settings["source"]] == ["gh:bot", f"file:{tmp_path}/token"]
    assert [[source["queue"]] for source in settings["source"]] == [runner["queues"] for runner in settings["runner"]]
    assert len({source["queue"] for source in settings["source"]}) == 2
    assert "Bash(make *)" in settings["runner"][0]["arguments"]


def test_a_refusal_names_its_cause_and_changes_nothing(github, init, tmp_path):
    shop, tokens = github.clone(tmp_path / "shop"), github.tokens
    refusals = {
        "not a git repository": init(tmp_path, "--yes"),
        "there is no token": init(shop, "--yes", GH_TOKEN=tokens["bot"]),  # that one is meant for github.com
        "there is no aider": init(shop, "--yes", "--program", "aider"),
        "not confirmed": init(shop, GH_LOGIN=tokens["bot"]),
        "cannot write": init(shop, "--yes", GH_LOGIN=tokens["read-only"]),
        "401": init(shop, "--yes", GH_LOGIN="expired"),
    }
    for cause, (code, said) in refusals.items():
        assert (code, cause in said) == (1, True), said
    assert (github.labels(), (tmp_path / "d").exists()) == ([], False)


def test_a_person_sees_a_silent_check_and_gets_a_failure_as_the_exit_code(github, init, tmp_path):
    shop, (keyboard, terminal) = github.clone(tmp_path / "shop"), pty.openpty()
    (shop / ".postroom.toml").write_text('check = "true"')
    variables = {
        "PATH": f"{tmp_path}/bin:{os.environ['PATH']}",
        "HOME": str(tmp_path),
        "GH_LOGIN": github.tokens["bot"],
    }
    check = f"echo $((6 * 7)) open handles; until [ -e {tmp_path}/seen ]; do sleep 0.1; done; false"
    command = [sys.executable, "-m", "postroom", "init", "--no-service", "--no-sandbox", "--setup=", "--check", check]
    options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
    with open(keyboard, "wb", buffering=0) as typed, open(terminal) as stdin:
        typed.write(b"y\ny\n\n")
        with subprocess.Popen(command, cwd=shop, env=variables, stdin=stdin, **options) as process:
            assert any("s, 42 open handles" in line for line in process.stdout)
            (tmp_path / "seen").touch()
            said = " ".join(process.stdout.read().split())
    assert (process.returncode, "Add the label" in said, "[[runner]]" in said) == (1, False, False), said
    assert "Your .postroom.toml is not committed" in said
    assert "fails on the base" in said.rpartition("The trial failed")[2]


async def test_source_test_polls_instead_of_inventing_an_issue(github, init, tmp_path):
    assert init(github.clone(tmp_path / "shop"), "--yes", GH_ENTERPRISE_TOKEN=github.tokens["owner"])[0] == 0
    [token] = tmp_path.glob("d/tokens/*")
    with serve(tmp_path / "d"):
        code, said = init(tmp_path, "test", token.name, name="source")
        assert (code, f"polls {github.name}: caught up" in said) == (0, True), said
        token.write_text("expired")
        code, said = init(tmp_path, "test", token.name, name="source")
        assert (code, "401" in said, "Replace the token" in said) == (1, True, True), said
        async with client(tmp_path / "d", "anna") as anna:
            assert (await anna.request("GET", "/v1/todos"))["todos"] == []


@pytest.mark.slow
async def test_a_private_repository_with_an_ssh_alias_and_the_reviewers_own_token(gitea, init, tmp_path):
    shop = gitea.clone(tmp_path / "shop")
    git(shop, "remote", "set-url", "origin", f"git@localhost:{gitea.name}.git")
    gitea.commit("main", {"news": "new\n"})
    gitea.api("PATCH", "", private=True)
    (tmp_path / "bin/fixer").write_text(f"#!/bin/sh\ncat news >> cart; cp cart {tmp_path}")
    code, said = init(shop, "--yes", "--url", gitea.url, "--program", "../bin/fixer", GITEA_TOKEN=gitea.tokens["owner"])
    assert code == 0, said
    file = tmp_path / "d/postroom.toml"
    file.write_text(file.read_text().replace("poll_interval_s = 8", "poll_interval_s = 1"))
    gitea.label(issue := gitea.open_issue())
    with serve(tmp_path / "d", GIT_SSH_COMMAND="false"):
        await until(lambda: "ready for review" in str(gitea.comments(issue)))
        assert (tmp_path / "cart").read_text() == "new\n"
        [pull] = gitea.pulls()
        gitea.review(pull.ref, verdict="commented", lines=[("cart", 1, "Once more")])
        await until(lambda: "Pushed an update" in str(gitea.comments(pull.ref)))
        gitea.close(pull.ref)
        await until(lambda: "was closed" in str(gitea.comments(issue)))
    assert (tmp_path / "cart").read_text() == "new\nnew\n"


def test_init_promises_neither_a_service_nor_a_sandbox_that_it_will_not_have(github, init, tmp_path):
    require("bwrap")
    shop, token = github.clone(tmp_path / "shop"), {"GH_ENTERPRISE_TOKEN": github.tokens["bot"]}
    said = init(shop, "--sandbox", typed="n\n", **token)[1]
    assert "reaches only its model and the hosts that setup and tests contact in the trial" in said
    code, said = init(shop, "--no-sandbox", "--no-trial", "--check", "true", typed="y\n", **token)
    assert (code, "no systemd user session" in said, "Start Postroom" in said) == (0, True, False), said
    assert "next: postroom serve" in said
    assert "no systemd user session" in init(shop, "install", name="service")[1]
    assert not (tmp_path / ".config/systemd").exists()


async def test_init_starts_the_service_and_doctor_shows_the_poll(github, init, tmp_path):
    (tmp_path / "bin/systemctl").write_text('#!/bin/sh\ntouch "$HOME/$2"\n')
    shop, token = github.clone(tmp_path / "shop"), {"GH_ENTERPRISE_TOKEN": github.tokens["bot"]}
    asking = asyncio.create_task(asyncio.to_thread(init, shop, "--yes", "--no-trial", "--check", "make test", **token))
    await until((tmp_path / "restart").exists)

    def doctor():
        environment = {"HOME": str(tmp_path), "POSTROOM_DATA": f"{tmp_path}/d"}
        command = [sys.executable, "-m", "postroom", "doctor"]
        return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=PATIENCE_S).stdout

    with serve(tmp_path / "d"):  # as systemd would
        code, said = await asking
        assert (code, "next: postroom open" in said) == (0, True), said
        await until(lambda: re.search(r"✓ polling .*caught up .* ago.*5,?000", doctor()))
    assert github.tokens["bot"] not in (tmp_path / ".config/systemd/user/postroom.service").read_text()
