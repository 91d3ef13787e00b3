"""The hook for pytest, from version 4 on."""

from __future__ import annotations

import functools
import os
import re
import sys
import traceback
from collections import Counter
from collections.abc import Generator
from typing import Any

from . import is_watched
from .record import Record
from .request import Request

TESTS_FAILED = 1
COMPLETE_EXIT_CODES = (0, TESTS_FAILED, 5)
"""With the last, there was no test to run."""


def patch(module: Any) -> None:
    """Register the plugin. `PYTEST_PLUGINS` would make pytest fail where a command replaces the PYTHONPATH."""
    get_config = module.get_config
    for wrapper in (Plugin.pytest_load_initial_conftests, Plugin.pytest_cmdline_main, Plugin.pytest_sessionfinish):
        module.hookimpl(hookwrapper=True, tryfirst=True)(wrapper)
    module.hookimpl(trylast=True)(Plugin.pytest_collection_modifyitems)  # what `-m` deselects is not listed

    @functools.wraps(get_config)
    def get_config_with_plugin(*arguments: Any, **options: Any) -> Any:
        config = get_config(*arguments, **options)
        if is_watched(os.environ):
            config.pluginmanager.register(Plugin(config), "postroom-watch")
            request = Request()
            if request.select is not None and request.sample is None:
                config.pluginmanager.register(_choose_selector(), "postroom-select")
        return config

    module.get_config = get_config_with_plugin


