"""Find the psycopg connection in the objects of Django and SQLAlchemy, without importing either."""

import inspect
from typing import Any


def unwrap(connection: Any) -> Any:
    """Return the driver's connection of a synchronous object, in its transaction. Anything else stays as it is."""
    if _is_from(connection, "django"):
        connection.ensure_connection()
        return connection.connection
    if not _is_from(connection, "sqlalchemy") or _is_async(connection):
        return connection
    if hasattr(connection, "get_bind"):  # a session
        connection = connection.connection()
    if hasattr(connection, "in_transaction"):
        if not connection.in_transaction():  # or its `commit` would do nothing
            connection.begin()
        connection = connection.connection
    return getattr(connection, "driver_connection", connection)


async def unwrap_any(connection: Any) -> Any:
    """Also unwrap SQLAlchemy's asynchronous session and connection."""
    return await connection.run_sync(unwrap) if _is_async(connection) else unwrap(connection)


def _is_async(connection: Any) -> bool:
    return _is_from(connection, "sqlalchemy") and inspect.iscoroutinefunction(getattr(connection, "run_sync", None))


def _is_from(value: object, package: str) -> bool:
    return any(each.__module__.startswith(f"{package}.") for each in type(value).__mro__)
