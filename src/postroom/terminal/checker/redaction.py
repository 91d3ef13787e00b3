"""Keep the user's secrets out of what a checker sends, logs and commits."""

import logging
from collections.abc import Mapping
from functools import partial
from typing import Any

from postroom.checking.leaks import Search
from postroom.core.redaction import Redactor
from postroom.git.repository import Repository
from postroom.git.uncommitted import Uncommitted, commit_work
from postroom.provisioning.settings import read_secret_files
from postroom.sandbox.environment import Secrets

_IDENTIFIERS = {
    "agent",
    "base",
    "branch",
    "clone",
    "commit",
    "directory",
    "dropped",
    "head",
    "holder",
    "kind",
    "level",
    "newer_base",
    "remote",
    "repository",
    "stash",
    "state",
    "status",
    "subfolder",
    "target",
    "todo_id",
    "topics",
    "verdict",
}
"""Fields that programs act on. They have to arrive whole, even if `.env` has a commit's id or the folder's name."""


def redact_fields(value: Any, redactor: Redactor) -> Any:
    """Return a request's body without secrets in its texts."""
    match value:
        case str():
            return redactor.text(value)
        case list() | tuple():
            return [redact_fields(item, redactor) for item in value]
        case dict():
            return {key: item if key in _IDENTIFIERS else redact_fields(item, redactor) for key, item in value.items()}
    return value


class RedactingFormatter(logging.Formatter):
    """Formats log records, with their tracebacks, without secrets."""

    def __init__(self, secrets: Mapping[str, str]) -> None:
        super().__init__("%(asctime)s %(message)s")
        self._redactor = Redactor(secrets)

    def format(self, record: logging.LogRecord) -> str:
        return self._redactor.text(super().format(record))


def commit_without_secrets(
    git: Repository, *, head: str, base: str, secrets: dict[str, str] | None = None
) -> Uncommitted:
    """Commit a folder's uncommitted work, except for the files that a runner would not publish."""
    find_blobs = partial(_find_secret_blobs, git, secrets or {})
    return commit_work(git, head=head, base=base, private=(), find_secret_blobs=find_blobs)


def _find_secret_blobs(git: Repository, secrets: dict[str, str], commit: str, parents: list[str]) -> set[str]:
    search = Search(secrets=secrets | Secrets().environment({}).secrets | read_secret_files(git))
    return {leak.object_id for leak in search.find(git, commit, published=parents)}
