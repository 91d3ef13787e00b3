"""The parts of the benchmark of a checked "done" that have several checks at once, or many files."""

import statistics
import time
from functools import partial
from pathlib import Path
from typing import NamedTuple

import benchmark
from done_team import CHECK, commit_base, publish, serve_team, time_script
from terminal.checker.support import COMMIT, Agent, Team, result_of

BUSY_FILES = 20
SUMMANDS = benchmark.size(30_000_000, smoke=1)
WORKERS = ("ann", "bob", "cat")
FILE_COUNTS = benchmark.size([500, 5_000], smoke=[20])
FUNCTIONS_IN_MODULE = 20
MODULES_IN_PACKAGE = 10
ABOUT_PARALLEL = f"""\
A team with default settings does a plan of three parallel steps, and a last one that merges them. Each of the three
adds a module and its test, and all are completed at the same moment. The project's {BUSY_FILES} tests compute, and keep
one core busy. The waiting lasts from those calls to their last verdict, and then for the claim and the completion of
the merge. It is compared with typing the tests in the four worktrees, one after the other. On two cores, a free check
that has a core to itself would reach 0.75. Each figure is the median of {{rounds}} new teams.
"""
ABOUT_FILES = f"""\
Half of this project's files are modules of {FUNCTIONS_IN_MODULE} functions, and the others their tests. A team's member
does a chain of small steps, each of which adds a function and its test. The check runs the tests of one package, so
the work is the same at both sizes. Times are in seconds. Those of later steps are the median of
{{rounds}}. The last column is `postroom verify --local` for such a change in the user's clone, at its second call.
"""


def make_busy_clone(clone: Path) -> None:
    clone.mkdir()
    (clone / ".gitignore").write_text("__pycache__\n")
    (clone / "cart.py").write_text("def total(count):\n    return sum(range(count))\n")
    for number in range(BUSY_FILES):
        test = f"import cart\n\ndef test_total():\n    assert cart.total({SUMMANDS}) >= 0\n"
        (clone / f"test_{number}.py").write_text(test)
    commit_base(clone)


def add_module(agent: Agent) -> None:
    name = agent.name
    (agent.folder / f"{name}.py").write_text("def limit():\n    return 1\n")
    (agent.folder / f"test_{name}.py").write_text(f"import {name}\n\ndef test_limit():\n    assert {name}.limit()\n")
    agent.do(COMMIT)


class PlanTimes(NamedTuple):
    by_hand_s: float
    steps_s: float
    merge_s: float


def time_parallel_plan() -> PlanTimes:
    with serve_team(make_busy_clone) as team:
        lead = team.await_start(team.start_member("lead", CHECK))
        workers = [team.start_member(name, CHECK) for name in WORKERS]
        plan, *ids, merge = team.plan(**{name: [] for name in WORKERS}, merge=WORKERS)
        for worker, id in zip(workers, ids, strict=True):
            worker.claim(id)
            add_module(worker)
        by_hand_s = sum(time_script(worker, CHECK) for worker in workers)

        started = time.monotonic()
        for worker, id in zip(workers, ids, strict=True):
            worker.begin(f"postroom todo complete {id}")
        for worker in workers:
            output = worker.finish()
            assert output.code == 0, output.text
        steps_s = time.monotonic() - started
        merge_s = time_script(lead, f"postroom todo claim {merge}; postroom todo complete {merge}")
        assert result_of(team, plan)["status"] == "tested"
        return PlanTimes(by_hand_s + time_script(lead, CHECK), steps_s, merge_s)


def measure_parallel(rounds: int) -> None:
    plans = [time_parallel_plan() for _ in range(rounds)]
    seconds = [f"{statistics.median(times):.1f}" for times in zip(*plans, strict=True)]
    ratio = statistics.median((plan.steps_s + plan.merge_s) / plan.by_hand_s for plan in plans)
    rows = [["four suites by hand, in s", "the three steps, in s", "the merge, in s", "ratio"]]
    rows.append([*seconds, f"{ratio:.2f}"])
    publish("Parallel steps", ABOUT_PARALLEL.format(rounds=rounds), rows)


def add_function(root: Path, package: str, module: str, number: int) -> None:
    with (root / f"shop/{package}/{module}.py").open("a") as file:
        file.write(f'\n\ndef price_{number}(amount):\n    """In {package}.{module}."""\n    return amount + {number}\n')
    with (root / f"tests/{package}/test_{package}_{module}.py").open("a") as file:
        file.write(f"\n\ndef test_price_{number}():\n    assert {module}.price_{number}(1) == {number + 1}\n")


def make_large_clone(clone: Path, files: int) -> None:
    for index in range(files // 2):
        package = f"part{index // MODULES_IN_PACKAGE}"
        module = f"prices{index % MODULES_IN_PACKAGE}"
        for top in ("shop", "tests"):
            (clone / top / package).mkdir(parents=True, exist_ok=True)
        (clone / f"tests/{package}/test_{package}_{module}.py").write_text(f"from shop.{package} import {module}\n")
        for number in range(FUNCTIONS_IN_MODULE):
            add_function(clone, package, module, number)
    (clone / ".gitignore").write_text("__pycache__\n")
    commit_base(clone)


class StepTimes(NamedTuple):
    typed_tests_s: float
    claim_s: float
    complete_s: float


def time_small_step(team: Team, agent: Agent, id: str, number: int, check: str) -> StepTimes:
    claim_s = time_script(agent, f"postroom todo claim {id}")
    add_function(agent.folder, "part0", "prices0", FUNCTIONS_IN_MODULE + number)
    typed_tests_s = time_script(agent, check)
    agent.do(COMMIT)
    complete_s = time_script(agent, f"postroom todo complete {id}")
    assert team.show(id)["work"]["is_tested"]
    return StepTimes(typed_tests_s, claim_s, complete_s)


def time_local_check(team: Team, number: int, check: str) -> float:
    add_function(team.clone, "part0", "prices0", FUNCTIONS_IN_MODULE + number)
    started = time.monotonic()
    team.run("verify", "--local", "--check", check)
    return time.monotonic() - started


def measure_size(files: int, rounds: int) -> list[str]:
    """Return a row of the table."""
    check = f"{CHECK} tests/part0"
    with serve_team(partial(make_large_clone, files=files)) as team:
        team.await_start(team.start_member("lead", check))
        ann = team.start_member("ann", check)
        _, *ids = team.plan(**{f"s{number}": [f"s{number - 1}"] if number else [] for number in range(rounds + 2)})
        first, *later = [time_small_step(team, ann, id, number, check) for number, id in enumerate(ids[:-1])]
        typed_tests_s, claim_s, complete_s = map(statistics.median, zip(*later, strict=True))
        time_local_check(team, 0, check)
        local_s = time_local_check(team, 1, check)
    return [f"{files:,}", *(f"{each:.2f}" for each in (typed_tests_s, claim_s, first.complete_s, complete_s, local_s))]


def measure_files(rounds: int) -> None:
    rows = [["files", "the tests", "a claim", 'the first "done"', 'a later "done"', "`verify --local`"]]
    rows += [measure_size(files, rounds) for files in FILE_COUNTS]
    publish("Many files", ABOUT_FILES.format(rounds=rounds), rows)
