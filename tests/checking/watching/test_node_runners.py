"""What the hooks do in the real Vitest, Jest, Mocha and `node --test`, beyond the contract of all hooks."""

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

CART = """
describe('cart', () => {
  it('adds up', () => {});
  it('rounds', () => { throw new Error('1 is not 2'); });
  it.skip('ships', () => {});
  it('empties', () => {});
});
"""
CART_RESULTS = [
    ("test/cart.test.js", "cart > adds up", "passed"),
    ("test/cart.test.js", "cart > empties", "passed"),
    ("test/cart.test.js", "cart > rounds", "failed"),
    ("test/cart.test.js", "cart > ships", "skipped"),
]
TAX = "it('is added', () => {});"
TAX_RESULT = ("test/tax.test.js", "is added", "passed")
BROKEN = "describe('half', () => { require('absent'); });"


@pytest.fixture
def root(tmp_path):
    return tmp_path / "my shop"


def write_tests(root, runner, **bodies):
    write_project(root, {f"test/{name}.test.js": runner.test_file(body) for name, body in bodies.items()})


@each_runner()
def test_a_file_that_cannot_be_loaded_is_named_and_never_hidden(root, runner):
    write_tests(root, runner, bad="require('absent');")
    watched = run_watched(root, runner.command, keeps_going=True)
    [unloaded] = watched.report.unloaded
    assert unloaded.file == "test/bad.test.js"
    assert "absent" in unloaded.message
    assert ".cjs" not in unloaded.message
    assert watched.code != 0


@each_runner()
def test_asking_for_the_version_leaves_no_record(root, runner):
    write_tests(root, runner, tax=TAX)
    assert run_watched(root, f"{runner.name} --version").recording is None


@each_runner()
def test_a_failed_hook_is_an_error_and_not_a_pass(root, runner):
    body = "describe('db', () => { afterAll(() => { throw Error('open'); }); it('x', () => {}); });"
    write_tests(root, runner, a=body)
    watched = run_watched(root, runner.command)
    [error] = [case for case in watched.report.cases if case.outcome == "error"]
    assert error.file == "test/a.test.js"
    assert "open" in error.message
    assert watched.code != 0


@each_runner(VITEST, JEST, MOCHA)
def test_a_bail_makes_the_record_partial(root, runner):
    write_tests(root, runner, cart=CART, other=CART)
    watched = run_watched(root, f"{runner.command} {runner.bail}")
    assert watched.report.is_partial
    assert watched.code != 0


@each_runner(VITEST, NODE)
def test_a_worker_that_dies_behind_a_failed_test_is_never_hidden(root, runner):
    dies = "it('dies', async () => { await new Promise(r => setTimeout(r, 300)); process.reallyExit(3); });"
    write_tests(root, runner, cart=f"{CART} {dies} {TAX}")
    assert run_watched(root, runner.command, keeps_going=True).code != 0


@each_runner(VITEST, MOCHA, NODE)
def test_an_error_outside_of_the_tests_is_never_hidden(root, runner):
    leak = "Promise.reject(Error('too late'))"
    if runner is MOCHA:  # which would blame the test that is running
        leak = "process.once('beforeExit', () => { throw Error('too late'); })"
    elif runner is NODE:
        leak = "setTimeout(() => { throw Error('too late'); }, 20)"
    write_tests(root, runner, cart=f"{CART} it('leaks', () => {{ {leak}; }});")
    watched = run_watched(root, runner.command, keeps_going=True)
    assert any("too late" in case.message for case in watched.report.cases if case.outcome == "error")
    assert watched.code != 0


@each_runner()
def test_a_selection_runs_only_its_files_and_goes_on_after_a_broken_one(root, runner):
    other = "it('is slow', () => { require('fs').writeFileSync('ran', ''); });"
    write_tests(root, runner, bad=BROKEN, cart=CART, other=other, worse=BROKEN)
    watched = run_watched(root, f"{runner.command} {runner.bail}", select=["test/bad.test.js", "test/cart.test.js"])
    assert [result for result in watched.results if result[0] != "test/bad.test.js"] == CART_RESULTS
    [broken] = [case for case in watched.report.cases + watched.report.unloaded if case.file == "test/bad.test.js"]
    assert "absent" in broken.message
    assert not watched.report.is_partial
    assert not (root / "ran").exists()
    assert watched.code == 0


