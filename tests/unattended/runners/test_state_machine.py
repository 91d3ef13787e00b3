"""A run's state machine, as a table from the steps' results to the steps that follow."""

from dataclasses import replace

import pytest

from postroom.programs import ProgramResult, Trouble, TroubleKind, Usage
from postroom.programs.turn import Turn
from postroom.unattended.runners.job import Job, Policy, RunnerConfig, Slot, Start, Take, Task
from postroom.unattended.runners.progress import Directive
from postroom.unattended.runners.supervision import state_machine
from postroom.unattended.runners.supervision.step_types import (
    Edited,
    Inspected,
    Observed,
    Ready,
    TurnResult,
    Verdict,
    Verified,
)
from postroom.unattended.runners.workspaces.workspace import Saved

SAVED = Saved("work", "c1", "c0", changed=True, on_branch=True, other_branches=[], conflict=None, warnings=[])
READY, UNCHECKED = (Ready(has_checks=each, is_known_program=True) for each in (True, False))
PASSED, FAILED, RED = Verified(), Verified(objection="no"), Verified(objection="no", base_failure="neither")
WORSE = Verified(objection="no", base_failure="neither", blames_change=True)
SUCCESS = {"succeeded": True, "note": "Said", "session": None, "usage": Usage(), "session_lost": False}
SUCCESS |= {"trouble": None, "denials": [], "advice": ""}
CLEAN, REMARKS = Inspected(), Inspected(("Hm",))
LIMIT = Trouble(kind=TroubleKind.USAGE_LIMIT, detail="limit")


def turn_result(
    outcome="done", *, earlier=None, claim="claimed", changed=True, missing=(), saved=SAVED, turn=(), **result
):
    """The agent proposes `outcome` in this turn, or has proposed `earlier` before."""
    return TurnResult(
        turn=Turn(ProgramResult(**SUCCESS | result), *turn),
        saved=saved if changed else saved._replace(branch=None),
        directive=Directive(claim=claim, outcome=outcome or earlier),
        has_proposed=bool(outcome),
        changed=changed,
        missing=missing,
    )


DONE, CRASH = turn_result(), turn_result(None, succeeded=False)
PUBLISHES, PLAN = {"publishes": True}, {"inherited": [{}]}
ANSWER = replace(DONE, changed=False)
COMMENT = PUBLISHES | {"may_answer": True, "may_decline": True}
THEIRS = COMMENT | {"must_pass": False}
INHERITED = Verified(objection="no", is_inherited=True)
TABLE = {
    "a pass": ([READY, DONE, PASSED, CLEAN], "AgentTurn Verify Inspect done"),
    "no check": ([UNCHECKED, DONE, CLEAN], "AgentTurn Inspect done"),
    "an obstacle": ([state_machine.obstructed("no setup")], "released, paused"),
    "a fixed failure": ([READY, DONE, FAILED, DONE, PASSED, CLEAN], "AgentTurn Verify AgentTurn Verify Inspect done"),
    "no rounds left": ([READY, *[DONE, FAILED] * 3], "AgentTurn Verify " * 3 + "failed"),
    "a formatter": ([READY, DONE, Edited(saved=SAVED), PASSED, CLEAN], "AgentTurn Verify Verify Inspect done"),
    "a conflict": ([READY, turn_result(saved=SAVED._replace(conflict="Conflicts"))], "AgentTurn AgentTurn"),
    "another branch": ([UNCHECKED, turn_result(saved=SAVED._replace(on_branch=False))], "AgentTurn AgentTurn"),
    "a question": ([READY, turn_result("asked")], "AgentTurn asked"),
    "a lost claim": ([READY, turn_result(claim="lost")], "AgentTurn failed"),
    "a crash": ([READY, CRASH], "AgentTurn failed"),
    "a time limit": ([READY, turn_result(None, turn=["too long"])], "AgentTurn failed"),
    "a silent model": ([READY, turn_result(None, turn=["silent", True])], "AgentTurn released, paused"),
    "a change without a word": ([READY, turn_result(None)], "AgentTurn Verify"),
    "neither a change nor a word": ([READY, turn_result(None, changed=False)], "AgentTurn failed"),
    "no word about an earlier attempt's change": (
        [READY, replace(turn_result(None), changed=False)],
        "AgentTurn Verify",
        {"has_earlier_changes": True},
    ),
    "the same, if that change is gone": (
        [READY, turn_result(None, changed=False)],
        "AgentTurn failed",
        {"has_earlier_changes": True},
    ),
    "neither a change nor a word, for a comment": (
        [READY, turn_result(None, changed=False), PASSED],
        "AgentTurn Verify done",
        {"may_decline": True},
    ),
    "an answer without a change": ([READY, turn_result(changed=False), PASSED], "AgentTurn Verify done"),
    "a refused tool": ([READY, turn_result(None, advice="denied", changed=False)], "AgentTurn failed, for good"),
    "a refused tool, and giving up": ([READY, turn_result("failed", advice="denied")], "AgentTurn failed, for good"),
    "a refused tool, and a change": ([READY, turn_result(None, advice="denied")], "AgentTurn Verify"),
    "a usage limit": ([READY, turn_result(None, trouble=LIMIT)], "AgentTurn released, paused"),
    "a limit after a pass": (
        [READY, turn_result(trouble=LIMIT), PASSED, REMARKS],
        "AgentTurn Verify Inspect done, paused",
    ),
    "a limit after a failure": ([READY, turn_result(trouble=LIMIT), FAILED], "AgentTurn Verify released, paused"),
    "remarks, once": ([READY, *[DONE, PASSED, REMARKS] * 2], "AgentTurn Verify Inspect " * 2 + "done"),
    "a crash after remarks": ([UNCHECKED, DONE, REMARKS, CRASH, REMARKS], "AgentTurn Inspect " * 2 + "done"),
    "the same, with a new commit": (
        [UNCHECKED, DONE, REMARKS, turn_result(None, succeeded=False, saved=SAVED._replace(commit="c2"))],
        "AgentTurn Inspect AgentTurn failed",
    ),
    "a red base": ([READY, DONE, RED, DONE, RED], "AgentTurn Verify " * 2 + "failed, for good"),
    "a red base, as a draft": ([READY, DONE, RED, DONE, RED], "AgentTurn Verify " * 2 + "done", PUBLISHES),
    "a red base, and giving up": (
        [READY, DONE, RED, turn_result("failed")],
        "AgentTurn Verify AgentTurn failed, for good",
    ),
    "a red base, and a comment": (
        [READY, turn_result(changed=False), RED],
        "AgentTurn Verify done",
        PUBLISHES | {"may_decline": True},
    ),
    "a red base, and new failures": ([READY, *[DONE, WORSE] * 3], "AgentTurn Verify " * 3 + "done", PUBLISHES),
    "an answer": ([READY, ANSWER, Observed()], "AgentTurn Observe done", COMMENT),
    "an answer to a plain todo": ([READY, ANSWER, FAILED], "AgentTurn Verify AgentTurn"),
    "an answer on unpublished work": ([READY, ANSWER], "AgentTurn Verify", COMMENT | {"has_unpublished_work": True}),
    "a repair by a mere merge": ([READY, ANSWER], "AgentTurn Verify", {"may_answer": True}),
    "a review": (
        [READY, Observed(), DONE, Inspected()],
        "Observe AgentTurn Inspect done",
        THEIRS | {"is_review": True},
    ),
    "their failure, once seen": (
        [READY, Observed(), DONE, replace(INHERITED, was_seen=True)],
        "Observe AgentTurn Verify done",
        THEIRS,
    ),
    "a predecessor": ([READY, turn_result(missing=("a",)), READY, DONE], "AgentTurn Prepare AgentTurn Verify", PLAN),
    "a dropped predecessor": ([READY, turn_result(missing=("a",))] * 2, "AgentTurn Prepare AgentTurn failed", PLAN),
}


