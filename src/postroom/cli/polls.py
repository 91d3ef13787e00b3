"""How `status`, `doctor` and `source` show polled repositories."""

import time
from typing import Any

from postroom.cli.output import Column, age, ago
from postroom.core.request import call
from postroom.errors import PostroomError

WAIT_S = 45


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
        lines[source] = f"{source} polls {what}: " + (
            f"last poll finished {ago(oldest)}" if oldest else "the first poll has not finished"
        )
        if limited := [poll for poll in own if poll["quota_limit"]]:
            lines[source] += f", {_quota(min(limited, key=lambda poll: poll['quota_remaining']))} requests left"
    return lines


def poll_and_wait(source: str) -> list[dict[str, Any]]:
    """Poll a source's repositories and return their states, or raise the first problem."""

    def read() -> dict[tuple[str, str | None, int], dict[str, Any]]:
        """Every poll changes its repository's key."""
        own = [poll for poll in call("GET", "/v1/polls") if poll["source"] == source]
        return {(poll["repository"], poll["polled_at"], poll["failures"]): poll for poll in own}

    before, deadline = read(), time.monotonic() + WAIT_S
    call("POST", f"/v1/sources/{source}/poll")
    while True:
        polls = read()
        is_done = all(key not in before and (poll["polled_at"] or poll["failures"]) for key, poll in polls.items())
        if is_done or time.monotonic() > deadline:
            break
        time.sleep(0.2)
    if failed := next((poll for poll in polls.values() if poll["error"]), None):
        raise PostroomError(f"{failed['repository']}: {failed['error']}", hint=failed["fix"])
    if not is_done:
        raise PostroomError(f"{source} has not caught up within {WAIT_S} s", hint="postroom source polls")
    return list(polls.values())
