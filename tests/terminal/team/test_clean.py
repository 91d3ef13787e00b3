"""What `postroom team clean` removes and keeps. Git is real, and a table of answers stands in for the daemon."""

import errno
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryFile

import pytest

from calls import record_calls
from postroom.checking.local_copy.folder import lock_local_folder
from postroom.core.dotenv import replace_values
from postroom.core.process import read_process
from postroom.errors import NotFound, Unavailable
from postroom.git.repository import Repository
from postroom.provisioning import ports
from postroom.provisioning.templates import Templates
from postroom.terminal.checker.git_state.claim_log import Claim, ClaimLog
from postroom.terminal.team.cleaning import removal, survey, usage
from postroom.terminal.team.cleaning.removal import clean_clone, free_space
from postroom.terminal.team.cleaning.survey import UNMERGED, survey_clone
from postroom.terminal.worktrees import provenance
from postroom.terminal.worktrees.provenance import PREPARED_FILE, record_worktree, recording_preparation
from postroom.terminal.worktrees.worktree import provide_worktree
from unattended.runners.repositories import sh

SQUASH = "git fetch -q ../shop agent/lead; git merge --squash FETCH_HEAD; git commit -m Squashed"
HAND_OVER = """git add -A; git update-ref refs/postroom/work/td_1 $(git commit-tree -p HEAD -m Work $(git write-tree))
git reset -q"""


class Shop:
    """A clone, and the repository `forge` that is its remote."""

    def __init__(self, root):
        self.data = root / "data"
        self.forge = root / "forge"
        self.folder = root / "shop"
        self.answers = {"/v1/agents": [], "/v1/plans": {"plans": [], "next_cursor": None}}
        sh(root, "git init -qb main forge; cd forge; seq 20 > cart; printf '.env\nbuild\nnode_modules\n' > .gitignore")
        sh(root, "cd forge; git add .; git commit -m Start; git clone . ../shop; echo PORT=80 > ../shop/.env")

    def ask_daemon(self, method, path, **query):
        if not self.answers:
            raise Unavailable("the daemon does not answer")
        if path not in self.answers:
            raise NotFound(path)
        return self.answers[path]

    def worktree(self, name, script=":"):
        folder = provide_worktree(Repository(self.folder), name, say=lambda _: None).folder
        sh(folder, script)
        return folder

    def clean(self, **options):
        return clean_clone(Repository(self.folder), self.data, **options)

    def kept(self):
        """Clean, and return the reason for each thing that stays."""
        report = self.clean()
        assert not report.failed
        return {leftover.name.removeprefix(f"{self.folder.parent}/"): leftover.reason for leftover in report.kept}

    def refs(self):
        return sh(self.folder, "git for-each-ref --format='%(refname:short)' refs/heads refs/postroom").split()

    def folders(self):
        return sorted({path.name for path in self.folder.parent.iterdir()} - {"data", "forge", "shop"})


@pytest.fixture
def clone(tmp_path, monkeypatch):
    shop = Shop(tmp_path)
    monkeypatch.setenv("POSTROOM_DATA", str(shop.data))
    monkeypatch.setattr(usage, "ask_daemon", shop.ask_daemon)
    monkeypatch.setattr(usage, "require_same_daemon", lambda: None)
    return shop


def resolve_conflict(clone):
    """ann and the lead edit the same line, and the lead's merge has neither version."""
    ann = clone.worktree("ann", "sed -i 's/^2$/ann/' cart; git commit -am Ann")
    clone.worktree("lead", "sed -i 's/^2$/lead/' cart; git commit -am Lead; git merge -s ours --no-commit agent/ann")
    clone.worktree("lead", "sed -i 's/^lead$/both/' cart; git commit -am Merge")
    return ann


