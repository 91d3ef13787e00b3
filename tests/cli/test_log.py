"""The daemon's log."""

import json
from pathlib import Path

import apsw
import pytest

from cli.in_process import postroom
from processes import serve, until


async def test_the_log_can_be_json_lines(tmp_path: Path, capfd: pytest.CaptureFixture[str]) -> None:
    log: list[str] = []

    def has_traceback() -> bool:
        log.append(capfd.readouterr().err)
        return "traceback" in "".join(log) and log[-1].endswith("}\n")

    with serve(tmp_path, POSTROOM_LOG="json"):
        postroom(tmp_path, "status")
        apsw.Connection(str(tmp_path / "postroom.db")).execute("drop table wakes")
        await until(has_traceback)
    first, *_, last = map(json.loads, "".join(log).splitlines())
    assert first["level"] == "info"
    assert first["message"][:16] == "Postroom listens"
    assert last["level"] == "error"
    assert last["traceback"].splitlines()[-1] == "apsw.SQLError: no such table: wakes"