class Plugin:
    """Records one session. With xdist, it runs in the controller, which gets the workers' reports."""

    def __init__(self, config: Any) -> None:
        self._config = config
        self._record: Record | None = None
        self._files: dict[str, str] = {}
        self._failed_attempts: dict[str, str] = {}
        self._subtests: Counter[tuple[str, str]] = Counter()
        self._failed_reports = 0
        self._ended: set[str] = set()
        self._is_interrupted = False

    def pytest_load_initial_conftests(self) -> Generator[None, Any, None]:
        outcome = yield
        error = outcome.excinfo[1] if outcome.excinfo else None
        if type(error).__name__ == "ConftestImportFailure":
            failure: Any = error
            cause = getattr(failure, "cause", None) or failure.excinfo[1]
            record = Record("pytest")
            reason = "".join(traceback.format_exception_only(type(cause), cause))
            record.add(str(failure.path), "", "unloaded", reason=reason)
            record.end(is_whole=False, fails_only_in_tests=False)

    def pytest_cmdline_main(self, config: Any) -> Generator[None, Any, None]:
        request = Request()
        if request.keeps_going:
            config.option.maxfail = 0
        if request.select is not None:
            config.option.continue_on_collection_errors = True
            if hasattr(config.option, "numprocesses"):  # xdist's workers would collect all files
                config.option.numprocesses = 0
                config.option.dist = "no"
                config.option.tx = []
        yield

    def pytest_sessionstart(self) -> None:
        if not self._config.option.collectonly:
            self._record = Record("pytest")

    def pytest_collectstart(self, collector: Any) -> None:
        self._files[collector.nodeid] = path_of(collector)

    def pytest_itemcollected(self, item: Any) -> None:
        self._files[item.nodeid] = path_of(item)

    def pytest_collection_modifyitems(self, items: list[Any]) -> None:
        record = self._record
        if record and record.request.select is not None:
            items[:] = [item for item in items if record.keep_or_list(path_of(item), _function_of(item))]

    def pytest_collectreport(self, report: Any) -> None:
        if not self._record or report.passed:
            return
        file = self._file_of(report.nodeid)
        if os.path.isfile(file) and not self._record.request.is_selected(file):
            return
        name = report.nodeid.partition("::")[2]
        if report.skipped:
            self._record.add(file, name, "skipped")
        else:
            trace = report.longreprtext
            reason = "\n".join(re.findall(r"(?m)^E {3}(.*)", trace))
            self._record.add(file, name, "unloaded", reason=reason, trace=trace)

    def pytest_runtest_logreport(self, report: Any) -> None:
        if not self._record:
            return
        if report.outcome == "rerun":
            self._failed_attempts[report.nodeid] = _reason_of(report)
            return
        if report.passed and report.when != "call":
            return
        name, bracket, parameters = report.nodeid.partition("::")[2].partition("[")
        fields: dict[str, Any] = {"parameters": bracket + parameters}
        outcome = report.outcome
        if hasattr(getattr(report, "context", None), "kwargs"):
            fields["parameters"] += self._name_subtest(report)
            fields["is_subtest"] = True
        elif report.when == "teardown":
            fields["parameters"] += " (teardown)"
        else:
            self._ended.add(report.nodeid)
        if report.failed:
            self._failed_reports += 1
            fields["reason"] = _reason_of(report)
            fields["trace"] = report.longreprtext
            if report.when in ("setup", "teardown"):
                outcome = "error"
        elif report.nodeid in self._failed_attempts:
            fields["failed_attempt"] = self._failed_attempts[report.nodeid]
        self._record.add(self._file_of(report.nodeid), name, outcome, **fields)

    def pytest_keyboard_interrupt(self) -> None:
        self._is_interrupted = True  # also by `pytest.exit`, which may choose any exit code

    def pytest_sessionfinish(self, session: Any) -> Generator[None, Any, None]:
        yield
        if not self._record:
            if self._config.option.collectonly and session.exitstatus == 0:  # that is no pass of any test
                Record("pytest").end(is_whole=True, fails_only_in_tests=False)
            return
        items = getattr(session, "items", [])  # with xdist, only the workers have them
        unfinished = [item for item in items if item.nodeid not in self._ended]
        for item in unfinished:
            self._record.add(path_of(item), item.nodeid.partition("::")[2], "unfinished")
        lacks_results = bool(unfinished) if items else len(self._ended) < session.testscollected
        has_stopped = session.shouldfail or session.shouldstop or self._is_interrupted or lacks_results
        is_whole = session.exitstatus in COMPLETE_EXIT_CODES and not has_stopped
        # pytest-cov counts a missed threshold as one more failure.
        fails_only_in_tests = session.exitstatus == TESTS_FAILED and 0 < session.testsfailed <= self._failed_reports
        if self._record.end(is_whole=is_whole, fails_only_in_tests=fails_only_in_tests):
            session.exitstatus = 0

    def _file_of(self, node: str) -> str:
        root = getattr(self._config, "rootpath", None) or self._config.rootdir
        return self._files.get(node) or os.path.join(str(root), node.partition("::")[0])

    def _name_subtest(self, report: Any) -> str:
        context = report.context
        parts = [] if context.msg is None else [str(context.msg)]
        parts += [f"{key}={value}" for key, value in context.kwargs.items()]
        name = f" ({', '.join(parts)})"
        self._subtests[report.nodeid, name] += 1
        count = self._subtests[report.nodeid, name]
        return name if count == 1 else f"{name} #{count}"


class Selector:
    """Keeps pytest from importing the test files that are not selected."""

    def __init__(self) -> None:
        self._request = Request()

    def is_ignored(self, path: str) -> bool | None:
        """Return None to leave the decision to the project's settings."""
        if os.path.isdir(path) or os.path.basename(path) == "__init__.py" or self._request.is_selected(path):
            return None
        return True


class _SelectorSince7(Selector):
    """pytest passes arguments by name, and version 7 has renamed this one."""

    def pytest_ignore_collect(self, collection_path: Any) -> bool | None:
        return self.is_ignored(str(collection_path))


class _SelectorBefore7(Selector):
    """The same, with the earlier name."""

    def pytest_ignore_collect(self, path: Any) -> bool | None:
        return self.is_ignored(str(path))


def _choose_selector() -> Selector:
    has_new_names = hasattr(sys.modules["_pytest"], "version_tuple")  # new in the same release
    return _SelectorSince7() if has_new_names else _SelectorBefore7()


def path_of(node: Any) -> str:
    return str(getattr(node, "path", None) or node.fspath)


def _function_of(item: Any) -> str:
    return str(item.nodeid).partition("::")[2].partition("[")[0]


def _reason_of(report: Any) -> str:
    crash = getattr(report.longrepr, "reprcrash", None)
    return str(crash.message if crash else report.longrepr)