def test_nothing_is_left_after_a_squash_that_the_user_has_not_fetched(clone):
    ann = resolve_conflict(clone)
    sh(ann, "git update-ref refs/postroom/work/td_1 HEAD; git update-ref refs/postroom/base/td_1 HEAD~")
    sh(ann, "mkdir node_modules __pycache__; touch node_modules/left-pad __pycache__/cart.pyc")
    values = Templates(environment={"PORT": "{port}"}).choose_values(clone.data, ann, agent="ann", role="")
    replace_values(ann / ".env", {"PORT": values["{port}"]})
    (Repository(ann).own_git_dir / PREPARED_FILE).touch()
    ClaimLog(clone.data, ann).add(Claim(todo_id="td_1", commit="", ignored=[]))
    with lock_local_folder(clone.data, ann, while_waiting=print) as copy:
        (copy / "output.log").touch()
    sh(clone.folder, "git update-ref refs/postroom/fetched/other HEAD; echo mine >> cart")
    sh(clone.forge, f"sed -i 's/^15$/before/' cart; git commit -am Before; {SQUASH}; commit cart rewritten")
    own_state = "git status --porcelain --ignored; cat cart .env; git rev-parse main origin/main"
    before = sh(clone.folder, own_state)

    report = clone.clean()

    assert report.kept == report.failed == report.warnings == []
    assert clone.folders() == []
    assert clone.refs() == ["main", "postroom/fetched/other"]
    assert sh(clone.folder, own_state) == before
    assert list(copy.iterdir()) == ClaimLog(clone.data, ann).read() == []
    assert json.loads((clone.data / "ports/owners.json").read_text()) == {}
    assert [name.rpartition("_")[0] for name in report.databases] == ["ann", "ann_check"]
    assert sh(clone.worktree("ann"), "git status --porcelain --branch; cat .env") == "## agent/ann\nPORT=80"


def test_work_that_only_another_agent_or_a_deleted_branch_has_is_kept(clone):
    clone.worktree("ann", "commit tax; git push origin HEAD:closed; git branch postroom/run")
    clone.worktree("lead", "git merge agent/ann; commit discount")
    sh(clone.forge, "git branch -D closed; commit discount")
    assert clone.kept() == dict.fromkeys(["shop-ann", "shop-lead", "agent/ann", "agent/lead"], UNMERGED)


def test_each_kind_of_unsaved_file_is_named(clone):
    script = "echo 1 > notes; echo KEY=1 >> .env; mkdir build; echo 1 > build/report"
    clone.worktree("ann", f"{script}; git update-index --assume-unchanged cart; echo 21 >> cart")
    assert clone.kept()["shop-ann"] == (
        "it has uncommitted files: cart, notes; it has ignored files that were made or edited there: .env, build/report"
    )


def test_uncommitted_files_count_as_merged_only_while_they_equal_a_merged_handover(clone):
    ann = clone.worktree("ann", f"echo 1 > tax; {HAND_OVER}")
    assert clone.kept()["refs/postroom/work/td_1"] == UNMERGED
    sh(clone.folder, "git merge refs/postroom/work/td_1")
    sh(ann, "echo staged > tax; git add tax; echo 1 > tax")
    assert clone.kept()["shop-ann"] == "it has uncommitted files: tax"
    sh(ann, "git reset")
    assert clone.kept() == {}
    assert clone.folders() == []


def test_a_later_commit_of_the_files_of_a_merged_handover_counts_as_merged(clone):
    ann = clone.worktree("ann", f"echo 1 > tax; {HAND_OVER}")
    sh(clone.folder, "git merge refs/postroom/work/td_1")
    sh(ann, "echo 2 > tax; git add tax; git commit -m Other")
    assert clone.kept()["shop-ann"] == UNMERGED
    sh(ann, "echo 1 > tax; git commit -a --amend -m 'The same files'")
    assert clone.kept() == {}
    assert clone.folders() == []


def test_an_open_plan_keeps_its_agents_and_refs_and_so_does_a_silent_daemon(clone):
    clone.worktree("ann", "git update-ref refs/postroom/work/td_1 HEAD")
    step = {"id": "td_2", "queue": "inbox", "after": ["td_1"], "owner": None, "assignee": "ann"}
    plan = {"id": "pl_1", "title": "Tax", "state": "stuck", "created_by": "me", "steps": [step]}
    clone.answers |= {"/v1/plans": {"plans": [plan], "next_cursor": None}, "/v1/plans/pl_1": plan}
    kept = clone.kept()
    assert kept["shop-ann"] == kept["refs/postroom/work/td_1"] == 'the plan "Tax" is still open (pl_1)'
    clone.answers = {}
    assert "the daemon does not answer" in clone.kept()["shop-ann"]
    assert clone.refs() == ["agent/ann", "main", "postroom/work/td_1"]


