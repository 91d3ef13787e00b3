"""Break a project's files for a moment, to see that its checks can fail."""

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from fnmatch import fnmatchcase
from pathlib import Path, PurePosixPath

from postroom.checking.coverage.confirmation import insert_crashes
from postroom.checking.coverage.syntax import read_outline
from postroom.checking.manifests import is_manifest
from postroom.core.untrusted import UntrustedFolder

Edit = Callable[[str, bytes], bytes]
"""Gets a file's path and content, and returns the broken content."""
_PRODUCT = "9973 * 9967"
MARKER = str(9973 * 9967)
"""Only running a broken file prints this. A linter can quote the line, but does not multiply."""
_SCRIPTS = ".js .mjs .cjs .jsx .ts .mts .cts .tsx"
_DOCUMENTS = (".md", ".rst", ".html", ".css", ".scss", ".less", ".vue", ".svelte", ".po", ".sql")
_CONFIGURATION = re.compile(r"(^|/)(\.|scripts/|(setup|noxfile|manage|gulpfile|Gruntfile)\.)|\.conf(ig)?\.")
_OTHER_LINTABLE = re.compile(r"(^|/)(?!\.|[^/]*config|Taskfile)([^/]*\.(ya?ml|json|sh)|[^/.]+)$")
_SHELL_SCRIPT = re.compile(rb"#!.*sh\b")
_FAILING = {
    ".py": f"raise RuntimeError({_PRODUCT})",
    _SCRIPTS: f"throw new Error(String({_PRODUCT}))",
    ".rb": f"raise String({_PRODUCT})",
    ".rs .go .java .kt .scala .swift .cs .c .cc .cpp .h .hpp .pyx .php .ex .hs .zig": ") broken on purpose (",
}
"""A last line for each language. Where that is possible it is valid code, which a linter lets pass."""
_LINES = {suffix: line for suffixes, line in _FAILING.items() for suffix in suffixes.split()}
_OTHER_FOLDER = re.compile(
    r"\..*|_*(tests?|testing|specs?|fixtures|mocks)_*|docs?|examples?|bench(marks?|es)?|scripts|node_modules|vendor"
)
_OTHER_FILE = re.compile(
    r"(\..*|tests?([_.-].*)?|.*[_.-](tests?|spec|config|conf|d)|.*Tests?|conftest|setup|noxfile|(gulp|Grunt)file|build)"
)


def find_sources(paths: Sequence[str], *, tests: Sequence[str] = ()) -> list[str]:
    """Return the files that can be mutated.

    Leave out tests, documentation and build scripts: their failure says nothing about the code under test.
    """
    return [
        str(path)
        for path in map(PurePosixPath, paths)
        if path.suffix in _LINES
        and is_in_source_folder(str(path))
        and not _OTHER_FILE.fullmatch(path.stem)
        and not any(fnmatchcase(str(path), pattern) for pattern in tests)
    ]


def is_in_source_folder(path: str) -> bool:
    """Return whether a file is outside the folders for tests, documentation, tools and other people's code."""
    return not any(map(_OTHER_FOLDER.fullmatch, path.split("/")[:-1]))


def can_print_marker(sources: Sequence[str]) -> bool:
    """Return whether most of the files still run when they are broken. The others do not compile."""
    # An extension's headers and Cython files must not outnumber the Python code that the tests import.
    counted = [path for path in sources if not path.endswith((".h", ".hpp", ".pyx"))] or sources
    runnable = [path for path in counted if not is_compiled(path)]
    return len(runnable) >= len(counted) / 2


def is_compiled(source: str) -> bool:
    return _PRODUCT not in _LINES[PurePosixPath(source).suffix]


def find_lintable(paths: Sequence[str]) -> list[str]:
    """Return code, tests and documents, but no configuration, without which a linter could not even start."""
    return [path for path in paths if path.endswith((*_LINES, *_DOCUMENTS)) and not _CONFIGURATION.search(path)]


