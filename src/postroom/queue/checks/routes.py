"""The operations on a todo whose completion is checked."""

from typing import Annotated

from pydantic import Field

from postroom.core.auth.model import Caller
from postroom.core.fields import Id
from postroom.core.operations import Operations
from postroom.queue.checks.model import StoredReport
from postroom.queue.checks.service import Checks
from postroom.queue.todos.model import Todo

operation = Operations("todos")


@operation("POST /v1/todos/{id}/await-verdict", waits=True)
async def await_verdict(
    id: Id, service: Checks, caller: Caller, wait_s: Annotated[float, Field(ge=0, le=50)] = 0
) -> Todo:
    """Long-poll for the verdict on a todo that you have completed.

    If the work is sent back, the error is `check_failed`. If no call is waiting, the failure is sent as a message.
    """
    caller.check_not_run()
    return await service.await_verdict(caller, id, wait_s)


@operation("GET /v1/todos/{id}/report")
async def get_report(id: Id, service: Checks, caller: Caller) -> StoredReport:
    """Get the report of a todo's last check in a terminal."""
    caller.check_not_run()
    return await service.get_report(caller, id)


@operation("POST /v1/todos/{id}/accept")
async def accept(id: Id, service: Checks, caller: Caller) -> Todo:
    """Complete a todo by hand, although its check has failed or has no verdict. For people with an admin token."""
    return await service.accept(caller, id)
