"""Break a project's source files for a moment, to see that its check can fail."""

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from fnmatch import fnmatchcase
from pathlib import Path, PurePosixPath

_FAILING = {
    ".py": 'raise RuntimeError("broken on purpose")',
    ".js .mjs .cjs .jsx .ts .mts .cts .tsx": 'throw new Error("broken on purpose");',
    ".rb": 'raise "broken on purpose"',
    ".rs .go .java .kt .scala .swift .cs .c .cc .cpp .php .ex .hs .zig": ") broken on purpose (",
}
"""A last line for each language. Where that is possible it is valid code, so that a linter alone does not notice."""
_LINES = {suffix: line for suffixes, line in _FAILING.items() for suffix in suffixes.split()}
_OTHER_FOLDER = re.compile(
    r"\..*|_*(tests?|testing|specs?|fixtures|mocks)_*|docs?|examples?|bench(marks?|es)?|scripts|node_modules|vendor"
)
_OTHER_FILE = re.compile(
    r"(\..*|tests?([_.-].*)?|.*[_.-](tests?|spec|config|conf|d)|.*Tests?|conftest|setup|noxfile|(gulp|Grunt)file|build)"
)


def find_sources(paths: Sequence[str], *, tests: Sequence[str] = ()) -> list[str]:
    """Leave out tests, documentation and build scripts: their failure says nothing about the code under test."""
    return [
        str(path)
        for path in map(PurePosixPath, paths)
        if path.suffix in _LINES
        and not any(map(_OTHER_FOLDER.fullmatch, path.parts[:-1]))
        and not _OTHER_FILE.fullmatch(path.stem)
        and not any(fnmatchcase(str(path), pattern) for pattern in tests)
    ]


@contextmanager
def broken(folder: Path, sources: Sequence[str]) -> Iterator[None]:
    """Break all of them, since no single file is sure to be tested. Commands may have left links, which are skipped."""

    def is_plain(file: Path) -> bool:
        return file.resolve() == file and file.is_file()

    originals = {file: file.read_bytes() for file in (folder / each for each in sources) if is_plain(file)}
    for file, content in originals.items():
        _replace(file, content + f"\n{_LINES[file.suffix]}\n".encode())
    yield
    for file, content in originals.items():
        if is_plain(file):
            _replace(file, content)


def _replace(file: Path, content: bytes) -> None:
    """Make a new file: an installer may have hard-linked the old one."""
    mode = file.stat().st_mode
    file.unlink()
    file.write_bytes(content)
    file.chmod(mode)
