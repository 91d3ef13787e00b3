"""Decide whether the result of a setup still holds for another commit."""

import posixpath
import re
from collections.abc import Collection

from postroom.checking.inventory import parents
from postroom.checking.manifests import has_manifest
from postroom.checking.recipes.recipe import Recipe, is_test
from postroom.checking.workspaces.inputs import GIT
from postroom.core.shell_syntax import find_programs, program_name
from postroom.git.listings import Listings, TreeEntry

_TEST_MODULE = re.compile(r"^test|[_.-](test|spec)\.|Tests?\.")
_UNTRACED_QUERY = r"\b(wc +-\w*c|(du|stat) +\S|ls +-\w*[lsS]|getsize|st_size|statSync)| -size |test_[$%{]"
"""Asks for a file's size, or computes the name of a test module. Access times show neither."""
_INSTALLER = re.compile(
    r"uv|pip[\d.]*|venv|virtualenv|poetry|pdm|pipenv|hatch|npm|pnpm|yarn|bun|corepack|go|cargo|bundle|composer|make"
    r"|cd|export|mkdir|echo|true"
)
"""Package managers and the commands around them. They list folders to find packages, and read what they build."""
_ACTIVATION = re.compile(r"(?<!\S)(\.|source) +\.?venv/bin/activate\b")
_FETCHED_MANAGER = re.compile(r"\bnpx -y @?(pnpm|yarn|bun)(pkg/cli-dist)?(@\S+)? ")
_PYTHON_MODULE = re.compile(r"\S*python[\d.]* +-m +")
_RUNS_PROGRAM = re.compile(
    r" (run|run-script|exec|dlx|generate) |\b(?<!install )(npm|pnpm|yarn|bun|pdm|composer) +(?!(ci|i|install|sync)\b)\w"
    r"|git\+file:"
)
_BUILD_SCRIPT = re.compile(r"(.*/)?(setup\.py|(\w+_)?build\.py|build\.rs|binding\.gyp|extconf\.rb|\.pnpmfile\.\w+)")
_INSTALL_HOOK = r'"((pre|post)?(install|prepare)|prepublish|(pre|post)-[a-z-]+-(cmd|dump|install))" *:'
"""Package managers run the project's build scripts, and these hooks of npm and Composer."""
_DESCRIPTION = re.compile(r"(README|CHANGELOG|CHANGES|HISTORY)\.(md|rst|txt)")
"""Package managers copy these into the package's metadata."""
_DATA_SUFFIXES = (".md", ".rst", ".txt", ".toml", ".cfg", ".json", ".yaml", ".lock")
_MAX_SEARCHED_FILES = 1000


def reason_to_repeat(
    recipe: Recipe, listings: Listings, *, old: str, new: str, read: Collection[str] | None, is_narrowed: bool = False
) -> str:
    """Return why a setup that ran on the commit `old` has to run again for `new`, or "" if it still holds.

    `read` is the result of `ReadWatcher.finish`. A run that `is_narrowed` to some tests gives no verdict.
    """
    changed = listings.changed(old, new) if recipe.setups else set()
    if not changed:
        return ""
    is_installer = only_installs(recipe.setup_script)
    if read is None or (GIT in read and not is_installer):  # package managers ask git for a version, or for names
        return "it may have read any file"
    if listings.changes_submodule(old, new):
        return "a submodule has changed"

    is_plain = runs_only_package_managers(recipe, listings, new)
    if is_narrowed or (is_plain and not any(is_test_module(path, recipe) for path in read)):
        changed = {path for path in changed if path in read or not is_test_module(path, recipe)}
    before = listings.entries(old)
    after = listings.entries(new)
    if changed or not is_narrowed:
        for folder in sorted(parents(before) ^ parents(after)):
            return f"the folder {folder!r} was added or removed"

    for path in sorted(changed):
        folder, name = posixpath.split(path)
        is_listed = folder in read or GIT in read
        is_edit = _metadata(before.get(path)) == _metadata(after.get(path))
        is_description = is_plain and is_edit and _DESCRIPTION.fullmatch(path)
        if is_description and (is_narrowed or _only_gains_lines(listings, before[path], after[path])):
            continue
        if path in read or has_manifest([path], recipe.setup_script):
            return f"{path!r} has changed"
        if is_edit:
            may_notice = is_listed and not is_installer
        elif is_plain and (is_narrowed or path not in before):
            may_notice = is_listed or name.startswith((".", "__init__."))
        else:  # asking whether a path exists, or is empty or executable, leaves no trace
            may_notice = is_listed or not is_test_module(path, recipe)
        if may_notice:
            return f"it may depend on {path!r}"
    if changed and not is_plain and _may_ask_about(changed, recipe.setup_script, listings, old, read):
        return "its scripts may ask about a changed file"
    return ""