def test_a_commit_that_was_left_on_a_detached_head_keeps_its_worktree(clone):
    ann = clone.worktree("ann", "git switch --detach; commit idea; git switch agent/ann")
    commit = sh(ann, "git rev-parse 'HEAD@{1}'")[:12]
    clone.worktree("bob", "git switch --detach; commit tax; git switch -c tax; git commit --amend -m Tax")
    sh(clone.folder, "git merge tax")
    reason = f"{commit} was committed on a detached HEAD (to keep it: git branch NAME {commit})"
    assert clone.kept() == {"shop-ann": reason, "agent/ann": "ann's worktree is kept"}
    sh(clone.folder, f"git cherry-pick {commit}")
    assert clone.kept() == {}


def test_what_prepare_has_written_counts_as_the_agents_only_after_an_edit(clone):
    def prepare(folder):
        with recording_preparation(Repository(folder)):
            sh(folder, "mkdir -p build; echo 1 >> build/dev.db")

    for name in ("ann", "bob"):
        prepare(clone.worktree(name))
    bob = clone.worktree("bob", "echo order >> build/dev.db; touch -d 2020-01-01 build/dev.db")
    prepare(bob)
    assert clone.kept()["shop-bob"] == "it has ignored files that were made or edited there: build/dev.db"
    assert clone.folders() == ["shop-bob"]


def test_a_killed_prepare_owns_only_what_was_written_while_it_ran(clone):
    ann = clone.worktree("ann", "echo KEY=1 >> .env; touch -d 2020-01-01 .env")
    marker = Repository(ann).own_git_dir / "postroom-preparing.json"
    with recording_preparation(Repository(ann)):
        sh(ann, "mkdir build; touch build/dev.db")
        at_kill = {file: file.read_bytes() for file in marker.parent.glob("postroom-*.json")}
    for file, content in at_kill.items():
        file.write_bytes(content)
    assert clone.kept()["shop-ann"].endswith("made or edited there: .env")
    os.utime(marker, (0, 0))
    assert clone.kept()["shop-ann"].endswith("made or edited there: .env, build/dev.db")


ADD = "git worktree add -q --no-checkout -b agent/ann ../shop-ann; cd .git/worktrees/shop-ann"
MARK = f"{ADD}; printf ann > postroom-agent; touch postroom-copying"


@pytest.mark.parametrize("next_command", ["start", "clean"])
@pytest.mark.parametrize(
    "killed",
    [
        "mkdir -p ../shop-ann .git/refs/heads/agent; touch .git/refs/heads/agent/ann.lock",
        f"{ADD}; echo initializing > locked",
        f"{ADD}; printf ann > postroom-agent",
        f"{MARK}; touch index.lock; echo 1 > ../../../../shop-ann/cart",
        f"{MARK}; git -C ../../../../shop-ann reset --hard; touch HEAD.lock ../../refs/heads/agent/ann.lock",
        f"{MARK}; cd ../../../../shop-ann; git reset --hard; touch .env",
    ],
    ids=["at the branch", "inside git", "after git", "in the checkout", "at its end", "in the copy"],
)
def test_a_launch_may_be_killed_at_any_point(clone, killed, next_command):
    record_worktree(
        Repository(clone.folder), Repository(clone.folder.with_name("shop-ann")), "ann", has_made_branch=True
    )
    sh(clone.folder, killed)
    if next_command == "start":
        ann = clone.worktree("ann", "git commit --allow-empty -m Works; git -C ../shop merge agent/ann")
        assert sh(ann, "git status --porcelain; cat .env") == "PORT=80"
    assert clone.kept() == {}
    assert clone.folders() == []
    assert clone.refs() == ["main"]


def fail_as_a_full_disk(*arguments, **options):
    raise OSError(errno.ENOSPC, "No space left on device")


def open_only_in_memory(*, dir=None):
    if dir != "/dev/shm":
        fail_as_a_full_disk()
    return TemporaryFile(dir=dir)


