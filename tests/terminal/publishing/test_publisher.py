"""What reaches the remote and the forge, without a daemon."""

from contextlib import suppress
from pathlib import Path

import pytest

from postroom.core.work import Work
from postroom.errors import Conflict, Forbidden, PostroomError, Unavailable
from postroom.forges.code_host import CodeHost
from postroom.forges.credentials import variables
from postroom.forges.errors import Temporary
from postroom.forges.git import environment
from postroom.git.repository import Repository
from postroom.sandbox import bubblewrap
from postroom.terminal.publishing import hosting
from postroom.terminal.publishing.publisher import PublishOptions, publish
from postroom.terminal.publishing.remote import Remote
from postroom.terminal.worktrees.plan_start import choose_start
from requirements import require
from standins.forges.driver import git
from terminal.publishing.support import make_plan
from unattended.issues.marks import on
from unattended.runners.repositories import sh

pytestmark = pytest.mark.slow

BRANCH = "postroom/plan-add-gift-cards-abcdef"
TOKEN = "ghp_" + "aB3dE5gH7jK9mN1pQ2sT4vW6yZ8bC0eF1hJ3"


class Clone:
    """A person's clone, in which a plan's steps leave commits that are on no branch."""

    def __init__(self, folder):
        self.folder = folder
        self.works = []
        self.said = []
        git(folder, "checkout", "--quiet", "--detach")

    def head(self):
        return git(self.folder, "rev-parse", "HEAD").strip()

    def commit(self, name, text="text"):
        (self.folder / name).write_text(text)
        git(self.folder, "add", ".")
        git(self.folder, "commit", "-m", f"Write {name}")
        return self.head()

    def step(self, name, text="text"):
        base = self.head()
        commit = self.commit(name, text)
        self.works.append(Work(agent="ann", verdict="passed", base=base, commit=commit, is_whole_plan=True))
        return commit

    def publish(self, *, draft=False, dry_run=False, agrees=False, **fields):
        options = PublishOptions(say=self.said.append, agrees=lambda: agrees, draft=draft, dry_run=dry_run)
        return publish(Repository(self.folder), make_plan(*self.works, **fields), None, options)


@pytest.fixture
def clone(hosted, tmp_path, monkeypatch):
    token = hosted.tokens["owner"]
    for name in variables(hosted.location):
        monkeypatch.delenv(name, raising=False)
    own = {"HOME": str(tmp_path), "POSTROOM_DATA": str(tmp_path / "data"), variables(hosted.location)[0]: token}
    for name, value in (own | environment(hosted.url, token)).items():
        monkeypatch.setenv(name, value)
    return Clone(hosted.clone(tmp_path / "clone"))


def test_publishing_again_updates_the_pull_request(clone, hosted):
    clone.step("a")
    assert clone.publish().outcome == "opened"
    commit = clone.step("b")
    assert clone.publish().outcome == "updated"
    [pull] = hosted.pulls()
    assert hosted.branches()[BRANCH] == commit
    assert pull.body.startswith("It has 2 parts.")
    assert "- Part 2" in pull.body
    assert f"Checked by Postroom at {commit}" in pull.body
    assert "⚠️" not in pull.body
    assert clone.said == []
    assert (clone.publish().outcome, clone.publish().notes) == ("unchanged", [])


def test_what_somebody_has_edited_stays(clone, hosted):
    clone.step("a")
    clone.publish()
    [pull] = hosted.pulls()
    hosted.edit(pull.ref, title="Mine", body=pull.body.replace("It has", "I think it has").replace("\n", "\r\n"))
    commit = clone.step("b")
    clone.publish()
    [pull] = hosted.pulls()
    assert pull.title == "Mine"
    assert pull.body.startswith("I think it has 1 parts.")
    assert commit in pull.body

    edited = pull.body.replace("Part 2", "Part 2, which I have read")
    hosted.edit(pull.ref, body=edited)
    clone.publish()
    assert hosted.comments(pull.ref) == []
    commit = clone.step("c")
    clone.publish()
    clone.publish()
    assert hosted.pulls()[0].body.split() == edited.split()
    [comment] = hosted.comments(pull.ref)
    assert commit in comment.body


