"""Which part of a step's files is its own work, and whether they have that of its predecessor."""

import pytest

from postroom.core.check_requests import CheckRequest, Handover
from postroom.core.work import Work
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from terminal.checker.support import feature
from unattended.runners.repositories import sh

PATCH = "git diff main tax | git apply"
PICK = "git cherry-pick -x tax"
FIX = "sed -i 's/return 1/return 2/' src/tax.py"


class Step:
    """A claimed step in the shop, whose predecessor has left the branch `tax`."""

    def __init__(self, shop):
        sh(shop, f"git switch -qc tax; {feature('tax')}; git switch -q main")
        self.folder = AgentFolder(shop)
        self.starts = [self.folder.read_files()]
        commit = sh(shop, "git rev-parse tax")
        work = Work(agent="ann", verdict="passed", repository=self.folder.repository, commit=commit)
        self.handover = Handover(todo_id="td_tax", is_trusted=True, work=work)

    def submit_after(self, script):
        sh(self.folder.root, script)
        request = CheckRequest(
            id="1",
            kind="completion",
            agent="lead",
            todo_id="td_last",
            title="Merge",
            directory=None,
            starts=self.starts,
            predecessors=[self.handover],
        )
        return self.folder.submit(request, self.starts[0])


@pytest.mark.parametrize(
    "scripts",
    [[PATCH, FIX, "echo >> src/tax.py"], [f"{PICK}; {FIX}; git commit -qam Fix"]],
    ids=["after a refusal", "after a commit"],
)
def test_a_step_may_fix_the_lines_of_its_predecessor(shop, scripts):
    step = Step(shop)
    for script in scripts:
        submission = step.submit_after(script)
        assert not submission.losses
    assert sh(shop, f"git diff --name-only {submission.base.commit} {submission.commit}") == "src/tax.py"


@pytest.mark.parametrize("way", ["merge", "patch"])
def test_the_commands_for_lacking_work_hold_in_a_subfolder_and_with_the_users_git_settings(shop, way):
    step = Step(shop)
    for setting in ("merge.ff only", "color.ui always", "diff.noprefix true", "apply.whitespace error"):
        sh(shop, f"git config {setting}")
    sh(shop, "git config core.whitespace indent-with-non-tab,tabwidth=2")
    submission = step.submit_after("mkdir docs; echo Own > docs/own.md; git add .; git commit -qm Own")
    assert submission.losses
    command = submission.merge_command if way == "merge" else submission.patch_command
    assert not step.submit_after(f"cd docs && {command}").losses


@pytest.mark.parametrize("scripts", [[PATCH, "git clean -fdq"], [PICK, "git revert --no-edit HEAD"]])
def test_work_that_was_taken_out_again_is_lacking(shop, scripts):
    step = Step(shop)
    assert not step.submit_after(scripts[0]).losses
    assert step.submit_after(scripts[1]).losses


def test_what_an_attempt_in_another_folder_had_does_not_count(shop):
    step = Step(shop)
    assert not step.submit_after(PATCH).losses
    sh(shop, "git worktree add -q ../other")
    step.folder = AgentFolder(shop.with_name("other"))
    step.starts.append(step.folder.read_files())
    assert step.submit_after("echo mine > src/tax.py; echo mine > test_tax.py").losses


def test_commits_on_the_default_branch_stay_its_own_when_the_agent_leaves_that(shop):
    step = Step(shop)
    submission = step.submit_after("git merge -q tax; commit first; git switch -qc topic; commit second")
    assert sh(shop, f"git diff --name-only {submission.base.commit} {submission.commit}") == "first\nsecond"
