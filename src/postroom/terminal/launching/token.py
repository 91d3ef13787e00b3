"""Give an agent of `postroom run` an ordinary token, in place of the admin's that it would find in the data folder."""

import os
from contextlib import suppress

from postroom.core.address import ADMIN_TOKEN, RUN_TOKEN_PREFIX, Daemon, data_folder, find_daemon
from postroom.core.file_locks import exclusively
from postroom.core.files import read_text, write_atomically
from postroom.core.fingerprint import digest
from postroom.core.request import call_anonymously
from postroom.errors import NotFound, Unauthenticated

TOKEN_FILE = "run-token"


def drop_admin_rights() -> None:
    """Set POSTROOM_TOKEN, unless the user or another agent has. All such agents of a data folder share the token."""
    daemon = find_daemon()
    admin_file = data_folder() / ADMIN_TOKEN
    is_admin = admin_file.exists() and daemon.token == read_text(admin_file).strip()
    if os.environ.get("POSTROOM_TOKEN", "").strip() or not is_admin:
        return
    with exclusively("run-token"):
        token = _provide_token(daemon)
    os.environ["POSTROOM_TOKEN"] = token


def _provide_token(admin: Daemon) -> str:
    file = data_folder() / TOKEN_FILE
    with suppress(FileNotFoundError, Unauthenticated):  # it was revoked, or the database is new
        token = read_text(file).strip()
        call_anonymously(admin._replace(token=token), "GET", "/v1/queues")
        return token
    name = f"{RUN_TOKEN_PREFIX}{digest(admin.token)[:8]}"  # the daemons of several machines may share their tokens
    with suppress(NotFound):  # there is one if a launch was killed before it had saved the secret
        call_anonymously(admin, "DELETE", f"/v1/tokens/{name}")
    token = str(call_anonymously(admin, "POST", "/v1/tokens", {"name": name})["token"])
    write_atomically(file, token, mode=0o600)
    return token
