"""`postroom init` in a clone with remotes for a fork and its parent."""

import tomllib

import pytest

from postroom.forges.credentials import VARIABLES
from postroom.unattended.onboarding.trial_process import run_trial
from processes import wait_until
from standins.forges.driver import git


def clone(folder, **remotes):
    """Clone the first repository, which `main` then tracks, and add the others."""
    (name, first), *others = remotes.items()
    git("/", "clone", "--quiet", "--origin", name, first.clone_url, folder)
    for name, each in others:
        git(folder, "remote", "add", name, each.clone_url)
    return folder


def token(hosted, account="bot"):
    return {VARIABLES[hosted.kind][0]: hosted.tokens[account]}


def written(tmp_path):
    """Return where the issues are, where branches go instead, and the base."""
    settings = tomllib.loads((tmp_path / "d/postroom.toml").read_text())
    [source], [runner] = settings["source"], settings["runner"]
    return *source["repositories"], source.get("fork"), runner["base"]


def test_a_fork_without_issues_takes_those_of_its_parent(hosted, init, tmp_path):
    fork = hosted.fork()
    fork.turn_issues_off()
    shop = clone(tmp_path / "shop", origin=fork)
    code, said = init(shop, "--yes", **token(hosted))
    assert code == 1
    assert "are turned off" in said
    assert "under Settings" in said
    assert "--remote upstream" in said
    git(shop, "remote", "add", "upstream", hosted.clone_url)
    code, said = init(shop, "--yes", **token(hosted))
    assert code == 0, said
    assert f"pull requests are in {hosted.name}, and branches go to {fork.name}" in said
    assert written(tmp_path) == (hosted.name, fork.name, "upstream/main")
    assert hosted.labels() == ["postroom", "postroom-plan"]


@pytest.mark.matrix
def test_from_init_to_the_merge_across_a_private_fork(gitea, init, daemon, tmp_path):
    fork = gitea.fork()
    shop = clone(tmp_path / "shop", upstream=gitea, origin=fork)
    gitea.commit("main", {"news": "new\n"})
    gitea.make_private()
    fork.make_private()
    (tmp_path / "bin/fixer").write_text("#!/bin/sh\ncat news >> cart")
    code, said = init(shop, "--yes", "--program", "../bin/fixer", **token(gitea))
    assert code == 0, said
    assert "Already set up" in init(shop, "--yes")[1]
    file = tmp_path / "d/postroom.toml"
    file.write_text(file.read_text().replace("poll = true", "poll = true\npoll_interval_s = 1"))
    gitea.label(issue := gitea.open_issue())

    def branches(repository):
        return [each["name"] for each in repository.api("GET", "branches", by="bot")]

    def updates():
        return str(gitea.comments(pull.ref)).count("Pushed an update")

    def is_current():
        """Gitea copies a fork's new head in the background."""
        head = fork.api("GET", f"branches/{pull.head}", by="bot")["commit"]["id"]
        return gitea.api("GET", f"git/refs/pull/{pull.ref.number}/head")[0]["object"]["sha"] == head and head

    with daemon():
        wait_until(lambda: "ready for review" in str(gitea.comments(issue)))
        [pull] = gitea.pulls()
        assert branches(gitea) == ["main"]
        assert pull.head in branches(fork)
        fork.api("POST", "contents/note", by="bot", branch=pull.head, content="bWluZQ==")
        wait_until(is_current)
        gitea.review(pull.ref, "Once more")
        wait_until(lambda: updates() == 1 and is_current())
        gitea.set_status(is_current(), "failed")
        wait_until(lambda: updates() == 2 and is_current())
        gitea.merge(pull.ref)
        wait_until(lambda: branches(fork) == ["main"] and "merged" in gitea.comments(issue)[0].body)
    sizes = {each["name"]: each["size"] for each in gitea.api("GET", "contents")}
    assert sizes["cart"] == 3 * len("new\n")
    assert sizes["note"] == len("mine")
    assert len(gitea.pulls()) == 1


@pytest.mark.parametrize(
    ("remotes", "flags", "typed", "expected"),
    [
        ("origin=fork upstream=parent", "--yes", "", ("fork", None, "origin/main")),
        ("origin=fork upstream=parent", "--yes --remote upstream", "", ("parent", "fork", "upstream/main")),
        ("origin=fork upstream=parent", "--no-service", "y\nupstream\ny\n", ("parent", "fork", "upstream/main")),
        ("upstream=parent origin=fork", "--yes --remote origin", "", ("fork", None, "origin/main")),
        ("origin=parent theirs=foreign mine=fork", "--yes", "", ("parent", "fork", "origin/main")),
        ("origin=parent theirs=foreign", "--yes", "", ("parent", None, "origin/main")),
    ],
)
def test_the_choice_of_the_remote_with_the_issues(github, init, tmp_path, remotes, flags, typed, expected):
    known = {"parent": github, "fork": github.fork(), "foreign": github.fork(by="stranger")}
    shop = clone(tmp_path / "shop", **{name: known[kind] for name, kind in (x.split("=") for x in remotes.split())})
    code, said = init(shop, "--no-trial", "--no-sandbox", *flags.split(), typed=typed, **token(github))
    assert code == 0, said
    assert written(tmp_path) == tuple(known[each].name if each in known else each for each in expected)


@pytest.mark.parametrize("trial_runner", [run_trial])  # which removes the data folder again
def test_a_reader_of_the_parent_is_refused_without_the_label_and_warned_with_it(github, init, tmp_path):
    shop, login = (
        clone(tmp_path / "shop", upstream=github, origin=github.fork(by="stranger")),
        token(github, "stranger"),
    )
    refusals = {
        "no git remote other": init(shop, "--remote", "other"),
        "not confirmed": init(shop, typed="n\n", **login),
    }
    assert not any(path.endswith("/user") for _, path, _ in github.server.requests)
    refusals["Ask a maintainer to create the label"] = init(shop, "--yes", **login)
    for cause, (code, said) in refusals.items():
        assert code == 1, said
        assert cause in said
        assert not (tmp_path / "d").exists()
    github.label(github.open_issue())
    code, said = init(shop, "--yes", "--no-trial", **login)
    assert code == 0, said
    assert "List the maintainers in trusted_authors" in said
    assert 'trusted_authors = ["stranger"]' in (tmp_path / "d/postroom.toml").read_text()
