"""The verbs that claim todos and report their outcomes."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import timedelta
from typing import Any

from postroom.client.encoding import to_rows
from postroom.client.model import Seconds, Todo
from postroom.client.todos import TodoVerbs
from postroom.client.transport import MAX_WAIT_S
from postroom.core.redaction import redact_request
from postroom.errors import Invalid


class ClaimVerbs(TodoVerbs):
    """Work on todos."""

    async def claim_next(
        self,
        queues: str | Collection[str] = (),
        *,
        limit: int = 1,
        wait_s: Seconds = 0,
        lease_s: int | timedelta | None = None,
        claim_key: str | None = None,
        trusted_only: bool = False,
        prefetch: bool = False,
    ) -> list[Todo]:
        """Claim the next todos: highest priority first, then oldest. The list is empty if there are none.

        Args:
            queues: One queue or several; all by default.
            limit: How many todos at most, up to 500. A claim also ends once it has 16 MiB of payloads.
            wait_s: How long to wait for the first todo, up to 50 seconds.
            lease_s: Whole seconds that the claim lasts without a heartbeat. By default the queue's setting applies,
                and any call by the agent renews the lease.
            claim_key: Repeating a key returns the todos of the first claim that you still hold.
            trusted_only: Skip untrusted todos that are not approved.
            prefetch: The todos are claimed in advance. If a lease expires, its todo loses no attempt, unless a
                heartbeat has said that it has `started`.
        """
        response = await self._call(
            "POST /v1/todos/claim",
            queues=[queues] if isinstance(queues, str) else list(queues) if isinstance(queues, Iterable) else queues,
            limit=limit,
            wait_s=wait_s,
            lease_s=lease_s,
            claim_key=claim_key,
            trusted_only=trusted_only or None,
            prefetch=prefetch or None,
        )
        return list(map(Todo, response["todos"]))

    async def claim(self, id: str | Todo, *, lease_s: int | timedelta | None = None) -> Todo:
        """Claim this todo. Raise `Conflict` if it is not claimable."""
        return await self._on_todo("POST /v1/todos/{id}/claim", id, lease_s=lease_s)

    async def heartbeat(
        self, todos: Sequence[Mapping[str, Any]], lease_s: int | timedelta | None = None, *, started: bool = False
    ) -> list[Any]:
        """Renew leases. For each todo, return None or a dictionary with an error's `code` and `message`.

        Args:
            lease_s: The new lease duration; unchanged by default.
            started: The work on these prefetched todos begins, so that their attempts count.
        """

        def lease(todo: Any) -> Any:
            if not isinstance(todo, Mapping):
                return todo
            return {
                "id": todo.get("id"),
                "lease_id": todo.get("lease_id"),
                "lease_s": lease_s,
                "started": started or None,
            }

        response = await self._send("POST /v1/todos/heartbeats", {"leases": to_rows("todos", todos, lease)})
        return list(response["results"])

    async def complete(
        self,
        id: str | Todo,
        lease_id: str | None = None,
        *,
        result: Any = None,
        tests: Mapping[int, str | Sequence[str]] | None = None,
    ) -> Todo:
        """Complete a claimed todo. Idempotent: the first result stays. Raise `Conflict` if the lease was lost.

        Under `postroom run --check`, wait for the verdict, and raise `CheckFailed` if the work is sent back.

        Args:
            lease_id: Needed if you pass an id rather than the claimed `Todo`. Likewise in `fail`, `release` and `ask`.
            result: Up to 1 MiB of JSON. A larger one raises `Invalid`, and you still hold the todo.
            tests: The tests for each [requirement](../terminal/requirements.md), by its number.
        """
        todo = await self._end("POST /v1/todos/{id}/complete", id, lease_id, result=result, tests=tests)
        while todo["state"] != "done" and (work := todo.get("work")) and work["agent"] == todo["owner"]:
            todo = await self._on_todo("POST /v1/todos/{id}/await-verdict", todo, wait_s=MAX_WAIT_S)
        return todo

    async def fail(
        self,
        id: str | Todo,
        lease_id: str | None = None,
        *,
        note: str | None = None,
        result: Any = None,
        retry: bool = True,
        delay_s: Seconds | None = None,
    ) -> Todo:
        """Fail an attempt. The todo is retried, or becomes a dead letter after its last attempt.

        Args:
            note: The error, which the next attempt sees. Secrets in it are redacted.
            retry: False makes the todo a dead letter at once.
            delay_s: The time until the next attempt; exponential backoff by default.
        """
        details = {"note": note, "result": result, "retry": retry, "delay_s": delay_s}
        return await self._end("POST /v1/todos/{id}/fail", id, lease_id, **details)

    async def release(
        self, id: str | Todo, lease_id: str | None = None, *, note: str | None = None, delay_s: Seconds | None = None
    ) -> Todo:
        """Return a claimed todo to its queue, at once or after `delay_s`. This does not count as an attempt."""
        return await self._end("POST /v1/todos/{id}/release", id, lease_id, note=note, delay_s=delay_s)

    async def ask(self, id: str | Todo, lease_id: str | None = None, *, question: str) -> Todo:
        """Release a claimed todo, and block it until the question is answered."""
        return await self._end("POST /v1/todos/{id}/ask", id, lease_id, question=question)

    async def finish(self, outcomes: Sequence[dict[str, Any]]) -> list[Any]:
        """Report up to 10,000 outcomes. For each, return None or an error, like `heartbeat`.

        Args:
            outcomes: Each has `id` and `lease_id`, and may have `outcome` (`done`, `failed`, `released` or `asked`)
                and the arguments of `fail`.
        """
        rows = [redact_request(row) if "note" in row else row for row in to_rows("outcomes", outcomes)]
        response = await self._send("POST /v1/todos/outcomes", {"outcomes": rows})
        return list(response["results"])

    async def _end(self, route: str, id: str | Todo, lease_id: str | None, /, **arguments: Any) -> Todo:
        if isinstance(id, dict) and isinstance(lease_id, str) and lease_id and not lease_id.startswith("ls_"):
            hint = "pass a text by its name, such as note=… or result=…"
            raise Invalid(
                f"the second argument is the lease_id, which {lease_id!r:.100} is not", field="lease_id", hint=hint
            )
        if lease_id is None and isinstance(id, dict):
            lease_id = id.get("lease_id") or ""
        return await self._on_todo(route, id, lease_id=lease_id, **redact_request(arguments))