@on("github")
def test_the_commits_of_others_stay(clone, hosted):
    clone.step("a")
    clone.publish()
    theirs = hosted.commit(BRANCH, {"theirs": "text"})
    clone.publish()
    assert f"later commits, up to {theirs[:10]}" in hosted.pulls()[0].body
    clone.step("b")
    with pytest.raises(Conflict, match="has commits that the plan's result lacks"):
        clone.publish()
    assert hosted.branches()[BRANCH] == theirs

    git(clone.folder, "merge", "--no-edit", theirs)
    commit = clone.step("c")
    clone.publish()
    assert hosted.branches()[BRANCH] == commit


@on("github")
def test_a_commit_that_arrives_during_the_push_stays(clone, hosted, monkeypatch):
    clone.step("a")
    push = Remote.push

    def push_late(*arguments):
        hosted.commit(BRANCH, {"theirs": "text"})
        push(*arguments)

    monkeypatch.setattr(Remote, "push", push_late)
    with pytest.raises(Unavailable, match="rejected"):
        clone.publish()
    assert hosted.files(BRANCH) == ["README.md", "theirs"]


@on("github")
def test_a_secret_is_refused_although_a_later_commit_deletes_it(clone, hosted):
    clone.commit("config", TOKEN)
    clone.step("config", "nothing")
    with pytest.raises(Forbidden, match="a GitHub token in config") as refusal:
        clone.publish()
    assert TOKEN not in str(refusal.value)
    assert list(hosted.branches()) == ["main"]


@on("github")
def test_own_commits_need_consent_and_no_tag_follows(clone, hosted):
    own = clone.commit("mine")
    git(clone.folder, "tag", "-am", "Private", "private")
    git(clone.folder, "config", "push.followTags", "true")
    clone.step("a")
    with pytest.raises(Forbidden, match="nothing was pushed"):
        clone.publish()
    assert list(hosted.branches()) == ["main"]
    assert clone.publish(agrees=True).own_commits == [own]
    assert "Write mine" in clone.said[-1]
    assert own[:10] in hosted.pulls()[0].body
    assert git(clone.folder, "ls-remote", "--tags", "origin") == ""


@on("github")
def test_a_plan_on_a_pushed_branch_is_proposed_for_that_branch(clone, hosted):
    hosted.commit("develop", {"earlier": "text"})
    git(clone.folder, "fetch")
    git(clone.folder, "checkout", "develop")
    clone.step("a")
    clone.publish()
    [pull] = hosted.pulls()
    assert pull.base == "develop"
    assert "⚠️" not in pull.body


def test_a_result_that_is_not_tested_is_only_ever_a_draft(clone, hosted):
    clone.step("a")
    with pytest.raises(Conflict, match="Not tested"):
        clone.publish(obstacle="Not tested.")
    assert list(hosted.branches()) == ["main"]
    clone.publish(obstacle="Not tested.", draft=True)
    clone.step("b")
    clone.publish(obstacle="Not tested.", draft=True)
    assert "⚠️ Not tested." in hosted.pulls()[0].body

    tested = clone.step("c")
    clone.publish()
    assert hosted.pulls()[0].title == "Add gift cards"
    clone.step("d")
    with pytest.raises(Conflict, match="is not a draft"):
        clone.publish(obstacle="Not tested.", draft=True)
    assert hosted.branches()[BRANCH] == tested


@pytest.mark.parametrize("end", ["merge", "close"])
def test_only_further_work_follows_a_pull_request_that_has_ended(clone, hosted, end):
    clone.step("a")
    clone.publish()
    getattr(hosted, end)(hosted.pulls()[0].ref)
    if end == "merge":
        assert clone.publish().outcome == "merged"
    else:
        with pytest.raises(Conflict, match="was closed without a merge"):
            clone.publish()
    assert len(hosted.pulls()) == 1

    clone.step("b")
    assert clone.publish().outcome == "opened"
    assert clone.publish().outcome == "unchanged"
    assert [(pull.head, pull.state == "open") for pull in hosted.pulls()] == [(BRANCH, False), (f"{BRANCH}-2", True)]


