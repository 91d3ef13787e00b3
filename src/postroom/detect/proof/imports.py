"""Find the source files that test files import. Unlike coverage, this also finds those of an installed copy."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from posixpath import dirname, join, normpath, splitext

_PYTHON = re.compile(r"(?m)^(?:from +(\.*)([\w.]*) +import +(\([^)]*|.*)|import +([\w., ]+))")
_SCRIPT = re.compile(r"""(?m)(?:^import (?!type\b)[^'";]*|^[^\s/][^\n]*?\brequire\(|^require\()['"]([^'"\n]+)""")
_ALIAS = re.compile(r"^[@~#$]/?")


def find_importers(tests: Mapping[str, str], sources: Collection[str]) -> dict[str, str]:
    """Map each imported source file to the shortest test file that imports it. `tests` has the files' texts."""
    by_ending = defaultdict(list)
    for source in sources:
        parts = re.sub(r"/(__init__|index)$", "", splitext(f"/{source}")[0]).split("/")
        for start in range(len(parts)):
            by_ending["/".join(parts[start:]), source.endswith(".py")].append(source)
    importers: dict[str, str] = {}
    for path in sorted(tests, key=lambda path: len(tests[path])):
        is_python = path.endswith(".py")
        for name in (_in_python if is_python else _in_script)(path, tests[path]):
            matches = by_ending[name, is_python]
            if is_python and "/" not in name:  # `import json` does not mean shop/json.py
                matches = [match for match in matches if _is_top_level(match, sources)]
            if len(matches) == 1:
                importers.setdefault(matches[0], path)
    return importers


def _is_top_level(module: str, sources: Collection[str]) -> bool:
    return join(dirname(module.removesuffix("/__init__.py")), "__init__.py") not in sources


def _in_python(path: str, text: str) -> Iterator[str]:
    """Yield modules as paths without a suffix. One that begins with a slash starts at the repository's root."""
    for dots, package, members, modules in _PYTHON.findall(text):
        for module in re.findall(r"(?:^|,) *([\w.]+)", modules):
            yield module.replace(".", "/")
        if members:
            name = package.replace(".", "/")
            if dots:
                name = normpath(join(f"/{path}", "../" * len(dots), name))
            yield name
            yield from (join(name, member) for member in re.findall(r"\w+", members))


def _in_script(path: str, text: str) -> Iterator[str]:
    for specifier in _SCRIPT.findall(text):
        if re.search(rf"""[mM]ock\w*\(\s*['"]{re.escape(specifier)}['"]""", text):
            continue
        name = re.sub(r"(/index)?(\.[cm]?[jt]sx?)?$", "", specifier, count=1)
        if name.startswith("."):
            yield normpath(join("/", dirname(path), name)).rstrip("/")
        elif "/" in name:
            yield _ALIAS.sub("", name)
