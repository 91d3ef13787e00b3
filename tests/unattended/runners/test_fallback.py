"""A runner goes on with its next program, and returns to the first."""

import json

import pytest

from engines import on_sqlite
from processes import until
from unattended.runners.rig import PRELUDE, emit, say
from unattended.runners.support import git


def claude_fails(status):
    message = {"content": [{"type": "text", "text": f"API Error: {status}"}]}
    error = emit(type="assistant", error="unknown", api_error_status=status, message=message, session_id="s1")
    return error + emit(type="result", is_error=True, session_id="s1", total_cost_usd=0.5) + "exit 1\n"


def claude_until_reset(status=429):
    begun = emit(type="assistant", message={"id": "m", "content": [{"type": "text", "text": "Plums are in."}]})
    return f"echo plums >> cart\nif ! test -e $RIG/reset; then {begun}{claude_fails(status)}fi{say('By Claude.')}"


CODEX = (
    "echo $FRUIT >> cart"
    + emit(type="thread.started", thread_id="t1")
    + emit(type="item.completed", item={"type": "agent_message", "text": "By Codex."})
    + emit(type="turn.completed", usage={"input_tokens": 7, "output_tokens": 3})
)


def codex(rig, script=CODEX):
    (program := rig.folder / "codex").write_text(PRELUDE + script)
    program.chmod(0o700)
    return {"program": str(program), "environment": {"FRUIT": "pears"}}


async def views(rig):
    return await rig.boss.request("GET", "/v1/runners")


@on_sqlite
async def test_the_next_program_goes_on_from_the_saved_work_and_the_first_returns(rig):
    setup = "echo once >> $RIG/setups"
    await rig.configure(claude_until_reset(), acts_as="claude", fallback=[codex(rig)], setup=setup)
    todo, run = await rig.finish(number=2)
    assert (todo["state"], todo["attempt"], run.note) == ("done", 1, "By Codex.")
    assert git(rig.shop, "show", f"{run.branch}:cart").split() == ["plums", "pears"]
    assert all(part in rig.prompts[1] for part in ("# Fix it", "Plums are in.", "interrupted in the middle"))
    assert (rig.folder / "setups").read_text() == "once\n"
    await until(lambda: "waits for other work" not in rig.runners.list_runners()[0].state)
    [view] = await views(rig)
    assert (view["status"], view["pause"], await rig.problems()) == ("idle", None, [])
    assert "(using codex); claude is paused until" in view["state"]
    [day] = await rig.boss.request("GET", "/v1/runners/costs")
    shares = [(each["program"], each["runs"], each["done"], each["cost_usd"]) for each in day["programs"]]
    assert (day["runs"], day["cost_usd"], shares) == (2, 0.5, [("claude", 1, 0, 0.5), ("codex", 1, 1, None)])

    await rig.configure(claude_until_reset(), acts_as="claude", fallback=[codex(rig)], instructions="Be brief.")
    await rig.finish()
    assert rig.prompts[2].startswith("exec")  # a change of settings ends no usage limit
    (rig.folder / "reset").touch()
    await rig.post.let_pass(901)
    await until(lambda: not rig.runners.list_runners()[0].programs[0].pause)
    later = await rig.boss.request("POST", f"/v1/todos/{todo['id']}/follow-up", {"text": "One more."})
    _, run = await rig.finish(later["id"])
    assert run.note == "By Claude."
    assert ("--resume" in rig.prompts[3], "By Codex." in rig.prompts[3]) == (False, True)


@on_sqlite
async def test_programs_that_are_all_out_pause_the_runner_and_take_no_turns(rig):
    limited = emit(type="turn.failed", error={"message": "You have hit your usage limit."})
    await rig.configure(claude_until_reset(503), acts_as="claude", fallback=[codex(rig, limited)])
    todo, _ = await rig.finish(number=2)
    await rig.configure("true", name="witness", queues=["other"])
    await rig.finish(await rig.create(queue="other"))
    [problem] = await rig.problems()
    assert (todo["state"], todo["attempt"], len(await rig.runners.list_runs(todo["id"]))) == ("pending", 0, 2)
    assert all(part in problem["why"] for part in ("claude: model provider unavailable", "codex: usage limit"))
    (rig.folder / "reset").touch()
    await rig.boss.request("POST", "/v1/runners/fixer/resume")
    assert (await rig.finish(todo["id"], 3))[1].note == "By Claude."


async def test_runners_share_the_pause_of_an_account(rig):
    for name, key in (("same", "key-one"), ("other", "key-two"), ("fixer", "key-one")):
        variables = {"ANTHROPIC_API_KEY": key, "ANTHROPIC_AUTH_TOKEN": "", "HOME": str(rig.folder)}
        queues = ["fixes" if name == "fixer" else name]
        await rig.configure(claude_until_reset(), acts_as="claude", name=name, queues=queues, environment=variables)
    await rig.finish()
    found = await views(rig)
    assert {each["name"]: each["status"] for each in found} == {"same": "paused", "other": "idle", "fixer": "paused"}
    assert "key-one" not in json.dumps(found)


@on_sqlite
@pytest.mark.parametrize("cause", ["login", "missing"])
async def test_what_a_person_must_mend_is_a_problem_while_the_work_goes_on(rig, cause):
    script, others = claude_until_reset(401 if cause == "login" else 429), ["nowhere"] * (cause == "missing")
    await rig.configure(script, acts_as="claude", fallback=[*({"program": each} for each in others), codex(rig)])
    todo, _ = await rig.finish(number=2)
    [problem] = await rig.problems()
    assert (todo["state"], "fixer cannot use" in problem["what"]) == ("done", True)
    assert ("login" if cause == "login" else "no program nowhere") in problem["why"]
