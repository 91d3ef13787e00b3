"""The options and settings of each test runner. Patterns match a whole word."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from postroom.verify.shell_syntax import program_name
from postroom.verify.testing import cargo, go, pyunit
from postroom.verify.testing.files import read_package, read_settings


class TestRunner(NamedTuple):
    """The command line and the configuration files of a program such as pytest."""

    name: str
    report: str
    """The options that write the report."""
    conflicting_options: str
    """Options with which ours would collide."""
    switches: str
    """Options that take no value, so that the next word names tests. After any other option, the word is kept."""
    dropped: str
    """Options that `only` leaves out: those that stop at a failure or demand coverage."""
    overrides: Mapping[str, str]
    """Options that `only` adds if a pattern is found in the project's settings. "" is always found."""
    settings: Sequence[str]
    """The files that may hold its settings."""
    variable: str = ""
    """An environment variable from which it takes options."""
    prints_report: bool = False
    """Whether it cannot write a report file, so that its output is read."""
    select: Callable[[Sequence[str]], list[str]] = list
    """Returns the arguments that make it run some test files."""


def _file_names(stems: str, suffixes: str) -> list[str]:
    return [stem + suffix for stem in stems.split() for suffix in suffixes.split()]


_SCRIPTS = ".js .cjs .mjs .ts .cts .mts"
_COVERAGE_FILES = [
    ".nycrc",
    ".c8rc",
    *_file_names(".nycrc .c8rc", ".json .yml .yaml"),
    *_file_names("nyc.config", _SCRIPTS),
]

PYTEST = TestRunner(
    "pytest",
    report="--junitxml={report}",
    conflicting_options=r"--junit-?xml.*|no:junitxml",
    switches=r"-[vqsxl]+|-r\w+|-n\w+|-W.+|--(verbose|quiet|exitfirst|strict.*|doctest-modules|showlocals|disable-.*"
    r"|cov-(branch|append)|no-.*|cache-clear|pyargs)",
    dropped=r"-x|--(exitfirst|maxfail|cov-fail-under|pyargs)(=.*)?",
    overrides={"": "--continue-on-collection-errors --maxfail=0", r"--cov\b": "--cov-fail-under=0"},
    settings=["pyproject.toml", "setup.cfg", "tox.ini", ".coveragerc", *_file_names("pytest .pytest", ".ini .toml")],
    variable="PYTEST_ADDOPTS",
)
VITEST = TestRunner(
    "vitest",
    report="--reporter=default --reporter=junit --outputFile.junit={report}",
    conflicting_options=r"--outputFile.*|(--reporter=)?junit",
    switches=r"--(run|globals|coverage|typecheck|silent|dom|passWithNoTests|allowOnly|no-.*)",
    dropped=r"--(bail|coverage)([.=].*)?",
    overrides={r"\bbail\b": "--bail=0", r"\bcoverage\b": "--coverage.enabled=false"},
    settings=_file_names("vitest.config vite.config", _SCRIPTS),
)
VITEST_AS_JSON = VITEST._replace(report="--reporter=default --reporter=json --outputFile={report}")
"""For a project whose settings have an `outputFile`, which can override the option for the JUnit reporter."""
JEST = TestRunner(
    "jest",
    report="--json --outputFile={report}",
    conflicting_options=r"--(json|outputFile.*)",
    switches=r"-[ib]|--(ci|coverage|runInBand|verbose|silent|forceExit|detectOpenHandles|passWithNoTests|colors|no-.*)",
    dropped=r"-b|--(bail|coverage|collectCoverage|testPathPatterns?)(=.*)?",
    overrides={r"\bbail\b": "--bail=0", r"collectCoverage\b": "--coverage=false", "": "--runTestsByPath"},
    settings=_file_names("jest.config", f"{_SCRIPTS} .json"),
)
MOCHA = TestRunner(
    "mocha",
    report="--reporter=xunit --reporter-options output={report}",
    conflicting_options=r"-O|--reporter-options?(=.*)?",
    switches=r"-[bcCAp]|--(bail|recursive|exit|check-leaks|colors?|full-trace|forbid-.*|async-only|parallel|sort"
    r"|inline-diffs|allow-uncaught|enable-source-maps|expose-gc|(throw|trace)-.*|no-.*)",
    dropped=r"-[bp]|--(bail|parallel|spec)(=.*)?",
    overrides={r"\bbail\b": "--no-bail", r"\bparallel\b": "--no-parallel"},
    settings=["test/mocha.opts", *_file_names(".mocharc", ".js .cjs .mjs .json .jsonc .yml .yaml")],
)
NODE = TestRunner(
    "node",
    report="--test-reporter=junit --test-reporter-destination={report}"
    " --test-reporter=spec --test-reporter-destination=stdout",
    conflicting_options=r"--test-reporter-destination.*",
    switches=r"--(test|test-only|test-force-exit|experimental-(?!loader).*|enable-source-maps|expose-gc|no-.*)",
    dropped=r"--test-coverage-(lines|branches|functions)(=.*)?",
    overrides={},
    settings=[],
    variable="NODE_OPTIONS",
)
GO = TestRunner(
    "go",
    report="-v",
    conflicting_options=r"--?(json|c|args|list|fuzz|C)(=.*)?",
    switches=r"--?(v|x|a|race|short|cover|failfast|trimpath|benchmem|fullpath|[am]san)",
    dropped=r"--?(failfast|count)(=.*)?",
    overrides={"": "-count=1"},
    settings=[],
    variable="GOFLAGS",
    prints_report=True,
    select=go.select,
)
CARGO = TestRunner(
    "cargo",
    report="--no-fail-fast",
    conflicting_options=r"-q|--(quiet|no-run|no-?capture|(message-)?format.*)",
    switches=r"-v+|-r|--(verbose|workspace|all.*|no-.*|release|locked|frozen|offline|lib|bins|tests|examples|benches)",
    dropped=r"--(all-targets|lib|bins|tests?|examples|benches)(=.*)?",
    overrides={},
    settings=[],
    prints_report=True,
    select=cargo.select,
)
UNITTEST = TestRunner(
    "unittest",
    report="-v",
    conflicting_options=r"-q|--quiet",
    switches=r"-[vfcb]+|--(verbose|failfast|catch|buffer|locals)",
    dropped=r"-[fspt]|--(failfast|start-directory|pattern|top-level-directory)(=.*)?",
    overrides={},
    settings=[],
    prints_report=True,
    select=pyunit.select,
)
DJANGO = TestRunner(
    "django",
    report="--verbosity=2",
    conflicting_options=r"--testrunner.*",
    switches=r"-[brd]|-v\d|--(no.*|failfast|keepdb|reverse|buffer|debug-.*|timing|force-color|traceback)",
    dropped=r"--failfast",
    overrides={},
    settings=[],
    prints_report=True,
    select=pyunit.select,
)
WITH_TEST_COMMAND = {"go": GO, "cargo": CARGO, "manage.py": DJANGO, "django-admin": DJANGO, "django": DJANGO}
_PROGRAMS = {
    "unittest": UNITTEST,
    "pytest": PYTEST,
    "py.test": PYTEST,
    "vitest": VITEST,
    "jest": JEST,
    "mocha": MOCHA,
    "_mocha": MOCHA,
}
_PYTEST_SETTING = re.compile(r"(?ms)\b(?:addopts|fail_under)\b.*?(?=^\[|^[\w.-]+ *=|\Z)")
"""Its files hold the settings and commands of other tools too."""
_NO_TEST_RUN = re.compile(r"--(watch|watchAll|version|help|collect-only|co|listTests)?|bench|related|watch|typecheck")


