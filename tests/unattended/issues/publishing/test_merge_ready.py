"""What a maintainer gets: the commits, the text, and no secret."""

import subprocess
import sys

import pytest

from engines import on_sqlite
from postroom.errors import Conflict
from postroom.server.pages.diff import read_changes
from postroom.unattended.issues.effects import DAEMON
from requirements import require
from standins.forges.driver import git
from standins.forges.gitea import write_key
from unattended.issues import agent
from unattended.issues.marks import on
from unattended.issues.publishing.project import settle
from unattended.runners.made_up_secrets import TOKEN
from unattended.runners.repositories import sh

pytestmark = on_sqlite


def log(project, branch, format="%s"):
    return git(project.folder, "log", f"--format={format}", f"origin/main..{branch}").strip()


def name_user(project, **more):
    for key, value in {"user.name": "Owner", "user.email": "owner@example.test", **more}.items():
        git(project.folder, "config", key, value)


@pytest.mark.real_run
async def test_the_agent_words_it_and_people_keep_their_edits(project, hosted):
    name_user(project, **{"format.signOff": "true"})
    await project.configure(branch="postroom/{number}-{topic}")
    script = "touch a; git add a; git commit -qm wip; touch b"
    await project.work(script + agent.complete(title="fix: count", summary="Why.", commit_message="fix: count\n\nBody"))
    [pull] = hosted.pulls()
    assert pull.title == "fix: count"
    assert pull.head == "postroom/1-fix-cart"
    assert pull.body.startswith("Why.\n\n<!-- postroom wrote")
    assert "- ✅ `test -f README.md` passes\n" in pull.body
    assert log(project, pull.head, "%ae %ce %B").splitlines() == [
        *("owner@example.test owner@example.test fix: count", "", "Body", ""),
        *("Assisted-by: sh (Postroom)", "Signed-off-by: Owner <owner@example.test>"),
    ]

    hosted.edit(pull.ref, title="Mine", body=pull.body.replace("Why.", "My words.\r\nFrom a browser."))
    await project.work('for n in c d; do touch $n; git add $n; git commit -qm "Add $n"; done', facts={"title": "New"})
    [pull], head = hosted.pulls(), hosted.branches()[pull.head]
    assert pull.title == "Mine"
    assert pull.body.startswith("My words.\r\nFrom a browser.")
    assert f"Postroom at {head}" in pull.body
    assert log(project, head, "%s %ce").splitlines() == [
        f"{each} owner@example.test" for each in ("Add d", "Add c", "fix: count")
    ]


@on("gitea")
async def test_a_signed_commit_passes_a_rule_that_demands_signatures(project, hosted, tmp_path):
    require("ssh-keygen")
    key = write_key(tmp_path / "key")
    hosted.server.trust_key(key)
    hosted.api("POST", "branch_protections", rule_name="**", enable_push=True, require_signed_commits=True)
    name_user(project, **{"commit.gpgSign": "true", "gpg.format": "ssh", "user.signingKey": str(key)})
    await project.work("touch a; git add a; git commit -qm 'Add a'")
    [pull] = hosted.pulls()
    assert hosted.api("GET", f"branches/{pull.head}")["commit"]["verification"]["verified"]
    hosted.merge(pull.ref)
    assert hosted.pulls()[0].state == "merged"


@pytest.mark.parametrize("must_sign", [False, True])
@pytest.mark.real_push
async def test_a_key_with_a_passphrase_is_named_and_loses_no_work(project, hosted, tmp_path, must_sign):
    subprocess.run([require("ssh-keygen"), "-qp", "-N", "words", "-f", key := write_key(tmp_path / "key")], check=True)  # noqa: ASYNC221
    name_user(project, **{"commit.gpgSign": "true", "gpg.format": "ssh", "user.signingKey": str(key)})
    await project.configure(runner={"sign": True} if must_sign else {})
    await project.add()
    notes = [*await settle(project.post), *(each.body for each in hosted.pulls())]
    assert ["passphrase" in each for each in notes] == [True]
    assert len(hosted.pulls()) == int(not must_sign)


@pytest.mark.journey
async def test_a_secret_goes_back_to_the_agent_and_leaves_the_history(project, hosted):
    await project.configure(runner={"environment": {"SHOP_API_KEY": "made-up-key-1234"}})
    script = "if grep -q 'the variable SHOP_API_KEY in .env'; then rm .env; else echo $SHOP_API_KEY > .env; fi; touch a"
    await project.work(script)
    [pull] = hosted.pulls()
    assert "made-up" not in git(hosted.folder, "log", "--all", "--patch")
    assert "An intermediate commit had a secret" in pull.body
    assert log(project, pull.head) == "Fix the cart"


