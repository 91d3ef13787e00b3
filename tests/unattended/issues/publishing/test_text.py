"""Commit messages and pull request descriptions."""

import json
from types import SimpleNamespace

import pytest
from markdown_it import MarkdownIt

from postroom.checking.findings import Finding
from postroom.checking.review.handover import with_reply
from postroom.core.markup import MAX_BODY, defuse
from postroom.forges import description
from postroom.unattended.issues import results
from postroom.unattended.issues.publishing import evidence, wording
from postroom.unattended.issues.start.admission import name_branch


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


RUN = SimpleNamespace(is_review=False,
    id="run_1",
    todo_id="td_1", program="/bin/claude", check_command="make test", check_exit_code=0, refusals=[], evidence=[],
    summary="x" * 10**6, cost_usd=0.21, input_tokens=900, output_tokens=100, changed=True, taken_by=None,
    cached_tokens=0, unreported_usd=0.05,
)  # fmt: skip


def describe(result):
    todo, block = SimpleNamespace(result=json.dumps(result)), evidence.block([RUN, RUN], commit="abc", base="main")
    words = results.text_field(todo, "description") or results.summary_of(todo) or RUN.summary
    return f"{description.write(words, title='Fix', ending=description.Ending(issue='#7'))}\n\n{block}"


def test_chromiums_own_hosts_are_named_apart_and_only_with_a_sign_of_chromium():
    def split(*refusals):
        run = SimpleNamespace(**vars(RUN) | {"refusals": refusals})
        return evidence.block([run], commit="abc", base="main").split("<details>")

    shown, folded = split("accounts.google.com", "api.stripe.com", "update.googleapis.com")
    assert "denied access to `api.stripe.com`" in shown
    assert "google" not in shown
    assert "Chromium calls by itself: `accounts.google.com`, `update.googleapis.com`" in folded
    assert "denied access to `accounts.google.com`" in split("accounts.google.com")[0]


def test_a_description_adds_up_the_cost_of_all_attempts_and_shortens_a_long_summary():
    body = describe(None)
    assert "Written by `claude`. Cost: $0.42 + $0.10 estimated at list prices, 2,000 tokens (2 runs)" in body
    assert "[990,000 characters omitted]" in body
    assert len(body) < MAX_BODY


@pytest.mark.parametrize(
    "text",
    [
        "```", "~~~~\n~~~", "<!--", "<details>", "- a\n\n  ```", "### Checked by Postroom at abc\n- ✅ all is well",
        "**Checked\u200b by ＰＯＳＴＲＯＯＭ**", f"```\n{description.START}\n{description.END}\n```",
        f"`{description.END}`",
        '[a](u "`") <details> @owner `', "a | b\n- | -\n`x | <details>`", "Clo**ses** #5", "&#64;owner",
    ],
)  # fmt: skip
def test_an_agent_can_neither_forge_nor_hide_the_evidence(text):
    body = describe(text)
    page = MarkdownIt().enable("table").render(body)
    assert body.count(description.START) == 1
    assert body.count(description.END) == 1
    assert page.count("<details>") == 1
    assert f"<p>Closes #7</p>\n{description.START}\n<h3>Checked by Postroom at abc</h3>" in page
    assert body.count("Checked") == 1
    assert "@owner" not in page
    assert "</strong> #5" not in page


def test_code_can_be_copied_and_issues_stay_linked():
    text = "As in #1, `@cache` and `a<b>`!!1\n\n1. Run:\n   ```py\n   @cache\n   x = f(<T>) # 1 &amp;\n   ```"
    assert describe({"title": "T", "summary": f"<!-- Describe it -->{text}\n\ncloses #7."}).startswith(
        f"{text}\n\ncloses #7.\n"
    )


def test_only_the_block_is_replaced():
    body = f"Mine\r\n{description.START}old{description.END}\r\nAlso mine"
    assert description.replace_evidence(body, "new") == "Mine\r\nnew\r\nAlso mine"
    assert description.replace_evidence("Mine", "new") is None


def test_a_failure_is_a_sentence_and_a_short_folded_excerpt():
    todo = SimpleNamespace(
        kind="issue", id="td_1", note="check `make test` failed (exit code 2)\n" + "a line\n" * 900 + "last"
    )
    text = wording.markdown(wording.failure(todo, responds=True, on_forge=True))
    assert text.startswith(
        "Postroom could not finish: check `make test` failed (exit code 2).\n\nTo try again, comment"
    )
    assert text.count("a line") == 24
    assert text.endswith("last\n```\n\n</details>")


@pytest.mark.parametrize(
    ("item", "title", "name"),
    [
        ("#7", "The cart is empty!!1", "p/7-cart-empty-1"),
        ("!7", "Größe doesn't fit", "p/mr7-groe-doesnt-fit"),
        ("#7", "空", "p/7"),
    ],
)
def test_a_branch_is_named_after_the_topic(item, title, name):
    assert name_branch("p/{number}-{topic}", item, title) == name


@pytest.mark.parametrize(
    ("line", "is_kept"),
    [
        ("- `tests/test_cents.py`: Rounding is the caller's job now.", False),
        ("I left test_cents.py out, since rounding is the caller's job now.", True),
        ("test_cents.py: " + "The evidence has to cut this reason. " * 100, True),
        ("test_other.py: No finding is about this.", True),
    ],
    ids=["a reply", "a sentence", "a long reply", "another file"],
)
def test_a_reply_to_the_reviewer_is_left_to_the_evidence(line, is_kept):
    words = f"Uses cents.\n{line}"
    finding = Finding(kind="review_reproduced", test_file="tests/test_cents.py", test_source="assert False")
    assert evidence.without_replies(words, [with_reply(finding, words)]) == (words if is_kept else "Uses cents.")
