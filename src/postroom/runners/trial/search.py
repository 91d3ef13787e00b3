"""The course of a trial: try candidates until one passes on the base and fails on broken code."""

from dataclasses import replace
from typing import get_args

from postroom.runners.trial import candidates, damage
from postroom.runners.trial.bench import Bench
from postroom.runners.trial.model import Commands, Outcome, Verdict

MAX_CANDIDATES = 8


def search(bench: Bench, *, failed: Outcome | None = None) -> Outcome:
    """Return the best outcome. `failed` is what the agent program is told, if it is asked."""
    request, project = bench.request, bench.project
    given = {name: getattr(request, name) for name in Commands._fields}
    from_project = [name for name in given if given[name] is None and getattr(project, name) is not None]
    fixed = {name: value for name, value in given.items() if value is not None}
    fixed |= {name: getattr(project, name) for name in from_project}
    if request.search == "agent" and failed:
        found = [bench.ask_agent(failed)]
    else:
        found = candidates.find(bench.root / bench.directory, root=bench.root) if request.search == "files" else []
    outcome = _try_all(bench, list(dict.fromkeys(each._replace(**fixed) for each in found or [Commands()])))
    if bench.sandbox:
        contacts = bench.sandbox.contacts
        outcome = replace(outcome, reached=sorted(contacts.reached), refused=sorted(contacts.refused))
    return replace(outcome, from_project=from_project)


def _try_all(bench: Bench, found: list[Commands]) -> Outcome:
    """Candidates in a row with the same setup share a workspace. One whose setup has failed is not tried."""
    outcomes: list[Outcome] = []
    installed = None
    for commands in found:
        if any(each.verdict == "no_setup" and each.setup == commands.setup for each in outcomes):
            continue
        outcomes.append(_try(bench, commands, is_set_up=commands.setup == installed))
        installed = commands.setup
        if outcomes[-1].has_passed or len(outcomes) == MAX_CANDIDATES:
            break
    return min(outcomes, key=lambda each: get_args(Verdict).index(each.verdict))


def _try(bench: Bench, commands: Commands, *, is_set_up: bool) -> Outcome:
    setup, check = commands

    def conclude(verdict: Verdict, reason: str = "", output: str = "") -> Outcome:
        return Outcome(verdict=verdict, reason=reason, output=output, setup=setup, check=check)

    if not is_set_up:
        bench.renew()
        if setup and (result := bench.run("setup", setup)).failure:
            return conclude("no_setup", f"setup `{setup}` failed ({result.failure})", result.tail)
    if not check:
        return conclude("no_check", "no check was found" if bench.request.check is None else "there is no check")
    if (result := bench.run("check", check)).failure:
        return conclude("red", f"check `{check}` fails on the base ({result.failure})", result.tail)
    place = f"{bench.commit}:{bench.directory}"
    paths = bench.git.records("ls-tree", "-r", "--full-tree", "--name-only", place)
    if not (sources := damage.find_sources(paths, tests=bench.project.tests or ())):
        return conclude("unproved", "no source file was found, so it is not known whether the check can fail")
    with damage.broken(bench.root / bench.directory, sources):
        result = bench.run("check on broken code", check)
    if result.failure and (bench.has_seen_sign or not damage.can_show_sign(sources)):
        return conclude("proved")
    if result.failure:
        reason = f"check `{check}` fails on broken code, but was not seen to run it, so it may only be a linter"
        return conclude("unproved", reason, result.tail)
    return conclude("blind", f"check `{check}` passes although every source file is broken", result.tail)
