"""A run's checks: what they tell the agent, and the evidence that they leave."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace

from postroom.checking.change.api import (
    ChangeToCheck,
    CheckedChange,
    Verification,
    Verifier,
    build_verifier_with,
    check_change,
)
from postroom.checking.findings import Base, Finding
from postroom.checking.recipes.api import Recipe
from postroom.checking.reporting.api import advise
from postroom.core.folders import delete
from postroom.core.text import some_of
from postroom.sandbox.shell import Shell
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.step_types import Verified
from postroom.unattended.runners.workspaces import disk, rewrites
from postroom.unattended.runners.workspaces.workspace import Workspace

SHOWN_IGNORED = 20


@contextmanager
def open_check_workspace(
    job: Job, recipe: Recipe, shell: Shell, workspace: Workspace, *, base: str, credentials: dict[str, str]
) -> Iterator[Verifier]:
    """Yield a verifier in the agent's check workspace. A fork's code gets a disposable one."""
    is_foreign = job.start.has_foreign_code
    with disk.CheckFolder.of(job).in_use() as parent:
        folder = parent / ("foreign" if is_foreign else "own")
        delete(parent / "foreign")
        verifier = build_verifier_with(
            shell.isolation,
            recipe,
            folder,
            base=base,
            credentials=credentials,
            redactor=shell.redactor,
            log=shell.log,
            shares_results=not is_foreign,
            source=workspace.source,
            apply_edits=workspace.command_files.apply_edits,
        )
        check_shell = replace(verifier.shell, interruption=shell.interruption, marker=shell.marker)
        try:
            yield replace(verifier, shell=check_shell)
        finally:
            delete(parent / "foreign")


class RunChecks:
    """Turns the results of a run's checks into its verdict and evidence, for one preparation of its workspace."""

    def __init__(
        self,
        job: Job,
        verifier: Verifier,
        journal: Journal,
        *,
        base_of: Callable[[str], Base],
        merge_of: Callable[[str], ChangeToCheck | Finding | None],
        list_ignored: Callable[[], list[str]],
        ahead_of: "RunChecks | None" = None,
    ) -> None:
        """The checks that the agent asks for pass their results on to those that they are `ahead_of`."""
        self._job = job
        self._verifier = verifier
        self._journal = journal
        self._base_of = base_of
        self._merge_of = merge_of
        self._list_ignored = list_ignored
        self._ahead_of = ahead_of
        self._merges: dict[str, ChangeToCheck | Finding | None] = {}
        self._checked_ahead: dict[str, Verification] = {}
        """By tree, the results that the agent has asked for. Each replaces one check, so a failure can be retried."""
        self._checked: dict[str, CheckedChange] = {}
        """By the author's commit, as are the following collections."""
        self._passed: set[str] = set()
        self._evidence: dict[str, list[Finding]] = {}

    def merge(self, commit: str) -> None:
        """Merge a commit into the target as it is now. Call this before running its checks."""
        merge = self._merge_of(commit)
        if merge != self._merges.get(commit):
            self._merges[commit] = merge
            self._passed.discard(commit)
            self._evidence.pop(commit, None)

    def run(self, commit: str, *, keep_edits: bool) -> Verification:
        """Run the checks on a commit or its merge, unless that has passed already."""
        merge = self._merges.get(commit)
        if commit in self._passed:
            return replace(self._checked[commit].verification, edits=[])
        change = merge if isinstance(merge, ChangeToCheck) else ChangeToCheck(commit, self._base_of(commit))
        is_merge = change.commit != commit
        if is_merge:
            self._journal.announce(f"checking the merge into {change.base.name} at {change.base.commit:.7}")
        verification = self._check(change, keep_edits=keep_edits and not is_merge)
        self._checked[commit] = CheckedChange(change, self._verifier, verification)
        if is_merge and keep_edits and verification.edits:  # the merge's files have the target's changes too
            self._journal.announce("checking the branch alone, to keep what the checks change")
            alone = self._verifier.verify_change(commit, keep_edits=True, base=self._base_of(commit).commit)
            return replace(verification, edits=alone.edits)
        return verification

    def judge(self, commit: str) -> Verified:
        """Record and return the verdict on a commit whose checks have run."""
        checked = self._checked[commit]
        observations = self._journal.observations
        observations.phase = "evidence"
        assessment = checked.judge()
        observations.check_exit_code = assessment.verification.exit_code  # a repeat may have passed
        observations.check_output = assessment.verification.output
        self._journal.warn(assessment.base_refusals)
        observations.evidence = self._evidence.get(commit) or [*assessment.verdict(), *self._merge_caveats(commit)]
        # Where no test runs on the base either, as in a new project, another turn would not help.
        has_objection = not (assessment.outcome.is_accepted or assessment.shows_nothing)
        is_inherited = has_objection and self._is_inherited(commit)
        needs_target = "" if is_inherited else self._find_need_for_target(commit)
        if not has_objection:
            self._passed.add(commit)
            return Verified(needs_target=needs_target, obstacle=assessment.obstacle)
        objection = f"{assessment.explain_failures()}\n\n{self._explain_clean_checkout()}"
        change = checked.change
        if change.commit != commit:
            objection += f" That commit was first merged into {change.base.name} at {change.base.commit:.7}."
        return Verified(
            objection=objection,
            base_failure=assessment.base_failure,
            blames_change=assessment.blames_change,
            obstacle=assessment.obstacle,
            needs_target=needs_target,
            is_inherited=is_inherited,
        )

    def gather_evidence(self, commit: str) -> list[Finding]:
        """Record and return the whole evidence for a commit that has passed, or that has no check."""
        if commit not in self._evidence:
            self._journal.observations.phase = "evidence"
            self._evidence[commit] = self._find_evidence(commit)
        self._journal.observations.evidence = self._evidence[commit]
        return self._evidence[commit]

    def has_results(self, commit: str) -> bool:
        return commit in self._checked

    def checked(self, commit: str) -> CheckedChange:
        """Return a commit with the results of its checks, which are empty if the recipe has none."""
        if commit in self._checked:
            return self._checked[commit]
        change = ChangeToCheck(commit, self._base_of(commit))
        return CheckedChange(change, self._verifier, Verification({}))

    def take_screenshots(self, commit: str, paths: Sequence[str]) -> None:
        """Add screenshots to the evidence. Our own pull request gets them once it is open."""
        from postroom.checking.preview.api import compare_pages  # few runs need it

        observations = self._journal.observations
        observations.phase = "evidence"
        job = self._job
        base = self._base_of(commit)
        is_sandboxed = job.config.sandbox_config.sandbox
        if job.start.publishes and not job.start.counterpart and is_sandboxed:
            paths = list(dict.fromkeys(map(self._journal.redactor.text, paths)))
            findings = [Finding("pages_pending", paths, len(paths), base=base.name, commit=base.commit)]
        else:
            findings = compare_pages(self._verifier, commit, base, paths, job.files.screenshots)
        observations.evidence = [*observations.evidence, *findings]

    def caused_by_agent(self, commit: str, findings: Sequence[Finding]) -> list[Finding]:
        """Return the findings that call for the agent's attention. Those about a person's own commits do not."""
        advised = [finding for finding in findings if advise(finding)]
        own_part = self._assess_own_part(commit) if advised else None
        if not own_part:
            return advised
        kinds = {finding.kind for finding in advised}
        return [finding for finding in own_part.examine().evidence() if finding.kind in kinds]

    def _check(self, change: ChangeToCheck, *, keep_edits: bool) -> Verification:
        tree = self._verifier.git.tree_of(change.commit)
        result = self._checked_ahead.pop(tree, None)
        if result and not (keep_edits and result.edits):
            self._verifier.shell.log.announce("using the results of the agent's `verify`, since its files are the same")
            return result
        # A run warms the caches before or during the agent's turn, and gives that up when a change is waiting.
        checked = check_change(
            self._verifier, change, keep_edits=keep_edits, warms_caches=False, gathers_alongside=True
        )
        if self._ahead_of:
            self._ahead_of._checked_ahead[tree] = checked.verification
        return checked.verification

    def _find_evidence(self, commit: str) -> list[Finding]:
        assessment = self.checked(commit).examine()
        self._journal.warn(assessment.base_refusals)
        return [*assessment.evidence(), *self._merge_caveats(commit)]

    def _is_inherited(self, commit: str) -> bool:
        """Whether a person's commit fails as this one does, and making it pass is not known to be the task."""
        start = self._job.start
        if start.must_pass or self._job.take:
            return False
        if not (self._journal.observations.changed or start.has_unpublished_work):
            return True
        own_part = self._assess_own_part(commit)
        return own_part is not None and not own_part.judge().blames_change

    def _assess_own_part(self, commit: str) -> CheckedChange | None:
        """Compare a judged commit with the person's commit that it builds on, if any, or their merges."""
        before = self._job.start.their_commit
        checked = self._checked.get(commit)
        if not (before and checked and self._verifier.git.resolve(before)):
            return None
        if checked.change.merge_of:
            their_merge = self._merge_of(before)
            if isinstance(their_merge, ChangeToCheck):
                before = their_merge.commit
        change = ChangeToCheck(checked.change.commit, Base(before, "the author's last commit"))
        return replace(checked, change=change)

    def _merge_caveats(self, commit: str) -> list[Finding]:
        merge = self._merges.get(commit)
        return [merge] if isinstance(merge, Finding) else []

    def _find_need_for_target(self, commit: str) -> str:
        """Return why this run's work cannot be finished without the target's newer commits, or an empty string."""
        merge = self._merges.get(commit)
        has_work = self._journal.observations.changed or self._job.start.has_unpublished_work
        if not (merge and has_work):
            return ""
        if isinstance(merge, Finding):
            is_ours_to_resolve = merge.kind == "merge_conflict" and not self._job.start.counterpart
            return f"{merge.describe()}." if is_ours_to_resolve and not self._was_squashed(commit, merge.commit) else ""
        if merge.commit == commit or not self._checked[commit].judge().blames_change:
            return ""
        verification = self._verifier.verify(commit, name="the branch alone")
        alone = CheckedChange(ChangeToCheck(commit, self._base_of(commit)), self._verifier, verification).judge()
        if alone.blames_change and alone.base_failure is None:  # the agent can see a failure of its own
            return ""
        return f"{merge.base.name} has newer commits, and the check fails on their merge with your work."

    def _was_squashed(self, commit: str, tip: str) -> bool:
        """Whether the target has taken a commit's published part under another id. Publishing then replays the rest."""
        git = self._verifier.git
        published = rewrites.discarded(git, commit, published=self._job.start.published, kept=[tip])
        merge = self._merge_of(published) if published else None
        return isinstance(merge, ChangeToCheck) and git.tree_of(merge.commit) == git.tree_of(merge.base.commit)

    def _explain_clean_checkout(self) -> str:
        text = "The check runs in a clean checkout of your commit, with only what setup installs."
        paths = self._list_ignored()
        if not paths:
            return text
        names = some_of(paths, limit=SHOWN_IGNORED)
        return f"{text} Git ignores these files of yours, so they are not there: {names}."
