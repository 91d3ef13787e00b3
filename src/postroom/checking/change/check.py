"""The one way to check a change: merge it, run its checks, follow the plan, and assess the results."""

from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field, replace

from postroom.checking.change.alongside import gathering_alongside
from postroom.checking.change.assessment import Assessment
from postroom.checking.change.decide import next_run
from postroom.checking.change.perform import perform, read_changed_sources, read_facts, remember
from postroom.checking.coverage.lines import list_instruments
from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.facts import ChangeToCheck as ChangeToCheck
from postroom.checking.evidence.facts import Doubt
from postroom.checking.evidence.observations import Observations
from postroom.checking.execution.renewal import choose_tests
from postroom.checking.execution.runs import Tree
from postroom.checking.execution.verifier import Verifier
from postroom.checking.findings import Base, Finding
from postroom.checking.model import Verification
from postroom.git import lfs
from postroom.git.merging import MergeConflict, merge_commit
from postroom.git.repository import GitError, Repository
from postroom.sandbox import secret_files
from postroom.sandbox.shell import Shell


@dataclass
class CheckedChange:
    """A change with the results of its checks. Its methods perform the further runs that they need."""

    change: ChangeToCheck
    verifier: Verifier
    """The one that has found the results. The other trees must be checked in its workspace."""
    verification: Verification
    doubt: Doubt = None
    _seen: Observations | None = field(default=None, init=False)

    def judge(self) -> Assessment:
        """Return an assessment that has the outcome. With a `doubt`, only `examine` finds out that a pass is blind."""
        return self._follow_plan(wants_evidence=False)

    def examine(self) -> Assessment:
        """Return one that has the evidence too."""
        return self._follow_plan(wants_evidence=True)

    def shares_failures_with(self, merge: str, parts: Sequence[str]) -> bool:
        """Return whether the failing tests alone show that a merge without a result has the change's failures.

        A test may fail only for lack of the others, so it must also have failed in the whole run on each part.
        """
        assert self._seen, "the change has to be judged first"
        if not parts or self.verifier.find_earlier(merge):
            return False
        on_parts = [self.verifier.find_earlier(part) for part in parts]
        samples = {}
        for name, result in self._seen.head.failures.items():
            sample = choose_tests(result, None)
            if not (sample and all(self._seen.has_same_failures(name, part.get(name)) for part in on_parts)):
                return False
            samples[name] = sample
        only = {name: list(sample) for name, sample in samples.items()}
        on_merge = replace(self.verifier, samples=samples).verify(merge, name=Tree.MERGED_STEPS, only=only)
        return all(self._seen.has_same_failures(name, on_merge.results.get(name)) for name in samples)

    def _follow_plan(self, *, wants_evidence: bool) -> Assessment:
        if not self._seen:
            facts = read_facts(self.verifier, self.change, self.verification)
            self._seen = Observations(replace(facts, doubt=self.doubt))
        while run := next_run(self._seen, wants_evidence=wants_evidence):
            self._seen = self._seen.after(perform(run, self.verifier, self._seen.facts))
        seen = self._seen
        if self.verifier.servers and self.verifier.servers.contacted:  # the history must not have such passes
            warning = Finding.about("other_server", names=sorted(self.verifier.servers.contacted))
            seen = replace(seen, facts=replace(seen.facts, notes=[warning, *seen.facts.notes]))
        else:
            remember(seen, self.verifier)
        return Assessment(seen, self.verifier.sanitize, is_examined=wants_evidence)


def check_change(
    verifier: Verifier,
    change: ChangeToCheck,
    *,
    keep_edits: bool = False,
    warms_caches: bool = True,
    gathers_alongside: bool = False,
) -> CheckedChange:
    """Run the checks on a change, and measure its lines.

    With `keep_edits`, the workspace passes on the files that a formatter has changed. `warms_caches` first runs the
    base, if that fills the caches for later changes. `gathers_alongside` gathers evidence in a second workspace.
    """
    with gathering_alongside(verifier, change) if gathers_alongside else nullcontext():
        if warms_caches:
            verifier.warm_caches(change.base.commit)
        changes = Changes.read(verifier.git, change.base.commit, change.commit, verifier.recipe)
        instruments = list_instruments(verifier, change.commit, read_changed_sources(verifier, change, changes))
        measuring = replace(verifier, instruments=instruments)
        verification = measuring.verify_change(change.commit, keep_edits=keep_edits, base=change.base.commit)
    return CheckedChange(change, verifier, verification)


def merge_change(git: Repository, shell: Shell, commit: str, tip: Base, *, revision: str) -> ChangeToCheck:
    """Return a merge that `shell` can check, or raise MergeConflict or GitError. `revision` is the tip's local name."""
    merge = merge_commit(git, tip.commit, commit)
    if git.has_credentials:
        lfs.download(git, revision, [merge])
    shell.redactor.learn(secret_files.read(git, copied=[], commits=[merge], warnings=[]))
    return ChangeToCheck(merge, tip, merge_of=commit)


def try_merge(git: Repository, shell: Shell, commit: str, tip: Base, *, revision: str) -> ChangeToCheck | Finding:
    """Like `merge_change`, but return the reason that there is no merge."""
    try:
        return merge_change(git, shell, commit, tip, revision=revision)
    except MergeConflict as conflict:
        paths = [shell.sanitize(path) for path in conflict.paths]
        return Finding.about("merge_conflict", paths, base=tip.name, commit=tip.commit)
    except GitError as error:
        return Finding("merge_unobserved", base=tip.name, commit=tip.commit, reason=shell.sanitize(str(error)))