@pytest.mark.parametrize("kind", ["copied", "encrypted"])
@pytest.mark.real_run
async def test_a_password_from_a_file_is_held_and_redacted(project, hosted, kind):
    (project.folder / ".env").write_text("DEBUG=true\nHOST=localhost\nDB_PASSWORD=tr0ub4dor\n")
    if kind == "copied":
        await project.configure(runner={"copy": [".env"]})
    else:
        require("git-crypt")
        sh(project.folder, "git-crypt init; commit .gitattributes '.env filter=git-crypt'")
        sh(project.folder, "git add .env; git commit -m settings")
        git(project.folder, "push", str(hosted.folder), "HEAD")
    tell = agent.complete(summary="The password is tr0ub4dor, on localhost.")
    await project.add(f"tail -1 .env | tee .env.example; echo DEBUG=true localhost > README{tell}")
    await settle(project.post)
    [comment], [run] = project.comments(), await project.state.runners.list_runs()
    assert list(hosted.branches()) == ["main"]
    assert "README" not in comment
    assert "the value of DB_PASSWORD from .env in .env.example" in comment
    page = read_changes(run, await project.state.runners.redactor(run))
    assert "tr0ub4dor" not in f"{comment}{run}{page}{await project.state.runners.read_log(run.id)}"
    await project.state.board.release(DAEMON, f"{hosted.name}#1")
    await settle(project.post)
    assert "The password is [redacted], on localhost." in hosted.pulls()[0].body


@pytest.mark.real_push
async def test_a_secret_in_the_issues_title_stays_out_of_the_commit(project, hosted):
    await project.work(facts={"title": f"Revoke {TOKEN}"})
    assert log(project, hosted.pulls()[0].head) == "Revoke [redacted]"


@pytest.mark.parametrize("way", ["release", "remove"])
@pytest.mark.real_run
async def test_a_secret_that_stays_holds_the_publication(project, hosted, way):
    await project.add(f"echo {TOKEN} | tee .env; touch a")
    [problem], name, board = await settle(project.post), f"{hosted.name}#1", project.state.board
    [comment], issue = project.comments(), await board.get(DAEMON, name)
    assert list(hosted.branches()) == ["main"]
    assert issue.state == "held"
    assert "a GitHub token in .env" in comment
    problems = (await project.state.monitor.status(DAEMON)).problems
    assert [each.fix for each in problems if "held" in each.what + str(each.why)] == [f"postroom issues show '{name}'"]
    [run] = await project.state.runners.list_runs()
    assert TOKEN not in f"{problem}{comment}{run}{await project.state.runners.read_log(run.id)}"
    await (board.release(DAEMON, name) if way == "release" else project.add("rm -f .env"))
    await settle(project.post)
    assert len(hosted.pulls()) == 1
    assert await project.state.outbox.find_dead() == []
    assert (TOKEN in git(hosted.folder, "log", "--all", "--patch")) == (way == "release")
    with pytest.raises(Conflict):
        await board.release(DAEMON, name)


@on("gitlab")
async def test_work_on_a_confidential_issue_is_held(project, hosted):
    hosted.items[project.issue].confidential = True
    await project.add()
    [problem] = await settle(project.post)
    assert "confidential" in problem
    assert list(hosted.branches()) == ["main"]
    await project.state.board.release(DAEMON, f"{hosted.url}/{hosted.name}/-/issues/1")
    await settle(project.post)
    assert len(hosted.pulls()) == 1


@on("gitea")
async def test_large_files_are_uploaded(project, hosted, tmp_path):
    require("git-lfs")
    hosted.commit("main", {".gitattributes": "*.png filter=lfs -text\n"})
    git(project.folder, "lfs", "install", "--local")
    await project.work("echo pixels > icon.png")
    hosted.merge(hosted.pulls()[0].ref)
    assert "git-lfs" in git(hosted.clone(tmp_path / "later"), "show", "main:icon.png")
    git(tmp_path / "later", "lfs", "install", "--local")
    git(tmp_path / "later", "lfs", "pull")
    assert (tmp_path / "later/icon.png").read_text() == "pixels\n"


@pytest.mark.journey
async def test_beside_a_red_base_the_work_becomes_a_draft(project, hosted):
    await project.configure(runner={"check": "ls $PWD/missing"})
    await project.work("touch a")
    [pull] = hosted.pulls()
    async with hosted.connect() as forge:
        assert (await forge.pull_request(pull.ref.number)).draft
    assert "❌ `ls $PWD/missing` fails; it fails on `main` too, with the same output" in pull.body
    assert "'missing'" in pull.body
    assert "the check fails" in project.status()


