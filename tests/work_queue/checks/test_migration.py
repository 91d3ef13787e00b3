from postroom.core.db import connect
from postroom.core.db.copy import open_side
from postroom.core.db.schema import VERSIONS, load_migrations
from postroom.queue.todos.proposals import Proposals
from postroom.queue.todos.requests import Outcome


async def test_the_proposal_of_an_active_run_moves_to_its_lease(database_url):
    outcome = Outcome(id="td_1", lease_id="ls_1", result="Fixed")
    with open_side(database_url) as old:
        old.connection.execute(VERSIONS)
        for number, sql in load_migrations(old.dialect, old.marks).items():
            if number <= 40:
                old.connection.execute(sql)
        old.connection.execute(f"""
            insert into todos (id, queue, title, kind, priority, max_attempts, created_by, created_at, updated_at)
            values ('td_1', 'inbox', 'X', '', 0, 5, 'anna', 0, 0);
            insert into runs (id, runner, agent, todo_id, lease_id, started_at)
            values ('run_1', 'fixer', 'fixer', 'td_1', 'ls_1', 0);
            insert into run_tokens (run_id, digest, proposal, proposals)
            values ('run_1', 'd', '{outcome.model_dump_json()}', 2)
        """)
    db = await connect(database_url)
    try:
        assert await Proposals(db).latest("td_1", "ls_1") == (2, outcome)
    finally:
        await db.close()
