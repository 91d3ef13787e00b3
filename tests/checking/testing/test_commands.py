import pytest

from postroom.checking.testing.commands import without_report
from postroom.checking.testing.reports import only_runs_java_tests

NODE = "--test-reporter=junit --test-reporter-destination={report} --test-reporter=spec"
NODE += " --test-reporter-destination=stdout"


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("pytest -q --junit-xml '{report}' tests", "pytest -q tests"),
        ('pytest --junitxml="{report}" && ruff check', "pytest && ruff check"),
        ("make test ARGS='--junitxml={report} -q'", "make test ARGS=' -q'"),
        ("npm test -- --ci --json --outputFile {report}", "npm test -- --ci"),
        ("npx mocha -R xunit -O output={report}", "npx mocha"),
        ("npx vitest run --reporter junit --outputFile={report}", "npx vitest run"),
        ("node --test --test-reporter=junit > {report}", "node --test"),
        ("./check.sh {report}", "./check.sh /dev/null"),
        ("jest --json", "jest --json"),
        ('PYTEST_ADDOPTS="$PYTEST_ADDOPTS --junitxml={report}" make check', "make check"),
        ("npm run build && npm test -- -- --json --outputFile={report}", "npm run build && npm test"),
        ("pnpm run test --reporter=default --reporter=junit --outputFile.junit={report}", "pnpm run test"),
        ("vitest --reporter=default --reporter=json --outputFile={report}", "vitest"),
        ("yarn test --reporter=xunit --reporter-options output={report}", "yarn test"),
        (f'NODE_OPTIONS="$NODE_OPTIONS {NODE}" npm test', "npm test"),
        (f"node --test {NODE} test/*.js", "node --test test/*.js"),
        ("POSTROOM_OUTPUT={report} go test -v ./...", "go test ./..."),
    ],
)
def test_a_command_is_shown_without_its_report_option(command, expected):
    assert without_report(command) == expected


@pytest.mark.parametrize(
    ("command", "build", "expected"),
    [
        ("./mvnw -q test", "", True),
        ("mvn verify", "", False),
        ("mvn test && ./lint", "", False),
        ("mvn test", "<phase>test</phase>", False),
        ("mvn test", "\n" * 300_000, False),
    ],
    ids=range(5),
)
def test_only_tests_can_fail_a_plain_java_build(tmp_path, command, build, expected):
    (tmp_path / "pom.xml").write_text(build)
    assert only_runs_java_tests(command, tmp_path) is expected
