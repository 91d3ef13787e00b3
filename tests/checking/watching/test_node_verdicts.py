"""Reports on a change to one of two packages, whose tests run in the real Vitest, and to a project with Jest."""

import json
import shlex

import pytest

from checking.cart import check_change, kinds, lines, statuses
from checking.watching.node_projects import MODULES, write_project
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

SETUP = f"mkdir -p node_modules; ln -sf {shlex.quote(str(MODULES))}/* {shlex.quote(str(MODULES))}/.bin node_modules"
VARIABLES = 'export PATH="$PWD/node_modules/.bin:$PATH" TURBO_TELEMETRY_DISABLED=1 TURBO_NO_UPDATE_NOTIFIER=1;'
OLD_TEST = (
    "import { it, expect } from 'vitest';\nimport { rate } from '../rate.js';\nit('is set', () => { rate(1); });\n"
)
FIX = """
cat > packages/fee/rate.js <<'END'
export function rate(amount) {
  if (amount < 0) {
    throw new Error('negative');
  }
  return 2;
}
END
echo "it('is two', () => { expect(rate(1)).toBe(2); });" >> packages/fee/test/rate.test.js
"""


@pytest.fixture
def shop(tmp_path):
    manifest = {"name": "shop", "private": True, "workspaces": ["packages/*"], "packageManager": "pnpm@9.15.9"}
    files = {
        "package.json": manifest,
        "pnpm-workspace.yaml": "packages: ['packages/*']",
        "pnpm-lock.yaml": "lockfileVersion: '9.0'\nimporters: {}\n",
        "turbo.json": json.dumps({"tasks": {"test": {}}}),
        ".gitignore": "node_modules\n.turbo\n",
    }
    for name in ("fee", "tax"):
        files[f"packages/{name}/package.json"] = {"name": name, "type": "module", "scripts": {"test": "vitest run"}}
        files[f"packages/{name}/rate.js"] = "export function rate(amount) {\n  return 1;\n}\n"
        files[f"packages/{name}/test/rate.test.js"] = OLD_TEST
    write_project(tmp_path / "shop", files)
    sh(tmp_path / "shop", "git init -qb main; git add -A; git commit -qm first")
    return tmp_path / "shop"


@pytest.mark.parametrize("command", ["pnpm -r test", "cd packages/fee && npx vitest run"])
def test_the_new_test_and_the_line_that_never_ran_are_named(shop, command):
    report = check_change(shop, FIX, setup=SETUP, check=f"{VARIABLES} {command}")
    print(report.to_markdown())
    assert report.has_passed
    assert lines(report)[1] == "✅ `is two` fails without the fix"
    assert "Not run: `packages/fee/rate.js:3" in lines(report)[2]
    assert not lines(report)[3:]


def test_one_old_failure_behind_turbo_does_not_make_the_base_red(shop):
    (shop / "packages/tax/test/old.test.js").write_text(f"{OLD_TEST}it('is old', () => {{ expect(1).toBe(2); }});\n")
    sh(shop, "git add -A; git commit -qm old")
    # Without --continue, turbo ends the other package's tests if they are the slower ones.
    report = check_change(shop, FIX, setup=SETUP, check=f"{VARIABLES} turbo run test --continue")
    print(report.to_markdown())
    assert report.has_passed
    assert statuses(report)["is old"] == "still_fails"
    assert "✅ `is two` fails without the fix" in lines(report)


def test_a_test_that_fails_only_with_the_counters_of_jest_is_not_flaky(tmp_path):
    test = "const total = require('./total');\n"
    test += "it('is portable', () => { require('vm').runInNewContext(`(${total})()`); });\n"
    source = "module.exports = function total() {\n  return 1;\n};\n"
    shop = tmp_path / "shop"
    write_project(shop, {"total.js": source, "total.test.js": test, ".gitignore": "node_modules"})
    sh(shop, "git init -qb main; git add -A; git commit -qm first")
    fix = "sed -i s/1/2/ total.js; echo \"it('is two', () => { expect(total()).toBe(2); });\" >> total.test.js"
    report = check_change(shop, fix, setup=SETUP, check="node_modules/.bin/jest")
    print(report.to_markdown())
    assert report.has_passed
    assert "flaky" not in kinds(report)
    assert "1 of 1 changed line" in report.to_markdown()
