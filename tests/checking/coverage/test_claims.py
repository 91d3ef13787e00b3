"""A line counts as covered only if a test has run it: not the import, and not the statement around it."""

import json
import random
import sys

import pytest

from checking.coverage.project import COVERAGE_PY, lines_in
from postroom.checking.coverage import measuring
from postroom.checking.evidence.line_findings import about_lines
from requirements import require

WITH_SCRIPT = {"check": f"{sys.executable} test_cart.py", "coverage": COVERAGE_PY}
COVERAGE = f"{sys.executable} -m coverage"
WITH_OWN_COMMAND = WITH_SCRIPT | {"coverage": f"{COVERAGE} run test_cart.py && {COVERAGE} lcov -o {{coverage}}"}
TOTAL = "def total(prices):\n    return sum(prices)\n"


def sentences(files):
    return [(finding.level, finding.describe()) for finding in about_lines(list(files.values()))]


def test_imports_and_definitions_are_not_counted(shop):
    shop.commit(
        {"cart.py": f"import os\nclass Cart:\n    rate = 1\n{TOTAL}", "test_cart.py": "import cart\ncart.total([])"}
    )
    assert sentences(shop.account(WITH_SCRIPT)) == [("good", "Tests cover 1 of 1 changed line")]


def test_an_uncalled_function_is_named_in_a_file_that_is_partly_not_measured(shop):
    call = "subprocess.check_call([sys.executable, '-E', '-c', 'import cart; cart.total([])'])"
    shop.base = shop.commit({"cart.py": "def total(prices):\n    return 0\n"})
    shop.commit(
        {
            "cart.py": f"{TOTAL}def average(prices):\n    return 1 / 0\n",
            "test_cart.py": f"import cart, subprocess, sys\n{call}",
        }
    )
    assert sentences(shop.account(WITH_SCRIPT)) == [
        ("note", "Not measured: cart.py:2 (function total), cart.py:4 (function average)")
    ]


@pytest.mark.parametrize("definition", ["def average(prices): return 1 / 0", "average = lambda prices: 1 / 0"])
def test_a_body_on_the_line_of_its_definition_is_not_run_by_the_import(shop, definition):
    shop.commit({"cart.py": f"{TOTAL}{definition}\n", "test_cart.py": "import cart\ncart.total([])"})
    assert sentences(shop.account(WITH_SCRIPT)) == [
        ("note", "Tests cover 1 of 2 changed lines; the rest is not measured"),
        ("note", "Not measured: cart.py:3 (function average)"),
    ]


def test_an_untested_exception_is_named_beside_a_longer_gap(shop):
    source = "def total(prices):\n    if not prices:\n" + "        print()\n" * 5
    source += "    if prices is None:\n        raise ValueError\n"
    shop.commit({"cart.py": source, "test_cart.py": "import cart\ncart.total([1])"})
    assert sentences(shop.account(WITH_SCRIPT)) == [
        ("warning", "Tests cover 2 of 8 changed lines. Not run: cart.py:9 (raise), cart.py:3-7")
    ]


def test_an_arm_is_not_measured_if_the_report_lists_only_statements(shop):
    source = """
        def total(prices):  # run
            count = (  # run
                len(prices)  # not_measured
                if prices is not None  # run
                else divmod(  # not_measured
                    1,  # not_measured
                    0,  # not_measured
                )  # not_measured
            )  # run
            rate = (1 if count  # not_measured
                    else 1 / 0)  # not_measured
            return (  # run
                [  # run
                    1 / 0  # not_measured
                    for price in prices  # run
                    if price  # not_measured
                ]  # run
                and sorted(  # not_measured
                    prices, key=lambda price:  # not_measured
                    rate / 0  # not_measured
                )  # not_measured
            )  # run
    """
    shop.commit({"cart.py": source, "test_cart.py": "import cart\ncart.total([0])"})
    shop.assert_as_marked(shop.account(WITH_OWN_COMMAND)["cart.py"])


ARMS = """
    def total(prices):  # run
        count = (  # run
            len(prices)  # run
            if prices  # run
            else divmod(  # not_run
                1,  # not_run
                0,  # not_run
            )  # not_run
        )  # run
        rate = (  # run
            1 / 0  # not_run
            if not prices  # run
            else 1  # run
        )  # run
        for price in prices:  # run
            if not price:  # run
                continue  # run
        sorted(  # run
            [], key=lambda price:  # run
            price / 0  # not_run
        )  # run
        taken = [  # run
            rate  # run
            for price in prices  # run
            if count  # run
        ]  # run
        return (  # run
            [  # run
                1 / 0  # not_run
                for price in taken  # run
                if not price  # run
            ]  # run
            and 1 / 0  # not_run
        )  # run
"""


