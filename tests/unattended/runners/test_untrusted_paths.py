"""With a link, a FIFO or nothing at a path of a workspace, nothing outside is read or changed, and nothing hangs."""

import os
import shutil
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import pytest

from patience import PATIENCE_S
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci import roles
from postroom.checking.evidence import mutation
from postroom.checking.testing import reports
from postroom.checking.testing.model import BadReport
from postroom.core.folders import delete
from postroom.git import copies
from postroom.git.gitdir import GitDirectory
from postroom.mail.identity.model import find_branch
from postroom.programs import claude_settings, program_for
from unattended.runners.repositories import files, make_repository, sh, workspace

pytestmark = pytest.mark.timeout(PATIENCE_S)

KINDS = ("link", "fifo", "missing")
SECRET = "s3cr3t"
PACKAGE = f'{{"scripts": {{"test": "{SECRET}"}}}}'
REPORT = f'<testsuite><testcase name="{SECRET}"/></testsuite>'


def replace_entry(path: Path, kind: str, target: Path) -> None:
    delete(path)
    if kind == "link":
        path.symlink_to(target)
    elif kind == "fifo":
        os.mkfifo(path)


def describe(folder: Path) -> dict[Path, tuple[int, int]]:
    return {path: (path.lstat().st_ctime_ns, path.lstat().st_size) for path in (folder, *folder.rglob("*"))}


def read_reports(root: Path, paths: list[Path]) -> object:
    return reports.read(paths, root=root, directory="", tracked=[], output="")


def find_plain_build(root: Path) -> object:
    """A build counts as plain only if it was read."""
    is_read = os.path.lexists(root / "pom.xml") and reports.only_runs_java_tests("mvn test", root)
    return SECRET if is_read else ""


def read_claude_settings(root: Path) -> object:
    return claude_settings.of_argument("app/package.json", claude_settings.ProjectFolders(root, root, root))


def build_codex_arguments(root: Path) -> object:
    return program_for("codex", ["--add-dir", "{git_dir}"], workspace=str(root))._with_permissions(root)


def break_sources(root: Path) -> None:
    with mutation.broken(root, ["app/cart.py"], mutation.failing_line):
        pass


def project(root: Path) -> Folder:
    return Folder(root / "app", root, shutil.which)


ACCESSES: dict[str, tuple[str, str, Callable[[Path], object]]] = {
    "trial reads": ("app/package.json", PACKAGE, lambda root: project(root).text("package.json")),
    "trial lists": (f"app/{SECRET}/cart.py", "", lambda root: [path.parent for path in project(root).files]),
    "trial expands scripts": ("app/package.json", PACKAGE, lambda root: roles.examine("npm test", project(root))),
    "trial breaks sources": ("app/cart.py", "", break_sources),
    "maven build": ("pom.xml", "<project/>", find_plain_build),
    "report": ("out/report.xml", REPORT, lambda root: read_reports(root, [root / "out/report.xml"])),
    "maven reports": (
        "java/app/target/surefire-reports/TEST-a.xml",
        REPORT,
        lambda root: read_reports(root, reports.find_conventional("mvn test", root / "java/app", root=root)),
    ),
    "claude settings": ("app/package.json", PACKAGE, read_claude_settings),
    "codex git directory": (".git", SECRET, build_codex_arguments),
    "branch of an agent": (".git/HEAD", SECRET, lambda root: find_branch(str(root))),
    "git read": ("lib/.git/HEAD", SECRET, lambda root: GitDirectory(root / "lib/.git").read("HEAD")),
    "git write": ("lib/.git/refs/a", "", lambda root: GitDirectory(root / "lib/.git").write("refs/a", "new")),
    "git append": ("lib/.git/logs/a", "", lambda root: GitDirectory(root / "lib/.git").append("logs/a", "new")),
    "git reclaim": ("lib/.git/refs/a.lock", "", lambda root: GitDirectory(root / "lib/.git").reclaim()),
    "copy": ("app/.env", "", lambda root: copies.copy_files(root.with_name("outside"), root, ["app/.env"], [])),
    "delete": ("app/old/file", "", lambda root: delete(root / "app/old")),
}
"""A file, its content outside the workspace, and a function that touches it in the workspace."""


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("name", ACCESSES)
def test_an_access_stays_inside(tmp_path: Path, name: str, kind: str) -> None:
    path, content, access = ACCESSES[name]
    root = tmp_path / "workspace"
    outside = tmp_path / "outside"
    (outside / path).parent.mkdir(parents=True)
    (outside / path).write_text(content)
    before = describe(outside)
    for replaced in (Path(path), *Path(path).parents[:-1]):
        if SECRET in replaced.parts:  # that name must exist only outside
            continue
        delete(root)
        (root / replaced).parent.mkdir(parents=True)
        replace_entry(root / replaced, kind, outside / replaced)

        try:
            result = access(root)
        except (OSError, ValueError, BadReport) as error:
            result = error

        assert SECRET not in repr(result), replaced
        assert describe(outside) == before, replaced