@pytest.mark.skipif(sys.platform != "linux", reason="git needs temporary files elsewhere")
def test_merged_work_is_removed_although_nothing_can_be_written(clone, monkeypatch):
    ann = clone.worktree("ann")
    Templates(environment={"PORT": "{port}"}).choose_values(clone.data, ann, agent="ann", role="")
    with monkeypatch.context() as patch:
        for module in (removal, provenance, ports):
            patch.setattr(module, "write_atomically", fail_as_a_full_disk)
        patch.setattr("tempfile.TemporaryFile", open_only_in_memory)
        report = clone.clean()
    assert [leftover.kind for leftover in report.removed] == ["worktree", "branch"]
    assert "No space left on device" in report.warnings[0]
    assert clone.folders() == []


def test_on_a_full_disk_the_idle_copy_of_a_kept_worktree_is_removed(clone, monkeypatch):
    def free(*, below):
        monkeypatch.setattr(removal, "MIN_FREE_BYTES", below)
        return free_space(Repository(clone.folder), clone.data)

    with lock_local_folder(clone.data, clone.worktree("ann", "commit tax"), while_waiting=print) as copy:
        (copy / "output.log").touch()
        assert free(below=2**62) == []
    assert free(below=0) == []
    assert free(below=2**62) == [copy]
    assert list(copy.iterdir()) == []


@pytest.mark.matrix
def test_a_team_is_stopped_although_its_record_cannot_be_written(office):
    office.start("--worker", "claude")
    programs = office.panes().values()
    stop = ["sh", "-c", "ulimit -f 1; exec postroom team stop"]  # in blocks of 512 bytes
    output = subprocess.check_output(stop, cwd=office.shop, env=office.variables, stderr=subprocess.STDOUT, text=True)
    assert "the stop cannot be recorded" in output
    assert "Stopped lead, ann." in output
    assert not any(map(read_process, programs))


@pytest.mark.matrix
def test_what_has_changed_since_the_question_is_kept(clone):
    ann = clone.worktree("ann")
    listed = survey_clone(Repository(clone.folder), clone.data).leftovers
    sh(ann, "touch notes")
    clone.worktree("bob")
    assert clone.clean(agreed=listed).removed == []


@pytest.mark.matrix
@pytest.mark.parametrize(
    "merge",
    [
        "git fetch ../shop agent/lead:gift-cards",
        "commit other; git fetch ../shop agent/lead; git cherry-pick HEAD..FETCH_HEAD; commit tax again",
        "cd ../shop; git switch -c mine; git merge --squash agent/lead; git commit -m Mine; git remote remove origin",
        f"{SQUASH}; cd ../shop-lead; git pull --no-rebase origin main",
        """git fetch ../shop agent/lead:review; git switch review; commit tax reviewed; git -C ../shop fetch
        git switch main; git merge --squash review; git commit -m Squashed; git branch -D review""",
    ],
    ids=["pushed", "rebased", "without a remote", "merged back", "edited in review"],
)
def test_ways_to_merge(clone, merge):
    clone.worktree("lead", "commit tax; git mv cart basket; commit discount")
    sh(clone.forge, merge)
    assert clone.kept() == {}
    assert clone.folders() == []


@pytest.mark.matrix
@pytest.mark.parametrize(
    ("script", "reason"),
    [
        (f"commit tax; cd ../forge; {SQUASH}; cd -; echo ' ' >> tax; git commit -am Space", UNMERGED),
        (f"commit tax; cd ../forge; {SQUASH}; cd -; chmod +x tax; git commit -am Mode", UNMERGED),
        ("commit tax; git revert HEAD", UNMERGED),
        ("git switch --detach; commit tax", UNMERGED),
        ("git switch --orphan empty", UNMERGED),
        ("git worktree lock .", "it is locked"),
        ("git bisect start", "a bisection is in progress"),
        ("GIT_SEQUENCE_EDITOR='echo break >' git rebase -i HEAD", "a rebase is in progress"),
        ("git -C ../shop commit --allow-empty -m New; git merge --no-ff --no-commit main", "a merge is in progress"),
        ("git init lib; cd lib; commit code", "uncommitted files: lib/"),
        ("git init build; cd build; commit code; rm code", "build has commits that are not pushed"),
        ("git worktree add node_modules/inner", "node_modules/inner is inside it"),
        ("rm .git; git init", "no longer belongs to this clone"),
    ],
    ids=lambda value: value[-25:],
)
def test_reasons_to_keep_a_worktree(clone, script, reason):
    lead = clone.worktree("lead", script)
    assert reason in clone.kept()["shop-lead"]
    assert lead.exists()
    assert "agent/lead" in clone.refs()


