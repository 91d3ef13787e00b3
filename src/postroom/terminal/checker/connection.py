"""A checker's calls to the daemon. They name no agent, so they are not taken for its work."""

from dataclasses import asdict
from typing import Any
from urllib.parse import quote

from pydantic import TypeAdapter

from postroom.checking.outcome import CannotCheck
from postroom.core.check_requests import Duties, Start
from postroom.core.files import warn_on_error
from postroom.core.plans import PlanStart
from postroom.core.redaction import Redactor
from postroom.core.text import clean
from postroom.core.version import call_internal
from postroom.errors import NotFound, Unavailable
from postroom.git.repository import Repository
from postroom.provisioning.settings import read_secret_files
from postroom.terminal.checker.launch.start import Launch
from postroom.terminal.checker.redaction import redact_fields

_DUTIES = TypeAdapter(Duties)


def is_daemon_away(error: Exception) -> bool:
    """Return whether the step that has raised this only has to be repeated later."""
    return isinstance(error, Unavailable) and not isinstance(error, CannotCheck)


class Connection:
    """All that a checker sends passes through here, and loses its secrets.

    Each method raises a PostroomError, which is Unavailable while the daemon is away.
    """

    def __init__(self, launch: Launch) -> None:
        self._path = f"/v1/checkers/{launch.id}"
        self._home = Repository(launch.root)
        self._redactor = Redactor(launch.secrets)

    def await_duties(self, known_version: str, wait_s: float) -> Duties:
        return _DUTIES.validate_python(self._call("GET", self._path, version=known_version, wait_s=wait_s))

    def record_problem(self, text: str | None, *, notice: str | None = None) -> None:
        self._call("PUT", f"{self._path}/problem", {"text": text, "notice": notice})

    def record_start(self, request_id: str, start: Start) -> None:
        self._call("PUT", f"{self._path}/starts/{request_id}", asdict(start))

    def answer(self, request_id: str, answer: dict[str, Any]) -> None:
        self._call("PUT", f"{self._path}/answers/{request_id}", answer)

    def mail_turn_failure(self, turn: int, text: str) -> None:
        self._call("POST", f"{self._path}/turn-failures", {"turn": turn, "text": text})

    def is_done_in(self, directory: str, todo_id: str) -> bool:
        """Return whether a todo has handed over the files of a folder. One that was deleted long ago counts too."""
        try:
            todo = self._call("GET", f"/v1/todos/{quote(todo_id, safe='')}")
        except NotFound:
            return True
        return bool(todo["state"] == "done" and todo["work"] and todo["work"]["directory"] == directory)

    def fix_start(self, plan_id: str, start: PlanStart) -> PlanStart | None:
        """Return the plan's start. Another checker may just have fixed it."""
        stored = self._call("PUT", f"/v1/plans/{plan_id}/start", asdict(start))
        return PlanStart(**stored) if stored else None

    def read_report(self, todo_id: str) -> dict[str, Any]:
        return dict(self._call("GET", f"/v1/todos/{quote(todo_id, safe='')}/report"))

    def list_agents(self) -> list[dict[str, Any]]:
        return list(self._call("GET", "/v1/agents"))

    def unregister(self) -> None:
        self._call("DELETE", self._path)

    def _call(self, method: str, path: str, body: Any = None, **query: Any) -> Any:
        if body is not None:
            with warn_on_error(__name__, "cannot read the .env files, so only the known secrets are redacted"):
                self._redactor.learn(read_secret_files(self._home))
            body = redact_fields(body, self._redactor)
        return call_internal(method, path, clean(body), **query)
