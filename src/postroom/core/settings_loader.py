"""Load the settings from flags, the environment and `postroom.toml`, in this order, and write that file."""

import os
import re
from collections.abc import Mapping, Sequence
from difflib import get_close_matches
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar, get_args

from pydantic import BaseModel, ValidationError

from postroom.core.address import DATA_FOLDER
from postroom.core.conversion.model import Conversion
from postroom.core.conversion.places import find_old_file
from postroom.core.conversion.settings import FORMAT, convert
from postroom.core.files import expand_path, parse_toml, read_text, write_atomically
from postroom.core.settings import Settings
from postroom.core.text import explain
from postroom.errors import Misconfigured

if TYPE_CHECKING:
    from tomlkit import TOMLDocument

Model = TypeVar("Model", bound=BaseModel)

PREFIX = "POSTROOM_"
ADOPTED_RULES = "adopted-rules.json"
"""In the data folder: the rules of release 0.1 that were moved from the database to the settings file."""
NEW_FILE = f"format = {FORMAT}\n\n"


def load(flags: Mapping[str, Any], environment: Mapping[str, str] = os.environ) -> Settings:
    """Read the settings; raise ValueError that names the flag, variable, or file, line and key of each mistake."""
    values, origin = _read_overrides(flags, environment)
    file = find_file(flags, environment)
    if "config" in values and not file.exists():
        raise ValueError(f"{origin['config']}: there is no file {file}")
    values = read(file) | values
    if environment.get("POSTROOM_DATABASE_URL") and "database" not in values:  # an empty SQLite file would be opened
        raise ValueError("POSTROOM_DATABASE_URL: rename this variable to POSTROOM_DATABASE")
    return check(Settings, values | {"config": file, "origin": origin}, file, origin)


def find_file(flags: Mapping[str, Any], environment: Mapping[str, str] = os.environ) -> Path:
    """Return the path of the settings file, which need not exist."""
    values, _ = _read_overrides(flags, environment)
    folder = expand_path(values.get("data", DATA_FOLDER))
    files = [folder / "postroom.toml", find_old_file(environment)]
    return expand_path(values.get("config") or next(filter(os.path.exists, files), files[0])).absolute()


def _read_overrides(flags: Mapping[str, Any], environment: Mapping[str, str]) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the settings given as flags or variables, and the flag or variable of each."""
    values, origin = {}, {}
    for key in Settings.model_fields:
        variable = PREFIX + key.upper()
        if value := environment.get(variable, "").strip():
            values[key], origin[key] = value, variable
    for key, flag in flags.items():
        if flag is not None:
            values[key], origin[key] = flag, f"--{key.replace('_', '-')}"
    return values, origin


def set_database(file: Path, url: str) -> None:
    """Let the settings name this database. Everything else in the file stays, its format too."""
    import tomlkit

    document = tomlkit.parse(read_text(file) if file.exists() else NEW_FILE)
    document["database"] = url
    write(file, tomlkit.dumps(document))


def write(file: Path, text: str) -> None:
    """Replace a file in one step. From then on only its owner can read it."""
    file.parent.mkdir(0o700, parents=True, exist_ok=True)
    write_atomically(file.resolve(), text, mode=0o600)


def open_document(file: Path, data: Path) -> "TOMLDocument":
    """Return the settings file for editing. An old one is converted first, and its copy is kept in `data`."""
    import tomlkit

    from postroom.core.conversion.rewrite import rewrite

    conversion = read_converted(file)  # whose error names the file
    if conversion.queues:  # the converted file lacks them, and only the daemon stores them in the database
        raise Misconfigured(f"{file} has [queue.NAME] tables; start the daemon once to convert them, then try again")
    rewrite(file, data)
    return tomlkit.parse(read_text(file) if file.exists() else NEW_FILE)


def read(file: Path) -> dict[str, Any]:
    """Return the settings in a file of any format, as they are written today. Raise ValueError."""
    values = read_converted(file).values
    del values["format"]
    return values


def read_converted(file: Path) -> Conversion:
    """Convert a settings file in memory. Raise ValueError."""
    values = read_toml(file)
    try:
        return convert(values, file.parent)
    except ValueError as error:
        raise ValueError(f"{file}: {error}") from None


def read_toml(file: Path) -> dict[str, Any]:
    """Return the content of a TOML file, or nothing if there is none; raise ValueError if it cannot be read."""
    try:
        return parse_toml(read_text(file) if file.exists() else "")
    except (OSError, ValueError) as error:
        raise ValueError(f"{file}: {error}") from None


def check(
    model: type[Model],
    values: Mapping[str, Any],
    file: Path,
    origin: Mapping[str, str] | None = None,
    context: object = None,
) -> Model:
    """Return values as a model. `origin` names the flags and variables of those that do not come from the file."""
    try:
        return model.model_validate(values, context=context)
    except ValidationError as error:
        text, mistakes = read_text(file) if file.exists() else "", []
        for wrong in error.errors():
            path = wrong["loc"]
            key = ".".join(part for part in path if isinstance(part, str))
            place = ((origin or {}).get(str(path[0])) or f"{file}:{_line(text, path)}: {key}") if path else file
            mistakes.append(f"{place}: {_explain(wrong, key, model)}")
        raise ValueError("\n".join(mistakes)) from None


def _explain(mistake: Mapping[str, Any], key: str, model: type[BaseModel]) -> str:
    """Describe a validation error, with the likely fix for a misspelled or misplaced key."""
    if mistake["type"] == "list_type" and isinstance(mistake["input"], dict):
        return f"write [[{key}]], with double brackets"
    message = explain(mistake)
    if mistake["type"] != "extra_forbidden":
        return message
    known = _list_keys(model)
    table, _, name = key.rpartition(".")
    siblings = [each.rpartition(".")[2] for each in known if each.rpartition(".")[0] == table]
    if name in known or name == "format":
        return f"{message}; move {name} above the first table"
    near = get_close_matches(name.lower(), siblings, 1, 0.7) or [each for each in known if each.endswith(f".{name}")]
    return f"{message}; did you mean {near[0]}?" if near else message


def _list_keys(annotation: Any) -> list[str]:
    """Return the dotted keys that a type accepts."""
    if not (isinstance(annotation, type) and issubclass(annotation, BaseModel)):
        return [key for argument in get_args(annotation) for key in _list_keys(argument)]
    keys = []
    for name, field in annotation.model_fields.items():
        keys += [field.alias or name, *(f"{name}.{key}" for key in _list_keys(field.annotation))]
    return keys


def _line(text: str, path: Sequence[str | int]) -> int:
    """Return the number of the line where a key is set, or where the table begins that should have it."""
    lines, at, table = re.sub(r"[ \t]", "", text).split("\n"), 0, ""
    for part in path:
        if isinstance(part, int):  # the tables `[[name]]` are counted
            tables = [number for number in range(at, len(lines)) if lines[number].startswith(f"[[{table}]]")]
            found = tables[part:]
        else:
            table = f"{table}.{part}".strip(".")
            end = next((number for number in range(at + 1, len(lines)) if lines[number].startswith("[")), len(lines))
            key = re.compile(rf"\s*[\"']?{re.escape(part)}\b")
            found = [number for number in range(at, end) if key.match(lines[number])]
            found += [number for number in range(at, len(lines)) if lines[number].strip("[ ").startswith(f"{table}]")]
        at = found[0] if found else at
    return at + 1
