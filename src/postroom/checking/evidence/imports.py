"""Find the files of a commit that a Python, JavaScript or Go file imports."""

import posixpath
import re
from collections.abc import Collection, Iterator

from tree_sitter import Node

from postroom.checking.coverage.languages import grammar_of, language_of
from postroom.checking.coverage.syntax import parse

_ALIAS = re.compile(r"^([@~]/|#/?|\$lib/)")
"""Stands for a folder of the project in a JavaScript import."""
_SCRIPT_SUFFIX = re.compile(r"\.[cm]?[jt]sx?$")


class Imports:
    """Resolves imports to those of a commit's files that are `wanted`."""

    def __init__(self, wanted: Collection[str], *, tracked: Collection[str], go_modules: dict[str, str]) -> None:
        """`go_modules` has the name of each module by its folder."""
        self._tracked = tracked
        self._by_ending: dict[tuple[str, str], list[tuple[str, str]]] = {}
        """By language and the end of a module's path: the folder before that end, and the module's file."""
        for path in wanted:
            parts = _module_of(path, go_modules).split("/")
            for start in range(len(parts)):
                key = (language_of(path), "/".join(parts[start:]))
                self._by_ending.setdefault(key, []).append(("/".join(parts[:start]), path))

    def of(self, importer: str, text: str) -> set[str]:
        grammar = grammar_of(importer)
        root = parse(grammar, text.encode(errors="replace")) if grammar else None
        if not root:
            return set()
        language = language_of(importer)
        folder = posixpath.dirname(importer)
        files = set()
        for name in _find_names(root, language):
            is_relative = name.startswith(".")
            module = posixpath.normpath(posixpath.join(folder, name)) if is_relative else name
            for start, path in self._by_ending.get((language, module), []):
                if not start or (not is_relative and self._may_be_searched(start, importer, module)):
                    files.add(path)
        return files

    def _may_be_searched(self, folder: str, importer: str, module: str) -> bool:
        """Whether an import that is not relative may be looked up in a folder."""
        if importer.endswith(".go") or f"{folder}/__init__.py" in self._tracked:
            return False
        if importer.endswith(".py") and posixpath.basename(folder) == "src":
            return True
        return "/" in module or folder == posixpath.dirname(importer)  # a single word may be any library


def _module_of(path: str, go_modules: dict[str, str]) -> str:
    """Return the path by which a file is imported."""
    if path.endswith(".py"):
        return path.removesuffix(".py").removesuffix("/__init__")
    if not path.endswith(".go"):
        return _script_module(path)
    roots = [folder for folder in go_modules if not folder or path.startswith(f"{folder}/")]
    if not roots or path.endswith("_test.go"):
        return path
    root = max(roots, key=len)
    return posixpath.dirname(posixpath.join(go_modules[root], path.removeprefix(root).lstrip("/")))


def _script_module(path: str) -> str:
    module = _SCRIPT_SUFFIX.sub("", path).removesuffix("/index")
    return "." if module == "index" else module


def _find_names(root: Node, language: str) -> Iterator[str]:
    """Yield the imported modules as paths. A relative one starts with a dot."""
    pending = [root]
    while pending:
        node = pending.pop()
        pending += node.named_children
        if language == "python":
            yield from _find_python_names(node)
        elif source := _find_source(node):
            name = _text(source)[1:-1]
            yield name if language == "go" else _script_module(_ALIAS.sub("", name))


def _find_source(node: Node) -> Node | None:
    """Return the string that names what a JavaScript or Go node imports."""
    if node.type in ("import_statement", "export_statement", "import_require_clause"):
        return node.child_by_field_name("source")
    if node.type == "import_spec":
        return node.child_by_field_name("path")
    if node.type == "call_expression" and _text(node.child_by_field_name("function")) in ("require", "import"):
        arguments = node.child_by_field_name("arguments")
        return arguments.named_children[0] if arguments and arguments.named_children else None
    return None


def _find_python_names(node: Node) -> Iterator[str]:
    """Yield each module that a statement may import, and the packages above it."""
    if node.type not in ("import_statement", "import_from_statement"):
        return
    origin = _text(node.child_by_field_name("module_name"))
    package = origin.lstrip(".")
    dots = len(origin) - len(package)
    start = "./" + "../" * (dots - 1) if dots else ""
    names = [_text(name.child_by_field_name("name") or name) for name in node.children_by_field_name("name")]
    for name in names or [""]:
        parts = [part for part in f"{package}.{name}".split(".") if part]
        for count in range(1, len(parts) + 1):
            yield start + "/".join(parts[:count])


def _text(node: Node | None) -> str:
    return (node.text or b"").decode(errors="replace") if node else ""