@pytest.mark.parametrize("has_arrived", [False, True])
@pytest.mark.parametrize("failure", [KeyboardInterrupt, Temporary])
def test_an_interrupted_request_leaves_one_pull_request(clone, hosted, monkeypatch, has_arrived, failure):
    clone.step("a")
    create = CodeHost.create_pull_request

    async def interrupt(forge, **fields):
        if has_arrived:
            await create(forge, **fields)
        raise failure("no answer")

    monkeypatch.setattr(hosting, "SETTLE_S", 0)
    monkeypatch.setattr(hosting, "RETRY_PAUSES_S", [0])
    monkeypatch.setattr(CodeHost, "create_pull_request", interrupt)
    with suppress(KeyboardInterrupt, PostroomError):
        clone.publish()
    monkeypatch.setattr(CodeHost, "create_pull_request", create)
    clone.publish()
    assert len(hosted.pulls()) == 1


@on("gitea")
def test_a_request_that_the_forge_still_works_on_is_not_repeated(clone, hosted, monkeypatch):
    clone.step("a")
    find = CodeHost.find_pull_request
    searches = []

    async def kill(forge, **fields):
        raise KeyboardInterrupt

    async def find_before_it_opens(forge, *arguments, **options):
        pull = await find(forge, *arguments, **options)
        searches.append(pull)
        if len(searches) == 2:
            hosted.open_pull(BRANCH)
        return pull

    monkeypatch.setattr(CodeHost, "create_pull_request", kill)
    with pytest.raises(KeyboardInterrupt):
        clone.publish()
    monkeypatch.setattr(CodeHost, "create_pull_request", None)
    monkeypatch.setattr(CodeHost, "find_pull_request", find_before_it_opens)
    assert clone.publish().url == searches[-1].url


def test_without_a_token_a_person_opens_the_pull_request(clone, hosted, monkeypatch):
    commit = clone.step("a")
    with monkeypatch.context() as without:
        without.delenv(variables(hosted.location)[0])
        publication = clone.publish()
    assert publication.outcome == "pushed"
    assert publication.url.startswith(f"{hosted.url}/{hosted.name}/")
    assert "plan-add-gift-cards-abcdef" in publication.url
    assert hosted.branches()[BRANCH] == commit
    assert hosted.pulls() == []

    hosted.open_pull(BRANCH, body=Path(publication.description_file).read_text())
    commit = clone.step("b")
    assert clone.publish().notes == []
    assert commit in hosted.pulls()[0].body


@on("github")
def test_a_remote_without_a_forge(clone, tmp_path):
    bare = tmp_path / "bare.git"
    git(tmp_path, "init", "--bare", "--initial-branch=main", bare)
    git(clone.folder, "remote", "set-url", "origin", bare)
    commit = clone.step("a")
    with pytest.raises(Conflict, match="no default branch"):
        clone.publish()
    git(clone.folder, "push", "origin", "main")
    assert clone.publish().url is None
    assert git(bare, "rev-parse", BRANCH).strip() == commit

    squashed = git(bare, "commit-tree", f"{commit}^{{tree}}", "-p", "main", "-m", "Squash").strip()
    git(bare, "update-ref", "refs/heads/main", squashed)
    git(bare, "branch", "-D", BRANCH)
    assert clone.publish().outcome == "merged"
    assert git(bare, "branch").split() == ["*", "main"]


@on("github")
def test_a_dry_run_shows_all_and_changes_nothing(clone, hosted):
    clone.commit("mine")
    clone.step("a")
    preview = clone.publish(dry_run=True, task="Make @owner happy").preview
    for part in (
        BRANCH,
        "for main on",
        "Write a",
        "You would be asked",
        "It has 1 parts.",
        "> Make @\u200bowner happy",
    ):
        assert part in preview
    assert (list(hosted.branches()), hosted.pulls()) == (["main"], [])


@on("github")
def test_a_commit_that_conflicts_with_its_target_is_refused(clone, hosted):
    clone.step("a")
    hosted.commit("main", {"a": "other"})
    with pytest.raises(Conflict, match="conflicts with main in a") as refusal:
        clone.publish()
    assert refusal.value.hint.startswith("postroom plan revise")
    assert list(hosted.branches()) == ["main"]