def find_other_lintable(paths: Sequence[str]) -> list[str]:
    """Return the files that linters of workflows, scripts and data read. Package managers need the manifests."""
    return [path for path in paths if _OTHER_LINTABLE.search(path) and not is_manifest(path)]


@contextmanager
def broken(folder: Path, paths: Sequence[str], edit: Edit) -> Iterator[None]:
    """Edit files, and restore them afterwards. Commands may have left links, which are skipped."""
    checkout = UntrustedFolder(folder)
    originals = {}
    for path in filter(checkout.is_file, paths):
        with checkout.open(path) as file:
            originals[path] = file.read()
    for path, content in originals.items():
        checkout.rewrite(path, edit(path, content))
    yield
    for path in filter(checkout.is_file, originals):
        checkout.rewrite(path, originals[path])


def failing_line(path: str, content: bytes) -> bytes:
    """Return a file's content with a last line that fails when the file is loaded."""
    return _with_last_line(content, _LINES[PurePosixPath(path).suffix])


def failing_migration(path: str, content: bytes) -> bytes:
    """Return a migration's content, so that it fails when it is applied, and if possible not when it is only loaded."""
    if path.endswith(".sql"):  # the first comments may tell the tool where to start
        return re.sub(rb"\A(\s|--.*|/\*(?s:.*?)\*/)*", rb"\g<0>\nSELECT 1 FROM no_%b;\n" % MARKER.encode(), content)
    if re.search(rb"(?m)^class Migration\(.*Migration\):", content):  # Django's have no function of their own
        return _with_last_line(content, "Migration.apply = None")
    statements = read_outline(path, content).statements
    crashes = {statement.crash for statement in statements if statement.is_in_function and statement.crash}
    return insert_crashes(content, sorted(crashes)) if crashes else failing_line(path, content)


def harmless_line(path: str, content: bytes) -> bytes:
    """Return the content of a Python file or a script with a comment as its last line."""
    return _with_last_line(content, "# Edited." if path.endswith(".py") else "// Edited.")


def can_add_test(path: str) -> bool:
    return path.endswith((".py", *_SCRIPTS.split()))


def failing_test(path: str, content: bytes) -> bytes:
    """Return a test file's content with a test that fails."""
    if not path.endswith(".py"):
        function = "it" if re.search(rb"\bit ?\(", content) else "test"
        return _with_last_line(content, f'{function}("is broken", () => {{ {_LINES[".js"]} }});')
    main = re.search(rb"(?m)^if __name__ ==|\Z", content)
    assert main
    test = f'class BrokenTest(__import__("unittest").TestCase):\n    def test_broken(self):\n        {_LINES[".py"]}'
    return _with_last_line(content[: main.start()], test) + content[main.start() :]


def nonsense(path: str, content: bytes) -> bytes:
    """Return a file's content with what every linter should object to: its syntax, spelling, spaces or imports."""
    if path.endswith(".sh") or _SHELL_SCRIPT.match(content):  # it may be the check's own script, which must still run
        return content + b"\nfor   unused in $undefined; do :; done\n"
    if not PurePosixPath(path).suffix and not path.endswith("Dockerfile"):
        return content
    if path.endswith(".py"):
        content += b"\nimport sys, os\n"
    return content + b"\n\n\n\n) teh  brokn line </p> {% ( \t\n\n"


def _with_last_line(content: bytes, line: str) -> bytes:
    """Append a line to a file's content.

    Follow the file's style, so that a formatter in the check does not fail before the tests start.
    """
    code = content.rstrip()
    if line.startswith("throw") and re.search(rb"(?m);\r?$", code):
        line += ";"
    if code:
        is_after_block = line.startswith(("raise", "class", "#")) and code.rpartition(b"\n")[2][:1].isspace()
        code += b"\n\n\n" if is_after_block else b"\n\n"
    return code + line.encode() + b"\n"
