"""Read the output of `go test -v`. Go prints each package in one piece, and ends it with a line that names it."""

import posixpath
import re
from collections import defaultdict
from collections.abc import Sequence

from postroom.checking.testing.dialects import Builder
from postroom.checking.testing.model import CaseOutcome, SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.sandbox import output_text

SIGN = re.compile(r"(?m)^(ok  |FAIL|\?   )\t(\S+)(.*)")
"""The last line of a package."""
MODULE = re.compile(r'(?m)^\s*module\s+"?([^\s"]+)')
"""The name in a `go.mod`."""
_EVENT = re.compile(r"=== (?:RUN|PAUSE|CONT|NAME) +(\S*)$|--- (PASS|FAIL|SKIP): (\S+) \(-?[\d.]+s\)$")
_OUTCOMES: dict[str, CaseOutcome] = {"PASS": "passed", "FAIL": "failed", "SKIP": "skipped"}
_FUNCTION = re.compile(r"[^/]*(/Test\w+)?")
"""A test, or the method of a suite. Other subtests count as its parameters."""
_DECLARATION = re.compile(r"(?m)^func (\([^()\n]*\) )?((?:Test|Example|Fuzz)\w*)\(")
_BUILD_ERROR = re.compile(r"(?m)^\S+\.go:\d+:\d+: .*(?:\n\t.*)*")
_CRASH = re.compile(r"(?m)^(panic|fatal error): ")


def select(files: Sequence[str]) -> list[str]:
    """Return the packages of test files. A file does not compile without the rest of its package."""
    return sorted({f"./{posixpath.dirname(file)}" for file in files})


def interpret(output: str, builder: Builder) -> SuiteReport:
    packages = _find_packages(builder.paths)
    build_errors = output_text.message("", "\n".join(dict.fromkeys(_BUILD_ERROR.findall(output))))
    is_partial = False
    start = 0
    for last_line in SIGN.finditer(output):
        status, package, remark = last_line.groups()
        section = output[start : last_line.start()]
        start = last_line.end()
        files = _find_declarations(packages.get(package, []), builder.paths)
        if remark.endswith(" failed]"):
            for file in sorted(set(files.values())) or [""]:
                builder.add(file, file or package, "unloaded", build_errors or output_text.message("", section))
            continue
        has_failed_test = _add_tests(section, files, builder, has_passed=status != "FAIL")
        if status == "FAIL":
            is_partial |= "\nFAIL\n" not in section  # a panic or an exit leaves out the later tests
            if not has_failed_test:
                crash = _CRASH.search(section)
                trace = section[crash.start() :] if crash else section
                builder.add("", package, "error", output_text.message("", trace, innermost_last=not crash))
        elif status == "ok  " and files:
            is_partial |= "PASS\n" not in section
    return builder.report(is_partial=is_partial or "=== RUN" in output[start:])


def _add_tests(section: str, files: dict[str, str], builder: Builder, *, has_passed: bool) -> bool:
    """Add the tests of one package, and return whether any has failed."""
    outcomes, logs = _read_events(section)
    names = list(logs)
    if has_passed:  # any other result was printed by a test of test helpers
        names = [name for name in logs if outcomes.get(name, "failed") != "failed"]
    failed = {name for name in names if outcomes.get(name, "failed") == "failed"}
    parents = {parent for name in names for parent in _parents(name)}
    parents_of_failed = {parent for name in failed for parent in _parents(name)}
    for name in names:
        outcome = outcomes.get(name, "error")
        if (outcome == "passed" and name in parents) or (name in parents_of_failed and not logs[name]):
            continue
        parameters = _FUNCTION.sub("", name, count=1)
        function = name.removesuffix(parameters)
        test, slash, method = function.partition("/")
        file = files.get(slash + method) or files.get(test, "")
        message = output_text.message("", "\n".join(logs[name])) if name in failed else ""
        builder.add(file, function, outcome, message, parameters)
    return bool(failed)


def _read_events(section: str) -> tuple[dict[str, CaseOutcome], dict[str, list[str]]]:
    """Return the outcome of each test that has ended, and the output of each that has begun."""
    outcomes: dict[str, CaseOutcome] = {}
    logs: dict[str, list[str]] = {}
    current = ""
    for line in section.split("\n"):
        if event := _EVENT.search(line):
            running, result, ended = event.groups()
            current = ended or running
            if current:
                logs.setdefault(current, [])
            if result and outcomes.get(current) != "failed":  # -count repeats tests
                outcomes[current] = _OUTCOMES[result]
        elif line in ("PASS", "FAIL"):
            current = ""
        elif current and line:
            logs[current].append(line.removeprefix("    "))
    return outcomes, logs


def _parents(name: str) -> list[str]:
    return [name[: slash.start()] for slash in re.finditer("/", name[: output_text.MAX_NAME])]


def _find_packages(paths: Paths) -> dict[str, list[str]]:
    """Return the test files by the import path of their package."""
    tests = sorted(path for path in paths.tracked if path.endswith("_test.go"))
    packages = defaultdict(list)
    for manifest in paths.named("go.mod"):
        folder = manifest.removesuffix("go.mod")
        module = MODULE.search(paths.read(manifest))
        for path in tests:
            if module and path.startswith(folder):
                packages[posixpath.dirname(f"{module[1]}/{path.removeprefix(folder)}")].append(path)
    return packages


def _find_declarations(files: Sequence[str], paths: Paths) -> dict[str, str]:
    """Return the file of each test function, and of each method as `/TestName`."""
    declarations = {}
    for file in files:
        for receiver, name in _DECLARATION.findall(paths.read(file)):
            declarations[f"/{name}" if receiver else name] = file
    return declarations
