// What each Node process and thread does while lines are measured.
"use strict";

const { existsSync, mkdirSync, readdirSync, unlinkSync, writeFileSync } = require("fs");
const path = require("path");
const { isMainThread } = require("worker_threads");
const watch = require("../watch.cjs");
const copies = require("./copies.cjs");
const escapes = require("./escapes.cjs");
const v8 = require("./v8.cjs");

/** It has a file for each outermost runner that has yet to join the parts. */
const RUNNERS = path.join(watch.FOLDER, "node-runners");
const WORKER = /\/node_modules\/(jest-worker|tinypool|vitest\/dist\/workers)\//;

let ownRunner = "";

function begin() {
  escapes.note("measured", process.pid);
  if (watch.request().notes_reads) require("./reads.cjs").start();
  const isInTests = !watch.isOutermost();
  if (isInTests) escapes.watchChildren();
  if (isRunnersWorker(["jest"])) copies.watchCompiled();
  if (!watch.measuredScripts().length || isRunnersWorker()) return;

  const id = watch.uniqueName();
  if (isInTests || isMainThread) escapes.note("started", id, "node");
  if (isInTests) v8.start();
  afterExit(() => {
    if (!v8.isStarted()) noteLoaded();
    else if (v8.save() && !watch.attempt(() => readdirSync(RUNNERS).length)) require("./lcov.cjs").write();
    escapes.note("measured", id);
  });
  // A thread learns its script after the preloads.
  if (!isMainThread) process.nextTick(() => (isRunnersWorker() || isCompilerThread()) && escapes.note("measured", id));
}

/** For a wrapper, and for a runner's own process. */
function noteLoaded() {
  // V8 would also list what Jest has measured itself, and `node --test` has no inspector.
  const files = ["jest", "node"].includes(ownRunner) ? Object.keys(require.cache) : v8.listLoaded();
  for (const file of watch.measuredScripts()) if (files.includes(file)) escapes.note("unmeasured", file);
  copies.noteBuilds(files);
}

/** The workers of Jest and Vitest are measured by their hooks. */
function isRunnersWorker(runners = ["jest", "vitest"]) {
  const parent = isMainThread ? process.ppid : process.pid;
  return WORKER.test(process.argv[1]) && runners.some((runner) => existsSync(markOf(runner, parent)));
}

/** These never exit. Node's thread for module loaders has no script. */
function isCompilerThread() {
  return !process.argv[1] || process.argv[1].includes("/node_modules/esbuild/");
}

/** A listener would run before those of the measured code. */
function afterExit(action) {
  const emit = process.emit;
  process.emit = function (event) {
    try {
      return emit.apply(this, arguments);
    } finally {
      if (event === "exit") watch.attempt(action);
    }
  };
}

function markOf(runner, pid) {
  return path.join(RUNNERS, `${runner}-${pid}`);
}

/** Makes this process an outermost runner, and returns the function that ends that. */
function beginRunner(runner) {
  ownRunner = runner;
  if (runner === "jest") copies.watchCompiled();
  escapes.watchChildren((argument) => WORKER.test(argument)); // a spare worker may be killed before its preload
  mkdirSync(RUNNERS, { recursive: true });
  writeFileSync(markOf(runner, process.pid), "");
  return () => {
    unlinkSync(markOf(runner, process.pid));
    require("./lcov.cjs").write();
  };
}

module.exports = { begin, beginRunner };

//# sourceURL=postroom:coverage/processes.cjs