def recognize(words: Sequence[str]) -> TestRunner | None:
    """Return the runner whose tests a simple command runs once."""
    program = program_name(words[0])
    if program in WITH_TEST_COMMAND and "test" in words[1:2]:
        return WITH_TEST_COMMAND[program]
    if len(words) > 1 and _NO_TEST_RUN.fullmatch(words[1]):
        return None
    if any(word.startswith("--") and _NO_TEST_RUN.fullmatch(word) for word in words):
        return None
    if program in ("node", "tsx") and "--test" in words:
        return NODE
    if program in ("react-scripts", "craco") and "test" in words[1:2]:
        return JEST
    return _PROGRAMS.get(program)


def report_options(runner: TestRunner, words: Sequence[str]) -> str:
    """Return the options that make this call write a report.

    A reporter that the project has chosen takes the place of the readable one.
    """
    if any(word.startswith(("--reporter", "--test-reporter")) for word in words):
        return re.sub(r"--reporter=default |--test-reporter=spec ", "", runner.report)
    return runner.report


def read_configuration(runner: TestRunner, words: Sequence[str], folder: Path) -> str:
    """Return the settings of a runner and of coverage as text, without comments. Raise ValueError if unreadable."""
    if runner.prints_report:
        return ""
    named = re.findall(r"(?:^| )(?:-c|--(?:cov-)?config|--opts|--rcfile|--nycrc-path)[ =](\S+\.\w+)", " ".join(words))
    files = [*runner.settings, *named]
    texts = []
    if runner is not PYTEST:
        files += _COVERAGE_FILES
        package = read_package(folder)
        texts = [json.dumps(package[key]) for key in (runner.name, "nyc", "c8") if key in package]
    texts += [read_settings(folder, file) for file in files]
    text = re.sub(r"(?m)^[ \t]*+(#|//).*", "", "\n".join(texts))
    return "\n".join(_PYTEST_SETTING.findall(text)) if runner is PYTEST else text
