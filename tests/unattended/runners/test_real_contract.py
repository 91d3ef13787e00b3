"""What a runner promises with each of the six real programs (`make test-agents`)."""

import base64
import subprocess
import time
from datetime import datetime

import pytest

from patience import PATIENCE_S
from postroom.programs import program_for
from postroom.programs.qwen import NO_SIDE_REQUESTS
from processes import until
from standins.model import BAD_LOGIN, BAD_REQUEST, usage_limit
from unattended.runners.real.acp import boxed_acp
from unattended.runners.real.images import PNG
from unattended.runners.real.sandboxed import KEY, NO_KEY
from unattended.runners.real.site import ACP_SHELL_TOOLS, COMPLETE, LEASE, SHELL_TOOLS, Site, only, play, shown
from unattended.runners.rig import processes_of

pytestmark = pytest.mark.agents
WAITS_AT_A_LIMIT = ("gemini", "qwen")


@pytest.fixture(params=[*SHELL_TOOLS, *ACP_SHELL_TOOLS])
def site(request, tmp_path):
    site = Site(tmp_path, request.param)
    site.write(".qwen/settings.json", NO_SIDE_REQUESTS)
    return site


async def test_after_setup_an_issue_becomes_a_branch_and_complete_is_offered_once(site):
    site.model.script = [site.shell("echo full > cart"), COMPLETE, "It is fixed."]
    async with site.serving():
        site.home.run(f"postroom setup {site.program}")
        site.home.run("postroom source add github; postroom source test github")
        todo, run = await site.ended(1)
    offered = [tool for tool in site.model.tools if tool.endswith(("_complete", "-complete", "claim_next"))]
    assert len(offered) == (site.program != "qwen")  # it lets the model search for them
    assert (todo["state"], todo["owner"], todo["result"], run["note"]) == ("done", "fixer", "built", "It is fixed.")
    assert site.cart(run) == "full"
    call, result, text = [entry for entry in site.transcript(run) if entry.kind != "plain"][-3:]
    assert ("complete" in call.tool + call.text, result.kind, text.text) == (True, "tool_result", "It is fixed.")


async def test_a_failed_check_goes_back_to_the_same_conversation(site):
    first = [site.shell("echo half > cart"), COMPLETE, "First try."]
    play(site, [*first, site.shell("echo full > cart"), COMPLETE, "Second try."], {})
    async with site.serving(check='echo "the cart is $(cat cart)"; grep -q full cart'):
        todo, run = await site.work()
    assert (todo["state"], todo["attempt"], run["rounds"], run["check_exit_code"]) == ("done", 1, 2, 0)
    assert site.cart(run) == "full"
    assert "First try." in site.heard("assistant")
    assert "the cart is half" in site.heard("user")
    requests = 6 + site.model.searches
    assert (run["input_tokens"], run["output_tokens"]) == (requests, requests)
    assert bool(run["cost_usd"]) == (site.program == "claude")


async def test_an_answer_continues_the_same_conversation(site):
    question = ("ask", {**LEASE, "question": "Which fruit?"})
    play(site, [question, "I have asked.", site.shell("echo plums > cart"), COMPLETE, "It is fixed."], {})
    async with site.serving():
        todo, first = await site.work()
        assert (todo["state"], todo["blocked"], first["note"]) == ("pending", "answer", "Which fruit?")
        assert first["output_tokens"] == 2 + site.model.searches
        await site.boss.request("POST", f"/v1/todos/{todo['id']}/answer", {"answer": "Take plums."})
        todo, second = await site.ended(2)
    assert (todo["state"], todo["attempt"], todo["result"], site.cart(second)) == ("done", 1, "built", "plums")
    assert second["session"] == first["session"]
    assert "I have asked." in site.heard("assistant")
    assert "Take plums." in site.heard("user")
    assert first["output_tokens"] + second["output_tokens"] == 5 + site.model.searches


async def test_a_429_and_a_401_pause_the_runner_and_cost_no_attempt(site):
    resets_at = int(time.time()) + 7200
    # Claude Code reports a reset time only for the kind of token that a subscription has.
    subscription = {"ANTHROPIC_AUTH_TOKEN": "", "CLAUDE_CODE_OAUTH_TOKEN": "none"}
    site.model.refusal = usage_limit(resets_at)
    # On resuming, Claude Code fills in an assistant turn for each unanswered prompt, which skips a step.
    site.model.script = [*[site.shell("echo full > cart")] * 3, COMPLETE, "It is fixed."]
    waits = site.program in WAITS_AT_A_LIMIT
    async with site.serving(environment=subscription, silence_limit_s=20 if waits else 900):
        todo, _ = await site.work()
        [runner] = await site.boss.request("GET", "/v1/runners")
        assert (todo["state"], todo["attempt"], runner["pause"]["cause"]) == (
            "pending",
            0,
            "outage" if waits else "usage_limit",
        )
        if site.program in ("claude", "codex"):
            assert 0 <= datetime.fromisoformat(runner["pause"]["ends_at"]).timestamp() - resets_at <= 120
        assert ("no answer from its model" if waits else "usage limit reached") in site.home.run(
            "postroom status || true"
        )

    site.model.refusal = BAD_LOGIN
    async with site.serving(environment=subscription):  # on a busy machine, a start may take longer than that limit
        await site.boss.request("POST", "/v1/runners/fixer/resume")
        todo, _ = await site.ended(2)
        [runner] = await site.boss.request("GET", "/v1/runners")
        assert (todo["state"], todo["attempt"], runner["pause"]["cause"]) == ("pending", 0, "login")

        site.model.refusal = None
        await site.boss.request("POST", "/v1/runners/fixer/resume")
        todo, run = await site.ended(3)
    assert (todo["state"], todo["attempt"], todo["result"], site.cart(run)) == ("done", 1, "built", "full")


