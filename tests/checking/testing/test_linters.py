"""A linter's findings are compared by file and message, in any layout."""

from pathlib import Path

import pytest

from postroom.checking.evidence.linter_findings import compare_linter
from postroom.checking.model import CheckResult
from postroom.checking.testing.linters import is_linter, is_one_linter, read_diagnostics, runs_alone
from postroom.checking.testing.paths import Paths
from postroom.sandbox.model import CommandResult

FILES = ["shop/cart.py", "shop/my tax.py", "web/cart.js", "README.md"]
LAYOUTS = {
    "mypy": ("", "{file}:{line}: error: {message}  [misc]\n", "Found {count} errors in 1 file (checked 9 files)"),
    "flake8": ("", "./{file}:{line}:1: F401 {message}\n", ""),
    "ruff": (
        "",
        "F401 {message}\n  --> {file}:{line}:8\n   |\n{line} | raise Error\n   | ^^\n\n",
        "Found {count} errors.",
    ),
    "rustc": ("", "error: {message}\n --> {file}:{line}:8\n  |\n", "error: could not compile due to {count} errors"),
    "eslint": ("/checkout/{file}\n", "  {line}:10  error  {message}  no-undef\n", "✖ {count} problems"),
    "tsc": ("", "{file}({line},5): error TS2304: {message}\n", ""),
    "pyright": ("/checkout/{file}\n", "  /checkout/{file}:{line}:5 - error: {message}\n", "{count} errors, 0 warnings"),
}


def failed(output, code=1):
    diagnostics = read_diagnostics(output, Paths(Path("/checkout"), "", FILES))
    return CheckResult(step="check", script="", command=CommandResult(code, "failed", ""), diagnostics=diagnostics)


def printed(layout, file, messages):
    heading, entry, summary = LAYOUTS[layout]
    entries = [entry.format(file=file, line=line, message=message) for line, message in messages.items()]
    return failed("".join([heading.format(file=file), *entries, summary.format(count=len(messages))]))


@pytest.mark.parametrize("file", FILES[:2])
@pytest.mark.parametrize("layout", LAYOUTS)
def test_only_a_new_message_counts_wherever_the_lines_have_moved(layout, file):
    base = printed(layout, file, {1: "os is unused", 9: "re is unused"})
    assert compare_linter(printed(layout, file, {14: "os is unused"}), base, renamed={}, edited=FILES) == (
        [],
        1,
        [],
        "",
    )

    head = printed(layout, file, {2: "os is unused", 9: "fee is undefined"})
    [new] = compare_linter(head, base, renamed={}).new
    assert new.file == file
    assert "fee is undefined" in new.message

    assert len(compare_linter(printed(layout, file, {1: "os is unused", 2: "os is unused"}), base, renamed={}).new) == 1


def test_findings_follow_a_renamed_file_but_no_other():
    base = failed("Would reformat: shop/cart.py")
    head = failed("Would reformat: web/cart.js")
    assert compare_linter(head, base, renamed={}).new
    assert not compare_linter(head, base, renamed={"shop/cart.py": "web/cart.js"}).new


@pytest.mark.parametrize(
    "output",
    [
        "web/cart.js",
        "[warn] web/cart.js",
        "would reformat /checkout/web/cart.js",
        "unformatted: File would be reformatted\n --> web/cart.js:1:2",
        "Diff in /checkout/web/cart.js:12:",
    ],
)
def test_a_finding_about_a_whole_file_is_old_only_while_that_file_is_not_edited(output):
    result = failed(output)
    assert compare_linter(result, result, renamed={}, edited=["README.md"]).unclear_files == []
    assert compare_linter(result, result, renamed={}, edited=FILES).unclear_files == ["web/cart.js"]


@pytest.mark.parametrize(
    ("base", "head"),
    [
        (failed("3 problems"), failed("3 problems")),
        (failed("README.md:1: teh"), failed("README.md:1: teh", code=2)),
        (failed("README.md:1: teh\ntypes....Passed"), failed("README.md:1: teh\ntypes....Failed")),
    ],
    ids=["no file", "another exit code", "another complaint"],
)
def test_output_that_cannot_be_compared(base, head):
    assert compare_linter(head, base, renamed={}) is None


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("uv run --frozen mypy src", True),
        ("A=1 .venv/bin/python -m flake8", True),
        ("npx eslint .", True),
        ("npm run lint", False),
        ("tox -e mypy", False),
        ("scripts/lint", False),
        ("ruff check && mypy", False),
    ],
)
def test_a_wrapper_may_stop_before_later_linters(command, expected):
    assert is_one_linter(command) is expected


@pytest.mark.parametrize(
    ("command", "output", "expected"),
    [
        ("mypy .", "", True),
        ("npm run check", "> shop@1.0.0 check\n> biome check src", True),
        ("yarn types", "$ tsc --noEmit", True),
        ("npm run check", "> eslint-plugin-shop@1.0.0 check\n> node check.js", False),
        ("npm run lint", "> eslint . && jest", False),
        ("biome check", "> 12 | jest.mock()", True),
    ],
)
def test_a_script_counts_as_what_its_package_manager_says_that_it_runs(command, output, expected):
    assert is_linter(command, output) is expected


@pytest.mark.parametrize(
    ("command", "output", "is_alone"),
    [
        ("npm run lint", "> shop@1.0.0 lint\n> eslint .\n", True),
        ("npm run lint", "> shop@1.0.0 lint\n> eslint . && prettier --check .\n", False),
        ("npm run lint", "> lint\n> biome lint src\n", True),
        ("npm run lint", "> shop@1.0.0 prelint\n> tsc\n", False),
        ("npm run lint && npm run types", "> shop@1.0.0 lint\n> eslint .\n", False),
    ],
)
def test_a_script_of_one_linter_hides_no_later_step(command, output, is_alone):
    assert runs_alone(command, output) == is_alone


@pytest.mark.parametrize(
    "output",
    [
        "shop/cart.py: error: Duplicate module\nFound 1 error in 1 file (errors prevented further checking)",
        "shop/cart.py:1: error: Missing parentheses in call to 'print'  [syntax]",
        "web/cart.js(1,10): error TS1109: Expression expected.",
        "web/cart.js:1:1 lint/style/useConst\nDiagnostics not shown: 6.\nFound 1 error.\nFound 6 warnings.",
    ],
)
def test_a_linter_that_gave_up_may_hide_new_findings(output):
    assert compare_linter(failed(output), failed(output), renamed={}).gap


@pytest.mark.parametrize(("total", "new"), [(25, []), (26, []), (27, ["27 in total, instead of 26"])])
def test_lists_that_are_cut_are_compared_by_their_totals(total, new):
    base = failed("web/cart.js:1:1 lint/style/useConst\nFound 26 errors.")
    head = failed(f"web/cart.js:2:1 lint/suspicious/noDebugger\nFound {total} errors.")
    comparison = compare_linter(head, base, renamed={})
    assert comparison.gap == "it counts more than it lists"
    assert [diagnostic.describe() for diagnostic in comparison.new] == new
