"""Let people act between any two requests of a daemon that is also killed, and check that no request is lost.

The stand-ins show pushes late, reject some with temporary errors, and run out of quota. Once all activity has ended:

1. Each trusted label, comment and review has one disposition, and has reached an agent unless it was withdrawn or
   declined for a true reason.
2. Each issue that still asks for work has one open pull request, or a problem in `postroom status`.
3. No task has untrusted text.
4. What a person removed from the branch stays removed.
5. No run is paid for without a new request or a new failure, and none repairs a commit that a later push by Postroom
   has superseded.
6. No temporary error of the forge has ended any work.

With --ways, each finished change must reach one pull request or a named problem, the merge of a part must lead to the
next, and no push may take a person's commit away. With --reviews, runs are killed or crash in the author's turn, the
check, the review and the fix, and the next attempt may add nothing.
A reviewer must have been shown each line that a report covers, unless the report says that it was not reviewed.

Races can change the course of a repeated seed. On a busy machine a seed can exceed its 180 seconds; repeat it alone.
"""

import argparse
import os
import time
from collections import Counter, defaultdict
from contextlib import ExitStack

import psycopg

from postgres import serve_postgres
from requirements import require
from standins.forges.gitea import serve_gitea
from standins.forges.github import GitHubServer
from standins.forges.gitlab import GitLabServer
from unattended.issues.model import checks, reviews, ways
from unattended.issues.model.checks import describe
from unattended.issues.model.launcher import launching
from unattended.issues.model.people import People
from unattended.issues.model.trial import play

STAND_INS = {"github": GitHubServer, "gitlab": GitLabServer}


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--count", type=int, default=20, help="the number of seeds")
    parser.add_argument("--forge", choices=[*STAND_INS, "gitea"], help="default: GitHub for even seeds, else GitLab")
    parser.add_argument("--ways", action="store_true", help="tasks, schedules, Slack, parts and people's pull requests")
    parser.add_argument("--reviews", action="store_true", help="a runner with a reviewer, whose runs are interrupted")
    parser.add_argument("--postgresql", action="store_true", help="use PostgreSQL instead of SQLite")
    parser.add_argument("--release", metavar="REVISION", help="test this git revision instead of the working tree")
    parser.add_argument("--verbose", action="store_true", help="print the history of passing seeds too")
    return parser.parse_args()


def create_database(server: str, name: str) -> str:
    with psycopg.connect(server, autocommit=True) as connection:
        connection.execute(f"create database {name}".encode())
    return server.replace("/postgres?", f"/{name}?")


def main() -> None:
    options, started = read_options(), time.monotonic()
    totals, failures, daemons_s = Counter(), defaultdict(list), 0
    people, judge = People, checks.judge
    if options.ways:
        people, judge = ways.Requesters, ways.judge
    elif options.reviews:
        people, judge = reviews.ReviewedPeople, reviews.judge
    with launching(options.release) as launcher, ExitStack() as servers:
        gitea = options.forge == "gitea" and servers.enter_context(serve_gitea(require("gitea")))
        postgres = options.postgresql and servers.enter_context(serve_postgres())
        for seed in range(options.seed, options.seed + options.count):
            forge = options.forge or list(STAND_INS)[seed % 2]
            database = create_database(postgres, f"seed_{seed}") if postgres else None
            with ExitStack() as stack:
                server = gitea or stack.enter_context(STAND_INS[forge].serve())
                hosted = server.create_repository()
                outcome = play(seed, hosted=hosted, launcher=launcher, database=database, people=people)
            verdict = judge(outcome)
            totals += verdict.totals
            daemons_s += outcome.cpu_s
            kinds = sorted({kind for kind, _ in verdict.faults})
            for kind in kinds:
                failures[kind].append(seed)
            exits = [name for name in verdict.totals if name.startswith("problem exits") and verdict.totals[name]]
            print(f"seed {seed} on {forge}:", "; ".join(["FAILED" if kinds else "ok", *kinds, *exits]), flush=True)
            if kinds or options.verbose:
                print(describe(outcome, verdict), end="\n\n", flush=True)
    print(*(f"{count:7}  {name}" for name, count in sorted(totals.items())), sep="\n")
    for kind, seeds in sorted(failures.items()):
        print(f"{kind}: seeds", *seeds)
    failed = len({seed for seeds in failures.values() for seed in seeds})
    print(f"{options.count - failed} of {options.count} seeds passed in {time.monotonic() - started:.0f} s")
    print(f"CPU time: {daemons_s:.0f} s for daemons and runs, {sum(os.times()[:4]):.0f} s for the model and the forge")
    raise SystemExit(bool(failed))


if __name__ == "__main__":
    main()
