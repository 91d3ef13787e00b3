"""Postroom's own statements, sent by the bare driver. No change to the Python around them could be faster."""

import asyncio
from typing import Any, ClassVar

import apsw
import psycopg
from pydantic_core import from_json, to_json

from peers import Embedded, Jobs, Payload, System, payload
from postroom import connect
from postroom.core.db import sqlite
from postroom.core.db.connections import set_sql
from postroom.core.db.engine import bind, load_statements
from postroom.core.db.postgres import SESSION, PostgreSQL
from postroom.core.ids import new_id
from postroom.worker.leases import BATCH

UNSET = dict.fromkeys(("repository", "source", "event_id", "assignee", "max_attempts", "available_at"))
ROW = {"queue": "q", "title": "job", "kind": "", "priority": 0, "delay_s": 0, "trusted": True, "created_by": "bench"}
PAYLOAD_COLUMN = 6


def row(value: Payload) -> dict[str, Any]:
    return {**ROW, "id": new_id("td"), "payload": to_json(value).decode()}


async def create_schema(url: str) -> None:
    async with connect(url) as client:
        await client.cancel(await client.create("q", "job"))


class Floor(System):
    """psycopg with prepared statements. Three connections drain, which keeps both the server and Python busy."""

    unfinished = f"{Embedded.unfinished} and reason is null"
    works: ClassVar = {"drain", "create-batch", "create-1"}

    async def open(self) -> None:
        await create_schema(self.url)
        self.statements = PostgreSQL(self.url).statements
        self.cursors = []
        for _ in range(3):
            connection = await psycopg.AsyncConnection.connect(self.url, autocommit=True)
            self.resources.push_async_callback(connection.close)
            await connection.execute(set_sql(SESSION, local=False))
            self.cursors.append(connection.cursor(binary=True))

    async def run(self, cursor: Any, name: str, **values: Any) -> list[Any]:
        await cursor.execute(self.statements[f"todos.{name}"], bind(values, 0), prepare=True)
        return await cursor.fetchall()

    async def create(self, caller: int) -> None:
        await self.run(self.cursors[0], "insert_one", **UNSET, **row(payload(caller)))

    async def create_many(self, payloads: list[Payload]) -> None:
        await self.run(self.cursors[0], "insert", repository=None, rows=list(map(row, payloads)))

    async def drain(self, jobs: Jobs) -> None:
        async def work(cursor: Any) -> None:
            lease = {"place": 1, "owner": "bench", "lease_id": new_id("ls"), "lease_s": 60, "prefetch": False}
            wanted = {"owners": ["bench"], "alone": True, "queues": ["q"], "trusted_only": False, "limit": BATCH}
            guards = {"has_verdict": False, "allows_all": True, "allowed": []}
            while claimed := await self.run(cursor, "claim", rows=[lease], **wanted):
                for each in claimed:
                    await jobs.run(from_json(each[PAYLOAD_COLUMN]))
                rows = [{"id": each[0], "lease_id": lease["lease_id"]} for each in claimed]
                await self.run(cursor, "complete", rows=rows, skip_queues=[], skip_linked=True, **guards)

        await asyncio.gather(*map(work, self.cursors))


class SQLiteFloor(System):
    """apsw, with a sync at every commit."""

    unfinished = Floor.unfinished
    works: ClassVar = {"create-1"}

    async def open(self) -> None:
        await create_schema(self.url)
        self.insert = load_statements("sqlite", sqlite.MARKS)["todos.insert_one"]
        self.connection = apsw.Connection(self.url.removeprefix("sqlite:///"))
        self.resources.callback(self.connection.close)
        self.connection.pragma("synchronous", "full")

    async def create(self, caller: int) -> None:
        self.connection.execute(self.insert, {**UNSET, **row(payload(caller)), "clock_offset_ms": 0}).fetchall()
