"""Measure what `postroom run --check` and `--worktree` cost an agent in a terminal."""

import json
import os
import random
import shlex
import statistics
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import psutil

import benchmark
import report
from checker.support import Agent, Team
from postroom.cli import plugin
from processes import serve, wait_until
from runners.repositories import sh

TEST_FILES = 20
TESTS_S = benchmark.size(5, smoke=0)
PACKAGES = benchmark.size(200, smoke=1)
PACKAGE = [1_000] * 60 + [5_000] * 30 + [30_000] * 8 + [150_000, 400_000]
"""The sizes of a package's 100 files, which have 1 MB in all."""
FILES_IN_FOLDER = 10
SHORT_CALLS = benchmark.size(20, smoke=1)
PAUSE_S = benchmark.size(0.5, smoke=0)
"""Between two hooks, so that the checker sees both the beginning and the end of a turn."""
CHAIN_STEPS = benchmark.size(100, smoke=3)
CHECK = "python -m pytest --disable-plugin-autoload -q"
COUNT_RUNS = """import os

def pytest_sessionstart():
    with open(os.environ["RUNS_FILE"], "a") as file:
        file.write("run\\n")
"""
PROJECT = f"""\
In all sections, the project has {TEST_FILES} test files that sleep for {TESTS_S} s in all. Its dependencies are
{PACKAGES} MB in {PACKAGES * len(PACKAGE):,} ignored files. The agent is a shell that `postroom run` has started.
"""
ABOUT_COMPLETE = """\
For each todo, the agent fixes a function, adds a test, types the tests, commits, and calls `postroom todo complete`.
That call is timed, and ratios are to the typed tests. Later todos are the median of {rounds}. For the last one, the
agent first calls the MCP tool `verify`.
"""
ABOUT_TURNS = f"""\
A turn is the installed hooks UserPromptSubmit and Stop, with no change between them. The agent waits for the hooks,
whose time is the median of {SHORT_CALLS} turns. The checker works in the background. Its CPU time is the mean, and
includes that of git.
"""
ABOUT_WORKTREE = """\
The time is from the call of `postroom run` to the first output of its program, beside a running daemon. Each figure is
the median of {rounds} new worktrees.
"""
ABOUT_CLAIMS = f"""\
A claim waits until the checker has recorded the agent's files. Each figure is the median of {SHORT_CALLS} calls of
`postroom todo claim`.
"""
ABOUT_CHAIN = f"""\
Two agents take turns in a plan of {CHAIN_STEPS} steps, each of which comes after the one before. A step merges its
predecessor, and adds a function and its test to two files that all steps share. The old tests do not sleep here, and
there are no dependencies. A handover is the claim and the completion. The first is the quickest of steps 3 to 5, since
each agent's first check makes its copy. The last step is checked as the whole plan.
"""
ABOUT_MERGE = """\
Two agents each add a function and its test, and a third one merges both. The table counts how often its completion
starts pytest. Looking for the earlier work needs no run. A second run belongs to the report, and tries new tests
without their code: those of the whole plan for a last step, and otherwise those that were in a conflict.
"""


def make_clone(clone: Path, packages: int, tests_s: float) -> None:
    clone.mkdir()
    (clone / ".gitignore").write_text("node_modules\n__pycache__\n")
    (clone / "conftest.py").write_text(COUNT_RUNS)
    (clone / "cart.py").write_text("def total():\n    return 0\n")
    for number in range(TEST_FILES):
        test = f"import time, cart\n\ndef test_old():\n    time.sleep({tests_s / TEST_FILES})\n"
        (clone / f"test_{number}.py").write_text(test)
    sh(clone, "git init -qb main; git config user.name tester; git config user.email tester@example.com")
    sh(clone, "git add .; git commit -m base")
    text = random.Random(0).randbytes(max(PACKAGE)).hex()
    for package in range(packages):
        for number, size in enumerate(PACKAGE):
            folder = clone / f"node_modules/{package}/{number // FILES_IN_FOLDER}"
            folder.mkdir(parents=True, exist_ok=True)
            (folder / f"{number}.js").write_text(text[:size])


@contextmanager
def open_team(packages: int = PACKAGES, tests_s: float = TESTS_S) -> Iterator[Team]:
    with TemporaryDirectory(prefix="postroom-") as folder:
        root = Path(folder).resolve()
        make_clone(root / "shop", packages, tests_s)
        team = Team(root / "shop", root / "data")
        del team.variables["VIRTUAL_ENV"]
        team.variables["PATH"] = f"{os.path.dirname(sys.executable)}:{team.variables['PATH']}"
        team.variables["RUNS_FILE"] = str(root / "runs")
        with serve(team.data):
            try:
                yield team
            finally:
                team.close()


def time_script(agent: Agent, script: str) -> float:
    started = time.monotonic()
    agent.do(script)
    return time.monotonic() - started


def count_runs(team: Team) -> int:
    return len(Path(team.variables["RUNS_FILE"]).read_text().splitlines())


