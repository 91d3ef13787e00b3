"""What counts as reproduced."""

import pytest

from checking.review.cents import BASE, CHANGE, CHECK, INVENTED, TRUE
from checking.watching.node_projects import MODULES
from postroom.checking.review import findings, opinions, reproduction
from postroom.checking.review.intake import ReviewTest
from requirements import require


def judge(reproducer, sources, name="test_{}.py"):
    outcomes = reproducer.judge([ReviewTest(name.format(number), text) for number, text in enumerate(sources)])
    return [f"{outcome.status}: {outcome.reason}" for outcome in outcomes]


def assert_outcomes(reproducer, expected, name="test_{}.py"):
    for source, outcome in zip(expected, judge(reproducer, expected, name), strict=True):
        assert expected[source] in outcome, source


@pytest.mark.parametrize("runner", ["small", pytest.param("real", marks=pytest.mark.matrix)])
def test_only_a_steady_difference_in_behavior_is_reproduced(reproducer_for, tmp_path, runner):
    def case(condition, imports="cart, inspect, pathlib, subprocess"):
        return f"import {imports}\ndef test_it():\n    assert {condition}\n"

    def failing_in(*runs):
        counter = f"open('{tmp_path}/{len(runs)}', 'a')"
        return case(f"(file := {counter}).write('x') and file.tell() not in {runs}")

    base = {name: text for name, text in BASE.items() if runner == "small" or name != "pytest.py"}
    reproducer = reproducer_for(
        base, CHANGE | {"tax.py": "RATE = 19\n"}, check=f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {CHECK}"
    )
    expected = {
        TRUE: "reproduced",
        INVENTED: "passes on the change",
        case("False"): "example: it fails on the change, and on the base too",
        case("tax.RATE == 7", "tax"): "example",
        case("False", "nothing"): "unconfirmed: it reaches no assertion",
        "import cart\n": "did not run it",
        case("'round' in inspect.getsource(cart.total)"): "reads the text",
        case("b'fix' not in subprocess.check_output('git ls-files | sed s/tax/fix/', shell=True)"): "runs git",
        case("not os.system('grep round cart.py')", "os"): "any of the project's code",
        failing_in(2): "flaky",
        failing_in(2, 3, 4, 5): "flaky",
    }
    assert_outcomes(reproducer, expected)


