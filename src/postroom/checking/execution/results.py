"""Remember what a check has said about a tree, for the trial and all runs on this machine."""

import json
import os
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import asdict
from pathlib import Path

from postroom.checking.model import CheckResult, Verification
from postroom.core.file_locks import take_turn
from postroom.core.files import warn_on_error, write_atomically

FORMAT = 3
"""A part of each key, so that no process reads a result with other fields than it knows."""
KEEP_PASS_S = 14 * 86_400
KEEP_FAILURE_S = 3600
"""The machine or the network may have caused a failure."""


class Results:
    """Stores results in one file for each key. Unless they are shared, new ones are only kept in this object."""

    def __init__(self, data: Path, *, is_shared: bool = True, expires_at_once: bool = False) -> None:
        """With `expires_at_once`, as for local checks, only `get_expired` returns what other checks have stored."""
        self._folder = data / "results"
        self._is_shared = is_shared
        self._expires_at_once = expires_at_once
        self._own: dict[str, Verification | None] = {}

    def get(self, key: str) -> Verification | None:
        if key not in self._own and not self._expires_at_once and (verification := self._read(key, is_expired=False)):
            self.hold(key, verification)
        return self._own.get(key)

    def get_expired(self, key: str) -> Verification | None:
        """Return a result that counts only if its failures are seen again."""
        return None if self.get(key) else self._read(key, is_expired=True)

    def hold(self, key: str, verification: Verification | None) -> None:
        """Keep a result valid, or with None invalid, for as long as this object is in use."""
        self._own[key] = verification

    def put(self, key: str, verification: Verification) -> None:
        self._own[key] = verification
        if self._is_shared:
            self._write(key, verification)

    @contextmanager
    def take_turn(self, key: str, *, while_waiting: Callable[[], None]) -> Iterator[None]:
        """Wait for another process that is about to store the same results. Its lock ends if it is killed."""
        lock = self._folder / f"{key}.lock"
        with ExitStack() as stack:
            with suppress(OSError):  # then the checks only run twice
                if self._is_shared:
                    self._folder.mkdir(0o700, exist_ok=True)
                    lock.touch()
                    stack.enter_context(take_turn([lock], while_waiting=while_waiting))
            yield

    def _read(self, key: str, *, is_expired: bool) -> Verification | None:
        with suppress(OSError, ValueError):  # without a stored result, the check runs
            file = self._folder / key
            values = json.loads(file.read_text())
            results = {name: CheckResult.from_json(result) for name, result in values["results"].items()}
            verification = Verification(**values | {"results": results})
            if any(result.command.refusal for result in verification.failures.values()) and not is_expired:
                return None  # the host may be allowed by now
            keep_failure_s = KEEP_PASS_S if is_expired else KEEP_FAILURE_S
            if time.time() - file.stat().st_mtime < (keep_failure_s if verification.failures else KEEP_PASS_S):
                return verification
        return None

    def _write(self, key: str, verification: Verification) -> None:
        """Store a result, unless its cause may be fixed outside the tree: a setup, tool, service or limit."""
        if (verification.unmet or verification.failures) and os.path.exists(self._folder / key):
            with warn_on_error(__name__, "cannot remove an outdated result, so a later check may use it"):
                (self._folder / key).unlink()  # an earlier pass no longer holds, even if nothing can be written
        if verification.unmet or any(
            result.step == "setup" or result.command.is_over_limit for result in verification.failures.values()
        ):
            return
        with suppress(OSError):  # a full disk only costs another check
            self._folder.mkdir(0o700, exist_ok=True)
            write_atomically(self._folder / key, json.dumps(asdict(verification)))
            for file in self._folder.iterdir():
                if file.stat().st_mtime < time.time() - KEEP_PASS_S:
                    file.unlink()
