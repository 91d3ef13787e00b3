"""The one way to check a change: merge it, warm the caches, run the checks, and assess their results.

Runs, reviews, rechecks and `verify()` differ only in the `Placement` that they pass, and in what they do next.
"""

from contextlib import nullcontext
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import Protocol

from postroom.git import lfs
from postroom.git.merging import MergeConflict, merge_commit
from postroom.git.repository import GitError, Repository
from postroom.sandbox import secret_files
from postroom.sandbox.shell import Shell
from postroom.verify.alongside import check_with_evidence
from postroom.verify.assessment import Assessment
from postroom.verify.coverage.lines import list_instruments
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.model import Base, Finding
from postroom.verify.executor import Enclosure, Instruments
from postroom.verify.model import Verification
from postroom.verify.verifier import Verifier
from postroom.verify.watching.watch import Sample


@dataclass(frozen=True)
class ChangeToCheck:
    """The commit on which the checks run, and the base with which it is compared."""

    commit: str
    base: Base
    merge_of: str = ""
    """If `commit` is a merge into the tip `base`, the author's own commit. It is `commit` if it contains that tip."""


@dataclass(frozen=True)
class CheckedChange:
    """A change with the results of its checks."""

    change: ChangeToCheck
    verifier: Verifier
    """The one that has found the results. The other trees must be checked in its workspace."""
    verification: Verification
    compare: bool = True
    """Whether any other tree is checked."""

    @cached_property
    def assessment(self) -> Assessment:
        change = self.change
        return Assessment(
            self.verifier,
            change.commit,
            self.verification,
            base=change.base,
            compare=self.compare,
            merge_of=change.merge_of,
        )


class Placement(Protocol):
    """Where the checks of a change take place."""

    @property
    def preferred(self) -> Verifier:
        """The verifier that is tried first."""

    def warm_caches(self, base: str) -> None: ...

    def check(self, commit: str, around: Enclosure, *, keep_edits: bool, instruments: Instruments) -> Verification:
        """Return the result that decides about a commit. In a clean checkout, `around` encloses the checks."""

    def verifier_of(self, result: Verification) -> Verifier:
        """Return the verifier that has found a result."""


@dataclass(frozen=True)
class CleanCheckout:
    """The placement of a caller that has one check workspace, and no agent."""

    preferred: Verifier

    def warm_caches(self, base: str) -> None:
        """Run the base's commands without their tests, since the change waits for this."""
        verifier = self.preferred
        if verifier.workspace.wants_base_check(base):
            samples: dict[str, Sample] = {check.name: {} for check in verifier.recipe.checks}
            replace(verifier, samples=samples).run(base, name="the base, to fill the caches")

    def check(self, commit: str, around: Enclosure, *, keep_edits: bool, instruments: Instruments) -> Verification:
        measuring = replace(self.preferred, instruments=instruments)
        return measuring.verify_change(commit, keep_edits=keep_edits, around=around)

    def verifier_of(self, result: Verification) -> Verifier:
        return self.preferred


def check_change(
    placement: Placement,
    change: ChangeToCheck,
    *,
    compare: bool = True,
    keep_edits: bool = False,
    is_background: bool = False,
) -> CheckedChange:
    """Run the checks on a change. The other trees are checked when the result's `assessment` needs them.

    Beside slow checks, those trees get a second workspace, unless this is `is_background` work that nobody waits for.
    """
    placement.warm_caches(change.base.commit)
    instruments = _list_instruments(placement.preferred, change) if compare else {}
    check = partial(placement.check, change.commit, keep_edits=keep_edits, instruments=instruments)
    if compare and not is_background:
        verification = check_with_evidence(check, placement.preferred, change.commit, change.base)
    else:
        verification = check(nullcontext)
    return CheckedChange(change, placement.verifier_of(verification), verification, compare)


def _list_instruments(verifier: Verifier, change: ChangeToCheck) -> Instruments:
    base = change.base.commit
    code = Changes.read(verifier.git, base, change.commit, verifier.recipe).code
    return list_instruments(verifier, base=base, commit=change.commit, numbered_as=change.merge_of, misnamed=code)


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
