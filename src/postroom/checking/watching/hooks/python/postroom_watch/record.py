"""Write the record of one test run."""

from __future__ import annotations

import json
import os
import time

from . import CONNECTIONS, COVERAGE, HOOKS, SHIMS, WATCH
from .request import INSTALLED, Request

MAX_TEXT = 20_000


class Record:
    """The results of the outermost runner. While it is open, runners that its tests start are left alone.

    The results are written at the end, since tests may replace the file system, or close every descriptor.
    """

    def __init__(self, runner: str) -> None:
        self.request = Request()
        self._process = os.getpid()
        self._events: list[dict[str, object]] = []
        self._files: dict[str, str] = {}
        self._variables = {name: os.environ[name] for name in ("PATH", "PYTHONPATH") if name in os.environ}
        self._path = os.path.join(WATCH, "records", f"{int(time.time() * 1000)}-{os.urandom(4).hex()}.jsonl")
        self._write([{"event": "start", "runner": runner}])
        _remove_entry("PATH", SHIMS)
        if not (os.path.isdir(COVERAGE) or os.path.exists(CONNECTIONS)):
            _remove_entry("PYTHONPATH", HOOKS)

    def add(self, file: str, name: str, outcome: str, *, reason: str = "", trace: str = "", **fields: object) -> None:
        event = {"event": "test", "file": file, "name": name, "outcome": outcome, **fields}
        if reason or trace:
            event["reason"] = reason[:MAX_TEXT]
            event["trace"] = trace[-MAX_TEXT:]
        self._events.append(event)

    def keep_or_list(self, file: str, name: str) -> bool:
        """Return whether a test of a selection runs. A sample lists the others."""
        is_wanted = self.request.wants_test(file, name)
        if not is_wanted and self.request.sample is not None:
            self.add(file, name, "listed")
        return is_wanted

    def end(self, *, is_whole: bool, fails_only_in_tests: bool) -> bool:
        """Close the record, and return whether the runner has to exit with 0, so that its wrapper goes on."""
        if os.getpid() != self._process:  # a test has forked
            return False
        os.environ.update(self._variables)
        for event in self._events:
            event["file"] = self._locate(str(event["file"]))
        failures = self._note_failures()
        old_failures = self.request.old_failures
        may_go_on = old_failures is None or failures.issubset(old_failures)
        hides_failure = self.request.keeps_going and may_go_on and is_whole and fails_only_in_tests
        self._write([*self._events, {"event": "end", "is_whole": is_whole, "hides_failure": hides_failure}])
        if self.request.keeps_exit_code:
            return all(event["outcome"] in ("passed", "skipped") for event in self._events)
        return hides_failure or (self.request.select is not None and may_go_on)

    def _note_failures(self) -> set[str]:
        """Name the failed tests in a way that is the same in every checkout."""
        failures = set()
        for event in self._events:
            if event["outcome"] in ("failed", "error", "unloaded"):
                file = str(event["file"]).rpartition(INSTALLED)[2].replace(f"{self.request.root}/", "", 1)
                failures.add(json.dumps([file, event["name"]]))
        with open(os.path.join(WATCH, "failures"), "a", encoding="utf-8") as notes:
            notes.writelines(f"{failure}\n" for failure in failures)
        return failures

    def _locate(self, file: str) -> str:
        """Return a file's real path, or "" if it is not the project's, as for a test class of the standard library."""
        if file not in self._files:
            path = os.path.realpath(file) if file else ""
            is_own = path.startswith(f"{self.request.root}/") or INSTALLED in path
            self._files[file] = path if is_own else ""
        return self._files[file]

    def _write(self, events: list[dict[str, object]]) -> None:
        with open(self._path, "a", encoding="utf-8") as file:
            file.writelines(f"{json.dumps(event)}\n" for event in events)


def _remove_entry(variable: str, folder: str) -> None:
    if variable not in os.environ:
        return
    others = [entry for entry in os.environ[variable].split(":") if entry != folder]
    if others:
        os.environ[variable] = ":".join(others)
    else:
        del os.environ[variable]
