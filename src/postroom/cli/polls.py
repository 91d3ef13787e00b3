"""How `status`, `doctor` and `source polls` show polled repositories."""

from typing import Any

from postroom.cli.output import Column, age, ago


def _quota(poll: dict[str, Any]) -> str:
    return f"{poll['quota_remaining']:,} of {poll['quota_limit']:,}" if poll["quota_limit"] else ""


POLLS = [
    Column("SOURCE", lambda poll: poll["source"], rank=2),
    Column("POLLED REPOSITORY", lambda poll: poll["repository"]),
    Column("LAG", lambda poll: age(poll["polled_at"]) if poll["polled_at"] else "not polled yet"),
    Column("QUOTA LEFT", _quota, rank=1),
    Column("PROBLEM", lambda poll: poll["error"], text=True),
]


def summarize(polls: list[dict[str, Any]]) -> dict[str, str]:
    """Return a line for each source, with its longest lag and its lowest quota."""
    lines = {}
    for source in dict.fromkeys(poll["source"] for poll in polls):
        own = [poll for poll in polls if poll["source"] == source]
        what = own[0]["repository"] if len(own) == 1 else f"{len(own)} repositories"
        oldest = min(poll["polled_at"] or "" for poll in own)
        lines[source] = f"{source} polls {what}: " + (f"caught up {ago(oldest)}" if oldest else "not caught up yet")
        if limited := [poll for poll in own if poll["quota_limit"]]:
            lines[source] += f", {_quota(min(limited, key=lambda poll: poll['quota_remaining']))} requests left"
    return lines
