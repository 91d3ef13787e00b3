"""The top level of the settings file, with the keys of release 0.1."""

# ruff: noqa: RUF012  # pydantic copies mutable defaults

import math
import os
from pathlib import Path
from typing import Annotated, Any, Literal, Self

from pydantic import BeforeValidator, Field, ValidationInfo, field_validator, model_validator
from pydantic_core import PydanticKnownError

from postroom.compat.settings import differences, tables
from postroom.compat.settings.database import split_pooler
from postroom.compat.settings.places import user_files
from postroom.compat.settings.sources import OldSource, is_old
from postroom.core import settings_loader
from postroom.core.settings import UNIQUE_NAMES, OpencodeServer, QueueName, Settings, Table, UserPath, WebhookReceiver
from postroom.queue.queues.model import QueueChanges
from postroom.sources.rules import Patterns
from postroom.sources.settings import Source
from postroom.sources.settings_file import SettingsFile

VARIABLES = {"database": "POSTROOM_DATABASE_URL", "host": "POSTROOM_HOST", "socket": "POSTROOM_SOCKET"}


class OldOpencode(OpencodeServer):
    """`[[opencode]]` with a password outside the file."""

    password_env: str = ""
    password_file: UserPath | None = None

    @model_validator(mode="after")
    def read_password(self, info: ValidationInfo) -> Self:
        if self.password_env:
            self.password = tables.read_variable(self.password_env, info)
        elif self.password_file:
            self.password = tables.read_file(self.password_file.absolute(), info)[0]
        return self


class OldReceiver(WebhookReceiver):
    """`[[webhook]]` whose receiver expects the old request body."""

    secret_env: str = ""
    secret_file: str = ""
    allow_private: bool = False
    timeout_s: Annotated[float, Field(ge=1, le=15)] = 15
    max_payload_bytes: Annotated[int, Field(ge=0)] = 65_536

    @model_validator(mode="before")
    @classmethod
    def read_secrets(cls, table: dict[str, Any], info: ValidationInfo) -> dict[str, Any]:
        if len(table.keys() & {"secrets", "secret_env", "secret_file"}) != 1:
            raise ValueError("give exactly one of secrets, secret_env and secret_file")
        if str(table.get("url")).lower().startswith("http:") and not table.get("allow_private"):
            raise ValueError("an http:// url needs allow_private = true")
        if "secret_env" in table:
            return table | {"secrets": tables.read_variable(str(table["secret_env"]), info).split()}
        if "secret_file" in table:
            return table | {"secrets": " ".join(tables.read_file(Path(str(table["secret_file"])), info)).split()}
        return table


class Http(Table):
    """`[http]`: the names under which a reverse proxy serves the API."""

    hosts: list[str] = []


class Queue(QueueChanges):
    """`[queue.NAME]`: applied at each start."""

    max_running: Annotated[int | None, Field(alias="max_in_flight", ge=0, le=1_000_000)] = None

    @field_validator("lease_s", "keep_done_s", "keep_dead_s", mode="before")
    @classmethod
    def round_seconds(cls, value: Any) -> Any:
        return round(value) if isinstance(value, float) and math.isfinite(value) else value


class Allow(Table):
    """`[[post.allow]]`: globs of senders, and of the recipients that they may write to."""

    senders: Annotated[Patterns, Field(alias="from")]
    to: Patterns


class Post(Table):
    """`[post]`: limits on messages."""

    allow: list[Allow] = []
    rate_per_minute: Annotated[int, Field(ge=0)] = 600
    lease_s: float | None = None
    ack_s: float | None = None
    unknown_s: float | None = None


def _only_table(value: Any) -> Any:
    """Keep today's hint for a source's `queue` that has strayed to the top level."""
    if not isinstance(value, dict):
        raise PydanticKnownError("extra_forbidden")
    return value


class OldSettings(Settings):
    """Settings that accept the keys of both releases."""

    host: Literal["127.0.0.1", "localhost", "::1"] = "127.0.0.1"
    second_socket: Annotated[UserPath | None, Field(alias="socket")] = None
    """Served in addition to the socket in the data folder, on which hooks and runs rely."""
    open: bool = False
    http: Http = Http()
    queue: Annotated[dict[QueueName, Queue], BeforeValidator(_only_table)] = {}
    post: Post = Post()
    opencode: list[Annotated[OpencodeServer, tables.or_old(OldOpencode)]] = []
    webhook: Annotated[list[Annotated[WebhookReceiver, tables.or_old(OldReceiver)]], UNIQUE_NAMES] = []

    @model_validator(mode="after")
    def read_pooler(self) -> Self:
        if split_pooler(self.database)[1]:
            self.pooler = True
        return self

    @property
    def database_url(self) -> str:
        return split_pooler(super().database_url)[0]

    @property
    def warnings(self) -> list[str]:
        """What the daemon logs at startup."""
        found = ["open: every local program is admin without a token, including runs"] if self.open else []
        if self.post.model_fields_set - {"allow", "rate_per_minute"}:
            found.append(str(differences.DELIVERY_TIMES))
        return found

    def environment(self) -> dict[str, str]:
        names = [each.password_env for each in self.opencode if isinstance(each, OldOpencode)]
        names += [each.secret_env for each in self.webhook if isinstance(each, OldReceiver)]
        for source in self.source:
            names += given if isinstance(given := source.get("secrets_env", ""), list) else [given]
        names += VARIABLES.values()
        return super().environment() | {name: value for name, value in os.environ.items() if name in names}


class OldSettingsFile(OldSettings, SettingsFile):
    """The same with validated sources."""

    source: Annotated[list[Annotated[Source, tables.or_old(OldSource, is_old)]], UNIQUE_NAMES] = []


def enable() -> None:
    """Accept the settings of 0.1 in this process."""
    models: dict[Any, Any] = {Settings: OldSettings, SettingsFile: OldSettingsFile}
    settings_loader.extension = settings_loader.Extension(models=models, variables=VARIABLES, files=user_files)
