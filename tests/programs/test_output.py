"""Parsers and transcripts, on output recorded from the versions in `agent_programs.py` with the stand-in model.

The recordings omit bulky fields that no parser reads. The stand-in counts one input and one output token per request.
"""

import json
import random
import time
import tomllib
import tracemalloc
from datetime import UTC, datetime
from pathlib import Path

import pytest

from postroom.programs import Usage, program_for
from postroom.programs.parser import ADVICE

RECORDED = Path(__file__).with_name("recorded")
known_programs = pytest.mark.parametrize("name", ["claude", "codex", "opencode"])


def recorded(name, case):
    return (RECORDED / name / f"{case}.txt").read_text().splitlines(keepends=True)


def parse(name, lines, **options):
    parser = program_for(name).parser(**options)
    for line in lines:
        parser.feed(line if isinstance(line, str) else json.dumps(line))
    return parser


def transcript(name, lines):
    return [entry for line in lines for entry in program_for(name).transcript(line)]


@known_programs
def test_a_finished_turn_gives_the_last_message(name):
    result = parse(name, recorded(name, "success")).finish(0)
    assert (result.succeeded, result.note, result.trouble, result.advice) == (True, "Done.", None, "")


@known_programs
def test_the_session_is_known_from_the_first_event(name):
    first = next(line for line in recorded(name, "success") if line.startswith("{"))
    assert f'"{parse(name, [first]).session}"' in first


@known_programs
def test_exit_code_zero_without_the_closing_event_is_a_failure(name):
    result = parse(name, recorded(name, "success")[:-1]).finish(0)
    assert (result.succeeded, result.trouble) == (False, None)
    assert result.note.startswith("the program ended without a recognizable result\nDone.")


@pytest.mark.parametrize(("name", "cost"), [("claude", 0.000024), ("codex", None), ("opencode", 0.000018)])
def test_a_resumed_conversation_counts_only_the_new_usage(name, cost):
    first = parse(name, recorded(name, "success")).finish(0)
    second = parse(name, recorded(name, "resumed"), spent=first.usage).finish(0)
    assert second.session == first.session
    assert first.usage == Usage(input_tokens=2, output_tokens=2, cost_usd=pytest.approx(cost and 2 * cost))
    assert second.usage == Usage(input_tokens=1, output_tokens=1, cost_usd=pytest.approx(cost))


@pytest.mark.parametrize(("total_tokens", "total_cost"), [(30, 3.0), (10, 1.0)], ids=["carried over", "reset"])
def test_claude_cost_without_the_per_result_field(total_tokens, total_cost):
    totals = {"total_cost_usd": total_cost, "modelUsage": {"opus": {"inputTokens": total_tokens}}}
    event = {"type": "result", "usage": {"input_tokens": 4, "cache_read_input_tokens": 6}, **totals}
    usage = parse("claude", [event], spent=Usage(input_tokens=20, cost_usd=2.0)).usage
    assert usage == Usage(input_tokens=10, cached_tokens=6, cost_usd=1.0)


def test_a_killed_claude_still_has_tokens():
    usage = parse("claude", recorded("claude", "success")[:-1]).usage
    assert usage == Usage(input_tokens=2, output_tokens=2, unreported_usd=pytest.approx(1.1 * 4.8e-05))


@known_programs
def test_a_lost_conversation_is_recognized(name):
    result = parse(name, recorded(name, "session-lost")).finish(1)
    assert (result.session_lost, result.session, result.trouble) == (True, None, None)


@known_programs
@pytest.mark.parametrize(
    ("case", "kind"),
    [
        ("usage-limit", "usage_limit"),
        ("rate-limit", "usage_limit"),
        ("bad-login", "login"),
        ("outage", "outage"),
        ("bad-argument", "configuration"),
    ],
)
def test_trouble_is_classified(name, case, kind):
    result = parse(name, recorded(name, case)).finish(1)
    assert (result.succeeded, result.session_lost, result.trouble.kind) == (False, False, kind)


