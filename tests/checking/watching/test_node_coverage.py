"""The lines that the hooks measure in the real test runners of Node."""

import json

import pytest

from checking.watching.node_projects import (
    JEST,
    MOCHA,
    NODE,
    VITEST,
    each_runner,
    run_plain,
    run_watched,
    write_project,
)

pytestmark = pytest.mark.matrix

FEE = """\
function fee(amount) {
  if (amount < 0) {
    throw new Error('negative');
  }
  if (amount > 1000) return 0;
  if (amount === 5) return 1; // the minimum
  return amount / 10;
}
function unused() {
  return 'never';
}
"""
FEE_LINES = {2: "run", 3: "missed", 5: "partly", 6: "run", 7: "run", 10: "missed"}
TYPES = "interface Order {\n  amount: number;\n}\n"
TYPED_FEE = TYPES + "export " + FEE.replace("(amount)", "(amount: number): number") + "export { unused };\n"
TYPED_FEE_LINES = {line + 3: state for line, state in FEE_LINES.items()}


@pytest.fixture
def root(tmp_path):
    return tmp_path / "my shop"


def write_fee(root, runner):
    """Each test file takes another branch of line 6."""
    is_module = runner is VITEST
    load = "import { fee } from '../src/[fee].js';" if is_module else "const { fee } = require('../src/[fee].js');"
    exports = "export { fee, unused };" if is_module else "module.exports = { fee, unused };"
    files = {
        "src/[fee].js": FEE + exports,
        "test/small.test.js": runner.test_file(f"{load} it('small', () => {{ fee(5); }});"),
        "test/usual.test.js": runner.test_file(f"{load} it('usual', () => {{ fee(50); }});"),
    }
    write_project(root, files)


def assert_lines(watched, file, expected):
    lines = watched.lines(file)
    assert {line: lines.get(line) for line in expected} == expected
    assert watched.problems == []
    assert watched.escapes == {}


@each_runner()
def test_the_lines_and_branches_of_all_test_files_are_joined(root, runner):
    write_fee(root, runner)
    watched = run_watched(root, runner.command, measure=["src/[fee].js", "tool.py"])
    assert_lines(watched, root / "src/[fee].js", FEE_LINES)
    assert watched.code == 0
    assert {path.name for path in root.iterdir()} == {"node_modules", "package.json", "src", "test"}


@each_runner()
def test_a_selection_measures_only_its_tests(root, runner):
    write_fee(root, runner)
    watched = run_watched(root, runner.command, measure=["src/[fee].js"], select=["test/small.test.js"])
    assert watched.lines(root / "src/[fee].js").items() >= (FEE_LINES | {7: "missed"}).items()


@each_runner()
def test_a_process_that_a_test_starts_is_measured(root, runner):
    starts = "it('starts', () => { require('child_process').execFileSync('node', ['cli.js']); });"
    write_project(root, {"cli.js": f"{FEE}fee(5); fee(50);", "test/cli.test.js": runner.test_file(starts)})
    assert_lines(run_watched(root, runner.command, measure=["cli.js"]), root / "cli.js", FEE_LINES)