LEFT, PERSON = turn_result("asked"), Take(person="ann", socket="")
TAKEN = {
    "a pass": ([READY, DONE, PASSED, CLEAN], "PersonTurn Verify Inspect done"),
    "a hang-up": ([READY, LEFT], "PersonTurn asked"),
    "back to the agent": ([READY, turn_result("released")], "PersonTurn released"),
    "failures without a limit": ([READY, *[DONE, FAILED] * 5, LEFT], "PersonTurn Verify " * 5 + "PersonTurn asked"),
    "a conflict": ([READY, turn_result(saved=SAVED._replace(conflict="Conflicts"))], "PersonTurn PersonTurn"),
    "remarks, once": ([READY, *[DONE, PASSED, REMARKS] * 2], "PersonTurn Verify Inspect " * 2 + "done"),
    "a hang-up after remarks": ([READY, DONE, PASSED, REMARKS, LEFT], "PersonTurn Verify Inspect PersonTurn asked"),
    "a red base, as a draft": ([READY, DONE, RED, DONE, RED], "PersonTurn Verify " * 2 + "done"),
    "new failures on a red base": ([READY, *[DONE, WORSE] * 5], "PersonTurn Verify " * 5 + "PersonTurn"),
}


def follow(results, start=None, take=None):
    job = Job(
        **dict.fromkeys(("id", "title", "agent", "workspace", "branch"), "work"),
        lease_s=1,
        config=RunnerConfig.from_json({"data": "", "repository": "", "base": ""}),
        policy=Policy(check_rounds=3),
        start=Start(**start or {}),
        task=Task(),
        slot=Slot(),
        take=take,
    )
    state, steps = state_machine.RunState(job=job), []
    for result in results:
        state, step = state_machine.next_step(state, result)
        steps.append(step)
    return steps


def name(step):
    if isinstance(step, Verdict):
        return step.outcome + ", paused" * bool(step.pause) + ", for good" * (not step.retry)
    return type(step).__name__


@pytest.mark.parametrize("case", TABLE)
def test_the_steps_that_follow(case):
    results, expected, *start = TABLE[case]
    assert " ".join(map(name, follow(results, *start))) == expected


@pytest.mark.parametrize("case", TAKEN)
def test_a_person_has_every_turn_of_a_taken_run(case):
    results, expected = TAKEN[case]
    assert " ".join(map(name, follow(results, PUBLISHES, PERSON))) == expected


def test_edits_are_kept_only_from_the_first_check_of_a_branch_with_work():
    assert [each.keep_edits for each in follow([READY, DONE, Edited(saved=SAVED)])[1:]] == [True, False]
    assert not follow([READY, turn_result(changed=False)])[-1].keep_edits


def test_the_agent_is_told_of_its_last_turn_only_when_it_is_the_last():
    steps = follow([READY, DONE, WORSE, DONE, WORSE], PUBLISHES)
    assert ["last turn" in each.feedback for each in steps[::2]] == [False, False, True]
