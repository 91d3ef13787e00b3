"""Read the variables of a `.env` file, and give them other values in a copy of it.

python-dotenv finds the assignments. Its `set_key` is not used, since that rewrites whole lines and all line ends.
"""

import io
import os
import re
import stat
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from postroom.core.files import EncodingError, decode, encode_like, write_atomically
from postroom.errors import Invalid

_PLAIN = re.compile(r"[\w@%+=:,./?-]")
"""Such characters need no quotes, which some readers would keep."""
_INTERPRETED = "$`\\\"'#\r\n"
"""Unless in single quotes, these mean something to most readers, so an old value is no example for them."""
_COLON = re.compile(r"^([ \t]*(?:export[ \t]+)?\w+[ \t]*):([= \t])", re.MULTILINE)
_LAST_BACKSLASH = re.compile(r"""(=[ \t]*(["'])(?:(?!\2).)*)\\(?=\2[ \t]*(?:[ \t]#.*)?$)""", re.MULTILINE)
_LAST_SEMICOLON = re.compile(r"""(?<=["']);(?=[ \t]*(?:#.*)?$)""", re.MULTILINE)
_CONNECTION_STRING = r"\w+=|[A-Z][a-z]+ \w+="
_FIRST_OF_SEVERAL = re.compile(
    rf"""^([ \t]*(export[ \t]+)?\w+=(?!{_CONNECTION_STRING})(?:"[^"\n]*"|'[^'\n]*'|[^\s"']*?))"""
    r"[ \t;](?=[ \t]*export[ \t]+\w+=|(?<!;)[ \t]*(?(2)\w+|[A-Z_][A-Z\d_]*)=)",
    re.MULTILINE,
)


class _Assignment(NamedTuple):
    """The place of a value in the text, with its quotes."""

    name: str
    start: int
    end: int
    quote: str
    is_malformed: bool = False
    """Then the place is the rest of the line."""

    def read(self, text: str) -> str:
        return text[self.start + len(self.quote) : self.end - len(self.quote)]


def is_settings_file(path: str) -> bool:
    return os.path.basename(path).startswith(".env")


def read_values(file: Path) -> list[tuple[str, str]]:
    """Return the name and the value of each assignment."""
    return parse_values(_decode(file.read_bytes()))


def parse_values(text: str) -> list[tuple[str, str]]:
    return [(assignment.name, assignment.read(text).strip()) for assignment in _find_assignments(text)]


def replace_values(file: Path, values: Mapping[str, str]) -> None:
    """Change the values of these variables and nothing else, since some tools prefer the file to the environment.

    The file keeps its modification time. A link is replaced, so that its target stays as it is. Raise Invalid if
    the line of such a variable cannot be parsed.
    """
    if not (values and file.is_file()):
        return
    status = file.stat()
    content = file.read_bytes()
    old = _decode(content)
    new = old
    assignments = [assignment for assignment in _find_assignments(old) if assignment.name in values]
    for assignment in reversed(assignments):
        if assignment.is_malformed:
            problem = f"{assignment.name} cannot be replaced in {file}, since its line cannot be parsed"
            raise Invalid(problem, hint="give it one value with one pair of quotes, there and in your clone")
        quoted = _quote(values[assignment.name], old=assignment.read(old), quote=assignment.quote)
        new = new[: assignment.start] + quoted + new[assignment.end :]
    if new != old:
        write_atomically(file, encode_like(new, content), mode=stat.S_IMODE(status.st_mode))
        os.utime(file, ns=(status.st_atime_ns, status.st_mtime_ns))


def _decode(content: bytes) -> str:
    """Return a file's text. The bytes of a legacy code page are kept, since they may be part of a password."""
    try:
        return decode(content, errors="surrogateescape")
    except EncodingError:  # a binary file, such as one that git-crypt has not decrypted
        return ""


def _quote(value: str, *, old: str, quote: str) -> str:
    """Keep the old quotes, or their absence, if they have served for the same special characters."""
    if set(_PLAIN.sub("", value)) <= set(old).difference(_INTERPRETED):
        return quote + value + quote
    if "'" not in value:
        return f"'{value}'"
    return '"' + re.sub(r'[$`\\"]', r"\\\g<0>", value) + '"'


def _find_assignments(text: str) -> Iterator[_Assignment]:
    from dotenv.parser import parse_stream  # most commands read no such file

    simple = _simplify(text)
    position = 0
    while position < len(simple):
        for binding in parse_stream(io.StringIO(simple[position:])):
            source = binding.original.string
            if binding.error:  # an unclosed quote must not hide the next lines
                first_line = source.lstrip().partition("\n")[0]
                position += source.index(first_line) + len(first_line)
                if match := re.match(r"(?:export\s+)?(\w+)\s*=(.*)", first_line):
                    yield _Assignment(match[1], position - len(match[2]), position, "", is_malformed=True)
                break
            if binding.key and binding.value is not None and re.fullmatch(r"\w+", binding.key):
                after_name = source.partition("=")[2]
                written = after_name.lstrip(" \t")
                quote = written[0] if written.startswith(("'", '"')) else ""
                if written.startswith("#") and not binding.value:  # the comment needs its space
                    written = after_name[-len(written) - 1 :]
                start = position + len(source) - len(written)
                yield _Assignment(binding.key, start, start + len(binding.value) + 2 * len(quote), quote)
            position += len(source)


def _simplify(text: str) -> str:
    """Return a text of the same length, in which the forms of other readers are those of python-dotenv.

    Those are `A: 1`, `A:=1`, `A='C:\\'`, `A="1";` and `export A=1 B=2`. Without escapes, values keep their lengths.
    """
    text = text.replace("\r", "\n").replace("\ufeff", " ")  # files joined by `cat` keep their byte order marks
    text = _COLON.sub(lambda match: match[1] + (" =" if match[2] == "=" else "= "), text)
    text = _LAST_BACKSLASH.sub(r"\1_", text)
    text = re.sub(r"\\.?", lambda escape: "_" * len(escape[0]), text)
    text = _LAST_SEMICOLON.sub(" ", text)
    count = 1
    while count:
        text, count = _FIRST_OF_SEVERAL.subn("\\1\n", text)
    return text
