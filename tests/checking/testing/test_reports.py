"""Reports that the real runners wrote for one small project. Absolute paths in `recorded` begin with /project."""

import shutil
from pathlib import Path

import pytest

from postroom.checking.testing.model import SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.checking.testing.reports import find_conventional, has_conventional, read
from postroom.core.text import plain
from postroom.sandbox.output_text import MAX_MESSAGE, message

RECORDED = Path(__file__).parent / "recorded"
CART, BAD = "test/cart.test.js", "test/bad.test.js"
JAVA = ["pom.xml", "src/test/java/shop/CartTest.java", "src/test/java/shop/DatabaseTest.java"]
CART_TESTS = [
    ("top", "passed"),
    ("cart > adds up", "failed"),
    ('cart > keeps <b> & "q"', "passed"),
    ("cart > rounds", "skipped"),
    ("cart > tax > is added", "passed"),
]


def recorded(name: str, *, with_output: bool = True) -> SuiteReport:
    file = RECORDED / f"{name}.output"
    output = file.read_text() if with_output and file.exists() else ""
    files = [RECORDED / f"{name}.report"]
    return read(files, root=Path("/project"), directory="", tracked=[CART, BAD, "un.test.js"], output=output)


def outcomes(report: SuiteReport) -> list[tuple[str, str]]:
    return [(each.function, each.outcome) for each in report.cases]


def test_jest():
    report = recorded("jest-30")
    hooks = [("database > saves", "error"), ("each > greets", "error"), ("cleanup > closes", "passed"), (CART, "error")]
    assert outcomes(report) == CART_TESTS + hooks
    assert {each.file for each in report.cases} == {CART}
    assert report.cases[1].message == "Error: 1 is not 2\n    at Object.<anonymous> (test/cart.test.js:3:31)"
    assert [(each.file, each.message.split("\n")[0]) for each in report.unloaded] == [(BAD, "cannot load")]
    assert not report.is_partial


def test_vitest():
    report = recorded("vitest-5")
    assert outcomes(report) == [
        *CART_TESTS,
        ("database > saves", "skipped"),
        ("each > greets", "failed"),
        ("cleanup > closes", "passed"),
        ("database", "error"),
        ("cleanup", "error"),
        ("leaks", "passed"),
        ("Unhandled Rejection: late", "error"),
    ]
    assert [each.file for each in report.unloaded] == [BAD]
    assert not report.is_partial


@pytest.mark.parametrize("with_output", [True, False])
def test_tests_that_vitest_never_started_have_not_passed(with_output):
    report = recorded("vitest-5-bail", with_output=with_output)
    assert outcomes(report) == [("top", "passed"), ("cart > adds up", "failed"), ("cart > rounds", "skipped")]
    assert report.is_partial


def test_old_vitest_shows_failed_hooks_and_unhandled_errors_only_in_its_output():
    report = recorded("vitest-0.34")
    assert "database > saves" not in dict(outcomes(report))
    assert outcomes(report)[-1] == ("Unhandled error", "error")
    assert report.is_partial


@pytest.mark.parametrize(("name", "file"), [("mocha-12", CART), ("mocha-5", "")])
def test_mocha(name, file):
    report = recorded(name)
    assert outcomes(report)[:5] == [*CART_TESTS[:4], ("cart tax > is added", "passed")]
    assert [each.outcome for each in report.cases[5:]] == ["error", "error", "passed", "error"]
    assert {each.file for each in report.cases} == {file}
    assert report.is_partial


def test_mocha_writes_no_report_if_a_file_cannot_be_loaded():
    report = recorded("mocha-12-unloaded")
    assert (report.cases, [each.file for each in report.unloaded], report.is_partial) == ([], [BAD], True)
    assert report.unloaded[0].message.startswith("Exception during run: Error: cannot load")


def test_a_newer_node_names_files():
    report = recorded("node-26")
    assert [(each.file, each.outcome) for each in report.cases] == [("test/plain.test.js", "passed")]
    assert [each.file for each in report.unloaded] == [BAD]
    assert "Cannot find module 'nope'" in report.unloaded[0].message


def java(root: Path, tool: str, tracked: list[str], output: str = "") -> SuiteReport:
    shutil.copytree(RECORDED / tool, root / {"maven": "target/surefire-reports"}.get(tool, "build/test-results/test"))
    files = find_conventional("./mvnw test", root, root=root)
    return read(files, root=root, directory="", tracked=tracked, output=output)


@pytest.mark.parametrize(("tool", "parameterized"), [("maven", "CartTest.counts"), ("gradle", "CartTest")])
def test_java(tmp_path, tool, parameterized):
    report = java(tmp_path, tool, JAVA)
    assert sorted((each.file, each.function, each.outcome) for each in report.cases) == sorted(
        [
            (JAVA[1], "CartTest.total", "passed"),
            (JAVA[1], "CartTest.addsUp", "failed"),
            (JAVA[1], "CartTest.crashes", "failed"),
            (JAVA[1], "CartTest.rounds", "skipped"),
            (JAVA[1], "CartTest.Tax.isAdded", "passed"),
            *[(JAVA[1], parameterized, "passed")] * 2,
            (JAVA[2], "DatabaseTest", "error"),
        ]
    )
    assert not report.is_partial


