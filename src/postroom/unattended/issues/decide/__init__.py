"""The rules about an issue, each in one place. Pure functions from a record to a decision; other files act."""

from postroom.unattended.issues.decide.ending import is_left_to_finish, issue_withdrawal, pull_withdrawal, withdrawal
from postroom.unattended.issues.decide.remarks import (
    answer,
    approved_commit,
    is_feedback,
    is_muted,
    possible_requests,
    remark,
    screen,
)
from postroom.unattended.issues.decide.repairs import (
    defects,
    failed_checks,
    failures,
    is_healthy,
    outdated,
    problem,
    repair,
)
from postroom.unattended.issues.decide.starts import (
    current_label_activity,
    exceeds_open_pull_request_limit,
    is_exempt_from_limit,
    is_over_daily_limit,
    is_repeat,
    waits_for_blockers,
    yields_to_pull_requests,
)

__all__ = [
    "answer",
    "approved_commit",
    "current_label_activity",
    "defects",
    "exceeds_open_pull_request_limit",
    "failed_checks",
    "failures",
    "is_exempt_from_limit",
    "is_feedback",
    "is_healthy",
    "is_left_to_finish",
    "is_muted",
    "is_over_daily_limit",
    "is_repeat",
    "issue_withdrawal",
    "outdated",
    "possible_requests",
    "problem",
    "pull_withdrawal",
    "remark",
    "repair",
    "screen",
    "waits_for_blockers",
    "withdrawal",
    "yields_to_pull_requests",
]
