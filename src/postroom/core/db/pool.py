"""The pool of PostgreSQL connections."""

import time

from psycopg.pq import TransactionStatus
from psycopg_pool import AsyncConnectionPool

from postroom.core.db.connections import Connection

IDLE_S = 1.0


class Pool(AsyncConnectionPool[Connection]):
    """Keeps one connection at hand while callers come one after the other.

    The library rotates its connections, whose server processes then work with cold caches. With its bookkeeping, that
    takes a tenth of a single create.
    """

    _at_hand: Connection | None = None
    _borrowers = 0
    """How many callers have a connection, or wait for one."""

    async def getconn(self, timeout: float | None = None) -> Connection:
        self._borrowers += 1
        connection = self._at_hand
        if connection and not is_idle(connection):
            self._at_hand = None
            return connection
        try:
            await self._give_back()
            return await super().getconn(timeout)
        except BaseException:
            self._borrowers -= 1
            raise

    async def putconn(self, conn: Connection) -> None:
        self._borrowers -= 1
        if self._borrowers or self.closed or conn.pgconn.transaction_status != TransactionStatus.IDLE:
            await super().putconn(conn)
        else:
            self._at_hand = conn

    async def close(self, timeout: float = 5.0) -> None:
        await self._give_back()
        await super().close(timeout)

    async def _give_back(self) -> None:
        if connection := self._at_hand:
            self._at_hand = None
            await super().putconn(connection)


def is_idle(connection: Connection) -> bool:
    """Return whether a connection has to be checked before it is used again."""
    return time.monotonic() - connection.used_at > IDLE_S
