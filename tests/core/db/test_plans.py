"""PostgreSQL's work for one todo does not grow with the table, even while its statistics are out of date."""

from engines import on_postgresql
from postroom.core.db import connect, connections
from postroom.queue.todos.requests import Claim, Outcome
from postroom.queue.todos.store import TodoStore

FILL = """
    insert into todos (id, queue, title, kind, priority, max_attempts, created_by, created_at, updated_at)
    select 'td_' || n, 'q', 't', '', 0, 5, 'anna', 0, 0 from generate_series({}, {}) as n
"""
ROWS_READ = "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relname = 'todos'"


async def rows_read_for_one_todo(tx):
    [(before,)] = await tx.execute(ROWS_READ)
    [todo] = await TodoStore(tx).claim(["q"], "anna", 1, Claim())
    await TodoStore(tx).complete([Outcome(id=todo.id, lease_id=todo.lease_id)])
    await tx.run("todos.get", keys=[todo.id])
    await tx.run("todos.get_small", keys=[todo.id])
    await tx.run("todos.sizes", ids=[todo.id], budget=0)
    [(after,)] = await tx.execute(ROWS_READ)
    return after - before


@on_postgresql
async def test_plans_for_a_small_table_do_not_outlast_a_burst(database_url, monkeypatch):
    async def work(tx):
        monkeypatch.setattr(connections, "REPLAN_INTERVAL_S", float("inf"))
        await tx.execute(f"insert into queues (name) values ('q'); {FILL.format(1, 20)}; analyze")
        for _ in range(10):  # the sixth call caches a generic plan
            await rows_read_for_one_todo(tx)
        await tx.execute(FILL.format(21, 10_000))
        monkeypatch.setattr(connections, "SLOW_S", 0)
        stale = await rows_read_for_one_todo(tx)
        monkeypatch.setattr(connections, "REPLAN_INTERVAL_S", 0)
        return stale, await rows_read_for_one_todo(tx)

    database = await connect(database_url)
    stale, fresh = await database.transaction(work, limit_s=60)
    await database.close()
    assert stale > 10_000
    assert fresh < 20


@on_postgresql
async def test_the_tick_reads_no_waiting_todo_before_the_table_is_analyzed(database_url):
    values = {"embedded": False, "gone": ["anna"], "stopped": [], "limit": 1000}
    names = [f"todos.{name}" for name in ("make_available", "release_followers", "renew", "give_back", "expire")]

    async def work(tx):
        await tx.execute(f"insert into queues (name) values ('q'); {FILL.format(1, 10_000)}")
        for name in (*names, "todos.remind", "blocking.idle_subjects", "retention.expired"):
            await tx.run(name, **values)
            assert await tx.execute(ROWS_READ) == [(0,)], name

    database = await connect(database_url)
    try:
        await database.transaction(work, limit_s=60)
    finally:
        await database.close()
