"""Pass the logs of finished runs to the other machines, through the database."""

import asyncio
import base64
import logging
import zlib
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.core.db import Database
from postroom.core.db.tasks import logging_errors
from postroom.unattended.runners.launch import KEEP_S
from postroom.unattended.runners.run_files import RunFiles

PART_BYTES = 1024 * 1024
SHARE_EVERY_S = 3.0

logger = logging.getLogger(__name__)


class SharedLogs:
    """Uploads this machine's logs, and keeps a copy of each other log that is read here."""

    def __init__(self, db: Database, *, data: Path, daemon: str) -> None:
        self._db = db
        self._data = data
        self._daemon = daemon

    async def run(self) -> None:
        """Upload logs until cancelled. On SQLite there is no other machine to read them."""
        while self._db.dialect == "postgresql":
            await asyncio.sleep(SHARE_EVERY_S)
            with logging_errors(logger, "cannot store the log of a run"):
                await self.upload_new()

    async def upload_new(self) -> None:
        """Upload the logs whose supervisors have ended, and delete old ones."""
        keep_ms = 1000 * KEEP_S
        for (run_id,) in await self._db.run("machines.unshared_logs", daemon=self._daemon, keep_ms=keep_ms):
            files = RunFiles(self._data, run_id)
            if files.log.exists() and not files.job.exists():
                await self._upload(run_id, files.log)
        await self._db.run("machines.delete_old_logs", keep_ms=keep_ms)

    async def download(self, run_id: str) -> Path:
        """Return the path of a log's copy. That file exists only if the database has had the log."""
        copy = RunFiles(self._data, run_id).log_copy
        if copy.exists():
            return copy
        copy.parent.mkdir(exist_ok=True)
        with TemporaryDirectory(dir=copy.parent) as folder:
            partial = Path(folder, "log")
            part = 0
            while rows := await self._db.run("machines.log_part", run_id=run_id, part=part):
                await asyncio.to_thread(_append_part, partial, rows[0][0])
                part += 1
            if part:
                partial.replace(copy)
        return copy

    async def _upload(self, run_id: str, log: Path) -> None:
        """Store the first part last, so that nobody reads half a log."""
        for part in reversed(range(log.stat().st_size // PART_BYTES + 1)):
            content = await asyncio.to_thread(_read_part, log, part)
            await self._db.run("machines.add_log_part", run_id=run_id, part=part, content=content)


def _read_part(log: Path, part: int) -> str:
    with log.open("rb") as file:
        file.seek(part * PART_BYTES)
        return base64.b64encode(zlib.compress(file.read(PART_BYTES))).decode()


def _append_part(log: Path, content: str) -> None:
    with log.open("ab") as file:
        file.write(zlib.decompress(base64.b64decode(content)))
