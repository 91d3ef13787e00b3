"""What commands share: `--json`, other names, the kinds of values that people type, and `@last`."""

import json
import os
import re
from contextlib import suppress
from pathlib import Path
from typing import Any

import click
from click.shell_completion import CompletionItem

from postroom.cli import output
from postroom.core.address import data_folder
from postroom.core.files import EncodingError, expand_path, read_stdin, read_text, write_atomically
from postroom.core.text import read_json
from postroom.errors import Invalid, NotFound, PostroomError

ALIASES = {
    "add": "create",
    "ls": "list",
    "rm": "remove",
    "next": "claim-next",
    "edit": "update",
    "who": "agents",
    "cost": "costs",
}
UNITS = {
    0.001: "ms msec millisecond milliseconds",
    1: "s sec secs second seconds",
    60: "m min mins minute minutes",
    3600: "h hr hrs hour hours",
    86_400: "d day days",
    604_800: "w week weeks",
}
SECONDS = {unit: seconds for seconds, units in UNITS.items() for unit in units.split()}
NUMBER = r"\d+(?:\.\d+)?|\.\d+"
KINDS = {"td": "todo", "msg": "message", "ev": "event", "run": "run", "pl": "plan"}
MOST_TERMINALS = 50


class Command(click.Command):
    """A command with `--json`."""

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.params.append(
            click.Option(
                ["--json"],
                is_flag=True,
                is_eager=True,
                expose_value=False,
                help="Print JSON.",
                callback=lambda context, _, given: context.meta.update(json=given),
            )
        )

    def invoke(self, context: click.Context) -> Any:
        """Name the option that a refused field came from. With `--json`, programs get the field."""
        try:
            return super().invoke(context)
        except Invalid as error:
            for each in () if output.as_json() else self.params:
                if each.name == error.field and isinstance(each, click.Option):
                    error.field = max(each.opts, key=len)
            raise


class Group(click.Group):
    """A group that also knows its commands by other names, and names the nearest one for a typing error."""

    command_class = Command
    nested: tuple[str, ...] = ()
    """Commands of its subgroups that people look for here."""

    def get_command(self, context: click.Context, name: str) -> click.Command | None:
        return self.find(name) or self.find(ALIASES.get(name, name))

    def find(self, name: str) -> click.Command | None:
        """Return the command with exactly this name."""
        return self.commands.get(name)

    def list_commands(self, context: click.Context) -> list[str]:
        return list(self.commands)

    def invoke(self, context: click.Context) -> Any:
        """Run a command. Each of its errors names a command that helps."""
        try:
            return super().invoke(context)
        except (UnicodeEncodeError, UnicodeDecodeError) as error:
            refusal: PostroomError = WrongUsage(f"{error.object[error.start : error.end]!r} is not text in UTF-8")
        except EncodingError as error:
            refusal = WrongUsage(str(error))
        except PostroomError as error:
            refusal = error
        refusal.hint = refusal.hint or f"{context.command_path} {context.invoked_subcommand} --help"
        raise refusal

    def resolve_command(self, context: click.Context, words: list[str]) -> Any:
        if not words[0].startswith("-") and self.get_command(context, words[0]) is None:
            from difflib import get_close_matches

            known = {each.split()[-1]: each for each in (*self.nested, *self.list_commands(context))}
            [near] = [known[each] for each in get_close_matches(words[0], known, 1)] or ["--help"]
            path = context.command_path
            raise WrongUsage(f"there is no command {path} {words[0]}", hint=f"{path} {near}")
        return super().resolve_command(context, words)


class WrongUsage(Invalid):
    """A command was typed in a way that it does not have."""


class BadSettings(WrongUsage):
    """The settings have a mistake."""

    def __init__(self, message: str) -> None:
        super().__init__(message, hint="correct that; `postroom doctor` then checks all settings")


class Duration(click.ParamType[float]):
    """A duration such as `90s`, `5min` or `1h30m`, in seconds. A bare number is seconds; the maximum is a year."""

    name = "duration"

    def convert(self, value: Any, param: Any, context: Any) -> float:
        text, term = str(value).strip(), rf"({NUMBER})\s*([A-Za-z]+)\s*"
        if re.fullmatch(NUMBER, text):
            text += "s"
        terms = re.findall(term, text) if re.fullmatch(f"(?:{term})+", text) else []
        if terms and all(unit.lower() in SECONDS and unit != "M" for _, unit in terms):  # M may mean months
            seconds = sum(float(number) * SECONDS[unit.lower()] for number, unit in terms)
            if seconds <= 365 * SECONDS["d"]:
                return seconds
        return self.fail(f"{value!r} is not a duration; write it as 90s, 15m, 1h30m or 1d, up to 365d", param, context)


class Value(click.ParamType[Any]):
    """JSON, or any text. `@FILE` reads a file, and `-` reads stdin."""

    name = "value"

    def convert(self, value: str, param: Any, context: Any) -> Any:
        file = expand_path(value[1:]) if value.startswith("@") else None
        try:
            text = read_text(file) if file else read_stdin() if value == "-" else value
        except (OSError, ValueError) as error:
            self.fail(f"{file or 'stdin'} cannot be read: {error}", param, context)
        try:
            return _parse_value(text, suffix=file.suffix.lower() if file else "")
        except ValueError as error:
            problem = f"{file or 'the value'} is not valid JSON: {error}"
            self.fail(f"{problem}. To store it as text, pass it as @FILE.txt", param, context)


