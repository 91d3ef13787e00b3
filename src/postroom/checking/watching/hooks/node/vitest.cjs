// Vitest. A reporter on the command line would replace the project's, so the hook wraps the class that runs the tests.
"use strict";

const { readFileSync } = require("fs");
const path = require("path");
const { pathToFileURL } = require("url");
const { REPEATED, Record } = require("./record.cjs");
const watch = require("./watch.cjs");

/** `script` is any file in the folder of the `vitest` package. */
async function attach(script) {
  const folder = script.slice(0, script.lastIndexOf("/vitest/") + "/vitest/".length);
  const api = await import(pathToFileURL(path.join(folder, "dist/node.js")));
  const { prototype } = typeof api.Vitest === "function" ? api.Vitest : findInScope(api.createVitest, "Vitest");
  if (!(prototype.start && prototype.runFiles)) return;
  const start = prototype.start;
  prototype.start = function (...args) {
    const isTestRun = watch.isOutermost() && this.mode !== "benchmark";
    const record = isTestRun && watch.attempt(() => new Record("vitest"));
    return record ? watchRun(this, record, () => start.apply(this, args)) : start.apply(this, args);
  };
}

/** Returns a variable of a function's module. Vitest exports its class only from version 3 on. */
function findInScope(inner, name) {
  const session = new (require("inspector").Session)();
  const post = (method, parameters) => {
    let answer;
    session.post(method, parameters, (_, result) => (answer = result));
    return answer;
  };
  const propertiesOf = ({ objectId }) => post("Runtime.getProperties", { objectId, ownProperties: true });
  session.connect();
  globalThis.postroomProbe = inner;
  try {
    const probe = post("Runtime.evaluate", { expression: "postroomProbe" }).result;
    const scopes = propertiesOf(probe).internalProperties.find((property) => property.name === "[[Scopes]]");
    const variables = propertiesOf(propertiesOf(scopes.value).result[0].value).result;
    const { objectId } = variables.find((variable) => variable.name === name).value;
    post("Runtime.callFunctionOn", { objectId, functionDeclaration: "function () { postroomProbe = this; }" });
    return globalThis.postroomProbe;
  } finally {
    delete globalThis.postroomProbe;
    session.disconnect();
  }
}

async function watchRun(vitest, record, start) {
  const run = { fileCount: 0, hasReturned: false, isCancelled: false, coverageReport: "" };
  record.guard(() => prepare(vitest, run));
  // If they find no tests, old versions end the process.
  const onExit = (code) => {
    run.hasReturned = code === 0 && run.fileCount === 0;
    record.guard(() => finish(vitest, record, run));
  };
  process.prependListener("exit", onExit);
  try {
    const result = await start();
    run.hasReturned = true;
    return result;
  } catch (error) {
    run.hasReturned = error?.code === "VITEST_FILES_NOT_FOUND";
    throw error;
  } finally {
    process.removeListener("exit", onExit);
    if (record.guard(() => finish(vitest, record, run))) process.exitCode = 0;
  }
}

function prepare(vitest, run) {
  const configs = [vitest.config, ...vitest.projects.map((project) => project.config)];
  for (const config of configs) {
    if (watch.ignoresBail()) config.bail = 0;
    if (watch.request().select) {
      config.passWithNoTests = true;
      if (config.coverage) config.coverage.enabled = false;
    }
  }
  if (watch.isMeasuring()) run.coverageReport = prepareCoverage(vitest, configs);

  const { runFiles, cancelCurrentRun } = vitest;
  vitest.runFiles = async (specifications, ...rest) => {
    if (watch.request().select) specifications = await narrow(vitest, specifications);
    run.fileCount = specifications.length;
    return runFiles.call(vitest, specifications, ...rest);
  };
  vitest.cancelCurrentRun = (...args) => {
    run.isCancelled = true;
    return cancelCurrentRun.apply(vitest, args);
  };
}

async function narrow(vitest, specifications) {
  const { config } = vitest;
  if (config.shard && !vitest._shardSpecifications) {
    // These versions would shard what is left after the selection.
    specifications = await new config.sequence.sequencer(vitest).shard(specifications);
    config.shard = undefined;
  }
  return specifications.filter((specification) => watch.isSelected(specification.moduleId || specification[1]));
}