@pytest.mark.parametrize("name", ["claude", "codex"])
def test_a_missing_login_is_trouble(name):
    assert parse(name, recorded(name, "no-login")).finish(1).trouble.reason.startswith("login missing or expired: ")


@pytest.mark.parametrize(("name", "case"), [("claude", "bad-login"), ("opencode", "usage-limit")])
def test_hopeless_retries_are_trouble_while_the_program_still_runs(name, case):
    assert parse(name, recorded(name, case)).trouble


@known_programs
def test_a_retry_that_succeeds_is_no_trouble(name):
    retrying = recorded(name, "outage")[:5]
    assert parse(name, retrying).trouble is None
    assert parse(name, retrying).finish(-15).trouble
    assert parse(name, retrying + recorded(name, "success")[-3:-1]).finish(-15).trouble is None


@known_programs
def test_a_rejected_request_is_an_ordinary_failure(name):
    result = parse(name, recorded(name, "bad-request")).finish(1)
    assert (result.succeeded, result.trouble) == (False, None)
    assert "The image is too large" in result.note


@known_programs
def test_errors_that_the_agent_or_its_tools_mention_are_no_trouble(name):
    error = "Error: HTTP 429 usage limit"
    lines = [line.replace("Done.", error).replace("A shop.", error) for line in recorded(name, "success")[:-1]]
    assert parse(name, [*lines, error]).finish(1).trouble is None


def test_opencode_is_stopped_at_the_fifth_failed_request():
    failure = recorded("opencode", "outage")[0]
    assert parse("opencode", [failure] * 4).trouble is None
    assert parse("opencode", [failure] * 5).trouble.kind == "outage"


def test_opencode_names_an_unknown_model_only_in_its_log():
    trouble = parse("opencode", recorded("opencode", "unknown-model")).trouble
    assert trouble.reason == "invalid program configuration: ProviderModelNotFoundError: Model not found: here/nope."


def test_claude_gives_the_reset_time():
    trouble = parse("claude", recorded("claude", "plan-limit")).trouble
    assert trouble.resets_at == 1798452370
    assert trouble.reason.startswith("usage limit reached: You've hit your 5-hour limit")


@pytest.fixture
def two_hours_east():
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TZ", "EET-2")
        time.tzset()
        yield
    time.tzset()


@pytest.mark.usefixtures("two_hours_east")
def test_codex_gives_the_reset_time_in_local_minutes():
    dated, today = (parse("codex", recorded("codex", case)).trouble for case in ("plan-limit", "usage-limit"))
    assert dated.resets_at == datetime(2026, 12, 28, 8, 7, tzinfo=UTC).timestamp()
    assert f"{datetime.fromtimestamp(today.resets_at, UTC):%H:%M}" == "10:01"
    assert abs(today.resets_at - time.time()) < 86_400


def advised(parser):
    return tomllib.loads(parser.finish(0).advice.partition(ADVICE)[2])


def test_the_advice_names_the_denied_commands():
    claude, opencode = (advised(parse(name, recorded(name, "denied"))) for name in ("claude", "opencode"))
    assert claude == {"arguments": ["--allowedTools", "Bash(npm test -- --watch)", "Bash(touch x)"]}
    config = json.loads(opencode["environment"]["OPENCODE_CONFIG_CONTENT"])
    assert config["agent"]["build"]["permission"] == {"bash": {"npm test -- --watch": "allow", "touch x": "allow"}}


@pytest.mark.parametrize(
    ("tool", "arguments", "rule"),
    [
        ("Bash", {"command": "*"}, r"Bash(\*)"),
        ("Bash", {"command": "x" * 5000}, f"Bash({'x' * 200}…)"),
        ("Write", {"file_path": "/shop/cart.py"}, "Edit(./**)"),
        ("Read", {"file_path": "/shop2/notes"}, "Read(//shop2/notes)"),
        ("WebFetch", {"url": "https://example.com/a"}, "WebFetch(domain:example.com)"),
        ("mcp__tracker__close", {}, "mcp__tracker__close"),
    ],
)
def test_claude_rules_are_narrow(tool, arguments, rule):
    result = {"type": "result", "permission_denials": [{"tool_name": tool, "tool_input": arguments}] * 2}
    parser = parse("claude", [{"type": "system", "subtype": "init", "cwd": "/shop"}, result])
    assert advised(parser) == {"arguments": ["--allowedTools", rule]}


