"""What the checks say about a change. `evidence/judgement.py` decides it, and every caller acts on that value."""

from enum import StrEnum

from postroom.errors import Unavailable


class Outcome(StrEnum):
    """The result of checking a change."""

    PASSED = "passed"
    OLD_FAILURES = "old_failures"
    """Only what fails on the base fails here, and in the same way."""
    FAILED = "failed"
    """A failure of the change's own was seen, whatever the exit code."""
    NO_VERDICT = "no_verdict"

    @property
    def is_accepted(self) -> bool:
        """Whether the change was checked, and has no failure of its own."""
        return self in (Outcome.PASSED, Outcome.OLD_FAILURES)


class Cause(StrEnum):
    """Why there is no verdict."""

    CHANGE = "change"
    """The base gives a verdict in the same check, so the change keeps the tests from running to their end."""
    MISSING_PROGRAM = "missing_program"
    SHARED_STATE = "shared_state"
    """The base fails in the same way, and has passed before or fails like the new tests. A database may be changed."""
    OTHER_CODE = "other_code"
    """The tests were seen to use other code than the commit's: another folder's server, or a submodule's files."""
    OTHER = "other"


class CannotCheck(Unavailable):
    """There is no verdict on the change."""