@pytest.mark.matrix
def test_a_folder_that_is_in_use_is_kept(clone, monkeypatch):
    monkeypatch.chdir(clone.worktree("ann"))
    clone.answers["/v1/agents"] = [{"name": "bob", "is_running": True, "directory": str(clone.worktree("bob"))}]
    with subprocess.Popen(["cat"], cwd=clone.worktree("cy"), stdin=subprocess.PIPE) as server:
        kept = clone.kept()
    assert kept["shop-ann"] == "your shell is in it"
    assert kept["shop-bob"] == "bob is running there"
    assert kept["shop-cy"] == f"process {server.pid} is running there"


@pytest.mark.matrix
def test_what_the_user_has_made_stays(clone):
    sh(clone.folder, "GIT_COMMITTER_DATE='2020-01-01 12:00' git branch release; git branch agent/bob")
    sh(clone.folder, "git worktree add ../shop-cy -b agent/cy; git worktree add ../shop-mine")
    clone.worktree("ann", "git switch -c idea; git switch release; commit tax")
    clone.worktree("bob")
    assert clone.kept().keys() == {"agent/bob", "agent/cy"}
    assert clone.refs() == ["agent/bob", "agent/cy", "main", "release", "shop-mine"]
    assert clone.folders() == ["shop-cy", "shop-mine"]


@pytest.mark.matrix
def test_a_branch_that_an_agent_has_made_never_counts_as_the_users(clone):
    clone.worktree("ann", "git switch -c idea; commit tax; git switch agent/ann; echo 1 >> cart; git stash")
    assert clone.kept() == {"idea": UNMERGED, "stash@{0}": "it was stashed on agent/ann"}
    clone.worktree("bob", "git merge idea")
    assert clone.kept()["shop-bob"] == UNMERGED
    sh(clone.folder, "git merge idea")
    clone.clean()
    assert clone.refs() == ["main"]
    assert "agent/ann" in sh(clone.folder, "git stash list")


@pytest.mark.matrix
def test_a_kept_worker_is_still_known_as_merged_when_the_lead_is_gone(clone):
    ann = resolve_conflict(clone)
    sh(clone.forge, f"{SQUASH}; touch ../shop-ann/notes")
    assert clone.kept().keys() == {"shop-ann", "agent/ann"}
    (ann / "notes").unlink()
    assert clone.kept() == {}


@pytest.mark.matrix
def test_an_unreachable_remote_counts_only_with_its_default_branch(clone):
    clone.worktree("lead", f"commit tax; cd ../forge; {SQUASH}; cd -; git fetch")
    clone.worktree("ann", "commit discount; git push origin HEAD:discount; rm -rf ../forge")
    assert "origin cannot be reached" in clone.clean().warnings[0]
    assert clone.folders() == ["shop-ann"]


@pytest.mark.matrix
def test_worktrees_that_were_deleted_or_moved_by_hand(clone):
    shutil.rmtree(clone.worktree("ann"))
    shutil.rmtree(clone.worktree("bob", "git switch --detach; commit tax"))
    clone.worktree("cy", "git worktree remove .")
    clone.worktree("di", "git worktree move . ../elsewhere")
    assert clone.kept().keys() == {"shop-bob", "agent/bob"}
    assert clone.refs() == ["agent/bob", "main"]
    assert clone.folders() == []


@pytest.mark.matrix
def test_submodules_keep_a_worktree_only_with_work_of_their_own(clone):
    sh(clone.folder, "git submodule add ./ lib; cd lib; commit unpushed; touch build; cd ..; git commit -am Library")
    ann = clone.worktree("ann", "cd lib; git switch -c fix; commit code; git switch -d HEAD~; touch notes .env")
    assert clone.kept()["shop-ann"] == (
        "it has uncommitted files: lib/notes; it has ignored files that were made or edited there: lib/.env; "
        "lib has commits that are not pushed"
    )
    sh(ann / "lib", "rm notes .env; git push origin fix")
    assert clone.kept() == {}
    assert sh(clone.folder / "lib", "git fsck; git log -1 --format=%s") == "unpushed"


