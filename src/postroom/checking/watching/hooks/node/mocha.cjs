// Mocha. The hook listens to the runner's events, beside the project's reporter.
"use strict";

const { createRequire } = require("module");
const { REPEATED, Record } = require("./record.cjs");
const watch = require("./watch.cjs");

/** The command's own Mocha, and its record. Tests may make other instances. */
let outermost = null;

/** The script may be a launcher that starts another process, so the record waits until Mocha loads or runs tests. */
function attach(script) {
  const folder = script.slice(0, script.lastIndexOf("/mocha/") + "/mocha/".length);
  const load = createRequire(script); // so that this file is not in the "require stack" of errors
  const { prototype } = watch.attempt(() => load(`${folder}lib/mocha.js`)) || load(`${folder}lib/mocha.cjs`);
  wrap(prototype, "loadFiles", loadFiles);
  wrap(prototype, "loadFilesAsync", loadFilesAsync);
  wrap(prototype, "run", run);
  watch.attempt(() => require("./coverage/v8.cjs").start());
}

function wrap(prototype, name, replacement) {
  const original = prototype[name];
  if (!original) return;
  prototype[name] = function (...args) {
    outermost = outermost || { mocha: this, record: watch.attempt(() => open(this)) };
    if (outermost.mocha !== this || !outermost.record) return original.apply(this, args);
    return replacement(this, outermost.record, original.bind(this), ...args);
  };
}

function open(mocha) {
  const record = new Record("mocha");
  if (watch.ignoresBail()) mocha.options.bail = false;
  mocha.suite.on("pre-require", (_, file) => (outermost.loading = file));
  // Other files may define hooks for all tests, so they are loaded, unless Mocha isolates the files anyway.
  const selected = mocha.files.filter(watch.isSelected);
  const hasWork = selected.length || watch.request().sample;
  if (!hasWork || mocha.options.parallel) mocha.files = selected;
  return record;
}

function loadFiles(mocha, record, original, ...args) {
  const files = mocha.files;
  for (const batch of batchesOf(files)) {
    mocha.files = batch;
    try {
      original(...args);
    } catch (error) {
      handleLoadError(mocha, record, error);
    }
  }
  mocha.files = files;
  record.guard(() => adjustSuite(mocha.suite));
}

async function loadFilesAsync(mocha, record, original, ...args) {
  const files = mocha.files;
  for (const batch of batchesOf(files)) {
    mocha.files = batch;
    try {
      await original(...args);
    } catch (error) {
      handleLoadError(mocha, record, error);
    }
  }
  mocha.files = files;
  record.guard(() => adjustSuite(mocha.suite));
}

/** Mocha stops at the first file that cannot be loaded. A selection must go on, so it loads them one by one. */
function batchesOf(files) {
  return watch.request().select ? files.map((file) => [file]) : [files];
}

function handleLoadError(mocha, record, error) {
  record.guard(() => {
    const file = outermost.loading;
    if (watch.isSelected(file)) record.add({ file, name: "", outcome: "unloaded", error });
    if (watch.request().select) discard(mocha.suite, file);
  });
  if (!watch.request().select) throw error;
}

/** Removes what a broken file has defined. Later files end up inside a `describe` that it has left open. */
function discard(suite, file) {
  suite.tests = suite.tests.filter((test) => test.file !== file);
  if (!suite.root && suite.file === file) {
    Object.assign(suite, { title: "", _beforeAll: [], _beforeEach: [], _afterEach: [], _afterAll: [] });
  }
  for (const child of suite.suites) discard(child, file);
}

function adjustSuite(suite) {
  if (watch.ignoresBail()) suite.bail(false);
  if (watch.request().select) suite.tests = suite.tests.filter(keepOrList);
  suite.suites.forEach(adjustSuite);
}

/** Returns whether a test of a selection runs. A sample lists the others. */
function keepOrList(test) {
  if (!test.file) return true;
  const { sample } = watch.request();
  const names = sample?.[watch.realPath(test.file)];
  const isWanted = names ? names.includes(nameOf(test)) : watch.isSelected(test.file);
  if (sample && !isWanted) outermost.record.add({ file: test.file, name: nameOf(test), outcome: "listed" });
  return isWanted;
}

function run(mocha, record, original, done) {
  const seen = { tests: new Set(), failures: 0, hasError: false, failedAttempts: new Map() };
  let runner = null;
  runner = original((failures) => {
    const reportsSuccess = record.guard(() =>
      record.finish({
        isWhole: !runner || isWhole(mocha, runner, seen, failures),
        failsOnlyByTests: failures === seen.failures && !seen.hasError && !mocha.options.passOnFailingTestSuite,
      }),
    );
    if (done) done(reportsSuccess ? 0 : failures);
  });
  record.guard(() => listen(runner, record, seen));
  return runner;
}

function listen(runner, record, seen) {
  const on = (event, listener) => runner.on(event, (...args) => record.guard(() => listener(...args)));
  const add = (test, outcome, details) => {
    if (outcome !== "error") seen.tests.add(test);
    record.add({ file: test.file || test.parent?.file, name: nameOf(test), outcome, ...details });
  };
  on("retry", (test, error) => seen.failedAttempts.set(nameOf(test), error));
  on("pending", (test) => add(test, "skipped"));
  on("pass", (test) => {
    const failedAttempt = test.currentRetry() > 0 && (seen.failedAttempts.get(nameOf(test)) || REPEATED);
    add(test, "passed", { failedAttempt });
  });
  on("fail", (test, error) => {
    seen.failures += 1;
    if (test.type !== "test") seen.hasError = true;
    add(test, test.type === "test" ? "failed" : "error", { error });
  });
}

function nameOf(test) {
  const suites = test.titlePath().slice(0, -1).filter(Boolean);
  return [suites.join(" "), test.title].filter(Boolean).join(" > ");
}

/** Mocha is silent about the tests behind a bail or a failed hook. In parallel, it does not even count them. */
function isWhole(mocha, runner, seen, failures) {
  if (!failures) return !runner._abort;
  if (runner.isParallelMode?.()) return !seen.hasError && !mocha.options.bail;
  return seen.tests.size >= runner.grepTotal(runner.suite);
}

module.exports = { attach };
