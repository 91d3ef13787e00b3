"""`postroom init` in clones of hosted repositories."""

import json
import re
import tomllib
from concurrent.futures import ThreadPoolExecutor

import click
import pytest

from cli.in_process import Keyboard, environment
from postroom.cli import terminal
from postroom.forges.credentials import VARIABLES
from postroom.unattended.onboarding.trial_process import run_trial
from processes import serve, wait_until
from requirements import require
from standins.forges.driver import git


@pytest.mark.journey
@pytest.mark.parametrize("trial_runner", [run_trial])
def test_init_and_a_label_lead_to_a_checked_pull_request(hosted, init, tmp_path):
    hosted.commit("main", {"Makefile": "test:\n\tgrep fixed cart\n"})
    token = {VARIABLES[hosted.kind][0]: hosted.tokens["owner"] + "\r"}
    code, said = init(hosted.clone(tmp_path / "shop"), "--yes", "--program", "../bin/fixer", **token)
    assert code == 0, said
    assert "`postroom serve` starts it" in said
    assert hosted.tokens["owner"] not in said + (tmp_path / "d/postroom.toml").read_text()
    assert [file.stat().st_mode & 0o777 for file in tmp_path.glob("d/tokens/*")] == [0o600]
    assert "postroom" in hosted.labels()
    [source] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["source"]
    assert source["accounts"] == ["owner"]
    hosted.open_issue("Not for Postroom")
    hosted.label(issue := hosted.open_issue())
    with serve(tmp_path / "d"):
        wait_until(hosted.pulls)
        assert len(json.loads(init(tmp_path, "list", "--json", name="todo")[1])) == 1
    [pull] = hosted.pulls()
    assert f"Closes {issue}" in pull.body
    assert "make test" in pull.body
    assert hosted.read(pull.head, "cart") == "fixed\n"


def test_init_is_idempotent_and_adds_further_repositories(github, gitlab, init, tmp_path):
    file = tmp_path / "d/postroom.toml"
    file.parent.mkdir()
    file.write_text("\ufeff# mine\r\nport = 7000")
    shop, login = github.clone(tmp_path / "shop"), {"GH_LOGIN": github.tokens["bot"]}
    code, said = init(shop, "--check", "make test", "--no-sandbox", typed="y\nn\n", **login)
    assert code == 0, said
    assert "editing the workspace" in said
    first = file.read_text()
    code, said = init(shop, "--no-service", **login)
    assert code == 0
    assert "Already set up" in said
    assert file.read_text() == first
    (tmp_path / "token").write_text(gitlab.tokens["bot"])
    assert init(gitlab.clone(tmp_path / "blog"), "--yes", "--no-trial", "--token-file", "~/token")[0] == 0
    settings = tomllib.loads(file.read_text())
    assert file.read_text().startswith("format = 2\n\n# mine\nport = 7000\n")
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
        assert code == 1, said
        assert cause in said
    assert github.labels() == []
    assert not (tmp_path / "d").exists()


def test_a_person_sees_a_silent_check_and_gets_a_failure_as_the_exit_code(github, init, tmp_path, monkeypatch):
    shop = github.clone(tmp_path / "shop")
    (shop / ".postroom.toml").write_text('check = "true"')
    echo = click.echo

    def watch(text="", **options):
        if "s, 42 open handles" in text:
            (tmp_path / "seen").touch()
        echo(text, **options)

    monkeypatch.setattr(click, "echo", watch)
    monkeypatch.setattr(terminal, "FIRST_REPORT_S", 0.1)
    check = f"echo $((6 * 7)) open handles; until [ -e {tmp_path}/seen ]; do sleep 0.1; done; false"
    flags = ["--no-service", "--no-sandbox", "--setup=", "--check", check]
    code, said = init(shop, *flags, typed=Keyboard("y\ny\n\n"), GH_LOGIN=github.tokens["bot"])
    assert code == 1, said
    assert "Add the label" not in said
    assert "[[runner]]" not in said
    assert "Your .postroom.toml is not committed" in said
    assert "The output ends with: 42 open handles" in said
    assert "fails on the base" in said.rpartition("could not make the checks work")[2]