/** Returns the path of a report, if the project has coverage of its own. That is left on, with its thresholds. */
function prepareCoverage(vitest, configs) {
  const { coverage } = vitest.config;
  if (coverage.enabled) {
    const report = path.join(watch.FOLDER, `vitest-${watch.uniqueName()}.json`);
    const file = path.relative(path.resolve(vitest.config.root, coverage.reportsDirectory), report);
    coverage.reporter = [].concat(coverage.reporter, [["json", { file }]]);
    coverage.reportOnFailure = true;
    return report;
  }
  if (!watch.measuredScripts().length || require("./coverage/parts.cjs").yieldsToWrapper()) return "";
  const runsInNode = (config) => !config.browser?.enabled && /^(vm)?(threads|forks)$/i.test(config.pool || "threads");
  if (!configs.every(runsInNode)) {
    require("./coverage/parts.cjs").saveProblem("Vitest runs tests outside of Node");
    return "";
  }
  for (const project of vitest.projects) (project.vite || project.server).config.server.fs.allow.push(__dirname);
  // The provider has no part in this process, so the output and the folder of reports stay as they are.
  vitest.initCoverageProvider = async () => {};
  const customProviderModule = path.join(__dirname, "coverage/vitest-provider.mjs");
  for (const config of configs) {
    Object.assign(config.coverage || {}, { enabled: true, provider: "custom", customProviderModule });
  }
  return "";
}

function finish(vitest, record, run) {
  const files = vitest.state.getFiles();
  const found = { hasUnfinished: false, hasOtherFailure: false };
  for (const file of files) addSuite(record, found, file, file, []);
  const errors = vitest.config.dangerouslyIgnoreUnhandledErrors ? [] : vitest.state.getUnhandledErrors();
  for (const error of errors) record.add({ name: "Unhandled error", outcome: "error", error });
  if (run.coverageReport && files.length) {
    const runFiles = require("./coverage/istanbul.cjs").save(() => JSON.parse(readFileSync(run.coverageReport)));
    require("./coverage/copies.cjs").noteExisting(runFiles);
  }
  const hasAllFiles = files.length >= run.fileCount || Boolean(vitest.config.shard && !errors.length);
  const hasThreshold = run.coverageReport && hasCoverageThreshold(vitest.config.coverage);
  return record.finish({
    isWhole: run.hasReturned && hasAllFiles && !run.isCancelled && !found.hasUnfinished,
    failsOnlyByTests: Boolean(process.exitCode) && !found.hasOtherFailure && !errors.length && !hasThreshold,
  });
}

function hasCoverageThreshold(coverage) {
  const oldOptions = ["lines", "functions", "branches", "statements", "100"];
  return Object.keys(coverage.thresholds || {}).length > 0 || oldOptions.some((option) => coverage[option]);
}

/** Adds the tests of a file or a `describe`, and then its own failure. `titles` are those from the file down to it. */
function addSuite(record, found, file, suite, titles) {
  for (const task of suite.tasks) {
    if (task.type === "suite") addSuite(record, found, file, task, [...titles, task.name]);
    else addTest(record, found, file, task, [...titles, task.name]);
  }
  const error = firstError(suite);
  if (suite.result?.state === "fail" && error) {
    found.hasOtherFailure = true;
    const name = titles.join(" > ") || path.relative(watch.request().root, file.filepath);
    const outcome = suite === file && !file.tasks.length ? "unloaded" : "error";
    record.add({ file: file.filepath, name, outcome, error });
  } else if (suite === file && !outcomeOf(file)) {
    found.hasUnfinished = true;
  }
}

function addTest(record, found, file, test, titles) {
  const outcome = outcomeOf(test) || "unfinished";
  if (outcome === "unfinished") found.hasUnfinished = true;
  const error = firstError(test);
  const failedAttempt = test.result?.retryCount > 0 && (error || REPEATED);
  record.add({ file: file.filepath, name: titles.join(" > "), outcome, error, failedAttempt });
}

/** Returns "" for a task that has not ended. */
function outcomeOf(task) {
  const state = task.result?.state;
  if (state === "fail") return "failed";
  if (state === "pass") return task.fails ? "skipped" : "passed";
  return [state, task.mode].some((word) => word === "skip" || word === "todo") ? "skipped" : "";
}

function firstError(task) {
  return task.result?.errors?.[0];
}

module.exports = { attach };