async def test_stop_ends_every_process_and_saves_the_work(site):
    site.model.script = [site.shell("echo half > cart; python3 -c 'import time; time.sleep(300)'")]
    async with site.serving():
        await site.boss.create("inbox", "Fill the cart")
        await until(lambda: list(site.data.glob("worktrees/*/*/cart")))
        [run] = await site.boss.request("GET", "/v1/runs")
        await site.boss.request("POST", f"/v1/runs/{run['id']}/stop")
        todo, run = await site.ended(1)
    assert (todo["reason"], run["outcome"], site.cart(run)) == ("cancelled", "stopped", "half")
    assert not processes_of(run["id"])


async def test_a_rejected_request_fails_the_attempt(site):
    site.model.refusal = BAD_REQUEST
    async with site.serving():
        _, run = await site.work()
    assert (run["outcome"], "too large" in run["note"].lower() or site.program == "claude") == ("failed", True)


@only(*ACP_SHELL_TOOLS)
async def test_the_suggested_rules_allow_the_check_and_a_refusal_does_not_end_the_turn(site):
    steps = [site.shell("git push origin HEAD"), site.shell("echo full > cart && make -v"), COMPLETE, "It is fixed."]
    play(site, steps, {})
    async with site.serving(allow_tools=program_for(site.program).suggest_tools("make test")):
        todo, run = await site.work()
    assert (todo["result"], site.cart(run), run["refusals"]) == ("built", "full", ["execute(git push origin HEAD)"])


@only(*ACP_SHELL_TOOLS)
def test_an_image_reaches_the_model(site, tmp_path):
    image = tmp_path / "the attachments" / "cart.png"
    image.parent.mkdir()
    image.write_bytes(base64.b64decode(PNG))
    variables = site.home.environment | {"PWD": str(site.home.shop), "OPENAI_MODEL": "gpt-4o"}
    start = program_for(site.program, attachments=str(image.parent)).invocation(environment=variables)
    with site.home.shop.joinpath("log").open("w") as log:
        subprocess.run(
            start.command,
            env=start.environment,
            cwd=site.home.shop,
            input=f"Look at {image}".encode(),
            stdout=log,
            timeout=PATIENCE_S,
        )
    assert "<image " in shown(site, 0)


@pytest.mark.parametrize("program", ACP_SHELL_TOOLS)
async def test_in_the_sandbox_all_is_granted_the_key_stays_outside_and_the_conversation_is_kept(program, tmp_path):
    site = boxed_acp(tmp_path, program)
    steps = [site.shell(f"{NO_KEY} && echo half > cart"), COMPLETE, "First try."]
    play(site, [*steps, site.shell("grep half cart && echo full > cart"), COMPLETE, "Second try."], {})
    async with site.serving(allow_tools=[], check="! grep -Rals 'First tr[y]' ~/ && grep full cart"):
        todo, run = await site.work()
    assert (todo["result"], run["rounds"], run["warnings"], site.cart(run)) == ("built", 2, [], "full")
    assert "First try." in site.heard("assistant")
    assert KEY in str(site.model.requests[-1])


@only("opencode")
async def test_any_other_program_speaks_the_protocol_by_its_arguments(site):
    site.model.script = [site.shell("echo full > cart"), COMPLETE, "It is fixed."]
    async with site.serving({"OPENCODE_PERMISSION": '{"bash": "ask"}'}, protocol="acp", arguments=["acp"]):
        todo, run = await site.work()
    assert (todo["result"], site.cart(run), run["protocol"]) == ("built", "full", "acp")


@only("qwen")
async def test_a_program_with_the_protocol_stdin_is_a_script(site):
    site.model.script = [site.shell("echo full > cart"), "It is fixed."]
    async with site.serving(protocol="stdin", arguments=["--auth-type", "openai", "--yolo"]):
        todo, run = await site.work()
    assert (todo["state"], site.cart(run), run["protocol"], run["session"]) == ("done", "full", "stdin", None)