def do_todo(team: Team, agent: Agent, number: int, *, verifies: bool = False) -> tuple[float, float, int]:
    """Return the time of the typed tests, that of the completion, and how often the completion ran tests."""
    id = team.create("Fix the total")
    agent.claim(id)
    (agent.folder / "cart.py").write_text(f"def total():\n    return {number}\n")
    with (agent.folder / "test_0.py").open("a") as file:
        file.write(f"\ndef test_new_{number}():\n    assert cart.total() >= {number}\n")
    tests_s = time_script(agent, CHECK)
    agent.do("git commit -qam Fix")
    if verifies:
        assert "fails without the fix" in agent.verify()
    runs = count_runs(team)
    complete_s = time_script(agent, f"postroom todo complete {id}")
    work = team.show(id)["work"]
    assert work["verdict"] == "passed", work
    assert f"test_new_{number} fails without the fix" in work["summary"], work
    return tests_s, complete_s, count_runs(team) - runs


def measure_complete(rounds: int) -> None:
    rows = [["dependencies", "the tests, in s", "first todo", "later todo", "after `verify`", "runs after `verify`"]]
    for packages in benchmark.size([0, PACKAGES], smoke=[PACKAGES]):
        with open_team(packages) as team:
            agent = team.start("ann", check=CHECK)
            todos = [do_todo(team, agent, number) for number in range(1, rounds + 2)]
            _, verified_s, runs = do_todo(team, agent, rounds + 2, verifies=True)
        typed, (first_s, *later), _ = zip(*todos, strict=True)
        tests_s = statistics.median(typed)
        ratios = [f"{seconds / tests_s:.2f}" for seconds in (first_s, statistics.median(later), verified_s)]
        rows.append([f"{packages} MB", f"{tests_s:.2f}", *ratios, str(runs)])
    publish("From complete to done", f"{PROJECT}\n{ABOUT_COMPLETE.format(rounds=rounds)}", rows)


def find_hook(team: Team, event: str) -> str:
    """Return the installed command of a hook, with its input."""
    with patch.dict(os.environ, POSTROOM_DATA=str(team.data)):
        hooks = plugin.build("claude", ["postroom", "mcp"])[plugin.find_folder("claude") / plugin.HOOKS]
    command = json.loads(hooks)["hooks"][event][0]["hooks"][0]["command"]
    hook_input = json.dumps({"session_id": "bench", "cwd": str(team.clone), "prompt": "What does this do?"})
    return f"echo {shlex.quote(hook_input)} | {command}"


def take_turn(team: Team, agent: Agent, script: str = ":") -> float:
    """Return how long the agent has waited for its hooks."""
    hooks_s = time_script(agent, find_hook(team, "UserPromptSubmit"))
    time.sleep(PAUSE_S)
    agent.do(script)
    hooks_s += time_script(agent, find_hook(team, "Stop"))
    time.sleep(PAUSE_S)
    return hooks_s


def read_cpu_s(process: psutil.Process) -> float:
    times = process.cpu_times()
    return times.user + times.system + times.children_user + times.children_system


def measure_turns() -> None:
    rows = [["options", "both hooks, in s", "the checker's CPU, in s"]]
    for options in ([], ["--check-turns"]):
        with open_team() as team:
            agent = team.start("ann", *options, check=CHECK)
            checker = agent.find_checker()
            id = team.create("Wait until the checker has started")
            agent.claim(id)
            agent.complete(id)
            take_turn(team, agent)
            before_s = read_cpu_s(checker)
            hooks_s = statistics.median(take_turn(team, agent) for _ in range(SHORT_CALLS))
            cpu_s = (read_cpu_s(checker) - before_s) / SHORT_CALLS
            assert not Path(team.variables["RUNS_FILE"]).exists()
            if options and not benchmark.IS_SMOKE:  # the checker has indeed followed these turns
                take_turn(team, agent, "echo 'assert False' >> test_0.py")
                wait_until(lambda team=team: "broken the check" in team.run("inbox", "ann"))
        rows.append([f"`{' '.join(['--check', *options])}`", f"{hooks_s:.3f}", f"{cpu_s:.3f}"])
    publish("A turn that changed nothing", ABOUT_TURNS, rows)


def time_start(team: Team, name: str, *options: str) -> float:
    os.sync()  # the last copy would slow this one
    started = time.monotonic()
    team.start(name, *options, check=CHECK)
    return time.monotonic() - started


def time_plain_worktree(team: Team, name: str) -> float:
    os.sync()
    started = time.monotonic()
    sh(team.clone, f"git worktree add -q ../{name}; cp -a node_modules ../{name}")
    return time.monotonic() - started