@each_runner()
def test_a_selection_adds_no_file_that_the_command_leaves_out(root, runner):
    write_tests(root, runner, cart=CART, tax=TAX)
    watched = run_watched(root, f"{runner.command} test/cart.test.js", select=["test/tax.test.js"])
    assert watched.results == []
    assert not watched.report.is_partial
    assert watched.code == 0


@each_runner(VITEST, JEST)
def test_a_package_that_may_have_no_tests_has_a_whole_record(root, runner):
    write_project(root, {})
    watched = run_watched(root, f"{runner.command} --passWithNoTests")
    assert not watched.report.is_partial
    assert watched.code == 0


@pytest.mark.parametrize("option", ["--watch", "--watchAll"])
def test_jest_runs_once_in_spite_of_watch_mode(root, option):
    write_tests(root, JEST, a=TAX)
    watched = run_watched(root, f"{JEST.command} {option}")
    assert watched.code == 0
    assert [outcome for _, _, outcome in watched.results] == ["passed"]


def test_a_jest_that_a_test_calls_in_its_own_process_is_left_alone(root):
    calls = "it('calls Jest', () => require('jest').runCLI({ passWithNoTests: true }, ['inner'])).timeout(0);"
    write_tests(root, MOCHA, outer=calls)
    write_project(root, {"inner/package.json": {}, "inner/a.test.js": TAX})
    assert run_watched(root, "mocha").results == [("test/outer.test.js", "calls Jest", "passed")]


@each_runner(VITEST, JEST)
def test_a_selection_keeps_to_the_shard(root, runner):
    write_tests(root, runner, a=TAX, b=TAX)
    command = f"{runner.command} --shard=1/2"
    whole = run_watched(root, command)
    [(in_shard, _, _)] = whole.results
    assert not whole.report.is_partial
    [other] = {"test/a.test.js", "test/b.test.js"} - {in_shard}
    assert run_watched(root, command, select=[other]).results == []


@each_runner()
def test_a_runner_that_a_test_starts_is_left_alone(root, runner):
    starts = """it('starts a runner', () => {
      const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
      const inner = require('child_process').spawnSync('node', ['--test', 'inner.cjs'], { env });
      assert.strictEqual(inner.status, 1);
      assert.strictEqual(process.env.NODE_OPTIONS, '--no-warnings');
    });"""
    write_tests(root, runner, outer=starts)
    write_project(root, {"inner.cjs": "throw Error('inner');"})
    watched = run_watched(root, f"NODE_OPTIONS=--no-warnings {runner.command}", keeps_going=True)
    assert watched.results == [("test/outer.test.js", "starts a runner", "passed")]


@pytest.mark.parametrize(
    ("runner", "options", "files"),
    [
        (VITEST, "", {"vitest.config.mjs": "export default { test: { reporters: ['tap-flat'] } };"}),
        (
            JEST,
            "",
            {
                "package.json": {"jest": {"reporters": ["<rootDir>/own.js"]}},
                "own.js": "module.exports = class { onRunComplete(_, all) { console.log(all.numTotalTests); } };",
            },
        ),
        (MOCHA, "--reporter tap", {}),
        (NODE, "--test-reporter=dot", {}),
    ],
    ids=["vitest", "jest", "mocha", "node"],
)
def test_the_reporter_of_the_project_prints_the_same(root, runner, options, files):
    write_tests(root, runner, tax=TAX)
    write_project(root, files)
    command = f"{runner.command} {options} 2>&1 | sed 's/ # time=.*//'"
    watched = run_watched(root, command)
    assert watched.output == run_plain(root, command).stdout
    assert watched.results == [TAX_RESULT]


