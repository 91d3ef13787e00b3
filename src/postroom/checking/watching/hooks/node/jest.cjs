// Jest. The hook adds no reporter, but reads the results that Jest itself collects.
"use strict";

const path = require("path");
const { pathToFileURL } = require("url");
const { REPEATED, Record } = require("./record.cjs");
const watch = require("./watch.cjs");

const SUITE_FAILED = "Test suite failed to run";

/** The run in progress: its `record`, `globalConfig`, `results` and `snapshotResolvers`. */
let run = null;
/** A script may run Jest several times, one after the other. */
let hasClaimed = false;

/** Returns what a module gets instead of the exports of one of Jest's packages. */
function attach({ request, parent, exports }) {
  if (request === "@jest/core") return replace(exports, "runCLI", runCLI);
  if (!/\/(@jest\/|jest-)core\//.test(parent.filename)) return exports;
  if (request === "jest-config") return replace(exports, "readConfigs", readConfigs);
  if (request === "jest-snapshot") return replace(exports, "buildSnapshotResolver", buildSnapshotResolver);
  return replace(exports, "makeEmptyAggregatedTestResult", makeResults);
}

/** Jest's exports are read-only, so this returns a copy. The replacement gets the original function first. */
function replace(exports, name, replacement) {
  const original = exports[name];
  if (typeof original !== "function") return exports;
  const properties = Object.getOwnPropertyDescriptors(exports);
  properties[name] = { value: (...args) => replacement(original, ...args), enumerable: true };
  return Object.defineProperties({}, properties);
}

async function runCLI(original, argv, ...rest) {
  const runsNoTests = ["listTests", "showConfig", "clearCache", "collectTests"].some((option) => argv[option]);
  const isOutermost = !run && (hasClaimed || watch.isOutermost());
  const record = isOutermost && !runsNoTests && watch.attempt(() => new Record("jest"));
  if (!record) return original(argv, ...rest);
  hasClaimed = true;

  const current = { record, globalConfig: null, results: null, snapshotResolvers: [] };
  // At a bail, and if it finds no tests, Jest ends the process instead of returning.
  const onExit = () => record.guard(() => finish(current, { hasReturned: false }));
  process.prependListener("exit", onExit);
  run = current;
  const returned = await original({ ...argv, watch: false, watchAll: false }, ...rest); // watch mode never ends
  run = null;
  process.removeListener("exit", onExit);
  current.results = returned.results;
  for (const resolver of await Promise.all(current.snapshotResolvers)) {
    for (const suite of returned.results.testResults) {
      watch.attempt(() => watch.noteSnapshot(resolver.resolveSnapshotPath(suite.testFilePath)));
    }
  }
  if (record.guard(() => finish(current, { hasReturned: true }))) returned.results.success = true;
  return returned;
}

function makeResults(original) {
  const results = original();
  if (run) run.results = results;
  return results;
}

/** From version 27 on, the original returns a promise. */
function buildSnapshotResolver(original, ...args) {
  const resolver = original(...args);
  if (run) run.snapshotResolvers.push(resolver);
  return resolver;
}

async function readConfigs(original, ...args) {
  const read = await original(...args);
  if (!run) return read;
  try {
    const adjusted = await adjust(read);
    run.globalConfig = adjusted.globalConfig;
    return adjusted;
  } catch {
    run.record.isBroken = true;
    return read;
  }
}

async function adjust(read) {
  const globalConfig = { ...read.globalConfig };
  let configs = read.configs;
  if (watch.ignoresBail()) globalConfig.bail = 0;
  if (watch.request().select) {
    await narrow(globalConfig.testSequencer);
    Object.assign(globalConfig, { passWithNoTests: true, collectCoverage: false, coverageThreshold: undefined });
  }
  if (watch.isMeasuring() && !globalConfig.collectCoverage && !require("./coverage/parts.cjs").yieldsToWrapper()) {
    const collectCoverageFrom = [...new Set(configs.flatMap((config) => measuredGlobs(config.rootDir)))];
    if (collectCoverageFrom.length) {
      const coverage = { collectCoverage: true, collectCoverageFrom };
      Object.assign(globalConfig, coverage, { coverageReporters: ["none"], coverageThreshold: undefined });
      configs = configs.map((config) => Object.freeze({ ...config, ...coverage, coveragePathIgnorePatterns: [] }));
    }
  }
  return { ...read, globalConfig: Object.freeze(globalConfig), configs };
}

/** The sequencer sorts the test files after all of the project's filters, and after sharding. */
async function narrow(sequencerPath) {
  const exports = watch.attempt(() => require(sequencerPath)) || (await import(pathToFileURL(sequencerPath)));
  const { prototype } = exports.default || exports;
  const sort = prototype.sort;
  prototype.sort = function (tests) {
    const selected = tests.filter((test) => watch.isSelected(test.path));
    return sort.call(this, selected);
  };
}

function measuredGlobs(rootDir) {
  const files = watch.measuredScripts().filter((file) => file.startsWith(`${rootDir}/`));
  return files.map((file) => path.relative(rootDir, file).replace(/[()[\]{}*?!+@|^$]/g, "\\$&"));
}

function finish({ record, globalConfig, results }, { hasReturned }) {
  if (!results) return false;
  const suites = results.testResults;
  const haveOwnFailure = suites.map((suite) => addSuite(record, suite));
  if (watch.isMeasuring() && suites.length) {
    require("./coverage/istanbul.cjs").save(() => (globalConfig.collectCoverage ? results.coverageMap.toJSON() : {}));
  }
  const hasThreshold = globalConfig.collectCoverage && Object.keys(globalConfig.coverageThreshold || {}).length > 0;
  const hasObsoleteSnapshot = results.snapshot.failure && (results.snapshot.unchecked || results.snapshot.filesRemoved);
  const hasOwnRule = hasThreshold || (watch.request().keeps_going && (globalConfig.reporters || []).some(mayFailRun));
  const hasOtherFailure = haveOwnFailure.includes(true) || hasOwnRule || hasObsoleteSnapshot || results.runExecError;
  return record.finish({
    isWhole: !results.wasInterrupted && suites.length === results.numTotalTestSuites,
    failsOnlyByTests: hasReturned && !results.success && globalConfig.testFailureExitCode !== 0 && !hasOtherFailure,
  });
}

/** A reporter of the project's can fail the run through `getLastError`. Jest's own are given by name, not by path. */
function mayFailRun([reporter]) {
  if (!path.isAbsolute(reporter)) return false;
  const exports = watch.attempt(() => require(reporter));
  return !exports || Boolean((exports.default || exports).prototype?.getLastError);
}

/** Adds the tests of one file, and returns whether that file has failed outside of them. */
function addSuite(record, suite) {
  const file = suite.testFilePath;
  for (const test of suite.testResults) addTest(record, file, test);
  if (!suite.testExecError) return false;
  const error = (suite.failureMessage || "").split(SUITE_FAILED).pop() || suite.testExecError;
  const name = path.relative(watch.request().root, file);
  record.add({ file, name, outcome: suite.testResults.length ? "error" : "unloaded", error });
  return true;
}

function addTest(record, file, test) {
  const error = test.failureMessages.join("\n");
  let outcome = "skipped";
  if (test.status === "failed") outcome = error.includes("at _callCircusHook ") ? "error" : "failed";
  else if (test.status === "passed" && !test.failing) outcome = "passed";
  const failedAttempt = test.invocations > 1 && ((test.retryReasons || []).join("\n") || REPEATED);
  record.add({ file, name: [...test.ancestorTitles, test.title].join(" > "), outcome, error, failedAttempt });
}

module.exports = { attach };
