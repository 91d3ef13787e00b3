"""Measure what the sandbox and the copy of a database add to the check of an agent in a terminal."""

import os
import statistics
import time
from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import urlsplit

import benchmark
import report
from done_speed import CHECK, TEST_FILES, TESTS_S, open_team
from terminal.checker.support import Agent, Team
from testbed import execute, serve_local_postgres
from unattended.runners.repositories import sh

TABLES = 20
ROWS = benchmark.size(1000, smoke=1)
METHOD = f"""\
The project has {TEST_FILES} test files that sleep for {TESTS_S} s in all. Each agent is a shell in a worktree. It adds
a comment, and its call of `postroom todo complete` is timed, which runs the suite once. The database has {TABLES}
tables of {ROWS:,} rows, on a PostgreSQL server with its default settings. The cases take turns, and each figure is the
median of {{rounds}} rounds, after one that is not counted.
"""


@contextmanager
def open_private_team() -> Iterator[Team]:
    """The checks share no file with this script, so that they can run side by side."""
    with open_team(packages=0) as team:
        team.options = []
        team.variables["RUNS_FILE"] = os.devnull
        yield team


def create_database(server: str) -> str:
    execute(server, "create database shop")
    url = urlsplit(server)._replace(path="/shop").geturl()
    for number in range(TABLES):
        execute(url, f"create table t{number} as select id, md5(id::text) from generate_series(1, {ROWS}) as id")
    return url


def time_completions(team: Team, agents: list[Agent]) -> float:
    todos = [team.create("Change a comment") for _ in agents]
    for agent, todo in zip(agents, todos, strict=True):
        agent.claim(todo)
        agent.do(f"echo '# {todo}' >> cart.py; git commit -qam Comment")
    started_at = time.monotonic()
    for agent, todo in zip(agents, todos, strict=True):
        agent.begin(f"postroom todo complete {todo}")
    for agent in agents:
        output = agent.finish()
        assert output.code == 0, output.text
    return time.monotonic() - started_at


def main() -> None:
    options = benchmark.create_parser(__doc__, rounds=5).parse_args()
    with serve_local_postgres() as server, open_private_team() as team:
        unconfined = team.await_start(team.start("ann", "--worktree", "--no-sandbox", check=CHECK))
        confined = team.await_start(team.start("bob", "--worktree", check=CHECK))
        second = team.start("cy", "--worktree", check=CHECK)
        sh(team.clone, f"echo .env >> .git/info/exclude; echo 'DATABASE_URL={create_database(server)}' > .env")
        with_database = team.start("di", "--worktree", check=CHECK)
        assert "copied as a template" in with_database.greeting
        cases = {
            "without the sandbox": [unconfined],
            "in the sandbox": [confined],
            "in the sandbox, with a database": [with_database],
            "two agents at once, in the sandbox": [confined, second],
        }
        times = {title: [] for title in cases}
        for _ in range(options.rounds + 1):
            for title, agents in cases.items():
                times[title].append(time_completions(team, agents))
    medians = {title: statistics.median(seconds[1:]) for title, seconds in times.items()}
    rows = [["a check", "seconds", "ratio to the first"]]
    for title, seconds in medians.items():
        rows.append([title, f"{seconds:.2f}", f"{seconds / medians['without the sandbox']:.2f}"])
    text = f"{METHOD.format(rounds=options.rounds)}\n{report.to_markdown(rows)}"
    report.publish("confinement", "The sandbox of a check", text)


if __name__ == "__main__":
    main()
