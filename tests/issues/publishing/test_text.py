"""Commit messages and pull request descriptions."""

from types import SimpleNamespace

import pytest

from postroom.forges.markup import MAX_BODY
from postroom.issues.publishing import wording
from postroom.runners.workspaces.commits import defuse


@pytest.mark.parametrize(
    "message",
    ["Fixes #7", "acme/shop#7: Fix the cart", "Fix the cart, as in #9", "Co-Authored-By: Bot <bot@example.test>"],
)
def test_harmless_commit_messages_are_kept(message):
    assert defuse(message, "#7") == message


@pytest.mark.parametrize(
    "marked",
    [
        "F|ixes #70",
        "c|losing issues #7, #8",
        "R|ESOLVED: other/repo#7",
        "I|mplements https://gitlab.test/a/b/-/issues/3",
        "f|ix\nGH-3",
        "Thanks (@|acme/team)",
    ],
)
def test_mentions_and_other_closing_keywords_are_broken(marked):
    defused = marked.replace("|", "\u200b")
    assert defuse(marked.replace("|", ""), "#7") == defuse(defused, "#7") == defused


def test_a_report_adds_up_the_cost_of_all_attempts_and_shortens_a_long_summary():
    todo = SimpleNamespace(id="td_1", result=None)
    run = SimpleNamespace(check_command=None, summary="x" * 10**6, cost_usd=0.21, input_tokens=900, output_tokens=100)
    run.refusals = []
    body = wording.markdown(wording.report("Closes #7", todo=todo, runs=[run, run], commit="abc"))
    assert "- Check: none was run\n- Cost: $0.42, 2,000 tokens (2 runs)" in body
    assert "[990,000 characters omitted]" in body
    assert len(body) < MAX_BODY