def test_source_test_polls_instead_of_inventing_an_issue(github, init, daemon, tmp_path):
    assert (
        init(github.clone(tmp_path / "shop"), "--yes", "--no-trial", GH_ENTERPRISE_TOKEN=github.tokens["owner"])[0] == 0
    )
    [token] = tmp_path.glob("d/tokens/*")
    with daemon():
        code, said = init(tmp_path, "test", token.name, name="source")
        assert code == 0, said
        assert f"polls {github.name}: last poll finished" in said
        token.write_text("expired")
        code, said = init(tmp_path, "test", token.name, name="source")
        assert code == 1, said
        assert "401" in said
        assert "Replace the token" in said
        assert init(tmp_path, "list", "--json", name="todo")[1] == "[]"


@pytest.mark.journey
def test_a_private_repository_with_an_ssh_alias_and_the_reviewers_own_token(gitea, init, tmp_path):
    shop = gitea.clone(tmp_path / "shop")
    git(shop, "remote", "set-url", "origin", f"git@localhost:{gitea.name}.git")
    gitea.commit("main", {"news": "new\n"})
    gitea.api("PATCH", "", private=True)
    (tmp_path / "bin/fixer").write_text(f"#!/bin/sh\ncat news >> cart; cp cart {tmp_path}")
    code, said = init(shop, "--yes", "--url", gitea.url, "--program", "../bin/fixer", GITEA_TOKEN=gitea.tokens["owner"])
    assert code == 0, said
    file = tmp_path / "d/postroom.toml"
    file.write_text(file.read_text().replace("poll = true", "poll = true\npoll_interval_s = 1"))
    gitea.label(issue := gitea.open_issue())
    with serve(tmp_path / "d", GIT_SSH_COMMAND="false"):
        wait_until(lambda: "ready for review" in str(gitea.comments(issue)))
        assert (tmp_path / "cart").read_text() == "new\n"
        [pull] = gitea.pulls()
        gitea.review(pull.ref, verdict="commented", lines=[("cart", 1, "Once more")])
        wait_until(lambda: "Pushed an update" in str(gitea.comments(pull.ref)))
        gitea.close(pull.ref)
        wait_until(lambda: "was closed" in str(gitea.comments(issue)))
    assert (tmp_path / "cart").read_text() == "new\nnew\n"


def test_init_promises_neither_a_service_nor_a_sandbox_that_it_will_not_have(github, init, tmp_path):
    require("bwrap")
    shop, token = github.clone(tmp_path / "shop"), {"GH_ENTERPRISE_TOKEN": github.tokens["bot"]}
    said = init(shop, "--sandbox", typed="n\n", **token)[1]
    assert "can connect only to the model's API and the hosts that the trial uses" in said
    code, said = init(shop, "--no-sandbox", "--no-trial", "--check", "true", typed="y\n", **token)
    assert code == 0, said
    assert "no systemd user session" in said
    assert "Start Postroom" not in said
    assert "next: postroom serve" in said
    assert "no systemd user session" in init(shop, "install", name="service")[1]
    assert not (tmp_path / ".config/systemd").exists()


def test_init_starts_the_service_and_doctor_shows_the_poll(github, init, daemon, variables, tmp_path):
    (tmp_path / "bin/systemctl").write_text('#!/bin/sh\ntouch "$HOME/$2"\n')
    shop = github.clone(tmp_path / "shop")
    variables["GH_ENTERPRISE_TOKEN"] = github.tokens["bot"]
    with environment(variables), ThreadPoolExecutor() as thread:
        asking = thread.submit(init, shop, "--yes", "--no-trial", "--check", "make test")
        wait_until((tmp_path / "restart").exists)
        with daemon():  # as systemd would
            code, said = asking.result()
            assert code == 0, said
            assert "next: postroom open" in said
            wait_until(
                lambda: re.search(r"✓ polling [^✓]*last poll finished .* ago[^✓]*5,?000", init(shop, name="doctor")[1])
            )
    assert github.tokens["bot"] not in (tmp_path / ".config/systemd/user/postroom.service").read_text()


def test_with_an_ssh_alias_the_trial_fetches_from_the_given_address(github, init, tmp_path):
    shop = github.clone(tmp_path / "shop")
    git(shop, "remote", "set-url", "origin", f"git@localhost:{github.name}.git")
    commit = github.commit("main", {"news": "new\n"})
    flags = ["--yes", "--no-sandbox", "--url", github.url]
    code, said = init(shop, *flags, GH_LOGIN=github.tokens["bot"], GIT_SSH_COMMAND="false")
    assert code == 0, said
    assert f"at {commit:.7}" in said