def _parse_value(text: str, suffix: str) -> Any:
    """Return the JSON value, or else the text. Raise ValueError if it is malformed but clearly meant as JSON."""
    if suffix == ".json":
        return read_json(text)
    try:
        value = read_json(text)
    except ValueError as error:
        is_json_lines = isinstance(error, json.JSONDecodeError) and error.msg == "Extra data"
        if not suffix and not is_json_lines and re.match(r'\s*[\[{][\s\[{]*"', text):
            raise
        if re.fullmatch(r"\{.*\}|\[.*\]", text.strip(), re.DOTALL):
            output.warn(f"the value is stored as text, because it is not valid JSON: {error}")
        return text
    is_respelled = isinstance(value, int | float) and json.dumps(value) != text.strip()
    return text if is_respelled else value  # the commit 1234e56 and the version 3.10 are not numbers


class Name(click.ParamType[str]):
    """The name of something that the daemon lists. The shell can complete it."""

    name = "name"

    def __init__(self, path: str) -> None:
        self.path = path
        """The route that lists these names."""

    def known_names(self, context: click.Context) -> list[str]:
        """Return the existing names, with at most one request for each command."""
        from postroom.core.request import list_names

        cache: dict[str, list[str]] = context.meta.setdefault("names", {})
        if self.path not in cache:
            cache[self.path] = list_names(self.path)
        return cache[self.path]

    def shell_complete(self, context: click.Context, param: click.Parameter, incomplete: str) -> list[CompletionItem]:
        return [CompletionItem(name) for name in self.known_names(context) if name.startswith(incomplete)]


class CheckedName(Name):
    """A name that need not exist yet, so that a typo would succeed. A near miss of a known name gets a warning.

    The check is skipped with `--json`, where programs expect only JSON on stderr.
    """

    def __init__(self, path: str, noun: str) -> None:
        super().__init__(path)
        self.noun = noun

    def convert(self, value: str, param: Any, context: Any) -> str:
        if value and value != param.default and not context.resilient_parsing:
            self.warn_of_typo(value, context)
        return value

    def warn_of_typo(self, value: str, context: click.Context) -> None:
        """Warn if the name is unknown, and close to a known one."""
        if context.meta.get("json"):
            return
        known = self.known_names(context)
        if value not in known and (near := _find_near_name(value, known)):
            output.warn(f"there is no {self.noun} {value!r}; did you mean {near!r}?")


def _find_near_name(typed: str, known: list[str]) -> str | None:
    from difflib import get_close_matches

    if re.search(r"[:*?\[]", typed):  # an address such as channel:NAME, or a glob
        return None
    names = {name.lower(): name for name in known}
    cutoff = 0.75 if len(typed) > 3 else 0.66  # one wrong letter in four, or in three
    return next((names[near] for near in get_close_matches(typed.lower(), names, 1, cutoff)), None)


QUEUE = CheckedName("/v1/queues", noun="queue")
AGENT = CheckedName("/v1/agents", noun="agent")
SOURCE = Name("/v1/sources")


class Id(click.ParamType[str]):
    """An id, a part of it that the daemon completes, or `@last`: the last one that this terminal has shown."""

    name = "id"

    def __init__(self, kind: str) -> None:
        self.kind = kind

    def convert(self, value: str, param: Any, context: Any) -> str:
        if value != "@last":
            return value
        shown = _read_last().get(_terminal(), {})
        traceable = [id for kind, id in shown.items() if kind not in ("run", "plan")]
        if id := shown.get(self.kind) or (traceable and self.kind == "any" and traceable[-1]):
            return str(id)
        kind = "todo" if self.kind == "any" else self.kind
        hint = "postroom runner runs" if kind == "run" else f"postroom {kind} list"
        raise NotFound(f"@last means the last {kind} shown in this terminal, and there is none yet", hint=hint)


def remember(id: str) -> None:
    """Let `@last` mean this todo, message, event or run in this terminal."""
    terminals, file = _read_last(), _last_file()
    shown = terminals.pop(_terminal(), {})
    kind = KINDS.get(id.partition("_")[0], "message")  # whose senders may choose any id
    shown.pop(kind, None)
    terminals[_terminal()] = {**shown, kind: id}
    with suppress(OSError):  # it is a convenience
        file.parent.mkdir(0o700, parents=True, exist_ok=True)
        write_atomically(file, json.dumps(dict(list(terminals.items())[-MOST_TERMINALS:])))


def _read_last() -> dict[str, dict[str, str]]:
    try:
        found: dict[str, dict[str, str]] = json.loads(_last_file().read_text())
    except (OSError, ValueError):
        return {}
    return found


def _last_file() -> Path:
    return data_folder() / "last.json"


def _terminal() -> str:
    """Return what tells this terminal, or this agent's session, from all others."""
    names = ("POSTROOM_AGENT", "CLAUDE_CODE_SESSION_ID", "TMUX_PANE")
    return next(filter(None, map(os.environ.get, names)), str(os.getsid(0)))
