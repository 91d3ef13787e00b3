"""The agent token that `setup` of release 0.1 creates for each agent program, in the files of that release."""

import json
import os
from pathlib import Path

from postroom.cli.v0_1.command import Json
from postroom.core.address import data_folder, find_daemon
from postroom.core.files import read_text
from postroom.core.request import call
from postroom.errors import Invalid


class ClientToken:
    """A secret in `clients/NAME.token`, and a record of the settings files that use it."""

    def __init__(self, client: str) -> None:
        self.client = client
        folder = data_folder().absolute()
        self.file = folder / f"clients/{client}.token"
        self.record_file = folder / "opencode.json" if client == "opencode" else self.file.with_suffix(".json")

    def acquire(self, settings: Path) -> None:
        """Record that a settings file uses the token, which is created if it is missing or revoked."""
        record, names = self._read_record(), _list_names()
        if record.get("name") not in names or not self.file.exists():
            name = f"{self.client}-{os.urandom(2).hex()}" if self.client in names else self.client
            _write_private(self.file, call("POST", "/v1/tokens", {"name": name})["token"])
            record = {"name": name, "url": find_daemon().url, "used_by": record["used_by"]}
        _write_private(self.record_file, json.dumps(record | {"used_by": sorted({*record["used_by"], str(settings)})}))

    def release(self, settings: Path) -> None:
        """Revoke the token unless other files still use it."""
        record = self._read_record()
        if users := [each for each in record["used_by"] if Path(each) != settings and Path(each).exists()]:
            _write_private(self.record_file, json.dumps(record | {"used_by": users}))
        elif "name" in record:
            if record["name"] in _list_names():
                call("DELETE", f"/v1/tokens/{record['name']}")
            self.file.unlink(missing_ok=True)
            self.record_file.unlink()

    def _read_record(self) -> Json:
        try:
            return {"used_by": [], **(json.loads(read_text(self.record_file)) if self.record_file.exists() else {})}
        except (ValueError, TypeError) as error:
            raise Invalid(f"{self.record_file} is not a JSON object: {error}") from None


def _list_names() -> list[str]:
    return [token["name"] for token in call("GET", "/v1/tokens")]


def _write_private(file: Path, text: str) -> None:
    file.parent.mkdir(0o700, parents=True, exist_ok=True)
    file.touch(0o600)
    file.write_text(f"{text}\n")
