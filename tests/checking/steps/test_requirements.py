"""What is claimed for a requirement, how that is shown, and what sends a step back."""

import pytest

from postroom.checking.evidence.catalog import Catalog, CatalogEntry
from postroom.checking.steps.requirements import confirm, find_unanswered, list_claims
from postroom.core.check_requests import Handover, Lineage
from postroom.core.requirement_results import list_warnings
from postroom.core.requirements import Requirement
from postroom.core.work import Work

STATUSES = ("fails_without_change", "lacks_api", "passes_without_change", "not_compared", "flaky", "fails", "skipped")
CATALOG = Catalog(
    entries=[CatalogEntry(file="", function=status, status=status, is_changed=True) for status in STATUSES],
    is_complete=True,
)


def judge(*answers, lineage=None, agent="ann"):
    """Each answer is for one requirement. Its tests are named after what was observed of them."""
    requirements = [Requirement(number=number, text="It", author="lead") for number in range(1, len(answers) + 1)]
    tests = {str(number): answer for number, answer in enumerate(answers, 1)}
    return confirm(list_claims(requirements, tests, agent=agent, lineage=lineage or Lineage()), CATALOG)


@pytest.mark.parametrize(
    ("answer", "level", "is_sent_back"),
    [
        (["fails_without_change"], "good", False),
        (["fails_without_change", "passes_without_change"], "good", False),
        (["lacks_api"], "note", False),
        (["passes_without_change"], "warning", False),
        (["not_compared"], "warning", False),
        (["flaky"], "warning", False),
        (["unchanged: passes_without_change"], "note", False),
        (["Unchanged:not_compared"], "note", False),
        (["unchanged: fails_without_change"], "note", False),
        (["none: only wording"], "warning", False),
        ([], "warning", True),
        (["skipped"], "warning", True),
        (["fails"], "warning", True),
        (["unchanged: invented"], "warning", True),
        (["fails_without_change", "invented"], "warning", True),
    ],
)
def test_what_an_answer_leads_to(answer, level, is_sent_back):
    results = judge(answer)
    assert results[0].level == level
    assert bool(find_unanswered(results, told=[])) == is_sent_back
    assert find_unanswered(results, told=["requirement:1"]) == []


def test_one_test_for_everything_is_plain_and_not_green():
    results = judge(*[["fails_without_change"]] * 3)
    assert [result.level for result in results] == ["warning"] * 3
    assert list_warnings(results) == ["Only shared tests stand behind requirements 1, 2 and 3"]
    assert results[1].list_details() == [
        "fails_without_change passes, and fails without the change. It is also named for requirements 1 and 3."
    ]


def test_a_function_shares_each_of_its_cases_and_they_share_nothing():
    entry = CatalogEntry(file="", function="f", status="lacks_api", cases={"[1]": "lacks_api", "[2]": "lacks_api"})
    claims = judge(["f"], ["f[1]"], ["f[2]"])
    assert [result.tests[0].also_for for result in confirm(claims, Catalog(entries=[entry]))] == [[2, 3], [1], [1]]


def after(edges, *, is_last_step=True, is_trusted=True, **answers):
    handovers = []
    for id, answer in answers.items():
        work = Work(agent=id, verdict="passed", requirements=judge(answer, agent=id))
        handovers.append(Handover(todo_id=id, is_trusted=is_trusted, work=work))
    return Lineage(predecessors=handovers, after=edges, is_last_step=is_last_step)


@pytest.mark.parametrize(
    ("lineage", "own", "names", "reason"),
    [
        (after({}, a=["lacks_api"], b=["not_compared", "fails_without_change"]), [], 3, ""),
        (after({"b": ["a"]}, a=["none: later"], b=["lacks_api"]), [], 1, ""),
        (after({"b": ["a"]}, a=["lacks_api"], b=[]), [], 1, ""),
        (after({}, a=["invented"], b=["lacks_api"]), [], 1, ""),
        (after({}, a=["none: not for posts"], b=["lacks_api"]), [], 1, "not for posts"),
        (after({}, a=["lacks_api"]), ["none: removed"], 0, "removed"),
        (after({}, a=["lacks_api"], is_last_step=False), [], 0, ""),
        (after({}, a=["lacks_api"], is_trusted=False), [], 0, ""),
    ],
)
def test_the_last_step_inherits_the_latest_answers(lineage, own, names, reason):
    [result] = judge(own, lineage=lineage, agent="lead")
    assert len(result.tests) == names
    assert result.reason == reason