def runs_only_package_managers(recipe: Recipe, listings: Listings, commit: str) -> bool:
    """Return whether setup starts no other program. What such a program asks about a file can only be guessed."""
    if not recipe.setups:
        return True
    script = recipe.setup_script
    if not only_installs(script) or "make" in map(program_name, find_programs(script)):
        return False
    files = listings.files(commit)
    if any(map(_BUILD_SCRIPT.fullmatch, files)):
        return False
    packages = [path for path in files if path.endswith(("package.json", "composer.json"))]
    return not _may_match(listings, commit, files=packages, patterns=[_INSTALL_HOOK])


def _may_ask_about(paths: Collection[str], script: str, listings: Listings, commit: str, read: Collection[str]) -> bool:
    """Return whether setup's scripts name one of the paths, so that they can ask for its size without reading it."""
    names = {posixpath.basename(path) for path in paths}
    if not only_installs(script):  # a program can put a path together
        names.update(part for path in paths for part in posixpath.splitext(path)[0].split("/"))
    patterns = [_UNTRACED_QUERY, *(r"(^|\W)" + re.sub(r"[^\w-]", ".", name) + r"(\W|$)" for name in names)]
    if any(re.search(pattern, script) for pattern in patterns):
        return True
    programs = [path for path in listings.files(commit).intersection(read) if not path.endswith(_DATA_SUFFIXES)]
    return _may_match(listings, commit, files=programs, patterns=patterns)


def _only_gains_lines(listings: Listings, old: TreeEntry, new: TreeEntry) -> bool:
    """A build fails on a description that is not UTF-8, or has lost a line at which the build cuts it."""
    _, removed, *_ = listings.git("diff", "--numstat", old.id, new.id).split()
    text = listings.git.read("cat-file", "blob", new.id).decode(errors="replace")
    return removed == "0" and "\N{REPLACEMENT CHARACTER}" not in text


def only_installs(script: str) -> bool:
    script = _ACTIVATION.sub("true", script)
    script = _FETCHED_MANAGER.sub(r"\1 ", script)
    programs = map(program_name, find_programs(_PYTHON_MODULE.sub("", script)))
    return all(map(_INSTALLER.fullmatch, programs)) and not _RUNS_PROGRAM.search(script)


def _metadata(entry: TreeEntry | None) -> tuple[str, bool] | None:
    return (entry.mode, entry.is_empty) if entry else None


def is_test_module(path: str, recipe: Recipe) -> bool:
    """Return whether a file holds tests, unlike the fixtures and helpers beside it."""
    return is_test(path, recipe) and bool(_TEST_MODULE.search(posixpath.basename(path)))


def _may_match(listings: Listings, commit: str, *, files: Collection[str], patterns: Collection[str]) -> bool:
    """Return whether the text of one of a commit's `files` may match one of the regular expressions."""
    if len(files) > _MAX_SEARCHED_FILES:
        return True
    entries = listings.entries(commit)
    blobs = [entries[file].id for file in files if not entries[file].is_submodule]
    search = ("grep", "--files-with-matches", "--extended-regexp", "-f", "-", *blobs, "--")
    return bool(blobs and listings.git.read(*search, stdin="\n".join(patterns), ok=(0, 1)))
