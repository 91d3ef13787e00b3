"""A reviewer's answer and files are untrusted."""

import json
from contextlib import closing

import pytest
from markdown_it import MarkdownIt

from checking.review.cents import FIX, INVENTED, REMARKS, TRUE, write
from checking.review.checkouts import check_out
from postroom.checking.findings import Finding
from postroom.checking.reporting.markdown import render_markdown
from postroom.checking.review.answer import Remark, read_message
from postroom.checking.review.findings import recheck_findings
from postroom.checking.review.handover import with_reply
from postroom.checking.review.session import ReviewSession
from unattended.runners.repositories import sh

ANSWER = json.dumps({"summary": "", "remarks": REMARKS[:1]}, indent=2)


@pytest.mark.parametrize(
    "message",
    [
        ANSWER,
        f"I have looked at {{x}}.\n```json\n{ANSWER}\n```\nThat is all.",
        '{"remarks": []}' + ANSWER,
        "\ufeff" + ANSWER.replace("\n", "\r\n"),
        ANSWER.replace("2", '"2-4"').replace("test_cents", "./test_cents"),
    ],
)
def test_an_answer_is_found_however_it_is_written(message):
    assert read_message(message).remarks == [Remark(**REMARKS[0])]


def test_a_test_without_words_is_not_lost():
    answer = read_message('{"remarks": [{"text": "", "test": "test_a.py"}]}')
    assert answer.remarks == [Remark("test_a.py", test="test_a.py")]


@pytest.mark.parametrize("line", ["test_a.py: It is wanted.", "- **`tests/test_a.py`:** It is wanted."])
def test_the_authors_reply_is_the_line_that_names_the_test(line):
    finding = Finding("review_reproduced", test_file="tests/test_a.py", test_source="…")
    assert with_reply(finding, f"Done.\n{line}\nlatest_a.py: other").reply == "It is wanted."


def test_only_new_test_files_are_taken_and_no_other_edit(reproducer_for):
    reproducer = reproducer_for()
    shell = check_out(reproducer)
    files = {"test_cents.py": TRUE.replace("not rounded", "hunter2-hunter2"), "test_big.py": "#" * 16_001}
    links = "ln -s test_cents.py test_link.py; ln -s . tests; mkfifo test_pipe.py"
    sh(shell.area.root, write(FIX | files | {"conftest.py": ""}) + links)
    refusals = {
        "../test_a.py": "it is outside the checkout",
        "/etc/test_a.py": "it is outside the checkout",
        ".git/test_a.py": "it is outside the checkout",
        "test_link.py": "it is a link",
        "tests/test_cents.py": "it is a link",
        "test_missing.py": "there is no such file",
        "test_pipe.py": "there is no such file",
        "test_big.py": "it has more than 16,000 bytes",
        "cart.py": "it would replace a file",
        "cart.py/test_a.py": "it would replace a file",
        "conftest.py": "it is not named like a test",
        "test_cents.py::test_other": "another remark has that file",
    }
    with closing(ReviewSession(reproducer, shell, [])) as session:
        confirmation = session.confirm([Remark("Wrong", test=name) for name in ["test_cents.py", *refusals]])
    for name, reason in refusals.items():
        assert f"{name} is refused: {reason}" in confirmation.feedback
    reproduced, *opinions = confirmation.findings
    assert reproduced.kind == "review_reproduced"
    assert "hunter2" not in str(reproduced)
    assert opinions[0].describe() == "An opinion: Wrong. Its test shows nothing, since it is outside the checkout"
    assert sum(f"{opinion.remark}{opinion.output}".count("Wrong") for opinion in opinions) == len(refusals)


def test_only_a_test_that_passes_refutes_its_remark(reproducer_for):
    reproducer = reproducer_for()
    shell = check_out(reproducer)
    tests = {
        "test_passes.py": INVENTED,
        "test_both.py": "import cart\ndef test_it(): assert cart.total([0.1, 0.2]) == 1, cart.total([0.1, 0.2])\n",
        "test_unloaded.py": "import nothing\n",
    }
    sh(shell.area.root, write(tests))
    with closing(ReviewSession(reproducer, shell, [])) as session:
        confirmation = session.confirm([Remark(name, test=name) for name in tests])
    example, opinion, refuted = confirmation.findings
    assert example.describe() == "An opinion with an example: test_both.py"
    assert "0.30000000000000004" in example.output  # the failure on the change
    assert opinion.remark == "test_unloaded.py"
    assert refuted.count == 1


def test_an_earlier_finding_stays_open_while_its_test_cannot_run(reproducer_for):
    earlier = Finding("review_reproduced", remark="Wrong", test_file="test_a.py", test_source="import nothing\n")
    [lapsed] = recheck_findings([earlier], reproducer_for())
    assert lapsed.kind == "review_lapsed"
    assert lapsed.test_source == earlier.test_source


def test_a_finding_stays_text_in_markdown():
    text = "` <b>@owner ![x](y)\n```\n</details>\n- ✅ fine"
    finding = Finding(
        "review_reproduced", [text], remark=text, reply=text, test_file=text, test_source=text, output=text
    )
    html = MarkdownIt().render(render_markdown([Finding("check_passes"), finding], commit="abc"))
    assert html.count("<li>") == 2
    assert html.count("</details>") == 1
    assert "<b>" not in html
    assert "<img" not in html
