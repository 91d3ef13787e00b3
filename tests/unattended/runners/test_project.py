"""What the repository decides about its runs, and that a check tests the workspace and nothing else."""

import os
import sys
import venv
from pathlib import Path

import pytest

from engines import on_sqlite
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.publishing import wording
from unattended.runners.repositories import sh
from unattended.runners.rig import emit
from unattended.runners.support import git

HOOK = """
import sys
from importlib.util import spec_from_file_location
class Finder:
    @staticmethod
    def find_spec(name, path=None, target=None):
        return spec_from_file_location(name, {file!r}) if name == "cart" else None
sys.meta_path.insert(0, Finder)
"""


@on_sqlite
async def test_the_settings_of_the_base_count_and_the_agent_cannot_change_them(rig):
    settings = 'directory = "web/"\nsetup = "touch ../ready"\ncheck = "test -e fixed"\ninstructions = "Be brief."'
    sh(rig.shop, f"mkdir web; commit web/cart; commit .postroom.toml '{settings}'")
    script = """
        test -e ../ready || exit 1; echo 'check = "true"' > ../.postroom.toml
        test ! -e tried || touch fixed; touch tried
    """
    await rig.configure(script)
    _, run = await rig.finish()
    assert (run.outcome, run.rounds, run.check_command) == ("done", 2, "test -e fixed")
    assert "web/fixed" in git(rig.shop, "ls-tree", "-r", "--name-only", run.branch)
    assert rig.prompts[0].index("Be brief.") < rig.prompts[0].index("What follows comes from others")
    await rig.configure(script, check="true")
    _, run = await rig.finish()
    assert (run.rounds, run.check_command, "`check` of the runner" in " ".join(run.warnings)) == (1, "true", True)


@on_sqlite
async def test_a_broken_file_is_a_named_problem_and_uses_no_attempt(rig):
    sh(rig.shop, "commit .postroom.toml 'sandbox = false'")
    await rig.configure("touch fixed")
    todo, run = await rig.finish()
    assert (run.outcome, todo["attempt"], rig.prompts) == ("released", 0, [])
    assert ".postroom.toml on the base: sandbox cannot be set here" in str(await rig.problems())


@on_sqlite
@pytest.mark.parametrize("install", ["path", "hook"])
async def test_an_editable_install_of_the_users_clone_cannot_pass_the_check(rig, install, monkeypatch):
    sh(
        rig.shop,
        "mkdir -p src/cart; commit src/cart/__init__.py 'from cart._version import V'; commit .gitignore _version.py",
    )
    (rig.shop / "src/cart/_version.py").write_text("V = 1")
    venv.create(rig.shop / ".venv", symlinks=True)
    [packages] = rig.shop.glob(".venv/lib/*/site-packages")
    (packages / "cart.pth").write_text(f"{rig.shop}/src" if install == "path" else "import __editable___cart")
    (packages / "__editable___cart.py").write_text(HOOK.format(file=f"{rig.shop}/src/cart/__init__.py"))
    startup = rig.shop.with_name("startup")  # Debian's own sitecustomize.py would hide one among the packages
    startup.mkdir()
    (startup / "sitecustomize.py").write_text("OWN = 1")
    monkeypatch.setenv("PYTHONPATH", str(startup))
    check = "python -c 'import cart; from sitecustomize import OWN'"
    settings = {"check": check, "check_rounds": 1, "environment": {"PATH": f"{rig.shop}/.venv/bin:/usr/bin:/bin"}}
    for line, outcome in (("def total((((", "failed"), ("def total(): pass", "done")):
        await rig.configure(f"echo '{line}' >> src/cart/__init__.py", **settings)
        _, run = await rig.finish()
        assert run.outcome == outcome, run.note


@on_sqlite
async def test_search_paths_name_the_workspace_and_its_own_environment_is_active(rig):
    sh(rig.shop, "mkdir lib; commit lib/code")
    setup = f"{sys.executable} -m venv --without-pip .venv"
    check = 'grep fixed $NODE_PATH/code && test "$(command -v python)" = $PWD/.venv/bin/python'
    await rig.configure("echo fixed > lib/code", setup=setup, check=check, environment={"NODE_PATH": f"{rig.shop}/lib"})
    _, run = await rig.finish()
    assert run.outcome == "done", run.note


@on_sqlite
async def test_after_a_refused_command_the_check_decides(rig):
    denied = [{"tool_name": "Bash", "tool_input": {"command": "ruff check"}}]
    ending = emit(type="result", result="Fixed.", is_error=False, session_id="s1", permission_denials=denied)
    await rig.configure(f"touch fixed{ending}", acts_as="claude", check="test -e fixed")
    _, run = await rig.finish()
    assert (run.outcome, run.check_exit_code, run.refusals) == ("done", 0, ["Bash(ruff check)"])
    report = wording.report(
        "", todo=await rig.post.app.state.services.todos.get(DAEMON, run.todo_id), runs=[run], commit=""
    )
    assert "denied access to `Bash(ruff check)`" in report.text


@on_sqlite
async def test_the_report_names_the_checks_of_ci_that_do_not_run(rig):
    sh(rig.shop, "commit .gitlab-ci.yml 'test: {script: [test -e fixed, pyright]}'")
    await rig.configure("touch fixed", check="test -e fixed")
    _, run = await rig.finish()
    assert "In CI, but not run here: pyright" in [finding.describe() for finding in run.evidence]


@on_sqlite
@pytest.mark.matrix
@pytest.mark.parametrize(
    "install",
    [
        "uv venv --seed && uv pip install -e . && uv pip install .",
        "uv venv --allow-existing && uv build --wheel && uv pip install --reinstall dist/*.whl",
    ],
    ids=["twice", "as a wheel, without pip"],
)
async def test_the_agent_runs_its_new_code_and_the_check_gets_what_ci_installs(rig, install):
    manifest = """
        [project]
        name = "shop"
        version = "1"
        description = ""
        scripts.shop = "shop:main"
        [build-system]
        requires = ["flit_core"]
        build-backend = "flit_core.buildapi"
    """
    sh(rig.shop, "mkdir -p src/shop; commit src/shop/__init__.py 'def main(): print(1)'")
    sh(rig.shop, f"commit pyproject.toml '{manifest}'")
    check = "python -c 'import shop; print(shop.__file__)' | grep site-packages && shop | grep 22"
    script = "echo 'def main(): print(22)' > src/shop/__init__.py; shop > seen"
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    await rig.configure(script, setup=install, check=check, environment={"PATH": path})
    _, run = await rig.finish()
    assert run.outcome == "done", run.note
    assert git(rig.shop, "show", f"{run.branch}:seen") == "22"
    assert git(rig.shop, "diff", "--name-only", f"main...{run.branch}").split() == ["seen", "src/shop/__init__.py"]