@pytest.mark.real_run
@pytest.mark.matrix
async def test_work_without_a_verdict_becomes_a_draft(project, hosted):
    check = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest || test $? = 5"
    await project.configure(runner={"check": check})
    await project.work("touch a")
    [pull] = hosted.pulls()
    async with hosted.connect() as forge:
        assert (await forge.pull_request(pull.ref.number)).draft
    assert f"❌ `{check}` gives no verdict" in pull.body
    assert "✅" not in pull.body
    assert "the check gives no verdict" in project.status()


@pytest.mark.real_run
@pytest.mark.matrix
async def test_tests_that_fail_on_the_base_too_make_no_draft(project, hosted):
    hosted.commit("main", {"test_cart.py": "def test_zero(): pass\ndef test_printer(): assert False\n"})
    check = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest --junitxml={{report}}"
    await project.configure(runner={"check": check})
    await project.work("touch a")
    [pull] = hosted.pulls()
    async with hosted.connect() as forge:
        assert not (await forge.pull_request(pull.ref.number)).draft
    assert "- ▫️ `test_printer` fails here and on `main`" in pull.body
    assert "✅" not in pull.body
    assert "ready for review" in project.status()


@pytest.mark.real_run
async def test_nothing_stays_of_the_checks_of_a_forks_code(project, hosted):
    data, subject = project.post.settings.data, f"github:{hosted.name}#{hosted.open_fork_pull('theirs').number}"
    await project.configure(push_to_pull_requests=False)
    await project.work("touch a", subject=subject, facts={"labels": []})
    assert "in a clean checkout" in hosted.pulls()[-1].body
    assert [*data.glob("results/*"), *data.glob("checks/*/*/*/checkout")] == []
    await project.work("touch b")
    assert any(data.glob("results/*"))
    assert any(data.glob("checks/*/*/*/checkout"))


@pytest.mark.real_run
async def test_work_on_a_persons_branch_is_compared_with_that_branch(project, hosted):
    hosted.commit("main", {"cart": "1", "test_cart.sh": "grep 1 cart"})
    head = hosted.commit("tidy", {"cart": "2"})
    subject = f"github:{hosted.name}#{hosted.open_pull('tidy').number}"
    await project.configure(runner={"check": "sh test_cart.sh"}, push_to_pull_requests=False)
    facts = {"labels": [], "ref": head}
    await project.work("echo 'grep 2 cart' > test_cart.sh", subject=subject, kind="mention", facts=facts)
    [run], body = await project.state.runners.list_runs(), hosted.pulls()[1].body
    assert "✅ `sh test_cart.sh` passes; it fails on `tidy`" in body
    assert "main" not in body
    assert run.rounds == 1


@on("memory", "github", "gitlab")
async def test_an_issue_waits_for_another_pull_request_that_closes_it(project, hosted):
    await project.configure(yield_to_pull_requests=True)
    for branch, text in (("related", "See #1"), ("rival", "Fixes #1")):
        hosted.commit(branch, {branch: ""})
        rival = hosted.open_pull(branch, body=text)
    todo = await project.work()
    assert todo.state == "pending"
    assert f"/{rival.number}, which would close this issue" in project.status()
    hosted.close(rival)
    await project.post.let_pass(601)
    await settle(project.post)
    assert len(hosted.pulls()) == 3
    assert "ready for review" in project.status()


@pytest.mark.real_push
async def test_a_commit_is_signed_with_the_users_key(project, hosted, tmp_path):
    require("ssh-keygen")
    key = write_key(tmp_path / "key")
    name_user(project, **{"commit.gpgSign": "true", "gpg.format": "ssh", "user.signingKey": str(key)})
    await project.work()
    signers = tmp_path / "signers"
    signers.write_text(f"owner@example.test {key.with_suffix('.pub').read_text()}")
    verify = ["-c", f"gpg.ssh.allowedSignersFile={signers}", "log", "-1", "--format=%G? %GS"]
    assert git(hosted.folder, *verify, hosted.pulls()[0].head).split() == ["G", "owner@example.test"]


async def test_a_check_whose_failures_are_excused_makes_no_draft(project, hosted, launcher):
    launcher.reported = {
        "check_exit_code": 1,
        "evidence": [{"kind": "check_excused", "check": "pytest", "base": "main"}],
    }
    await project.work()
    [pull] = hosted.pulls()
    assert not hosted.items[pull.ref].draft
    assert "✅" not in pull.body
    assert "ready for review" in project.status()
