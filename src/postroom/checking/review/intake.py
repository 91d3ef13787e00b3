"""Take one test file from a reviewer's workspace, and nothing else."""

import posixpath
from collections.abc import Collection
from typing import NamedTuple

from postroom.checking.evidence.declarations import is_source
from postroom.checking.inventory import parents
from postroom.checking.recipes.recipe import Recipe, is_test
from postroom.core.files import EncodingError, decode
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.shell import Shell

MAX_TEST_BYTES = 16_000
MAX_PATH = 200


class ReviewTest(NamedTuple):
    """A test file that a reviewer has written."""

    path: str
    source: str


class Refused(ValueError):
    """A file is not run. The message is a clause."""


def take_test(name: str, shell: Shell, recipe: Recipe, *, tracked: Collection[str]) -> ReviewTest:
    """Return a new test file of the shell's workspace without its secrets, or raise Refused."""
    path = posixpath.normpath(name.partition("::")[0]).removeprefix(f"{shell.area.root}/")
    if path.startswith("/") or {"..", ".git"}.intersection(path.lower().split("/")):
        raise Refused("it is outside the checkout")
    if len(path) > MAX_PATH or not path.isprintable():
        raise Refused(f"its path has control characters, or more than {MAX_PATH} characters")
    files = UntrustedFolder(shell.area.root)
    with_folders = {path, *parents([path])}
    if any(map(files.is_link, with_folders)):
        raise Refused("it is a link, or lies behind one")
    if not with_folders.isdisjoint(tracked) or path in parents(tracked):
        raise Refused("it would replace a file of the project, and a test needs a new one")
    if not (is_test(path, recipe) and is_source(path)):
        raise Refused("it is not named like a test file")
    try:
        content = files.read(path, MAX_TEST_BYTES + 1)
    except OSError:
        raise Refused("there is no such file; its path must start at the repository's root") from None
    if len(content) > MAX_TEST_BYTES:
        raise Refused(f"it has more than {MAX_TEST_BYTES:,} bytes")
    try:
        source = decode(content).replace("\r\n", "\n")
    except EncodingError:
        raise Refused("it is not text in UTF-8") from None
    if "\0" in source:
        raise Refused("it is not text in UTF-8")
    return ReviewTest(path, shell.sanitize(source))
