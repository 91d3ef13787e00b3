"""Read the text files that users write, whichever editor or shell saved them, and write files atomically."""

import errno
import json
import os
import re
import sys
import unicodedata
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

MIN_FREE_BYTES = 32 * 1024 * 1024
"""With less free space, the disk counts as full."""
FULL_DISK = tuple(os.strerror(number) for number in (errno.ENOSPC, errno.EDQUOT))
"""How a full disk shows in the output of other programs, such as git."""
_NO_REGULAR_FILE = (errno.ENOENT, errno.ENOTDIR, errno.ENAMETOOLONG, errno.ELOOP, errno.EISDIR, errno.EINVAL)


@contextmanager
def warn_on_error(logger_name: str, message: str, errors: tuple[type[Exception], ...] = (OSError,)) -> Iterator[None]:
    """Suppress the `errors`, and log `message` with the reason, unless a path merely names no regular file."""
    try:
        yield
    except errors as error:
        if getattr(error, "errno", None) not in _NO_REGULAR_FILE:
            import logging  # most commands start without it

            reason = getattr(error, "strerror", None) or type(error).__name__  # its whole text may contain a secret
            logging.getLogger(logger_name).warning("%s (%s)", message, reason)


def expand_path(path: str | Path) -> Path:
    """Expand a leading `~` that no shell has seen. A path that exists as written is kept."""
    return Path(path if os.path.exists(path) else os.path.expanduser(path))


def read_text(file: Path, *, errors: str = "strict") -> str:
    """Return a file's text with LF line endings. Raise OSError, or EncodingError as `decode` does."""
    return normalize_newlines(decode(file.read_bytes(), errors=errors))


def write_atomically(file: Path, content: str | bytes, *, mode: int | None = None, durable: bool = False) -> None:
    """Replace a file, so that readers see the old content or the new, and never a part.

    Without a `mode`, the umask decides. A `durable` file is also whole after a power failure.
    """
    data = content.encode() if isinstance(content, str) else content
    draft = file.with_name(f"{file.name}.{os.urandom(4).hex()}.new")
    descriptor = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o666 if mode is None else mode)
    try:
        with open(descriptor, "wb") as output:
            if mode is not None:
                os.fchmod(descriptor, mode)
            output.write(data)
            if durable:
                output.flush()
                os.fsync(descriptor)
        draft.replace(file)
    finally:
        draft.unlink(missing_ok=True)


def read_stdin() -> str:
    """Return standard input. Line endings are kept, since a piped patch depends on them."""
    return decode(sys.stdin.buffer.read())


def normalize_newlines(text: str) -> str:
    """Convert CRLF and CR line endings to LF."""
    return text.replace("\r\n", "\n").replace("\r", "\n")


def parse_toml(text: str) -> dict[str, Any]:
    """Raise ValueError, which names a non-ASCII character at the mistake: a pasted curly quote is hard to see."""
    import tomllib  # most commands read no TOML, and start sooner without it

    try:
        return tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        place = re.search(r"line (\d+), column (\d+)\)$", str(error))
        character = text.split("\n")[int(place[1]) - 1][int(place[2]) - 1 :][:1] if place else ""
        name = "" if character.isascii() else f": unexpected {unicodedata.name(character, ascii(character))}"
        raise ValueError(f"{error}{name}") from None


class EncodingError(UnicodeError):
    """The input is not Unicode text."""


def decode(data: bytes, *, errors: str = "strict") -> str:
    """Decode UTF-8, UTF-16 or UTF-32, and drop the byte order mark.

    Legacy code pages cannot be told apart, so they raise an EncodingError that names the line. For a text that is
    only searched or shown, pass `errors="replace"`.
    """
    # This function is undocumented, but `json.loads` has used it for all bytes since Python 3.6. It looks only at
    # the first four bytes, so it fits any text.
    encoding = json.detect_encoding(data)
    try:
        return data.decode(encoding, errors)
    except UnicodeDecodeError as error:
        line = error.object[: error.start].decode(encoding, "replace").count("\n") + 1
        raise EncodingError(f"line {line} is not valid {error.encoding.upper()}; save the file as UTF-8") from None


def encode_like(text: str, original: bytes) -> bytes:
    """Encode an edited text as the original was, which `decode` has read with `errors="surrogateescape"`."""
    return text.encode(json.detect_encoding(original), "surrogateescape")


def check_database_url(url: str) -> str:
    """Raise ValueError if parameters would become part of a SQLite file's name, unless such a file has data already."""
    if url.startswith("sqlite:///") and "?" in url and not expand_path(url.removeprefix("sqlite:///")).exists():
        raise ValueError("a SQLite URL takes no parameters; leave out the part from ? on")
    return url
