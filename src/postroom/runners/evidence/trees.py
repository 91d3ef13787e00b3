"""Run the check on the base, and on the two mixtures of old and new files."""

from dataclasses import replace

from postroom.runners.evidence.changes import Changes
from postroom.runners.evidence.model import Finding, Kind
from postroom.runners.evidence.results import Results
from postroom.runners.supervision.shell import CommandResult
from postroom.runners.supervision.steps import Steps
from postroom.runners.workspaces.git import Git, GitError
from postroom.runners.workspaces.setups import is_input

SHOWN_LINES = 30


class Trees:
    """For one run. All trees are checked in its workspace, so setup is repeated only where a manifest differs."""

    def __init__(self, steps: Steps) -> None:
        self._steps, self._results = steps, Results(steps.job)
        self._git: Git = steps.workspace.visits.clone.git
        self._flaky: dict[str, Finding] = {}
        self._installed = ""
        """The commit whose manifests the environment follows."""

    def note(self, commit: str, result: CommandResult) -> None:
        """Take in the result of the check on the run's own commit."""
        earlier = self._results.get(tree := self._tree(commit))
        if earlier and earlier.failure and not result.failure:
            self._flaky[tree] = Finding("flaky", output=_end_of(earlier))
        self._results.put(tree, result)

    def gather(self, *, is_green: bool) -> list[Finding]:
        """Observe the last save. If its own check fails, only the base is of interest."""
        steps, job = self._steps, self._steps.job
        base, head = str(steps.seen.base_commit), str(steps.seen.commit)
        changes = Changes.read(self._git, base, head, patterns=job.tests, directory=job.directory)
        found, self._installed = [], head
        if job.check:
            try:
                found = self._compare(base, head, changes) if is_green else [self._check_base(base, changes)]
            finally:
                steps.workspace.visits.end()
            if self._needs_setup(head) and (result := steps.set_up()).failure:
                steps.warn([f"Setup fails on the change ({result.failure})."])
        flaky = self._flaky.get(self._tree(head))
        return [*([flaky] if flaky else []), *found, *(changes.describe(job.check) if changes.all else [])]

    def _check_base(self, base: str, changes: Changes) -> Finding:
        return self._check("the base", base, changes, "base_passes", "base_fails", "base_unobserved")

    def _compare(self, base: str, head: str, changes: Changes) -> list[Finding]:
        combine, found = self._steps.workspace.visits.combine, []
        if paths := changes.tests_not("A"):  # first, since this tree has the head's manifests
            commit = combine(head, {path: each.old for path, each in changes.tests.items()})
            kinds: tuple[Kind, Kind, Kind] = ("old_tests_pass", "old_tests_fail", "old_tests_unobserved")
            found.append(_about(self._check("the change with the old tests", commit, changes, *kinds), paths))
        on_base = self._check_base(base, changes)
        if changes.code and (paths := changes.tests_not("D")):
            new = Finding("new_tests_unobserved", reason=on_base.reason or "the check fails on the base anyway")
            if on_base.kind == "base_passes":
                commit = combine(base, {path: each.new for path, each in changes.tests.items()})
                kinds = ("passes_without_fix", "fails_without_fix", "new_tests_unobserved")
                new = self._check("the base with the new tests", commit, changes, *kinds)
            found.insert(0, _about(new, paths))
        return [on_base, *found]

    def _check(self, name: str, commit: str, changes: Changes, passed: Kind, failed: Kind, unknown: Kind) -> Finding:
        steps, tree = self._steps, self._tree(commit)
        if not (result := self._results.get(tree)):
            if changes.moves_submodule:
                return Finding(unknown, reason="the change moves a submodule")
            needs_setup = self._needs_setup(commit)
            try:
                steps.workspace.visits.begin(commit, repeats_setup=needs_setup)
            except GitError as error:
                return Finding(unknown, reason=steps.for_others(str(error))[:200])
            self._installed = commit
            if needs_setup and (result := steps.run_aside(f"setup on {name}", steps.job.setup)).failure:
                return Finding(unknown, reason=f"setup failed ({result.failure})", output=_end_of(result))
            result = steps.run_aside(f"check on {name}", steps.job.check)
            self._results.put(tree, result)
        if result.was_cut_off:
            return Finding(unknown, reason=str(result.failure))
        return Finding(failed, output=_end_of(result)) if result.failure else Finding(passed)

    def _needs_setup(self, commit: str) -> bool:
        """A switch deletes what only the other tree ignores, which may be the work of setup."""
        setup, paths = self._steps.job.setup, self._git.changes("diff-tree", "-r", self._installed, commit)
        return bool(setup) and any(is_input(path, setup) or path.endswith(".gitignore") for path in paths)

    def _tree(self, commit: str) -> str:
        return self._git("rev-parse", f"{commit}^{{tree}}")


def _about(finding: Finding, paths: list[str]) -> Finding:
    return replace(Finding.about(finding.kind, paths), output=finding.output, reason=finding.reason)


def _end_of(result: CommandResult) -> str:
    return "\n".join(result.tail.splitlines()[-SHOWN_LINES:])
