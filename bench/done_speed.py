"""Measure what `postroom run --check` and `--worktree` cost an agent in a terminal."""

import json
import os
import random
import shlex
import statistics
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple
from unittest.mock import patch

import psutil

import benchmark
from done_scale import measure_files, measure_parallel
from done_team import CHECK, commit_base, publish, serve_team, time_script
from postroom.terminal.setup import plugin
from processes import wait_until
from terminal.checker.support import Agent, Team, result_of
from unattended.runners.repositories import sh

TEST_FILES = 20
TESTS_S = benchmark.size(5, smoke=0)
PACKAGES = benchmark.size(200, smoke=1)
PACKAGE = [1_000] * 60 + [5_000] * 30 + [30_000] * 8 + [150_000, 400_000]
"""The sizes of a package's 100 files, which have 1 MB in all."""
FILES_IN_FOLDER = 10
SUBMODULES = 2
SUBMODULE_FILES = benchmark.size(500, smoke=2)
SHORT_CALLS = benchmark.size(20, smoke=1)
PAUSE_S = benchmark.size(0.5, smoke=0)
"""Between two hooks, so that the checker sees both the beginning and the end of a turn."""
CHAIN_STEPS = benchmark.size(100, smoke=3)
COUNT_RUNS = f"""import os

old_tests = set()

def note(event):
    with open(os.environ["RUNS_FILE"], "a") as file:
        print(event, file=file)

def pytest_sessionstart():
    note("run")

def pytest_runtest_call(item):
    if item.name == "test_old":
        old_tests.add(item.nodeid)

def pytest_sessionfinish():
    if len(old_tests) == {TEST_FILES}:
        note("whole")
"""
FAILING_TEST = "\ndef test_failing():\n    raise ConnectionError('no network')\n"
PROJECT = f"""\
In all sections, the project has {TEST_FILES} test files that sleep for {TESTS_S} s in all. Its dependencies are
{PACKAGES} MB in {PACKAGES * len(PACKAGE):,} ignored files. The agent is a shell that `postroom run` has started.
"""
ABOUT_COMPLETE = """\
For each todo, the agent fixes a function, adds a test, types the tests, commits, and calls `postroom todo complete`.
That call is timed, and ratios are to the typed tests. Later todos are the median of {rounds}. For the last one, the
agent first calls the MCP tool `verify`. An old failure is a test that fails in every commit. Runs are the starts of
pytest during the call; for later todos, the table has the highest number.
"""
ABOUT_PLAN = """\
Two agents with worktrees do a plan of four steps. Steps a and b begin at the same commit, c comes after a, and the last
one merges b and c. Each step adds a function and its test. The agents do not run the tests themselves, and complete a
and b at the same time. The project's `conftest.py` counts each start of pytest, from the launch of the agents to the
last verdict. A whole suite is a run that has executed all tests that passed before the plan. The tests do not sleep
here, and there are no dependencies.
"""
ABOUT_TURNS = f"""\
A turn is the installed hooks UserPromptSubmit and Stop, with no change between them. The agent waits for the hooks,
whose time is the median of {SHORT_CALLS} turns. The checker works in the background. Its CPU time is the mean, and
includes that of git.
"""
ABOUT_WORKTREE = """\
The time is from the call of `postroom run` to the first output of its program, beside a running daemon. Each figure is
the median of {rounds} new worktrees. Here the project also has {submodules} submodules of {files} files each. Plain git
clones them in parallel from folders on the same disk, so it needs no network either.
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
ROUTES = ["avatars", "posts", "comments", "imports", "reports"]
ABOUT_REQUIREMENTS = """\
A team does the same plan without and with requirements: two parallel steps, and a last one that merges them. The
measured step has three of the five sentences, each of about 47 characters. The characters are those of the short
answers to `claim` and `complete`, including these sentences.
"""
ABOUT_MERGE = """\
Two agents each add a function and its test, and a third one merges both. The table counts how often its completion
starts pytest. Looking for the earlier work needs no run. A second run belongs to the report, and tries new tests
without their code: those of the whole plan for a last step, and otherwise those that were in a conflict.
"""


def make_clone(clone: Path, packages: int, tests_s: float, old_failures: int) -> None:
    clone.mkdir()
    (clone / ".gitignore").write_text("node_modules\n__pycache__\n")
    (clone / "conftest.py").write_text(COUNT_RUNS)
    (clone / "cart.py").write_text("def total():\n    return 0\n")
    for number in range(TEST_FILES):
        test = f"import time, cart\n\ndef test_old():\n    time.sleep({tests_s / TEST_FILES})\n"
        if number >= TEST_FILES - old_failures:
            test += FAILING_TEST
        (clone / f"test_{number}.py").write_text(test)
    commit_base(clone)
    text = random.Random(0).randbytes(max(PACKAGE)).hex()
    for package in range(packages):
        for number, size in enumerate(PACKAGE):
            folder = clone / f"node_modules/{package}/{number // FILES_IN_FOLDER}"
            folder.mkdir(parents=True, exist_ok=True)
            (folder / f"{number}.js").write_text(text[:size])


@contextmanager
def open_team(packages: int = PACKAGES, tests_s: float = TESTS_S, old_failures: int = 0) -> Iterator[Team]:
    with serve_team(lambda clone: make_clone(clone, packages, tests_s, old_failures)) as team:
        runs = team.clone.with_name("runs")
        runs.touch()
        team.variables["RUNS_FILE"] = str(runs)
        team.share(runs)
        yield team


def count_runs(team: Team, event: str = "run") -> int:
    return Path(team.variables["RUNS_FILE"]).read_text().splitlines().count(event)


class Completion(NamedTuple):
    typed_tests_s: float
    complete_s: float
    runs: int


def assert_verdict(work: dict, old_failures: int) -> None:
    assert work["verdict"] == ("old_failures" if old_failures else "passed"), work


def do_todo(team: Team, agent: Agent, number: int, old_failures: int, *, verifies: bool = False) -> Completion:
    id = team.create("Fix the total")
    agent.claim(id)
    (agent.folder / "cart.py").write_text(f"def total():\n    return {number}\n")
    with (agent.folder / "test_0.py").open("a") as file:
        file.write(f"\ndef test_new_{number}():\n    assert cart.total() >= {number}\n")
    tests_s = time_script(agent, f"! {CHECK}" if old_failures else CHECK)
    agent.do("git commit -qam Fix")
    if verifies:
        assert "fails without the fix" in agent.verify()
    runs = count_runs(team)
    complete_s = time_script(agent, f"postroom todo complete {id}")
    work = team.show(id)["work"]
    assert_verdict(work, old_failures)
    assert ("test_failing" if old_failures else f"test_new_{number} fails without the fix") in work["summary"], work
    return Completion(tests_s, complete_s, count_runs(team) - runs)


def measure_todos(rounds: int, packages: int, old_failures: int) -> list[str]:
    """Return a row of the table."""
    with open_team(packages, old_failures=old_failures) as team:
        agent = team.start("ann", check=CHECK)
        todos = [do_todo(team, agent, number, old_failures) for number in range(1, rounds + 2)]
        verified = do_todo(team, agent, rounds + 2, old_failures, verifies=True)
    tests_s = statistics.median(todo.typed_tests_s for todo in todos)
    row = [f"{packages} MB", str(old_failures), f"{tests_s:.2f}"]
    for group in (todos[:1], todos[1:], [verified]):
        complete_s = statistics.median(todo.complete_s for todo in group)
        row += [f"{complete_s / tests_s:.2f}", str(max(todo.runs for todo in group))]
    return row


def measure_complete(rounds: int) -> None:
    project = ["dependencies", "old failures", "the tests, in s"]
    rows = [[*project, "first todo", "runs", "later todo", "runs", "after `verify`", "runs"]]
    for old_failures in benchmark.size([0, 1], smoke=[1]):
        for packages in benchmark.size([0, PACKAGES], smoke=[PACKAGES]):
            rows.append(measure_todos(rounds, packages, old_failures))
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
            agent = team.await_start(team.start("ann", *options, check=CHECK))
            Path(team.variables["RUNS_FILE"]).unlink()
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


def add_submodule(clone: Path, name: str) -> None:
    library = clone.with_name(name)
    library.mkdir()
    content = random.Random(name)
    for number in range(SUBMODULE_FILES):
        (library / f"{number}.c").write_text(content.randbytes(5_000).hex())
    sh(library, "git init -qb main; git add .; git commit -m base; git gc -q")
    sh(clone, f"git submodule add ../{name}; git commit -m {name}")


def time_plain_worktree(team: Team, name: str) -> float:
    os.sync()
    started = time.monotonic()
    update = f"git -C ../{name} submodule update -q --init --jobs {SUBMODULES}"
    sh(team.clone, f"git worktree add -q ../{name}; {update}; cp -a node_modules ../{name}")
    return time.monotonic() - started


def measure_worktree(rounds: int) -> None:
    times = []
    with open_team() as team:
        for number in range(SUBMODULES):
            add_submodule(team.clone, f"library{number}")
        for number in range(rounds):
            without_s = time_start(team, f"lead{number}")
            worktree_s = time_start(team, f"ann{number}", "--worktree")
            assert (team.agents[-1].folder / "node_modules/0/0/0.js").exists()
            assert (team.agents[-1].folder / "library0/.git").exists()
            times.append((without_s, worktree_s, time_plain_worktree(team, f"plain{number}")))
    without_s, worktree_s, plain_s = map(statistics.median, zip(*times, strict=True))
    rows = [
        ["command", "time, in s", "ratio"],
        ["`postroom run --check`", f"{without_s:.2f}", ""],
        ["`postroom run --check --worktree`", f"{worktree_s:.2f}", f"{worktree_s / plain_s:.2f}"],
        ["`git worktree add`, `git submodule update` and `cp -a`", f"{plain_s:.2f}", "1.00"],
    ]
    about = ABOUT_WORKTREE.format(rounds=rounds, submodules=SUBMODULES, files=SUBMODULE_FILES)
    publish("A new worktree", about, rows)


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


def do_steps(team: Team, steps: dict[Agent, str], old_failures: int) -> None:
    """Let each agent do its step, and complete them all at once."""
    for agent, id in steps.items():
        agent.do(agent.claim(id)["merge_command"] or ":")
        add_feature(agent, 1, team.show(id)["title"])
    for agent, id in steps.items():
        agent.begin(f"postroom todo complete {id}")
    for agent, id in steps.items():
        output = agent.finish()
        assert output.code == 0, output.text
        assert_verdict(team.show(id)["work"], old_failures)


def count_plan_runs(old_failures: int) -> list[int]:
    """Return the number of all runs, and that of the whole suites."""
    with open_team(packages=0, tests_s=0, old_failures=old_failures) as team:
        ann, bob = (team.start(name, "--worktree", check=CHECK) for name in ("ann", "bob"))
        plan, a, b, c, last = team.plan(a=[], b=[], c=["a"], last=["b", "c"])
        for steps in ({ann: a, bob: b}, {ann: c}, {bob: last}):
            do_steps(team, steps, old_failures)
        assert result_of(team, plan)["status"] == "tested"
        return [count_runs(team), count_runs(team, "whole")]


def measure_plan() -> None:
    rows = [["old failures", "runs", "whole suites among them"]]
    for old_failures in benchmark.size([0, 3], smoke=[3]):
        rows.append([str(old_failures), *map(str, count_plan_runs(old_failures))])
    publish("A plan of four steps", ABOUT_PLAN, rows)


def call_tool(agent: Agent, name: str, **arguments: object) -> str:
    """Return what Claude Code would read. The bridge ends with its input, so that stays open until the answer."""
    client = {
        "protocolVersion": "2025-06-18",
        "capabilities": {},
        "clientInfo": {"name": "claude-code", "version": "2"},
    }
    requests = [
        {"jsonrpc": "2.0", "id": 0, "method": "initialize", "params": client},
        {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": name, "arguments": arguments}},
    ]
    lines = shlex.join(json.dumps(request) for request in requests)
    answers = '"$HOME/answers-$$"'
    wait = f"until test $(wc -l < {answers}) = 2; do sleep 0.05; done"
    print(f": > {answers}; {{ printf '%s\\n' {lines}; {wait}; }} | postroom mcp >> {answers}", file=agent.process.stdin)
    result = json.loads(agent.do(f"tail -n 1 {answers}"))["result"]
    assert not result.get("isError"), result
    return result["content"][0]["text"]


def read_step(agent: Agent, id: str, routes: Sequence[str] = (), *, names_tests: bool) -> int:
    """Do a step that adds a module for each route, and return the characters that its agent has read."""
    claim = call_tool(agent, "claim", id=id)
    for route in routes:
        agent.do(f"echo 'LIMIT = 1' > {route}.py")
        agent.do(f"printf 'def test_{route}():\\n    assert __import__(\"{route}\").LIMIT\\n' > test_{route}.py")
    tests = {str(ROUTES.index(route) + 1): f"test_{route}" for route in routes if names_tests}
    verdict = call_tool(agent, "complete", id=id, lease_id=json.loads(claim)["lease_id"], tests=tests)
    assert json.loads(verdict)["state"] == "done", verdict
    return len(claim) + len(verdict)


def measure_plan_with(requirements: list[str]) -> list[str]:
    with open_team(packages=0, tests_s=0) as team:
        ann = team.await_start(team.start_member("ann", CHECK))
        lead = team.start_member("lead", CHECK)
        steps = [
            {"title": "a", "requirements": requirements[:3]},
            {"title": "b", "requirements": requirements[3:]},
            {"title": "last", "after": ["a", "b"]},
        ]
        file = team.data.with_name("plan.json")
        file.write_text(json.dumps(steps))
        plan = team.ask("todo", "import", str(file), "--queue", "inbox")
        a, b, last = (step["id"] for step in plan["steps"])
        in_step = read_step(ann, a, ROUTES[:3], names_tests=bool(requirements))
        read_step(ann, b, ROUTES[3:], names_tests=bool(requirements))
        in_last_step = read_step(lead, last, names_tests=False)
        assert len(team.ask("plan", "show", plan["id"])["requirements"]) == len(requirements)
        return [str(len(requirements)), str(count_runs(team)), f"{in_step:,}", f"{in_last_step:,}"]


def measure_requirements() -> None:
    requirements = [f"POST /{route} refuses a body over 1 MB with 413" for route in ROUTES]
    rows = [["requirements", "test runs", "characters in a step", "in the last step"]]
    rows += [measure_plan_with(texts) for texts in benchmark.size([[], requirements], smoke=[requirements])]
    publish("Requirements", ABOUT_REQUIREMENTS, rows)


def main() -> None:
    parser = benchmark.create_parser(__doc__, rounds=3)
    parts = ["complete", "turns", "worktree", "claims", "merge", "plan", "chain", "requirements", "parallel", "files"]
    benchmark.add_parts(parser, parts)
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
    if "plan" in options.parts:
        measure_plan()
    if "chain" in options.parts:
        measure_chain()
    if "requirements" in options.parts:
        measure_requirements()
    if "parallel" in options.parts:
        measure_parallel(options.rounds)
    if "files" in options.parts:
        measure_files(options.rounds)


if __name__ == "__main__":
    main()