def test_a_long_list_of_denials_says_that_it_is_cut():
    parser = parse("opencode", [f"! permission requested: bash (echo '{n}'); auto-rejecting" for n in range(99)])
    assert "bash(echo '9') and more (see the log)." in parser.finish(0).advice
    assert "echo '9'" in str(json.loads(advised(parser)["environment"]["OPENCODE_CONFIG_CONTENT"]))


def test_a_custom_program_is_judged_by_its_exit_code():
    parser = parse("./fix.sh", ["HTTP 429\r\n", '{"type": "result"}\n'])
    done, failed = parser.finish(0), parser.finish(3)
    assert (done.succeeded, done.note) == (True, 'HTTP 429\n{"type": "result"}')
    assert (failed.succeeded, failed.note, failed.trouble) == (False, f"{done.note}\nexit code 3", None)


@known_programs
def test_the_transcript_shows_calls_results_and_text(name):
    call, result, text = (entry for entry in transcript(name, recorded(name, "success")) if entry.kind != "plain")
    assert (call.kind, call.tool) == ("tool_call", {"claude": "Bash", "codex": "shell", "opencode": "bash"}[name])
    assert "cat README.md" in call.text
    assert [(result.kind, result.text), (text.kind, text.text)] == [("tool_result", "A shop."), ("text", "Done.")]


@known_programs
def test_the_transcript_shows_a_model_error_once(name):
    [error] = (entry for entry in transcript(name, recorded(name, "usage-limit")) if entry.kind == "error")
    assert "usage limit" in error.text


@known_programs
@pytest.mark.parametrize(
    "line", ["<b>hi</b>", '{"type": "new"}', '{"type": "res', "[1]", pytest.param('{"a":' * 99_999, id="nested")]
)
def test_an_unknown_format_stays_plain_text(name, line):
    assert [(entry.kind, entry.text) for entry in transcript(name, [f"{line}\n"])] == [("plain", line)]
    assert parse(name, [line]).finish(0).note.endswith(f"{line[-100:]}\nexit code 0")


def mutate(value, rng):
    if rng.random() < 0.1:
        return rng.choice([None, True, -1, 10**400, float("nan"), "", "--help", "\ud800", [], [None], {}, {"a": [1]}])
    if isinstance(value, dict):
        return {key: mutate(member, rng) for key, member in value.items()}
    return [mutate(item, rng) for item in value] if isinstance(value, list) else value


@known_programs
def test_events_of_any_shape_give_a_storable_result(name):
    rng = random.Random(1)
    for file in sorted((RECORDED / name).iterdir()) * 30:
        events = [json.loads(line) for line in recorded(name, file.stem) if line.startswith("{")]
        lines = [json.dumps(mutate(event, rng)) for event in events]
        result = parse(name, lines).finish(0)
        json.dumps([result, transcript(name, lines)], default=vars, allow_nan=False, ensure_ascii=False).encode()
        assert result.session != "--help"
        assert 0 <= result.usage.input_tokens < 100


@pytest.mark.parametrize("name", ["claude", "codex", "opencode", "custom"])
def test_memory_does_not_grow_with_the_output(name):
    lines = [*recorded(name.replace("custom", "codex"), "success"), "Done."]
    tracemalloc.start()
    try:
        parse(name, (line.replace("Done.", f"{n:20000}") for n in range(200) for line in lines))
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 1_000_000


def test_an_edit_is_shown_as_a_diff():
    edit = {"file_path": "cart.py", "old_string": "a\nb", "new_string": "a\nc"}
    event = {"type": "assistant", "message": {"content": [{"type": "tool_use", "name": "Edit", "input": edit}]}}
    [entry] = program_for("claude").transcript(json.dumps(event))
    assert (entry.text, entry.diff) == ("cart.py", " a\n-b\n+c")
