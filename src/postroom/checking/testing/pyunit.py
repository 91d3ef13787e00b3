"""Read the verbose output of Python's unittest, and of Django's runner, which builds on it."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from postroom.checking.testing.dialects import Builder
from postroom.checking.testing.model import CaseOutcome, SuiteReport
from postroom.sandbox import output_text

SIGN = re.compile(r'(?m)^(Ran \d+ tests? in [\d.]+s$|  File ".*/unittest/loader\.py")')
_NAME = r"(?<![\w.])([\w.]++) \(([\w.<>]++)\)"
_START = re.compile(rf"{_NAME}(?:\n(?!\S+ \(\S+\) \.\.\. ).{{0,1000}}?)?? \.\.\. ")
"""The first line of a docstring may follow the name."""
_FAILURE = re.compile(rf"(?:FAIL|ERROR|UNEXPECTED SUCCESS): (?:{_NAME})?(.*)")
_SKIPPED = re.compile(r"""(?m)skipped ['"]|expected failure$""")
_FIXTURES = ("setUpClass", "tearDownClass", "setUpModule", "tearDownModule")
_LOADER = "unittest.loader."
_THIN_RULE = f"\n{'-' * 70}\n"
_THICK_RULE = f"\n{'=' * 70}\n"


class _Test(NamedTuple):
    """A test as unittest prints it: `method (module.Class)`."""

    method: str
    parent: str

    @classmethod
    def of(cls, method: str, dotted: str) -> "_Test":
        """Since Python 3.11, the dotted name ends with the method."""
        return cls(method, dotted.removesuffix(f".{method}"))


def select(files: Sequence[str]) -> list[str]:
    """Return the modules of test files."""
    return [file.removesuffix(".py").removesuffix("/__init__").replace("/", ".") for file in files]


def interpret(output: str, builder: Builder) -> SuiteReport:
    body, has_ended, summary = output.rpartition(f"{_THIN_RULE}Ran ")
    if not has_ended:  # a module that was named has raised something other than ImportError
        trace = output.rpartition("/unittest/loader.py")[2]
        file = next(iter(builder.paths.named_in(trace)), "")
        builder.add(file, file or "the tests", "unloaded", _describe(trace))
        return builder.report(is_partial=True)

    progress, *failures = re.split(rf"{_THICK_RULE}(?=FAIL: |ERROR: |UNEXPECTED SUCCESS: )", body)
    if re.search(r"(?m)^OK\b", summary):  # any failures were printed by a test of test helpers
        progress = body
        failures = []
    failed = {_add_failure(failure, builder) for failure in failures}
    _, *parts = _START.split(progress)
    for method, dotted, printed in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
        test = _Test.of(method, dotted)
        if test not in failed:
            _add(test, _outcome_of(printed), builder)
    count = re.match(r"\d{1,9}", summary)
    return builder.report(is_partial=not count or len(parts) // 3 < int(count[0]) or builder.count("error"))


def _outcome_of(printed: str) -> CaseOutcome:
    """Find the result among what a test has printed, given that it is not listed as failed."""
    if printed.startswith("ok\n"):
        return "passed"
    if "unexpected success\n" in printed:
        return "failed"
    return "passed" if "ok\n" in printed and not _SKIPPED.search(printed) else "skipped"


def _add_failure(failure: str, builder: Builder) -> _Test:
    heading = _FAILURE.match(failure)
    assert heading
    method, dotted, rest = heading.groups("")
    test = _Test.of(method or rest, dotted)
    trace = failure.partition(_THIN_RULE)[2] or "Unexpected success"
    is_in_fixture = method in _FIXTURES or re.search(r"(?m), in (setUp|tearDown)$", trace)
    _add(test, "error" if is_in_fixture else "failed", builder, _describe(trace), rest if method else "")
    return test


def _add(test: _Test, outcome: CaseOutcome, builder: Builder, message: str = "", parameters: str = "") -> None:
    if test.parent.startswith(_LOADER):  # it stands for a module, and may have only the last part of its name
        file, _ = builder.paths.of_class(test.method)
        file = file or next(iter(builder.paths.named_in(message)), "")
        builder.add(file, file or test.method, "skipped" if outcome == "skipped" else "unloaded", message)
    else:
        file, classes = builder.paths.of_class(test.parent)
        builder.add(file, "::".join([*classes, test.method]), outcome, message, parameters)


def _describe(trace: str) -> str:
    """Return a traceback with its last exception first."""
    frames = list(re.finditer(r'(?m)^  File ".*(\n  .*)*', trace))
    if not frames:
        return output_text.message("", trace)
    end = frames[-1].end()
    return output_text.message(trace[end:], trace[:end], innermost_last=True)
