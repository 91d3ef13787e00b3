"""The test runners of Node behind the real npm, pnpm, Yarn and turbo."""

import pytest

from checking.watching.node_projects import JEST, MOCHA, NODE, VITEST, run_plain, run_watched, write_project

pytestmark = pytest.mark.matrix

PACKAGES = {"fee": VITEST, "rate": JEST, "tax": MOCHA, "vat": NODE}
MANAGERS = {"npm": "npm@10.0.0", "pnpm": "pnpm@9.15.9", "yarn": "yarn@1.22.22", "turbo": "npm@10.0.0"}
COMMANDS = [
    "npm test --workspaces",
    "pnpm -r --workspace-concurrency=1 test",
    "yarn --offline workspaces run test",
    "turbo run test --concurrency=1",
]


def write_workspace(root, command, *, failing=""):
    """Every package has its own runner, the same file names, and a script that replaces NODE_OPTIONS."""
    manifest = {"name": "shop", "private": True, "workspaces": ["packages/*"]}
    files = {
        "package.json": manifest | {"packageManager": MANAGERS[command.split()[0]]},
        "package-lock.json": {"lockfileVersion": 3, "packages": {}},
        "pnpm-workspace.yaml": "packages: ['packages/*']",
        "turbo.json": {"tasks": {"test": {}}},
        ".gitignore": "node_modules\n.turbo\n",
    }
    for name, runner in PACKAGES.items():
        script = f"NODE_OPTIONS=--no-warnings {runner.command}"
        load = "import '../rate.js';" if runner is VITEST else "require('../rate.js');"
        test = f"{load} it('{name}', () => {{ assert({int(name != failing)}); }});"
        files[f"packages/{name}/package.json"] = {"name": name, "version": "1.0.0", "scripts": {"test": script}}
        files[f"packages/{name}/rate.js"] = "globalThis.rate = 1;\n"
        files[f"packages/{name}/test/rate.test.js"] = runner.test_file(test)
    write_project(root, files)


def result(name, outcome="passed"):
    return (f"packages/{name}/test/rate.test.js", name, outcome)


@pytest.mark.parametrize("command", COMMANDS)
def test_every_package_is_recorded_and_measured_behind_a_failure(tmp_path, command):
    root = tmp_path / "my shop"
    write_workspace(root, command, failing="fee")
    sources = [f"packages/{name}/rate.js" for name in PACKAGES]
    watched = run_watched(root, command, keeps_going=True, measure=sources)
    assert watched.results == [result("fee", "failed"), result("rate"), result("tax"), result("vat")]
    assert watched.recording.hides_failure
    assert watched.code == 0
    assert [watched.lines(root / source) for source in sources] == [{1: "run"}] * 4
    assert watched.problems == []


def test_a_selection_tells_files_of_the_same_name_apart(tmp_path):
    write_workspace(tmp_path, "pnpm")
    watched = run_watched(tmp_path, "pnpm -r test", select=["packages/tax/test/rate.test.js"])
    assert watched.results == [result("tax")]
    assert not watched.report.is_partial
    assert watched.code == 0


def test_turbo_does_not_replay_a_result(tmp_path):
    write_workspace(tmp_path, "turbo")
    command = "turbo run test --filter=vat"
    assert run_plain(tmp_path, command).returncode == 0
    assert "cache hit" in run_plain(tmp_path, command).stdout
    assert run_watched(tmp_path, command).results == [result("vat")]


@pytest.mark.parametrize("option", ["", "--cache=local:rw"])
@pytest.mark.parametrize("asked", [{"keeps_going": True}, {"select": ["packages/tax/test/rate.test.js"]}])
def test_turbo_stores_no_pass_for_a_failing_test(tmp_path, option, asked):
    write_workspace(tmp_path, "turbo", failing="vat")
    command = f"turbo run test --filter=vat {option}"
    assert run_watched(tmp_path, command, **asked).code == (1 if option else 0)
    assert run_plain(tmp_path, command).returncode == 1


def test_a_wrapper_that_clears_the_environment_leaves_no_record(tmp_path):
    write_project(tmp_path, {"test/a.test.js": NODE.test_file("it('x', () => { assert(false); });")})
    watched = run_watched(tmp_path, 'env -i "$(node -p process.execPath)" --test', keeps_going=True)
    assert watched.recording is None
    assert watched.code == 1