@pytest.mark.parametrize(
    ("runner", "command"),
    [
        (VITEST, "vitest run"),
        (VITEST, "vitest run --pool=threads --no-isolate"),
        (VITEST, "vitest run --pool=vmThreads"),
        (MOCHA, "mocha --require tsx/cjs test/*.ts"),
        (MOCHA, "nyc mocha --require tsx/cjs test/*.ts"),
        (NODE, "tsx --test test/*.ts"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_typescript_is_measured_in_its_own_lines(root, runner, command):
    test = runner.test_file("import { fee } from '../fee'; it('x', () => { fee(5); fee(50); });")
    write_project(root, {"fee.ts": TYPED_FEE, "test/fee.test.ts": test})
    assert_lines(run_watched(root, command, measure=["fee.ts"]), root / "fee.ts", TYPED_FEE_LINES)


def test_jest_is_measured_behind_a_compiler_that_gives_its_source_map_as_text(root):
    options = "{ loader: 'ts', format: 'cjs', sourcemap: 'external', sourcefile }"
    files = {
        "fee.ts": TYPED_FEE,
        "test/fee.test.js": "const { fee } = require('../fee.ts'); it('x', () => { fee(5); fee(50); });",
        "compile.js": f"exports.process = (code, sourcefile) => require('esbuild').transformSync(code, {options});",
        "jest.config.json": json.dumps({"transform": {"ts$": "./compile.js"}}),
    }
    write_project(root, files)
    lines = run_watched(root, JEST.command, measure=["fee.ts"]).lines(root / "fee.ts")
    assert lines.items() >= TYPED_FEE_LINES.items()


def test_a_build_is_measured_in_the_lines_of_its_source(root):
    test = NODE.test_file("const { fee } = require('../dist/fee.js'); it('x', () => { fee(5); fee(50); });")
    write_project(root, {"fee.ts": TYPED_FEE, "test/fee.test.js": test})
    command = "esbuild fee.ts --format=cjs --sourcemap --outdir=dist && node --test"
    assert_lines(run_watched(root, command, measure=["fee.ts"]), root / "fee.ts", TYPED_FEE_LINES)


def test_the_first_line_is_measured_behind_the_wrapper_of_vitest(root):
    source = "globalThis.sign = (x) => { if (x < 0) return -1; return 1; };\n"
    test = VITEST.test_file("import '../sign.js'; it('x', () => { sign(1); });")
    write_project(root, {"sign.js": source, "test/sign.test.js": test})
    assert_lines(run_watched(root, VITEST.command, measure=["sign.js"]), root / "sign.js", {1: "partly"})


def test_vitest_measures_although_a_test_mocks_the_module_loader(root):
    write_fee(root, VITEST)
    body = "import { vi } from 'vitest'; vi.mock('node:module'); it('resets', () => { vi.resetModules(); });"
    write_project(root, {"test/mock.test.js": VITEST.test_file(body)})
    watched = run_watched(root, VITEST.command, measure=["src/[fee].js"])
    assert watched.code == 0
    assert_lines(watched, root / "src/[fee].js", FEE_LINES)


def test_each_project_of_vitest_is_measured_even_if_vite_compiles_every_module(root):
    write_fee(root, VITEST)
    projects = [
        {"test": {"name": name, "include": [f"test/{name}.test.js"], "server": {"deps": {"inline": True}}}}
        for name in ("small", "usual")
    ]
    write_project(root, {"vitest.config.mjs": f"export default {{ test: {{ projects: {json.dumps(projects)} }} }};"})
    assert_lines(run_watched(root, VITEST.command, measure=["src/[fee].js"]), root / "src/[fee].js", FEE_LINES)


def test_files_for_which_vite_makes_no_source_map_are_no_problem(root):
    body = "import { fee } from '../index'; import text from '../fee.ts?raw'; it('x', () => { fee(5); fee(50); });"
    index = "export * from './types';\nexport * from './fee';\n"
    write_project(
        root,
        {
            "fee.ts": TYPED_FEE,
            "types.ts": f"export {TYPES}",
            "index.ts": index,
            "test/a.test.ts": VITEST.test_file(body),
        },
    )
    watched = run_watched(root, VITEST.command, measure=["fee.ts", "types.ts", "index.ts"])
    assert_lines(watched, root / "fee.ts", TYPED_FEE_LINES)


def test_the_coverage_of_node_itself_stays_the_same(root):
    write_fee(root, NODE)
    command = "node --test --experimental-test-coverage | grep -F ' | '"
    watched = run_watched(root, command, measure=["src/[fee].js"])
    assert_lines(watched, root / "src/[fee].js", FEE_LINES)
    assert watched.output == run_plain(root, command).stdout


def test_a_compiler_without_source_maps_is_a_problem(root):
    write_fee(root, MOCHA)
    compiler = """const { prototype } = require('module'); const compile = prototype._compile;
    prototype._compile = function (code, file) { return compile.call(this, `\\n${code}`, file); };"""
    write_project(root, {"compiler.js": compiler})
    watched = run_watched(root, "mocha --require ./compiler.js", measure=["src/[fee].js"])
    assert watched.lines(root / "src/[fee].js") == {}
    assert watched.problems == ["a changed file is compiled without a source map"]


@pytest.mark.parametrize(
    ("runner", "command"),
    [
        (VITEST, "vitest run --coverage --coverage.thresholds.lines=LIMIT"),
        (JEST, """jest --coverage --coverageThreshold='{"global": {"lines": LIMIT}}'"""),
        (MOCHA, "c8 --check-coverage --lines LIMIT mocha"),
        (MOCHA, "nyc --check-coverage --lines LIMIT mocha"),
    ],
    ids=["vitest", "jest", "c8", "nyc"],
)
def test_a_threshold_of_the_project_decides_as_usual_except_in_a_selection(root, runner, command):
    write_fee(root, runner)
    measure = ["src/[fee].js"]
    reached = run_watched(root, command.replace("LIMIT", "50"), measure=measure)
    assert_lines(reached, root / "src/[fee].js", FEE_LINES)
    assert reached.code == 0

    strict = command.replace("LIMIT", "100")
    write_project(root, {"test/old.test.js": runner.test_file("it('fails', () => { assert(false); });")})
    assert run_watched(root, strict, measure=measure, keeps_going=True).code == 1

    selection = run_watched(root, strict, measure=measure, select=["test/small.test.js"])
    assert_lines(selection, root / "src/[fee].js", FEE_LINES | {7: "missed"})
    assert selection.code == 0
    assert run_watched(root, strict, select=["test/old.test.js"], keeps_exit_code=True).code == 1


@pytest.mark.parametrize(
    ("runner", "command"), [(JEST, "jest --maxWorkers=2 --no-cache"), (MOCHA, "npm exec -- mocha --parallel --jobs 2")]
)
def test_wrappers_and_a_runners_own_workers_let_nothing_escape(root, runner, command):
    write_fee(root, runner)
    assert_lines(run_watched(root, command, measure=["src/[fee].js"]), root / "src/[fee].js", FEE_LINES)


CLEARED = "require('child_process').execFileSync(process.execPath, ['-e', ''], { env: {} })"


@pytest.mark.parametrize(
    ("runner", "action", "reason"),
    [
        (JEST, CLEARED, "subprocess"),
        (VITEST, CLEARED, "subprocess"),
        (MOCHA, "require('child_process').spawnSync('node', ['-e', 'process.kill(process.pid, 9)'])", "subprocess"),
        (JEST, "require('../built.js')", "copy"),
        (NODE, "require('../built.js')", "copy"),
        (MOCHA, "require('shop')", "copy"),
    ],
)
def test_what_may_have_run_unseen_is_noted(root, runner, action, reason):
    test = runner.test_file(f"it('x', () => {{ require('../fee.js'); {action}; }});")
    installed = {"package.json": {"name": "shop"}, "node_modules/shop/index.js": FEE} if "shop" in action else {}
    write_project(root, {"fee.js": FEE, "test/fee.test.js": test} | installed)
    build = "cp fee.js built.js && " if "built" in action else ""
    watched = run_watched(root, build + runner.command, measure=["fee.js"])
    assert watched.code == 0
    assert reason in watched.escapes["fee.js"]


def test_a_script_beside_the_runner_is_noted(root):
    write_fee(root, MOCHA)
    assert run_watched(root, "mocha && node src/*.js", measure=["src/[fee].js"]).escapes


def test_code_that_runs_at_the_exit_is_measured(root):
    source = f"{FEE}process.on('exit', () => [5, 50].map(fee));"
    write_project(root, {"fee.js": source, "test/fee.test.js": "require('../fee'); it('x', () => {});"})
    assert_lines(run_watched(root, MOCHA.command, measure=["fee.js"]), root / "fee.js", FEE_LINES)


@pytest.mark.parametrize(("runner", "is_measured"), [(MOCHA, True), (JEST, False)])
def test_the_figures_of_c8_stay_the_same(root, runner, is_measured):
    write_fee(root, runner)
    command = f"c8 {runner.command} 2>&1 | grep -F ' | '"
    watched = run_watched(root, command, measure=["src/[fee].js"])
    assert watched.output == run_plain(root, command).stdout
    assert bool(watched.problems) != is_measured