@pytest.mark.parametrize("runner", ["small", pytest.param("real", marks=pytest.mark.matrix)])
def test_a_check_that_names_its_files_runs_the_test_in_their_place(reproducer_for, runner):
    base = {name: text for name, text in BASE.items() if runner == "small" or name != "pytest.py"}
    reproducer = reproducer_for(base, check=f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {CHECK} test_cart.py")
    test = ReviewTest("test_cents.py", TRUE)
    [outcome] = reproducer.judge([test])
    finding = findings.with_failing_test(opinions.of_text(""), test, outcome, reproducer)
    assert finding.kind == "review_reproduced"
    assert finding.describe_test().startswith("test_cents.py, run in the place of test_cart.py, passes on main")


@pytest.mark.matrix
def test_a_changed_template_counts_through_the_code_that_reads_it(reproducer_for):
    base = BASE | {"greeting.html": "Hello", "page.py": "def render(): return open('greeting.html').read()\n"}
    expected = {"import page\ndef test_it(): assert page.render() == 'Hello'\n": "reproduced"}
    assert_outcomes(reproducer_for(base, {"greeting.html": "Helo"}), expected)


@pytest.mark.matrix
def test_a_hang_meets_its_deadline(reproducer_for, monkeypatch):
    monkeypatch.setattr("postroom.checking.execution.hangs.MARGIN_S", 3)
    reproducer = reproducer_for(change={"cart.py": "def total(prices):\n    while not prices: pass\n    return 3\n"})
    [outcome] = reproducer.judge([ReviewTest("test_empty.py", INVENTED)])
    assert outcome.status == "reproduced"
    assert "took longer than" in outcome.output
    assert_outcomes(reproducer, {"import time; time.sleep(999)": "does not finish on the base"})


@pytest.mark.matrix
def test_each_side_keeps_its_own_setup_and_only_the_test_file_runs(reproducer_for, tmp_path):
    log = tmp_path / "log"
    suite = f"import cart\ndef test_suite(): print(cart.total([]), file=open('{log}', 'a'))\n"
    reproducer = reproducer_for(
        BASE | {"test_cart.py": suite},
        setup=f"echo setup >> {log}; mkdir site-packages; cp cart.py site-packages",
        check=f"echo run >> {log}; {CHECK}",
    )
    installed = "import sys; sys.path.insert(0, 'site-packages')\n"
    log.write_text("")
    assert_outcomes(reproducer, {installed + TRUE: "reproduced"})
    assert_outcomes(reproducer, {installed + TRUE: "reproduced", installed + INVENTED: "passes on the change"})
    assert log.read_text().split() == ["run"] * (2 * 2 + 2 * reproduction.REPEATS)


@pytest.mark.matrix
@pytest.mark.parametrize("command", ["vitest run --globals", "jest", "mocha '*.test.js'", "node --test"])
def test_the_runners_for_node(reproducer_for, command):
    def case(condition):
        header = 'const { it } = require("node:test");' if command == "node --test" else ""
        return f'{header}const {{ total }} = require("./cart");\nit("works", () => require("assert")({condition}));\n'

    require("node")
    base = {"package.json": "{}", "cart.js": "exports.total = (n) => Math.round(n);", "a.test.js": case("total(1)")}
    reproducer = reproducer_for(
        base,
        {"cart.js": "exports.total = (n) => n;"},
        setup=f"ln -s {MODULES} node_modules",
        check=f"PATH=$PATH:node_modules/.bin {command}",
    )
    expected = {
        case("total(0.1) === 0"): "reproduced",
        case('require("fs").readFileSync("cart.js").includes("round")'): "reads the text",
        case('require("child_process").execSync("git show HEAD:cart.js").includes("round")'): "runs git",
    }
    assert_outcomes(reproducer, expected, "{}.test.js")


@pytest.mark.matrix
def test_go(reproducer_for):
    def case(name, condition):
        body = f'text, _ := os.ReadFile("cart.go"); _ = text; if !({condition}) {{ t.Fail() }}'
        return f'package cart\nimport ("os"; "testing")\nfunc Test{name}(t *testing.T) {{ {body} }}\n'

    require("go")
    cart = "package cart\nfunc Total() int {\n\treturn %d\n}\n"
    base = {"go.mod": "module cart\n", "cart.go": cart % 1, "cart_test.go": case("Old", "true")}
    reproducer = reproducer_for(base, {"cart.go": cart % 22}, check="go test ./...")
    expected = {
        case("New", "Total() == 1"): "reproduced",
        case("Text", f"len(text) == {len(cart % 1)}"): "any of the project's code",
    }
    assert_outcomes(reproducer, expected, "new{}_test.go")


def test_a_finding_says_so_where_nothing_shows_that_its_test_runs_the_code(reproducer_for):
    runner = """echo '<testsuite>' > $1
        for file in ${2:-*_test.pl}; do
          echo "<testcase file='$file' name='it'>$(perl $file || echo '<failure/>')</testcase>" >> $1
        done
        echo '</testsuite>' >> $1; ! grep -q failure $1"""
    base = {"run": runner, "cart.pl": "2", "cart_test.pl": "1"}
    reproducer = reproducer_for(base, {"cart.pl": "3"}, check="sh run {report}", only="sh run {report} {files}")
    test = ReviewTest("price_test.pl", "exit(2 - do './cart.pl')")
    [outcome] = reproducer.judge([test])
    finding = findings.with_failing_test(opinions.of_text(""), test, outcome, reproducer)
    assert finding.kind == "review_reproduced"
    assert "not observed whether the test runs the project's code" in finding.describe()