def test_the_hook_tells_which_arms_have_run(shop):
    shop.commit({"cart.py": ARMS, "test_cart.py": "import cart\ncart.total([0])"})
    shop.assert_as_marked(shop.account(WITH_SCRIPT)["cart.py"])


def test_files_that_a_report_cannot_tell_apart_are_not_measured(shop):
    shop.base = shop.commit({".coveragerc": "[run]\nsource = api,worker\n", "worker/util.py": TOTAL})
    test = "import api.cart, api.util, worker.util\nworker.util.total([])\napi.cart.total([])"
    shop.commit({"api/util.py": TOTAL, "api/cart.py": TOTAL, "test_cart.py": test})
    command = f"{COVERAGE} run test_cart.py && {COVERAGE} xml -o {{coverage}}"
    files = shop.account(WITH_SCRIPT | {"coverage": command})
    assert files["api/cart.py"].run == [(1, 2)]
    assert files["api/util.py"].not_measured == [(1, 2)]
    assert "fits another file too" in files["api/util.py"].reason


JAVASCRIPT = """
    exports.total = function (price) {
      const first = price > 0
        ? price
        : UNTAKEN;
      const second = price < 0 ?
        UNTAKEN :
        price;
      const third = price > 0 ? (
        price
      ) : (
        UNTAKEN
      );
      const fourth =
        price ||
        UNTAKEN;
      const fifth = [].map(
        (item) =>
          UNTAKEN,
      );
      return price > 0
        ? price : UNTAKEN;
    };
    exports.unused = () => UNTAKEN;
    exports.used = () => 1;
"""


@pytest.mark.matrix
@pytest.mark.parametrize(
    ("runner", "coverage", "package"),
    [
        ("node --test", "npx c8 -r lcovonly -o {coverage} {tests}", {"c8": "10"}),
        ("node --test", "npx c8 -r cobertura -o {coverage} {tests}", {"c8": "10"}),
        ("npx jest", "{tests} --coverage --coverageDirectory {coverage}", {"jest": "30.5.2"}),
    ],
)
def test_no_untaken_arm_of_javascript_counts_as_run(shop, runner, coverage, package):
    require("npm")
    test = "(global.test || require('node:test'))('a', () => { require('./cart').total(require('./cart').used()) })"
    shop.commit({"package.json": json.dumps({"devDependencies": package}), "cart.js": JAVASCRIPT, "cart.test.js": test})
    setup = "npm install --no-package-lock --no-audit --prefer-offline"
    run = lines_in(shop.account({"setup": setup, "check": runner, "coverage": coverage})["cart.js"].run)
    lines = JAVASCRIPT.strip().splitlines()
    assert [lines[number - 1] for number in run if "UNTAKEN" in lines[number - 1]] == []
    assert {2, 5, 8, 13, 16, 20, 24} <= set(run)


@pytest.mark.parametrize("seed", range(4))
def test_no_line_counts_as_run_because_a_measurement_is_lost(shop, monkeypatch, seed):
    """Each file is run by a process of its own, and has lines that do not run."""
    source = "def total(price):\n    if price:\n        price = 1 / 0\n    return price\nif not total:\n    total = 1\n"
    names = ["cart", "tax", "fee"]
    calls = [f"os.system('{sys.executable} -c \"import {name}; {name}.total(0)\"') and 1 / 0" for name in names]
    test = "\n".join(["import os, unittest", *calls, "class Cart(unittest.TestCase):", "    def test_it(self): pass"])
    shop.commit({f"{name}.py": source for name in names} | {"test_cart.py": test})
    generator = random.Random(seed)
    read_watched = measuring.read_watched
    kept = []

    def read_with_losses(reader, watch):
        for record in sorted(watch.root.glob("coverage/*"), key=lambda path: path.read_text()):
            if generator.random() < 0.5:
                record.unlink()
            else:
                kept.append(record.read_text())
        return read_watched(reader, watch)

    monkeypatch.setattr(measuring, "read_watched", read_with_losses)
    files = shop.account({"check": f"{sys.executable} -m unittest"})
    assert kept
    for path, file in files.items():
        for line in lines_in(file.run):
            assert any(f"/{path}\n" in record and f"DA:{line},1" in record for record in kept)
        assert set(lines_in(file.not_run)) <= {3, 6}
    assert "good" not in dict(sentences(files))
