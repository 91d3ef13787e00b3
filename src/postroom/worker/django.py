"""Treat each todo as Django treats a request: a broken or old database connection is replaced."""

import sys
from collections.abc import Callable
from typing import Any

from postroom.client import Todo

Handler = Callable[[Todo], Any]


def with_fresh_connections(handler: Handler, *, is_async: bool) -> Handler:
    """Return the handler itself unless the program uses Django's ORM."""
    if not ((db := sys.modules.get("django.db")) and sys.modules["django.conf"].settings.configured):
        return handler

    def call(todo: Todo) -> Any:
        db.close_old_connections()
        try:
            return handler(todo)
        finally:
            db.close_old_connections()

    async def call_async(todo: Todo) -> Any:
        close = sys.modules["asgiref.sync"].sync_to_async(db.close_old_connections)  # in the thread of the async ORM
        await close()
        try:
            return await handler(todo)
        finally:
            await close()

    return call_async if is_async else call