@pytest.mark.matrix
@pytest.mark.parametrize(("owner", "name"), [(Path, "rename"), (removal._Removal, "_remove_worktree")])
def test_an_interrupted_removal_is_finished_by_the_next_one(clone, monkeypatch, owner, name):
    resolve_conflict(clone)
    sh(clone.forge, f"{SQUASH}; git -C ../shop-ann switch -c idea")
    original = getattr(owner, name)

    def interrupt(*arguments):
        original(*arguments)
        raise KeyboardInterrupt

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(owner, name, interrupt)
        clone.clean()
    assert clone.kept() == {}
    assert clone.folders() == []
    assert clone.refs() == ["main"]


@pytest.mark.matrix
def test_the_named_commands_remove_what_was_kept(clone):
    clone.worktree("ann", f"commit tax; echo 1 > tax; {HAND_OVER}; git stash; echo 2 > tax; git stash; touch notes")
    sh(clone.folder, "git worktree lock ../shop-ann; git worktree add ../shop-cy -b agent/cy")
    sh(clone.folder, "echo 21 >> cart; git stash -m Mine")
    for _ in ("the worktree", "then its branch"):
        sh(clone.folder, "\n".join(leftover.command for leftover in clone.clean().kept))
    assert clone.folders() == []
    assert clone.refs() == ["main"]
    assert sh(clone.folder, "git stash list") == "stash@{0}: On main: Mine"


@pytest.mark.matrix
def test_a_bare_repository_is_cleaned(clone):
    sh(clone.folder.parent, "rm -rf shop; git clone --bare forge shop; git -C shop worktree add ../main")
    lead = provide_worktree(Repository(clone.folder.with_name("main")), "lead", say=print).folder
    sh(lead, f"commit tax; cd ../forge; commit other; {SQUASH}")
    assert clone.kept() == {}
    assert clone.folders() == ["main"]


@pytest.mark.matrix
def test_a_copy_stays_while_a_check_uses_it(clone, monkeypatch):
    monkeypatch.setattr(removal, "COPY_TIMEOUT_S", 0)
    with lock_local_folder(clone.data, clone.worktree("ann"), while_waiting=print) as copy:
        (copy / "output.log").touch()
        assert [leftover.kind for leftover in clone.clean().failed] == ["copy"]
    assert [leftover.kind for leftover in clone.clean().removed] == ["copy"]


@pytest.mark.matrix
def test_a_team_is_cleaned_after_a_crash_and_starts_again(office):
    office.start("Add tax")
    running = office.run("team", "clean", "--yes")
    assert "lead is running there (to end it: postroom team stop)" in running
    assert "--force" not in running
    plan = office.ask("plan", "show")
    office.crash()
    assert 'the plan "Add tax" is still open' in office.run("team", "clean", "--yes")
    office.run("plan", "cancel", plan["id"])
    assert office.ask("team", "clean")["kept"] == []
    assert "next: postroom team clean --yes" in office.run("team", "clean")
    assert "Removed:" in office.run("team", "clean", "--yes")
    assert os.listdir(office.shop.parent) == ["my shop"]
    assert office.run("team", "clean") == "There is nothing to remove.\n"
    restarted = office.run("team", "start", "Add tax")
    assert "Started: lead, ann, bob.\nThe task is on its way to lead" in restarted


def test_the_worktrees_and_their_commits_are_not_listed_again_for_each_one(clone, monkeypatch):
    names = ["ann", "bob", "cy"]
    for name in names:
        clone.worktree(name, f"touch {name}; git add .; git commit -m {name}")
        sh(clone.folder, f"git merge --no-edit agent/{name}")
    listings = record_calls(monkeypatch, survey, "list_worktrees")
    trees = record_calls(monkeypatch, Repository, "tree_of")
    commands = record_calls(monkeypatch, Repository, "stream")
    assert clone.kept() == {}
    assert len(listings) == 1
    assert len(trees) == len(names)
    assert sum("%(worktreepath)" in str(command) for command in commands) == 1
