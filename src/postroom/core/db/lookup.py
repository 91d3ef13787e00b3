"""Concurrent reads of different keys share one statement."""

import sys
from collections import defaultdict
from collections.abc import Sequence

from postroom.core.db.batch import Batch
from postroom.core.db.engine import Database, Row, refuse_nesting


class Lookup:
    """Runs a statement that takes `keys` and returns rows that begin with their key.

    This is no cache: the statement starts after the call, so it sees everything that was committed before.
    """

    def __init__(self, db: Database, statement: str, most: int = sys.maxsize) -> None:
        self.db = db
        self.statement = statement
        self.batch = Batch(self._read, most)

    async def __call__(self, key: str) -> list[Row]:
        """Return the rows of one key."""
        refuse_nesting()
        return await self.batch(key)

    async def _read(self, keys: Sequence[str]) -> list[list[Row]]:
        found = defaultdict(list)
        for row in await self.db.run(self.statement, keys=set(keys)):
            found[row[0]].append(row)
        return [found[key] for key in keys]