@on("github")
def test_the_target_is_that_of_the_start_wherever_the_user_is_now(clone, hosted):
    hosted.commit("develop", {"earlier": "text"})
    git(clone.folder, "fetch")
    git(clone.folder, "checkout", "develop")
    start, _ = choose_start(Repository(clone.folder), None)
    clone.step("a")
    git(clone.folder, "checkout", "main")
    clone.publish(start=start)
    assert hosted.pulls()[0].base == "develop"


@pytest.mark.parametrize(
    "settings",
    [
        "git remote rename origin upstream; git remote add origin FORK; git config branch.main.remote origin",
        "git remote add mine FORK; git config remote.pushDefault mine",
        "git remote set-url --push origin FORK",
    ],
    ids=["upstream", "pushDefault", "pushurl"],
)
@on("gitea", "github")
def test_the_branch_goes_to_the_fork_and_the_pull_request_to_its_parent(clone, hosted, monkeypatch, settings):
    fork = hosted.fork()
    for name, value in environment(hosted.url, hosted.tokens["bot"]).items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv(variables(hosted.location)[0], hosted.tokens["bot"])
    sh(clone.folder, settings.replace("FORK", fork.clone_url))
    start, _ = choose_start(Repository(clone.folder), "main")
    commit = clone.step("a")
    assert clone.publish(start=start).outcome == "opened"
    assert clone.publish().outcome == "unchanged"
    assert (fork.branches()[BRANCH], list(hosted.branches())) == (commit, ["main"])
    assert (len(hosted.pulls()), fork.pulls()) == (1, [])


@pytest.mark.skipif(bubblewrap.find_obstacle() is not None, reason="there is no sandbox")
@on("github")
def test_the_hook_sees_the_plans_files_and_nothing_of_the_user(clone, hosted, tmp_path):
    hook = clone.folder / ".git/hooks/pre-push"
    hook.parent.mkdir(exist_ok=True)
    hook.write_text(f'#!/bin/sh\ntouch {tmp_path}/escaped\necho "to $1: $(cut -d" " -f3-)"\n! grep -r DO.NOT.PUSH *\n')
    hook.chmod(0o755)
    commit = clone.step("a", "DO NOT PUSH")
    git(clone.folder, "checkout", "main")
    with pytest.raises(Forbidden, match="a:DO NOT PUSH") as refusal:
        clone.publish()
    assert f"to origin: refs/heads/{BRANCH} 0000" in str(refusal.value)
    assert list(hosted.branches()) == ["main"]

    git(clone.folder, "checkout", commit)
    clone.step("a", "fine")
    git(clone.folder, "checkout", "main")
    (clone.folder / "scratch").write_text("DO NOT PUSH")
    assert clone.publish().outcome == "opened"
    assert not (tmp_path / "escaped").exists()


@on("github")
def test_a_submodules_commit_that_only_a_worktree_has_is_refused(clone, hosted):
    modules = f'[submodule "lib"]\n path = lib\n url = {hosted.another().clone_url}\n'
    hosted.commit("main", {".gitmodules": modules})
    git(clone.folder, "pull", "origin", "main")
    base = clone.head()
    git(clone.folder, "update-index", "--add", "--cacheinfo", f"160000,{'1' * 40},lib")
    git(clone.folder, "commit", "-m", "Move the submodule")
    clone.works.append(Work(agent="ann", verdict="passed", base=base, commit=clone.head()))
    with pytest.raises(Conflict, match="111111111111 of the submodule lib is not on its remote"):
        clone.publish()
    assert list(hosted.branches()) == ["main"]


@on("github")
def test_the_objects_of_git_lfs_are_uploaded_without_its_hook(clone, tmp_path):
    require("git-lfs")
    bare = tmp_path / "bare.git"
    git(tmp_path, "clone", "--bare", clone.folder, bare)
    git(bare, "symbolic-ref", "HEAD", "refs/heads/main")
    git(clone.folder, "remote", "set-url", "origin", bare.as_uri())
    git(clone.folder, "lfs", "install", "--local")
    clone.step(".gitattributes", "*.bin filter=lfs -text\n")
    clone.step("picture.bin", "large")
    assert clone.publish().outcome == "pushed"
    assert [file.read_text() for file in bare.glob("lfs/objects/*/*/*")] == ["large"]