@pytest.mark.parametrize(
    ("runner", "body"),
    [(VITEST, "it('x', flaky);"), (JEST, "jest.retryTimes(1); it('x', flaky);"), (MOCHA, "it('x', flaky).retries(1);")],
    ids=["vitest", "jest", "mocha"],
)
def test_a_test_that_passes_when_repeated_is_flaky(root, runner, body):
    write_tests(root, runner, a=f"let runs = 0; const flaky = () => {{ assert(runs++); }}; {body}")
    [case] = run_watched(root, runner.command + (" --retry=1" if runner is VITEST else "")).report.cases
    assert case.outcome == "passed"
    assert case.is_flaky


@pytest.mark.parametrize(
    ("runner", "mark"), [(VITEST, "fails"), (JEST, "failing"), (NODE, "todo")], ids=["vitest", "jest", "node"]
)
def test_an_expected_failure_is_skipped(root, runner, mark):
    write_tests(root, runner, a=f"it.{mark}('x', () => {{ throw Error('later'); }});")
    assert run_watched(root, runner.command).results == [("test/a.test.js", "x", "skipped")]


@pytest.mark.parametrize(
    "command", ["mocha --parallel --jobs 2", "mocha --expose-gc", "_mocha", "nyc mocha", "c8 mocha"]
)
def test_mocha_is_recorded_once_however_it_starts(root, command):
    write_tests(root, MOCHA, cart=CART, tax=TAX)
    watched = run_watched(root, command, keeps_going=True)
    assert watched.results == [*CART_RESULTS, TAX_RESULT]
    assert watched.recording.hides_failure
    assert watched.code == 0


def test_mocha_omits_the_tests_behind_a_failed_hook(root):
    write_tests(root, MOCHA, a=f"describe('db', () => {{ beforeEach(() => {{ throw Error('no user'); }}); {TAX} }});")
    watched = run_watched(root, "mocha", keeps_going=True)
    assert watched.results == [("test/a.test.js", 'db > "before each" hook for "is added"', "error")]
    assert watched.report.is_partial
    assert watched.code == 1


def test_a_selection_keeps_the_hooks_that_other_files_give_to_mocha(root):
    write_tests(root, MOCHA, setup="before(() => { global.db = 1; });", tax="it('is added', () => assert(db));")
    assert run_watched(root, "mocha", select=["test/tax.test.js"]).results == [TAX_RESULT]


def test_node_counts_nested_tests_and_those_of_helpers_for_their_test_file(root):
    helper = "require('node:test').test('outer', async (t) => { await t.test('inner', () => {}); });"
    write_project(root, {"shared.js": helper, "test/a.test.js": "require('../shared.js');", "test/plain.js": ""})
    assert run_watched(root, "node --test").results == [
        ("test/a.test.js", "outer", "passed"),
        ("test/a.test.js", "outer > inner", "passed"),
        ("test/plain.js", "test/plain.js", "passed"),
    ]


def test_tests_that_node_filters_out_leave_the_record_whole(root):
    write_tests(root, NODE, cart=CART, tax=TAX)
    assert not run_watched(root, "node --test --test-name-pattern=added").report.is_partial


@pytest.mark.parametrize(("method", "code"), [("onRunComplete() {}", 0), ("getLastError() { return new Error() }", 1)])
def test_the_error_of_a_jest_reporter_is_not_hidden_with_the_failed_tests(root, method, code):
    test = JEST.test_file("it('fails', () => { assert(false); });")
    write_project(root, {"test/old.test.js": test, "reporter.cjs": f"module.exports = class {{ {method} }};"})
    assert run_watched(root, "jest --reporters default --reporters ./reporter.cjs", keeps_going=True).code == code


def test_an_exit_by_node_itself_or_by_a_plain_script_leaves_the_record_whole(root):
    write_tests(root, NODE, tax=TAX)
    write_project(root, {"test/plain.js": "process.exit(0);"})
    assert not run_watched(root, "node --test --test-force-exit").report.is_partial