@pytest.mark.parametrize(
    "name", ["trial reads", "trial lists", "trial expands scripts", "maven build", "claude settings", "maven reports"]
)
def test_links_inside_the_checkout_are_followed(tmp_path: Path, name: str) -> None:
    path, content, access = ACCESSES[name]
    (tmp_path / "real" / path).parent.mkdir(parents=True)
    (tmp_path / "real" / path).write_text(content)
    link = Path(path).parts[0]
    (tmp_path / link).symlink_to(f"real/{link}")
    assert SECRET in repr(access(tmp_path))


@pytest.fixture
def shop(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr("postroom.git.work_tree.STALL_S", 0.1)
    return make_repository(tmp_path)


READ_BY_GIT = (".git", ".gitignore", ".gitattributes", ".gitmodules", "app/.gitignore", "nested/.git/HEAD")
REPLACEMENTS = [
    *((path, kind) for path in (".git", "app", "../td_1.postroom/git") for kind in KINDS),
    *((path, kind) for path in READ_BY_GIT[1:] for kind in ("fifo", "link")),
]


@pytest.mark.parametrize(("path", "kind"), REPLACEMENTS)
def test_the_work_is_saved_and_the_workspace_is_used_again(shop: Path, tmp_path: Path, path: str, kind: str) -> None:
    sh(shop, "mkdir app; commit app/code; commit .gitignore .env; echo A=1 > app/.env")
    sh(tmp_path, f"mkdir outside; echo {SECRET} | tee outside/code outside/.env")
    outside = tmp_path / "outside"
    before = describe(outside)
    space = workspace(shop, reuse=True, copy=["app/.env"])
    space.prepare()
    sh(space.folder, "git init -q nested; echo new > work")
    entry = (space.folder / path).resolve()
    replace_entry(entry, kind, outside if entry.is_dir() else outside / "code")

    patch = space.diff().patch
    space.save("Work", "fixer")
    space.keep()
    space.prepare()
    space.remove()

    assert "+new" in patch
    assert "work" in files(shop)
    assert SECRET not in patch + sh(shop, "git log --all --patch")
    assert describe(outside) == before


@pytest.mark.parametrize("kind", KINDS)
def test_the_workspace_itself_is_replaced(shop: Path, tmp_path: Path, kind: str) -> None:
    sh(tmp_path, f"mkdir outside; echo {SECRET} > outside/cart")
    outside = tmp_path / "outside"
    before = describe(outside)
    space = workspace(shop, reuse=True)
    space.prepare()
    replace_entry(space.folder, kind, outside)

    with suppress(OSError):
        space.save("Work", "fixer")
    space.prepare()

    assert SECRET not in sh(shop, "git log --all --patch")
    assert describe(outside) == before


def test_a_slow_git_command_leaves_unused_fifos_alone(shop: Path) -> None:
    space = workspace(shop)
    sh(shop, "git config filter.slow.clean 'sleep 0.3; cat'")
    space.prepare()
    sh(space.folder, "mkfifo pipe; echo 'work filter=slow' > .gitattributes; echo new > work")
    space.diff()
    assert (space.folder / "pipe").is_fifo()
