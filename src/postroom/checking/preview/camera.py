"""Start the application of one commit in the check workspace, and take pictures of its pages."""

import base64
import json
import shlex
import shutil
import socket
import sys
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from postroom.checking.execution.verifier import Verifier
from postroom.checking.finding_kinds import OMISSIONS
from postroom.checking.preview.checkout import check_out_without_secrets
from postroom.checking.preview.model import MAX_PICTURE_BYTES, Session, Shot
from postroom.checking.preview.photographer import PreviewRequest, main
from postroom.core.address import short_temporary_root
from postroom.core.scratch import ScratchFolder
from postroom.core.text import clean, plain
from postroom.sandbox.model import CommandResult, Log

BROWSERS = ("chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome")
START_LIMIT_S = 180
PAGE_LIMIT_S = 90
_PNG = b"\x89PNG\r\n\x1a\n"
_START = f"import sys; sys.path.insert(0, sys.argv[1]); from {main.__module__} import main; main(sys.argv[2])"


def find_obstacle(*, sandbox: bool, variables: Mapping[str, str]) -> str:
    """Return why a runner cannot take screenshots, as a clause, or ""."""
    if not sandbox:
        return "a preview needs sandbox = true"
    return "" if find_browsers(variables) else "neither Chromium nor Chrome is on the PATH"


def photograph(verifier: Verifier, commit: str, paths: Sequence[str], *, name: str = "") -> Session:
    """Take pictures with the recipe's preview. `name` says in the log what the tree is. Raise only Interrupted."""
    isolation = verifier.shell.isolation
    variables = isolation.variables
    if obstacle := find_obstacle(sandbox=isolation.has_services, variables=variables):
        return Session(problem=obstacle)
    try:
        prepared, failed = check_out_without_secrets(verifier, commit, name=name)
        if failed:
            return Session(problem=failed.reason, output=failed.command.tail)
        return _shoot(prepared, paths, step=f"preview on {name}" if name else "preview")
    except OSError as error:
        return Session(problem=verifier.shell.sanitize(str(error)))


class _PreviewLog(Log):
    """Shows the user's command in place of ours. A refused font is no reason to warn about the run."""

    def __init__(self, log: Log, *, script: str, command: str) -> None:
        self._log = log
        self._commands = {script: command}
        self.refused: list[str] = []

    def begin(self, step: str, script: str) -> None:
        self._log.begin(step, self._commands.get(script, script))

    def write(self, text: str) -> None:
        self._log.write(text)

    def end(self, step: str, result: CommandResult) -> None:
        self._log.end(step, result)

    def refuse(self, hosts: Sequence[str]) -> None:
        self.refused += hosts


def _shoot(verifier: Verifier, paths: Sequence[str], *, step: str) -> Session:
    shell = verifier.shell
    preview = verifier.recipe.preview
    area = verifier.workspace.area
    assert preview
    request = PreviewRequest(
        command=preview.command,
        port=preview.port,
        prepare=preview.prepare,
        login=preview.login,
        paths=list(paths),
        browsers=find_browsers(shell.isolation.variables),
        search_path=shell.isolation.variables.get("PATH", ""),
        start_limit_s=START_LIMIT_S,
        page_limit_s=PAGE_LIMIT_S,
    )
    with (
        ScratchFolder("preview", root=short_temporary_root()) as scratch,
        socket.socket(socket.AF_UNIX) as listener,
        ThreadPoolExecutor(1) as thread,
    ):
        folder = Path(scratch).resolve()
        address = f"{folder}/socket"
        listener.bind(address)
        listener.listen()
        script = "exec " + shlex.join(
            [sys.executable, "-I", "-S", "-c", _START, str(Path(__file__).parents[3]), address]
        )
        command = f"{preview.prepare} && {preview.command}" if preview.prepare else preview.command
        log = _PreviewLog(shell.log, script=script, command=command)
        shell = replace(shell, log=log, defers_end=True, area=area._replace(read_only=[*area.read_only, folder]))
        answer = thread.submit(_exchange, listener, request)
        try:
            result = shell.run(script, step=step, directory=preview.directory, needs=verifier.recipe.needs)
        finally:
            listener.shutdown(socket.SHUT_RDWR)  # the connection, if there is one, has ended with the sandbox
    if result.failure:
        what = {"prepare": "prepare", "command": "the preview"}.get(result.stage)
        problem = f"{what} failed ({result.failure})" if what else result.failure
        session = Session(problem=problem)
    else:
        session = _read(answer.result(), paths, shell.redactor.text)
    if result.stage == "command":
        log.end(step, result._replace(failure=result.failure or session.first_problem or None))
    return replace(session, output=result.tail, refused=log.refused)


def _exchange(listener: socket.socket, request: PreviewRequest) -> bytes:
    """Serve only the first connection. If that is not the photographer's, the photographer fails."""
    with suppress(OSError), listener.accept()[0] as connection, connection.makefile("rb") as answer:
        listener.shutdown(socket.SHUT_RDWR)
        connection.sendall(json.dumps(asdict(request)).encode() + b"\n")
        return answer.read((len(request.paths) + 1) * 2 * MAX_PICTURE_BYTES)
    return b""


def _read(answer: bytes, paths: Sequence[str], redact: Callable[[str], str]) -> Session:
    """Parse the photographer's answer. The answer comes from the sandbox, so nothing in it is taken as it is."""
    with suppress(ValueError, TypeError, KeyError):
        values = json.loads(answer)
        if values["problem"]:
            return Session(problem=str(values["problem"])[:300])
        shots = [_read_shot(path, shot, redact) for path, shot in zip(paths, values["shots"], strict=True)]
        if all(not shot.png if shot.problem else _is_picture(shot.png) for shot in shots):
            return Session(shots)
    return Session(problem="the browser has delivered no valid pictures")


def _read_shot(path: str, values: Any, redact: Callable[[str], str]) -> Shot:
    def read_text(name: str, limit: int = 300) -> str:
        text = redact(plain(clean(str(values[name]))))
        return text if len(text) <= limit else f"{text[:limit]}…"

    return Shot(
        path,
        status=int(values["status"]),
        png=base64.b64decode(values["png"]),
        problem=read_text("problem"),
        left_out=[omission for omission in OMISSIONS if omission in values["left_out"]],
        address=read_text("address"),
        title=read_text("title"),
        outline=read_text("outline", 3500),
        has_login=bool(values["has_login"]),
        last_step=int(values["last_step"]),
    )


def _is_picture(content: bytes) -> bool:
    return content.startswith(_PNG) and len(content) <= MAX_PICTURE_BYTES


def find_browsers(variables: Mapping[str, str]) -> list[str]:
    paths = [shutil.which(name, path=variables.get("PATH")) for name in BROWSERS]
    return [path for path in paths if path]
