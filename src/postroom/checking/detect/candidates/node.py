"""Node with npm, pnpm, Yarn or Bun."""

import os
import re
import shlex
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import NamedTuple

from postroom.checking.detect.candidates.folder import Folder, strings, table
from postroom.checking.detect.model import Commands
from postroom.checking.manifests import NODE_LOCK_FILES
from postroom.checking.testing import scripts

MANIFESTS = ("package.json",)
SUFFIXES = (".js", ".mjs", ".cjs", ".jsx", ".ts", ".mts", ".cts", ".tsx", ".vue", ".svelte")
_UNLOCKED = {"npm": "--no-package-lock", "pnpm": "--no-lockfile", "yarn": "--no-lockfile", "bun": "--no-save"}
_IN_ALL_PACKAGES = {
    "npm": "run {} --workspaces --if-present",
    "pnpm": "-r {}",
    "yarn": "workspaces run {}",
    "berry": "workspaces foreach -At run {}",
    "bun": "run --filter '*' {}",
}
_PNPM_FOR_LOCK = {"5": "7", "6": "8", "9": "10"}
_REFERENCE = r"(?<![\w/.-])[\w:*-]+(?![\w/.-])"
_TEST_NAME = re.compile(r"(tests?|unit|spec|jest|mocha|vitest)([:_-].*)?")
_BUN_TEST = re.compile(r"[._](test|spec)\.[cm]?[jt]sx?$")
_WATCH_FLAG = re.compile(r" --watch(All)?(?![\w=-])")
_ONCE = {
    r"\b(react-scripts|craco) test\b": "CI=true {}",
    r"\bng test\b(?!.*watch)": "{} --watch=false",
    r"\bkarma start\b(?!.*single-run)": "{} --single-run",
}
"""Programs that watch by default, and how to run them once."""


class Manager(NamedTuple):
    """A package manager: how to start it, and the arguments with which it installs."""

    kind: str
    """A program's name, or `berry` for Yarn 2 and later."""
    program: str
    install: str

    def run(self, script: str) -> str:
        """Return the command that runs a script."""
        if script == "test" and self.kind != "bun":  # `bun test` is Bun's own test runner
            return f"{self.program} test"
        return f"{self.program} run {shlex.quote(script)}"


def find(folder: Folder) -> list[Commands]:
    workspace = find_workspace(folder)
    candidates = []
    for index, manager in enumerate(_find_managers(workspace)):
        max_checks = 4 if index == 0 else 2
        setup = _install(folder, workspace, manager)
        candidates += [Commands(setup, check) for check in _find_checks(folder, workspace, manager)[:max_checks]]
    return candidates


def find_installation(folder: Folder) -> tuple[str, Manager]:
    """Return the first choice of a setup, and its manager."""
    workspace = find_workspace(folder)
    manager = _find_managers(workspace)[0]
    return f"({_install(folder, workspace, manager)})", manager


def _install(folder: Folder, workspace: Folder, manager: Manager) -> str:
    move = f"cd {os.path.relpath(workspace.path, folder.path)} && " if workspace is not folder else ""
    return f"{move}{manager.program} {manager.install}"


def find_program(folder: Folder, name: str) -> str:
    """Return how to start a package manager: through npx, in the project's version, if it is not installed."""
    if folder.is_installed(name):
        return name
    managers = _find_managers(find_workspace(folder))
    return next((manager.program for manager in managers if name in manager.program), f"npx -y {name}")


def after_setup(folder: Folder, setup: str) -> Folder:
    """Return a folder for which a package manager counts as missing if the setup has fetched its own through npx."""
    fetched = re.findall(r"\bnpx -y @?(pnpm|yarn|bun)", setup)
    return replace(folder, is_installed=lambda name: name not in fetched and folder.is_installed(name))


def find_workspace(folder: Folder) -> Folder:
    """Return where the packages are installed. A member's own lock file is a leftover, which the manager ignores."""
    for parent in folder.parents:
        name = str(folder.path.relative_to(parent.path))
        if any(fnmatchcase(name, os.path.normpath(pattern)) for pattern in list_members(parent)):
            return parent
    return folder


def list_members(folder: Folder) -> list[str]:
    """Return the patterns for the packages of a workspace."""
    declared = folder.json("package.json").get("workspaces")
    patterns = strings(table(declared).get("packages", declared))
    patterns += strings(folder.yaml("pnpm-workspace.yaml").get("packages"))
    return [pattern for pattern in patterns if pattern != "."]