def measure_worktree(rounds: int) -> None:
    times = []
    with open_team() as team:
        for number in range(rounds):
            without_s = time_start(team, f"lead{number}")
            worktree_s = time_start(team, f"ann{number}", "--worktree")
            assert (team.agents[-1].folder / "node_modules/0/0/0.js").exists()
            times.append((without_s, worktree_s, time_plain_worktree(team, f"plain{number}")))
    without_s, worktree_s, plain_s = map(statistics.median, zip(*times, strict=True))
    rows = [
        ["command", "time, in s"],
        ["`postroom run --check`", f"{without_s:.2f}"],
        ["`postroom run --check --worktree`", f"{worktree_s:.2f}"],
        ["`git worktree add` and `cp -a`", f"{plain_s:.2f}"],
    ]
    publish("A new worktree", ABOUT_WORKTREE.format(rounds=rounds), rows)


def time_claim(team: Team, agent: Agent) -> float:
    id = team.create("Work")
    claim_s = time_script(agent, f"postroom todo claim {id}")
    agent.complete(id)
    return claim_s


def measure_claims() -> None:
    rows = [["the agent's files", "without `--check`, in s", "with it, in s", "added, in s"]]
    with open_team() as team:
        agents = [team.start("ann", check=None), team.start("bob", check=CHECK)]
        for files, script in {"committed": ":", "uncommitted": "echo >> cart.py; touch new.py"}.items():
            sh(team.clone, script)
            times = [[time_claim(team, agent) for agent in agents] for _ in range(SHORT_CALLS)]
            plain_s, checked_s = map(statistics.median, zip(*times, strict=True))
            rows.append([files, f"{plain_s:.3f}", f"{checked_s:.3f}", f"{checked_s - plain_s:.3f}"])
    publish("A claim", ABOUT_CLAIMS, rows)


def add_feature(agent: Agent, number: int, module: str) -> None:
    with (agent.folder / f"{module}.py").open("a") as file:
        file.write(f"\n\ndef part_{number}():\n    return {number}\n")
    with (agent.folder / f"test_{module}.py").open("a") as file:
        file.write(f"\n\ndef test_part_{number}():\n    assert __import__('{module}').part_{number}() == {number}\n")
    agent.do("git add .; git commit -qm Feature")


def time_handover(team: Team, agent: Agent, id: str, number: int, module: str = "cart") -> float:
    started = time.monotonic()
    claimed = agent.claim(id)
    claim_s = time.monotonic() - started
    agent.do(claimed["merge_command"] or ":")
    add_feature(agent, number, module)
    complete_s = time_script(agent, f"postroom todo complete {id}")
    assert team.show(id)["work"]["is_tested"]
    return claim_s + complete_s


def measure_chain() -> None:
    with open_team(packages=0, tests_s=0) as team:
        agents = [team.start(name, "--worktree", check=CHECK) for name in ("ann", "bob")]
        steps = {f"s{number}": [f"s{number - 1}"] if number else [] for number in range(CHAIN_STEPS)}
        _, *ids = team.plan(**steps)
        times = [time_handover(team, agents[number % 2], id, number) for number, id in enumerate(ids)]
    first_s = min(times[2:5])
    rows = [["handover", "time, in s", "ratio to the first"]]
    for name, seconds in {"first": first_s, "last but one": times[-2], "last": times[-1]}.items():
        rows.append([name, f"{seconds:.2f}", f"{seconds / first_s:.2f}"])
    publish("A chain of steps", ABOUT_CHAIN, rows)


def count_merge_runs(*, is_last_step: bool, has_conflict: bool) -> int:
    with open_team(packages=0, tests_s=0) as team:
        (team.clone / ".git/info/attributes").write_text("* merge=union\n")
        steps = {"ann": [], "bob": [], "merge": ["ann", "bob"]}
        _, *ids = team.plan(**steps if is_last_step else steps | {"later": ["merge"]})
        for number, name in enumerate(["ann", "bob"]):
            agent = team.start(name, "--worktree", check=CHECK)
            time_handover(team, agent, ids[number], number, "cart" if has_conflict else name)
        lead = team.start("lead", check=CHECK)
        lead.do(lead.claim(ids[2])["merge_command"])
        runs = count_runs(team)
        assert lead.complete(ids[2])["is_tested"]
        return count_runs(team) - runs


def measure_merge() -> None:
    rows = [["the merge is", "runs without a conflict", "runs with one"]]
    for name, is_last_step in {"followed by another step": False, "the last step": True}.items():
        runs = [count_merge_runs(is_last_step=is_last_step, has_conflict=conflict) for conflict in (False, True)]
        rows.append([name, *map(str, runs)])
    publish("An honest merge", ABOUT_MERGE, rows)


def publish(heading: str, about: str, rows: list[list[str]]) -> None:
    report.publish("done", heading, f"{about}\n{report.to_markdown(rows)}")


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=3)
    benchmark.add_parts(parser, ["complete", "turns", "worktree", "claims", "merge", "chain"])
    options = parser.parse_args()
    if "complete" in options.parts:
        measure_complete(options.rounds)
    if "turns" in options.parts:
        measure_turns()
    if "worktree" in options.parts:
        measure_worktree(options.rounds)
    if "claims" in options.parts:
        measure_claims()
    if "merge" in options.parts:
        measure_merge()
    if "chain" in options.parts:
        measure_chain()


if __name__ == "__main__":
    main()
