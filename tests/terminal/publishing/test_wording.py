"""The description of a plan's pull request, and what is read from the settings."""

import html
from dataclasses import asdict

import pytest
from markdown_it import MarkdownIt

from postroom.checking.findings import Finding
from postroom.checking.reporting.summary import list_lines
from postroom.core.markup import MAX_BODY
from postroom.core.plans import name_branch
from postroom.core.requirement_results import RequirementResult
from postroom.core.work import Work
from postroom.forges import remotes
from postroom.forges.description import END, START
from postroom.forges.model import Location
from postroom.terminal.publishing import hosting
from postroom.terminal.publishing.finished_plan import Step, summarize
from postroom.terminal.publishing.wording import Scrubber, write_proposal
from terminal.publishing.support import make_plan

SECRET = "s3cr3t@Value-9f8e7d6c"


def describe(plan):
    scrubber = Scrubber({SECRET: "a password"}, {"/home/me": "~", "/home/me/my shop": ".", "/": "?"})
    proposal = write_proposal(plan, scrubber, commit=plan.commit, warnings=[])
    return f"{proposal.title}\n\n{hosting.write_body(proposal)}"


def everywhere(text):
    finding = Finding("check_fails", check=text, output=text)
    steps = [Step(text, None)]
    return make_plan(summary=text, steps=steps, warnings=[text], obstacle=text, findings=[asdict(finding)])


@pytest.mark.parametrize(
    ("text", "forbidden"),
    [
        ("Fixes #12", "Fixes #12"),
        (f"The password is {SECRET}", "9f8e7d6c"),
        ("See /home/me/my shop/cart.py and file:///home/me/.cache", "/home/me"),
        ("x" * 190 + " /home/me/my shop", "/home"),
        ("<img src=x> ![a](b)", "<img"),
        ("### Checked by Postroom at abc", "<h3>Checked by Postroom at abc"),
        ("```\n@owner", "<p>@owner"),
    ],
)
def test_the_text_of_agents_stays_text(text, forbidden):
    page = MarkdownIt().render(describe(everywhere(text)))
    assert forbidden not in page
    assert "<h3>Steps</h3>" in page
    assert f"<h3>Checked by Postroom at {'a' * 40}</h3>" in page


@pytest.mark.parametrize(
    "text",
    [
        "@owner closes #12, <img src=x> ![a](b) [link](http://example.com)",
        f"__init__.py has 2 * 3 * 4 ~~items~~ for $5 or $6 in C:\\* {END} &amp;",
        "An open ` and ``` <!-- and",
    ],
)
def test_a_requirement_and_its_reason_are_shown_as_they_were_typed(text):
    result = RequirementResult(number=1, text=text, author="lead", agent="ann", reason=text)
    body = describe(make_plan(requirements=[asdict(result)]))
    page = MarkdownIt().enable("strikethrough").render(body)
    assert page.replace("\u200b", "").count(html.escape(text)) == 2
    assert "@owner" not in page
    assert "closes #12" not in page
    assert body.count(END) == 1


def test_nobody_is_mentioned_and_no_marker_is_forged():
    text = f"@owner {END} {START}"
    body = describe(make_plan(title="For @owner", summary=text, steps=[Step(text, None)], warnings=[text]))
    assert "@owner" not in body
    assert body.count(START) == 1
    assert body.count(END) == 1


def test_paths_stay_readable():
    body = describe(make_plan(summary="In /home/me/my shop/cart.py, /home/me/x and /home/meg/y, a/b."))
    assert "In ./cart.py, ~/x and /home/meg/y, a/b." in body


def test_each_warning_is_shown_once():
    finding = Finding.about("ignored_files", ["data.csv"])
    [line] = list_lines([finding], "warning")
    body = describe(make_plan(findings=[asdict(finding)], warnings=[f"last: {line}", "tax: Its test was dropped"]))
    assert body.count("data.csv") == 1
    assert "- ⚠️ tax: Its test was dropped" in body


@pytest.mark.parametrize("is_whole_plan", [False, True])
def test_a_report_says_if_it_is_not_about_the_whole_plan(is_whole_plan):
    work = Work(agent="ann", verdict="passed", commit="a" * 40, is_whole_plan=is_whole_plan)
    assert ("compares only the last step" in describe(make_plan(work, work))) != is_whole_plan


def test_a_huge_plan_fits():
    findings = [asdict(Finding("check_fails", output="x" * 99_000))]
    steps = [Step("x" * 500, None)] * 999
    plan = make_plan(summary="x " * 50_000, steps=steps, warnings=["x" * 999] * 99, findings=findings)
    assert len(describe(plan)) <= MAX_BODY


@pytest.mark.parametrize(
    ("title", "branch"),
    [("Add gift cards!", "postroom/plan-add-gift-cards-abcdef"), ("../礼品 @{", "postroom/plan-abcdef")],
)
def test_any_title_gives_a_branch(title, branch):
    assert name_branch(title, "pl_0123abcdef") == branch


def test_a_source_names_the_forge_of_an_ssh_alias_and_gives_its_token_only_to_that(tmp_path, monkeypatch):
    monkeypatch.delenv("GITEA_TOKEN", raising=False)
    monkeypatch.delenv("FORGEJO_TOKEN", raising=False)
    (tmp_path / "token").write_text("abc")
    source = {"provider": "gitea", "url": "http://127.0.0.1:1/", "repositories": ["Me/shop"]}
    sources = [source | {"token": f"file:{tmp_path}/token"}]
    location = remotes.find_location("work:me/shop.git", sources)
    assert location == Location(kind="gitea", url="http://127.0.0.1:1", repository="me/shop")
    assert remotes.find_token(location, sources) == "abc"
    assert remotes.find_token(location.model_copy(update={"url": "http://127.0.0.1:2"}), sources) == ""


def test_the_lead_can_choose_the_title_and_replace_the_description():
    assert describe(make_plan(heading="Add peek()")).startswith("Add peek()\n")
    assert summarize(["Adds a", None, "Adds b"]) == "Adds a\n\nRevised: Adds b"
    assert summarize(["Adds a", {"summary": "Renames a", "description": "Adds b"}]) == "Adds b"


def test_a_step_counts_only_the_warnings_that_the_last_report_has_not_replaced():
    earlier = Work(agent="ann", verdict="passed", commit="a" * 40, warnings=["a", "b"], lasting_warnings=["b"])
    last = Work(agent="lead", verdict="passed", commit="b" * 40, warnings=["c", "d"], is_whole_plan=True)
    text = describe(make_plan(earlier, last))
    assert "(`ann`, checked, 1 warning)" in text
    assert "(`lead`, checked, 2 warnings)" in text
