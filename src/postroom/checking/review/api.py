"""What the other parts use to let an agent review a change."""

from postroom.checking.review.findings import failed_review, recheck_findings
from postroom.checking.review.handover import HOW_TO_ANSWER, describe_for_author, list_forgotten_tests, with_reply
from postroom.checking.review.reproduction import Reproducer
from postroom.checking.review.reviewer import Reviewer, reviewing_program
from postroom.checking.review.session import ReviewSession
from postroom.checking.review.task import describe_change, describe_diff, describe_earlier

__all__ = [
    "HOW_TO_ANSWER",
    "Reproducer",
    "ReviewSession",
    "Reviewer",
    "describe_change",
    "describe_diff",
    "describe_earlier",
    "describe_for_author",
    "failed_review",
    "list_forgotten_tests",
    "recheck_findings",
    "reviewing_program",
    "with_reply",
]