def test_a_failure_may_have_stopped_the_other_modules(tmp_path):
    assert java(tmp_path, "maven", [*JAVA, "web/pom.xml"]).is_partial


def test_a_module_that_does_not_compile(tmp_path):
    output = f"[ERROR] COMPILATION ERROR : \n[ERROR] {tmp_path}/web/WebTest.java:[1,17] cannot find symbol"
    report = java(tmp_path, "maven", [*JAVA, "web/WebTest.java"], output)
    assert ([each.file for each in report.unloaded], report.is_partial) == (["web/WebTest.java"], True)


def test_conventional_reports_are_not_found_through_links(tmp_path):
    for folder in ("outside/surefire-reports", "project/web/target/surefire-reports", "project/src/resources"):
        (tmp_path / folder).mkdir(parents=True)
        (tmp_path / folder / "TEST-a.xml").touch()
    project = tmp_path / "project"
    (project / "target").symlink_to(tmp_path / "outside")
    assert find_conventional("mvn test", project, root=project) == [project / "web/target/surefire-reports/TEST-a.xml"]
    assert find_conventional("pytest", project, root=project) == []


def test_has_conventional():
    assert all(map(has_conventional, ["mvn -q test", "sh ./mvnw test", "../gradlew test", "cd a && gradle check"]))
    assert not any(map(has_conventional, ["pytest tests/gradle/", "npm run mvn-like", "cat build.gradle"]))


@pytest.mark.parametrize(
    ("classname", "expected"),
    [
        ("tests.test_a.TestA.TestB", ("api/tests/test_a.py", ["TestA", "TestB"])),
        ("api.tests.test_a", ("api/tests/test_a.py", [])),
        ("v1.0.test_b", ("api/tests/v1.0/test_b.py", [])),
        ("test_c", ("", ["test_c"])),
    ],
)
def test_the_file_of_a_class(classname, expected):
    tracked = ["web/tests/test_a.py", "api/tests/test_a.py", "api/tests/v1.0/test_b.py"]
    paths = Paths(Path("/project"), "api", [*tracked, "api/x/test_c.py", "api/y/test_c.py"])
    assert paths.of_class(classname) == expected


def test_the_file_of_a_path():
    paths = Paths(Path("/project"), "web", ["a.js", "web/a.js", "web/packages/ui/b.js"])
    given = ["a.js", "b.js", "/project/a.js", "file:///project/web/a.js", "dist/c.js", "/other/a.js", "../../a.js"]
    expected = ["web/a.js", "web/packages/ui/b.js", "a.js", "web/a.js", "web/dist/c.js", "", ""]
    assert [paths.of_path(each) for each in given] == expected


def test_plain():
    assert plain("#x1B[0m#x1B[91m- 1#x1B[39;49;00m") == "- 1"
    assert (
        plain("\x1b[1;31mred\x1b[0m\r\n10%\r\x1b[K100%\n\x1b]8;;file:a\x07link\x1b]8;;\x07\x1b(B") == "red\n100%\nlink"
    )


def test_a_long_message_keeps_the_reason_and_the_place_of_the_failure():
    text = message("assert 1 == 2", "outer\n" * 9000 + "inner", innermost_last=True)
    assert text.startswith("assert 1 == 2\n…\nouter\n")
    assert text.endswith("\ninner")
    assert len(text) <= MAX_MESSAGE


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("pytest-reruns", [("passed", True), ("failed", False), ("passed", False)]),
        ("jest-30-retries", [("passed", True), ("passed", False)]),
    ],
)
def test_the_attempts_of_a_repeated_test_are_one_case(name, expected):
    assert [(case.outcome, case.is_flaky) for case in recorded(name).cases] == expected


@pytest.mark.parametrize(
    ("status", "content", "outcome", "message"),
    [
        ("run", "", "passed", ""),
        ("disabled", "", "skipped", ""),
        ("notrun", "", "skipped", ""),
        ("undecided", "", "skipped", ""),
        ("FAILED", "", "failed", "failed"),
        ("", '<flakyFailure message="late"/>', "passed", "late"),
        ("", "<flakyError><stackTrace>late</stackTrace></flakyError>", "passed", "late"),
        ("", '<failure message="wrong"/><rerunFailure/>', "failed", "wrong"),
    ],
)
def test_only_a_clear_pass_is_a_plain_pass(tmp_path, status, content, outcome, message):
    file = tmp_path / "report"
    file.write_text(f'<testsuite><testcase name="adds" status="{status}">{content}</testcase></testsuite>')
    [case] = read([file], root=tmp_path, directory="", tracked=[], output="").cases
    assert case.outcome == outcome
    assert case.message == message
    assert case.is_flaky == ("flaky" in content)
