"""Agents in a terminal name the tests for their requirements, and real checkers confirm them."""

import json
import shlex
import sys

import pytest

from terminal.checker.support import COMMIT, feature

pytestmark = pytest.mark.matrix

PYTEST = f"{shlex.quote(sys.executable)} -m pytest --disable-plugin-autoload -p no:cacheprovider -o pythonpath=src"
LIMIT = r"""
printf 'def total(prices):\n    return min(sum(prices), 9)\n' > src/cart.py
cat > test_limit.py <<'END'
import pytest, cart
@pytest.mark.parametrize("price", [5, 50])
def test_limit(price):
    assert cart.total([price]) == min(price, 9)
@pytest.mark.skip
def test_later():
    assert cart.total([]) == 1
END
"""


def complete(agent, id, *tests, result="Done"):
    options = shlex.join(word for test in tests for word in ("--test", test))
    return agent.attempt(f"postroom todo complete {id} --result {shlex.quote(result)} {options}")


def observed(results):
    return [(result["level"], *(test["status"] for test in result["tests"])) for result in results]


def import_plan(team, requirements, *steps):
    file = team.data.with_name("plan.json")
    file.write_text(json.dumps({"title": "Limits", "requirements": requirements, "steps": steps}))
    plan = team.ask("todo", "import", str(file), "--queue", "inbox")
    return plan["id"], *(step["id"] for step in plan["steps"])


def test_each_claim_is_confirmed_or_sent_back_once_without_a_further_run(team):
    ann = team.await_start(team.start("ann", "--worktree", check=PYTEST))
    id = team.create("Limits", "--payload", "\n".join(f"- [ ] Case {number}" for number in range(1, 10)))
    assert ann.claim(id)["requirements"][8]["text"] == "Case 9"
    ann.do(f"{LIMIT}\n{feature('tax')}")
    names = ["test_limit[50]", "test_limit[5]", "test_tax", "unchanged: Cart.test_total", "none: only wording"]
    names += ["test_later", "test_limit[500]", "test_cart.py::test_total"]

    refusal = complete(ann, id, *(f"{number}={name}" for number, name in enumerate(names, 1)))

    assert refusal.code == 1
    assert [line for line in refusal.text.replace("error: ", "").splitlines() if "❌" in line] == [
        '❌ Requirement 6 ("Case 6"): test_limit.py::test_later is skipped, or expected to fail.',
        '❌ Requirement 7 ("Case 7"): test_limit[500] is not the name of a single test that ran.',
        '❌ Requirement 9 ("Case 9"): no test is named.',
    ]
    assert complete(ann, id, "7=test_limit", result="I left 9 out").code == 0
    assert (team.data / "checkers/ann.log").read_text().endswith("an earlier pass of the same files\n")
    work = team.show(id)["work"]
    assert observed(work["requirements"]) == [
        ("warning", "fails_without_change"),
        ("warning", "passes_without_change"),
        ("note", "lacks_api"),
        ("note", "passes_without_change"),
        ("warning",),
        ("warning", "skipped"),
        ("warning", "fails_without_change"),
        ("warning", "passes_without_change"),
        ("warning",),
    ]
    assert "Only shared tests stand behind requirements 1 and 7" in work["warnings"]
    assert "No test stands behind requirements 2, 5, 6, 8 and 9" in work["warnings"]
    shown = team.run("todo", "show", id)
    assert "ann says: only wording" in shown
    assert "ann was asked for one, and gave only this result: I left 9 out" in shown


def test_the_last_step_inherits_renamed_tests_and_is_asked_about_an_omission(team):
    ann = team.start_member("ann", PYTEST)
    lead = team.start_member("lead", PYTEST)
    plan, limit, rename, last = import_plan(
        team,
        ["Totals stop at 9", "Refunds stop at 9"],
        {"title": "limit", "requirements": [1, 2]},
        {"title": "rename", "after": "limit"},
        {"title": "merge", "after": "rename"},
    )
    ann.claim(limit)
    ann.do(LIMIT)
    assert [complete(ann, limit, "1=test_limit[50]").code for _ in range(2)] == [1, 0]
    ann.claim(rename)
    ann.do(f"git mv test_limit.py test_cap.py; sed -i s/test_limit/test_cap/ test_cap.py; {COMMIT}")
    assert complete(ann, rename).code == 0

    lead.claim(last)
    refusal = complete(lead, last)
    assert 'Requirement 2 ("Refunds stop at 9"): no test is named' in refusal.text
    assert "Requirement 1" not in refusal.text
    assert complete(lead, last, "2=none: there are no refunds").code == 0

    assert """\
✅ 1. Totals stop at 9
      test_cap.py::test_cap[50] passes, and fails without the change.
⚠️ 2. Refunds stop at 9
      No test is named.
      lead says: there are no refunds
""" in team.run("plan", "show", plan)
    assert not team.ask("plan", "show", plan)["results"][0]["is_green"]


def test_a_last_step_whose_files_have_passed_confirms_its_own_names_without_a_run(team):
    ann = team.await_start(team.start_member("ann"))
    lead = team.start_member("lead")
    plan, tax, last = import_plan(team, ["Tax", "Totals stay"], {"title": "tax"}, {"title": "merge", "after": "tax"})
    ann.claim(tax)
    ann.do(feature("tax"))
    ann.complete(tax)
    lead.claim(last)
    assert complete(lead, last, "1=test_tax", "2=unchanged: test_total").code == 0
    assert "Ran " not in (team.data / "checkers/lead.log").read_text()
    assert [level for level, _ in observed(team.ask("plan", "show", plan)["requirements"])] == ["note", "note"]


@pytest.mark.parametrize("check", ["python -I -S -c \"import sys; sys.path[:0] = ['src']; import cart\"", None])
def test_a_name_is_not_confirmed_where_no_test_is_seen(team, check):
    ann = team.start("ann", "--worktree", check=check)
    plan, step = import_plan(team, ["Totals stop at 9"], {"title": "limit"})
    ann.claim(step)
    ann.do(f"echo 'LIMIT = 9' >> src/cart.py; {COMMIT}")
    output = complete(ann, step, "1=test_limit")
    assert output.code == 0, output.text
    assert observed(team.ask("plan", "show", plan)["requirements"]) == [("warning", "unobserved")]
