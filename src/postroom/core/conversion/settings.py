"""Converts the values of a whole settings file. Nothing here writes."""

from collections.abc import Iterator
from contextlib import contextmanager
from copy import deepcopy
from pathlib import Path

from postroom.core.conversion import sources
from postroom.core.conversion.model import Conversion, NotConvertible, Table, as_list, list_tables
from postroom.core.conversion.secrets import pop_references

FORMAT = 2
"""The value of `format` in a current file."""

KEPT_FOR_RUNNERS = {"check_merge": False}
KEPT_FOR_SOURCES = {"respond_to": "none", "push_to_pull_requests": False, "review_pull_requests": False}
"""Earlier defaults that are written out, because the current ones would push or comment where nothing did before."""
CLEAN_CHECK = "checks now run in a clean checkout; make ignored files that they need in `setup`, or name them in `copy`"
SANDBOX = "it now runs in the sandbox; `postroom init --update` finds the hosts that it needs, or turns that off"
LIMITS = ("at_once", "daily_budget_usd", "issue_budget_usd")
DROPPED = {
    "open": "callers need a token, such as the one in the data folder's admin-token",
    "host": "the daemon listens on 127.0.0.1",
    "socket": "the daemon's sockets are in the data folder",
    "http": "a reverse proxy must send the API the host name localhost, and the web pages need pages_url",
}
"""Keys of 0.1 that only opened something further, with what holds without them."""
MESSAGES_A_MINUTE = 600
WEBHOOK_PAYLOAD_BYTES = 65_536


def convert(values: Table, folder: Path) -> Conversion:
    """Return the values of a file of any format in the current one. Raise ValueError if that is impossible."""
    conversion = Conversion(values={"format": FORMAT, **deepcopy(values)}, folder=folder)
    if conversion.values["format"] != FORMAT:
        raise ValueError(f"format: this release reads format = {FORMAT}; was the file written by a newer one?")
    for runner in list_tables(conversion.values, "runner"):
        was_clean = runner.pop("clean_check", "format" in values)
        runner.pop("evidence", None)
        if not was_clean:
            conversion.notes.append(f"runner {runner.get('name')}: {CLEAN_CHECK}")
    if "format" not in values:
        _convert_top_level(conversion)
        _convert_post(conversion)
        _convert_tables(conversion)
    return conversion


def _convert_top_level(conversion: Conversion) -> None:
    values = conversion.values
    for key, consequence in DROPPED.items():
        if values.pop(key, None):
            conversion.notes.append(f"{key} is gone: {consequence}")

    if values.get("runner") and (unset := [key for key in LIMITS if key not in values]):
        conversion.notes.append(f"{', '.join(unset)}: a limit now applies by default, which `postroom config` shows")

    url, _, query = str(values.get("database")).partition("?")
    parameters = query.split("&")
    if "pooler=transaction" in parameters:
        parameters.remove("pooler=transaction")
        values["database"] = f"{url}?{'&'.join(parameters)}".removesuffix("?")
        values["pooler"] = True

    if isinstance(values.get("queue"), dict):  # a text here is a source's `queue` that has strayed
        conversion.queues = values.pop("queue")


def _convert_post(conversion: Conversion) -> None:
    post = conversion.values.get("post")
    if not isinstance(post, dict):
        return
    if post.get("allow"):
        raise NotConvertible(
            "[[post.allow]]: recipients can no longer be restricted; remove these tables to let every agent write to "
            "every other, or give agents that must stay apart their own daemons"
        )
    if post.get("rate_per_minute") in range(1, MESSAGES_A_MINUTE):
        raise NotConvertible(
            f"post.rate_per_minute: the limit is {MESSAGES_A_MINUTE} messages a minute for each token; remove the key "
            "to accept that"
        )
    del conversion.values["post"]
    conversion.notes.append(f"[post] is gone: each token may send {MESSAGES_A_MINUTE} messages a minute")


def _convert_tables(conversion: Conversion) -> None:
    for runner in list_tables(conversion.values, "runner"):
        _add_missing(runner, KEPT_FOR_RUNNERS)
        if "sandbox" not in runner and not runner.get("wrapper"):
            conversion.notes.append(f"runner {runner.get('name')}: {SANDBOX}")
        # Arguments of the user's own used to turn off the Agent Client Protocol.
        if runner.get("arguments") and Path(str(runner.get("program"))).name in ("gemini", "copilot", "qwen"):
            runner.setdefault("protocol", "stdin")
    for source in list_tables(conversion.values, "source"):
        if sources.is_old(source):
            with _naming("source", source):
                sources.convert_source(source, conversion)
        if source.get("token"):  # without one, nothing can be written to a forge
            _add_missing(source, KEPT_FOR_SOURCES)
    for receiver in list_tables(conversion.values, "webhook"):
        with _naming("webhook", receiver):
            _convert_receiver(receiver, conversion)
    for server in list_tables(conversion.values, "opencode"):
        if references := pop_references(server, "password", Path.cwd()):
            server["password"] = references[0]


def _convert_receiver(receiver: Table, conversion: Conversion) -> None:
    before = dict(receiver)
    if not receiver.pop("allow_private", True):
        raise NotConvertible("allow_private: addresses are no longer checked; check the url, and remove the key")
    if receiver.pop("max_payload_bytes", WEBHOOK_PAYLOAD_BYTES) in range(WEBHOOK_PAYLOAD_BYTES):
        raise NotConvertible("max_payload_bytes: the receiver gets whole messages; remove the key to accept that")
    receiver.pop("timeout_s", None)
    if references := pop_references(receiver, "secret", conversion.folder):
        receiver["secrets"] = references + as_list(receiver.get("secrets", []))
    if receiver != before:
        conversion.notes.append(f"webhook {receiver.get('name')}: the receiver gets the current request body")


def _add_missing(table: Table, values: Table) -> None:
    for key, value in values.items():
        table.setdefault(key, value)


@contextmanager
def _naming(kind: str, table: Table) -> Iterator[None]:
    try:
        yield
    except NotConvertible as error:
        raise NotConvertible(f"{kind} {table.get('name')}: {error}") from None
