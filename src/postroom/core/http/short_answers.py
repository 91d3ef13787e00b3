"""Leaves out of a tool's answer what a model does not need. A field that is not named here is shown."""

from collections.abc import Collection
from dataclasses import MISSING, fields, is_dataclass
from typing import Any

UNNEEDED = {
    "updated_at", "claimed_at", "completed_at", "renewed_at", "expires_at", "due_at", "asked_at", "answered_at",
    "lease_s", "lease_expires_at", "claim_key", "idempotency_key", "max_attempts", "Predecessor.queue",
    "Work.repository", "Work.check", "clone", "base", "tests", "is_tested", "is_whole_plan", "lasting_warnings",
    "adapter", "endpoint_id", "ack_within_ms", "status_since", "seen_at", "waiting_for", "AgentView.work",
    "seq", "inbox_seq", "client_id", "message_id", "Delivery.attempts", "Attempt.todo_id", "Question.todo_id",
    "Reservation.id", "Plan.directory", "PlanResult.step", "is_commit_tested", "Work.requirements",
    "Requirement.author", "Requirement.is_later", "digest", "NamedTest.parameters",
}  # fmt: skip
"""Each is the name of a field in any class, or has the name of its class."""
USUAL = {
    "priority": (0, "normal"), "attempt": (0, 1), "renewed_by": ("work",), "trusted": (True,),
    "on_failure": ("hold",), "wait_for": ("merge",), "result_omitted": (False,),
}  # fmt: skip
"""The values that are not worth showing, of fields without a default."""
OLD_FAILURES = "old_failures"
"""Among the omitted fields, this stands for the summary of each work with that verdict."""


def shorten(value: Any, data: Any, omitted: Collection[str]) -> Any:
    """Return `data`, the JSON of `value`, without the omitted fields of dataclasses, and those that say nothing."""
    if isinstance(value, list | tuple):
        return [shorten(item, item_data, omitted) for item, item_data in zip(value, data, strict=True)]
    if not is_dataclass(value):  # such as a payload
        return data
    if OLD_FAILURES in omitted and getattr(value, "verdict", None) == OLD_FAILURES:
        omitted = {*omitted, "summary"}
    short = {}
    for field in fields(value):
        name = field.name
        default = field.default if field.default_factory is MISSING else field.default_factory()
        is_usual = getattr(value, name) == default or data.get(name) in (None, "", *USUAL.get(name, ()))
        if not (is_usual or name in omitted or f"{type(value).__name__}.{name}" in omitted):
            short[name] = shorten(getattr(value, name), data[name], omitted)
    return short
