"""The hook for unittest, and for the runners that build on its suites and results."""

from __future__ import annotations

import functools
import os
import re
import sys
import traceback
from collections import Counter
from typing import Any

from . import is_watched
from .record import Record

_FIXTURES = ("setUp", "tearDown", "asyncSetUp", "asyncTearDown", "_pre_setup", "_post_teardown")
_LOADER = "unittest.loader"
"""Its tests stand for modules that cannot be imported, or that are skipped."""

must_exit_with_0 = False
"""What the record of the last suite has decided."""


def patch(unittest: Any) -> None:
    call_suite = unittest.BaseTestSuite.__call__
    run_tests = unittest.TestProgram.runTests

    def call_watched_suite(suite: Any, result: Any, *arguments: Any, **options: Any) -> Any:
        global must_exit_with_0
        if not is_watched(os.environ):
            return call_suite(suite, result, *arguments, **options)
        record = Record("django" if "django.test.runner" in sys.modules else "unittest")
        if record.request.select is not None:
            _narrow(suite, record)
        if record.request.keeps_going:
            result.failfast = False
        listener = _Listener(record)
        listener.attach(result)
        is_whole = False
        try:
            returned = call_suite(suite, result, *arguments, **options)
            is_whole = not (result.shouldStop or listener.has_failed_fixture)
            return returned
        finally:
            must_exit_with_0 = record.end(is_whole=is_whole, fails_only_in_tests=listener.has_failed_test)

    def run_tests_and_exit(program: Any) -> None:
        try:
            run_tests(program)
        except SystemExit:
            if must_exit_with_0:
                sys.exit(0)
            raise

    unittest.BaseTestSuite.__call__ = call_watched_suite
    unittest.TestProgram.runTests = run_tests_and_exit


class _Listener:
    """Copies what a result is told into the record."""

    def __init__(self, record: Record) -> None:
        self._record = record
        self._names: Counter[tuple[str, str]] = Counter()
        self.has_failed_test = False
        self.has_failed_fixture = False
        """Whether a class or a module could not be set up, so that its tests have not run."""

    def attach(self, result: Any) -> None:
        listeners = {
            "addSuccess": lambda test: self._add(test, "passed"),
            "addSkip": lambda test, reason: self._add(test, "skipped"),
            "addExpectedFailure": lambda test, error: self._add(test, "skipped"),
            "addUnexpectedSuccess": lambda test: self._add(test, "failed", reason="Unexpected success"),
            "addFailure": self._add_failure,
            "addError": self._add_failure,
            "addSubTest": self._add_subtest,
        }
        for name, listener in listeners.items():
            if hasattr(result, name):
                setattr(result, name, functools.partial(_call_both, listener, getattr(result, name)))

    def _add_subtest(self, test: Any, subtest: Any, error: Any) -> None:
        if error:
            self._add_failure(subtest, error, parent=test)
        else:
            self._add(subtest, "passed", parent=test)

    def _add_failure(self, test: Any, error: Any, parent: Any = None) -> None:
        kind, exception, stack = error
        frames = [frame for frame in traceback.extract_tb(stack) if "/unittest/" not in frame.filename]
        is_in_fixture = any(frame.name in _FIXTURES for frame in frames)
        reason = "".join(traceback.format_exception_only(kind, exception))
        trace = "".join(traceback.format_list(frames))
        if type(test).__module__ == _LOADER:  # its message has the traceback of the import
            trace = reason
            reason = reason.strip().rpartition("\n")[2]
        self._add(test, "error" if is_in_fixture else "failed", parent=parent, reason=reason, trace=trace)

    def _add(self, test: Any, outcome: str, parent: Any = None, **fields: Any) -> None:
        if type(test).__name__ == "_SubTest":
            parent = test.test_case
        if parent:
            fields["parameters"] = self._name_subtest(parent, test)
            fields["is_subtest"] = True
            test = parent
        file, name = _locate(test)
        if outcome in ("failed", "error"):
            self.has_failed_test = True
            if type(test).__module__ == _LOADER:
                outcome = "unloaded"
            elif type(test).__name__ == "_ErrorHolder":
                outcome = "error"
                self.has_failed_fixture = True
        self._record.add(file, name, outcome, **fields)

    def _name_subtest(self, test: Any, subtest: Any) -> str:
        name = str(subtest.id())[len(test.id()) :]
        self._names[test.id(), name] += 1
        count = self._names[test.id(), name]
        return name if count == 1 else f"{name} #{count}"


def _call_both(listener: Any, method: Any, *arguments: Any, **options: Any) -> Any:
    listener(*arguments, *options.values())
    return method(*arguments, **options)


def _narrow(suite: Any, record: Record) -> None:
    """Remove the tests of the files that are not selected. Django's parallel suite has its own list."""
    members = suite.subsuites if hasattr(suite, "subsuites") else suite._tests
    kept = []
    for member in members:
        if hasattr(member, "_tests"):
            _narrow(member, record)
            if list(member):
                kept.append(member)
        elif record.keep_or_list(*_locate(member)):
            kept.append(member)
    members[:] = kept


def _locate(test: Any) -> tuple[str, str]:
    """Return a test's file, and its name in there."""
    kind = type(test)
    if kind.__module__ == _LOADER:
        return _find_module(test._testMethodName, str(getattr(test, "_exception", ""))), ""
    if kind.__name__ == "_ErrorHolder":  # described as `setUpClass (tests.test_cart.Cart)`
        fixture, _, owner = test.description.rstrip(")").partition(" (")
        if owner in sys.modules:
            return _file_of(owner), fixture
        module, _, class_name = owner.rpartition(".")
        return _file_of(module), f"{class_name}::{fixture}"
    if hasattr(test, "_dt_test"):
        return test._dt_test.filename or "", test.id()
    if hasattr(test, "_testFunc"):
        return _file_of(test._testFunc.__module__), test.id()
    method = getattr(test, "_testMethodName", None) or test.id()
    return _file_of(kind.__module__), "::".join([*kind.__qualname__.split("."), method])


def _file_of(module: str) -> str:
    return getattr(sys.modules.get(module), "__file__", None) or ""


def _find_module(name: str, failure: str) -> str:
    """Return the file of a module that was not imported. The loader may know only the last part of its name."""
    path = name.replace(".", "/")
    endings = (f"/{path}.py", f"/{path}/__init__.py")
    candidates: list[str] = re.findall(r'File "(.*)", line', failure)
    candidates += [os.path.abspath(folder) + ending for folder in sys.path for ending in endings]
    return next((file for file in candidates if file.endswith(endings) and os.path.isfile(file)), "")
