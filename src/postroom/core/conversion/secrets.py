"""Turns the keys of release 0.1 that named a variable or a file into `env:NAME` and `file:PATH`."""

from pathlib import Path

from postroom.core.conversion.model import NotConvertible, Table, as_list
from postroom.core.files import read_text


def pop_references(table: Table, prefix: str, folder: Path) -> list[str]:
    """Remove `PREFIX_env` and `PREFIX_file` from a table, and return them as references."""
    references = [f"env:{name}" for name in as_list(table.pop(f"{prefix}_env", [])) if name]
    if path := table.pop(f"{prefix}_file", ""):
        file = (folder / Path(str(path)).expanduser()).absolute()
        _check_lines(file, f"{prefix}_file")
        references.append(f"file:{file}")
    return references


def _check_lines(file: Path, key: str) -> None:
    """Each line was a secret, and `file:` splits at spaces. Every word of a passphrase would become a valid secret."""
    try:
        lines = read_text(file).splitlines()
    except (OSError, ValueError):
        return  # the daemon reports this when it reads the reference
    if any(len(line.split()) > 1 for line in lines):
        raise NotConvertible(
            f"{key}: a secret in {file} contains a space; put it into a variable, and name that as {key[:-5]}_env"
        )