def _find_managers(workspace: Folder) -> list[Manager]:
    """Return the package managers to try.

    The project's own, then that one through npx, whose scripts find it on the PATH, and at last plain npm.
    """
    locks = {lock.install.split()[0]: file for file, lock in NODE_LOCK_FILES.items() if workspace.first(file)}
    name, version = _identify_manager(workspace, locks)
    lock = workspace.text(locks.get(name, ""))
    if name in locks:
        install = NODE_LOCK_FILES[locks[name]].frozen_install.partition(" ")[2]
    else:
        install = f"install {_UNLOCKED[name]}"
    kind = name
    package = name
    if name == "yarn" and _is_berry(version, lock):
        kind = "berry"
        package = "@yarnpkg/cli-dist"
        install = "install --immutable" if name in locks else "install"
    version = version or _version_for_lock(kind, lock)
    if version:
        package += f"@{version}"

    managers = []
    if name == "npm" or workspace.is_installed(name):
        managers.append(Manager(kind, name, install))
    if name != "npm":
        managers.append(Manager(kind, f"npx -y {package}", install))
    fallback = f"install {_UNLOCKED['npm']}"
    if install == fallback:
        fallback += " --legacy-peer-deps"
    return [*managers, Manager("npm", "npm", fallback)]


def _identify_manager(workspace: Folder, locks: dict[str, str]) -> tuple[str, str]:
    """Return the name of the project's package manager, and its version if that is declared."""
    declared = str(workspace.json("package.json").get("packageManager"))
    if match := re.match(r"(npm|pnpm|yarn|bun)@(\d[\w.-]*)", declared):
        return match[1], match[2]
    default = "pnpm" if workspace.first("pnpm-workspace.yaml") else "npm"
    return next(iter(locks), default), ""


def _is_berry(version: str, lock: str) -> bool:
    return not version.startswith("1.") if version else "__metadata:" in lock


def _version_for_lock(kind: str, lock: str) -> str:
    """Return the major version of the manager that writes this lock file, or "" if it is not known."""
    if kind == "berry":
        return "3" if re.search(r"__metadata:\s+version: [456]\b", lock) else "4"
    if kind == "pnpm":
        match = re.search(r"lockfileVersion: \W?(\d+)", lock)
        return _PNPM_FOR_LOCK.get(match[1], "") if match else ""
    return ""


def _find_checks(folder: Folder, workspace: Folder, manager: Manager) -> list[str]:
    """Return the commands that may run the tests, each without and with a build.

    A build belongs to the check: in setup, it would leave the tests with the code from before the change.
    """
    declared = table(folder.json("package.json"), "scripts")
    package_scripts = {name: text for name, text in declared.items() if isinstance(text, str)}
    test_scripts = _find_test_scripts(package_scripts)
    checks = []
    for name, expanded in test_scripts.items():
        if check := _run_once(name, package_scripts[name], expanded, folder, workspace, manager):
            checks.append(check)
    build = manager.run("build") if "build" in package_scripts else ""
    if list_members(folder) and "test" not in test_scripts:
        in_all_packages = f"{manager.program} {_IN_ALL_PACKAGES[manager.kind]}"
        checks.append(in_all_packages.format("test"))
        build = build or in_all_packages.format("build")
    if not checks and manager.kind == "bun" and any(_BUN_TEST.search(file.name) for file in folder.files):
        checks = [f"{manager.program} test"]
    if workspace is not folder and "build" in table(workspace.json("package.json"), "scripts"):
        # The package may need its neighbors to be built.
        build = f"(cd {os.path.relpath(workspace.path, folder.path)} && {manager.run('build')})"
    if not build:
        return checks
    return [variant for check in checks for variant in (check, f"{build} && {check}")]


def _find_test_scripts(package_scripts: dict[str, str]) -> dict[str, str]:
    """Map the scripts that may run tests to all that they call, the most promising first."""
    expanded = {}
    for name, script in package_scripts.items():
        if not _TEST_NAME.fullmatch(name) or "no test specified" in script or re.search("watch|update|debug|e2e", name):
            continue
        text = "\n".join(scripts.expand(f"{hook}{name}", package_scripts, _REFERENCE) for hook in ("pre", "", "post"))
        if name == "test" or scripts.runs_tests(text):
            expanded[name] = text

    def rank(name: str) -> tuple[bool, ...]:
        return scripts.only_lints(expanded[name]), scripts.is_unfit(expanded[name]), name != "test"

    return {name: expanded[name] for name in sorted(expanded, key=rank)}


def _run_once(name: str, script: str, expanded: str, folder: Folder, workspace: Folder, manager: Manager) -> str | None:
    """Return how to run a script so that it does not wait for changes."""
    command = manager.run(name)
    if _WATCH_FLAG.search(script):
        return _without_watch_flag(script, manager)
    for pattern, once in _ONCE.items():
        if re.search(pattern, script):
            return once.format(f"{command} --" if "--" in once and manager.kind == "npm" else command)
    has_vitest = any(
        "vitest" in table(package.json("package.json"), "devDependencies") for package in (folder, workspace)
    )
    return f"CI=true {command}" if has_vitest and re.search(r"\bvitest(?![\w.]|.*\brun\b)", expanded) else command


def _without_watch_flag(script: str, manager: Manager) -> str | None:
    """Return a command that starts the script's program directly, or None if the script has several."""
    if not re.fullmatch(r"[\w-]+( [^&|;\n]*)?", script):
        return None
    command = _WATCH_FLAG.sub("", script)
    if script.startswith("node "):
        return command
    if manager.kind == "npm":
        return f"npx {command}"
    subcommand = "x" if manager.kind == "bun" else "exec"
    return f"{manager.program} {subcommand} {command}"
