// `node --test`. Its reporters are fixed before any preload runs, so the hook listens to the stream that feeds them.
"use strict";

const { createHook } = require("async_hooks");
const { ChildProcess } = require("child_process");
const { readFileSync } = require("fs");
const path = require("path");
const { Readable } = require("stream");
const { Record } = require("./record.cjs");
const watch = require("./watch.cjs");

const MAX_STDERR = 20000;
const THRESHOLD = /--test-coverage-(lines|branches|functions)/;
const LATE_ERROR = /^(Error|Warning): .* generated asynchronous activity after the test ended/;

function attach() {
  if (!require("worker_threads").isMainThread) return;
  const record = new Record("node");
  const run = new Run(record);
  trackFiles(run.entryFiles);
  listenToStream((type, data) => record.guard(() => run.handle(type, data)));
  if (watch.request().select) skipOtherFiles();
  if (/isolation[= ]none/.test(options())) {
    watch.attempt(() => require("./coverage/v8.cjs").start());
    require("./worker.cjs").attach();
  }
  process.prependListener("exit", () => {
    if (record.guard(() => run.finish())) process.exitCode = 0;
  });
}

function options() {
  return [...process.execArgv, process.env.NODE_OPTIONS].join(" ");
}

/** The stream is the first one that emits an event of a test. */
function listenToStream(listener) {
  const emit = Readable.prototype.emit;
  Readable.prototype.emit = function (type, ...args) {
    if (typeof type !== "string" || !type.startsWith("test:")) return emit.call(this, type, ...args);
    delete Readable.prototype.emit;
    this.emit = (type, ...args) => {
      listener(type, args[0]);
      return emit.call(this, type, ...args);
    };
    return this.emit(type, ...args);
  };
}

/** An event names the file that has called `test`, which may be a helper. This notes its test file. */
function trackFiles(entryFiles) {
  const hook = createHook({
    init(_id, type, _trigger, resource) {
      if (type !== "Test" || !resource.addToReport) return;
      hook.disable();
      const prototype = Object.getPrototypeOf(resource);
      const addToReport = prototype.addToReport;
      prototype.addToReport = function (item) {
        watch.attempt(() => entryFiles.set(item.data, path.resolve(this.name)));
        return addToReport.call(this, item);
      };
    },
  });
  hook.enable();
}

/** Each test file gets a process. For a file that is not selected, that process does nothing. */
function skipOtherFiles() {
  const spawn = ChildProcess.prototype.spawn;
  ChildProcess.prototype.spawn = function (options) {
    const isTestFile = options.envPairs?.some((pair) => pair.startsWith("NODE_TEST_CONTEXT="));
    if (!isTestFile || options.args.some(watch.isSelected)) return spawn.call(this, options);
    return spawn.call(this, { ...options, file: "/bin/sh", args: ["sh", "-c", ":"] });
  };
}

/** Turns the events of a run into results. They arrive in the order in which the tests are defined. */
class Run {
  constructor(record) {
    this.record = record;
    this.entryFiles = new WeakMap();
    this.titles = [];
    this.stderr = new Map();
    this.filesWithTests = new Set();
    this.lateErrors = [];
    this.unfinished = 0;
    this.hasEnded = false;
    this.isCutShort = false;
    this.hasOtherFailure = false;
  }

  handle(type, data) {
    if (type === "test:enqueue" && this.entryFiles.has(data)) {
      this.unfinished += 1;
    } else if (type === "test:start") {
      this.titles.splice(data.nesting, Infinity, data.name);
    } else if (type === "test:pass" || type === "test:fail") {
      if (this.isFile(data)) this.addFile(data);
      else this.addTest(data);
    } else if (type === "test:stderr") {
      const file = path.resolve(data.file);
      const line = data.message.endsWith("\n") ? data.message : `${data.message}\n`;
      this.stderr.set(file, ((this.stderr.get(file) || "") + line).slice(-MAX_STDERR));
    } else if (type === "test:diagnostic") {
      if (LATE_ERROR.test(data.message)) this.lateErrors.push({ file: this.entryFiles.get(data), error: data.message });
      if (!data.file && data.message.startsWith("duration_ms ")) this.hasEnded = true;
    }
  }

  isFile(data) {
    if (data.nesting > 0 || this.entryFiles.has(data)) return false;
    return path.resolve(data.name) === path.resolve(data.file || "");
  }

  /** Node reports a file as a test if it has no tests, or if its process has failed although they have not. */
  addFile(data) {
    const file = path.resolve(data.name);
    if (!watch.isSelected(file)) return;
    const name = path.relative(watch.request().root, file);
    const failure = data.details.error;
    if (!failure) {
      if (!listEarlyExits().includes(file)) this.record.add({ file, name, outcome: "passed" });
      return;
    }
    this.hasOtherFailure = true;
    if (failure.signal || failure.failureType !== "testCodeFailure") this.isCutShort = true;
    const outcome = this.filesWithTests.has(file) ? "error" : "unloaded";
    this.record.add({ file, name, outcome, error: this.stderr.get(file) || failure });
  }

  addTest(data) {
    if (this.entryFiles.has(data)) this.unfinished -= 1;
    const file = this.entryFiles.get(data) || data.file;
    this.filesWithTests.add(file);
    const name = [...this.titles.slice(0, data.nesting), data.name].join(" > ");
    const failure = data.details.error;
    const error = failure?.cause ?? failure;
    if (data.details.type !== "suite") {
      this.record.add({ file, name, outcome: outcomeOf(data), error });
    } else if (failure && failure.failureType !== "subtestsFailed" && !isSet(data.todo)) {
      this.record.add({ file, name, outcome: "error", error });
    }
  }

  finish() {
    const hasFailed = Boolean(process.exitCode);
    const lateErrors = hasFailed ? this.lateErrors : [];
    for (const late of lateErrors) this.record.add({ ...late, name: "Unhandled error", outcome: "error" });
    for (const file of listEarlyExits()) {
      this.record.add({ file, name: path.relative(watch.request().root, file), outcome: "unfinished" });
      this.isCutShort = true;
    }
    return this.record.finish({
      isWhole: this.hasEnded && !this.isCutShort && this.unfinished <= 0,
      failsOnlyByTests: hasFailed && !this.hasOtherFailure && !lateErrors.length && !THRESHOLD.test(options()),
    });
  }
}

/** Returns the test files that have ended their own process. Node has lost the results that these had yet to send. */
function listEarlyExits() {
  const notes = watch.attempt(() => readFileSync(path.join(watch.FOLDER, `early-exit-${process.pid}`), "utf8"));
  return notes ? [...new Set(notes.trimEnd().split("\n"))] : [];
}

function outcomeOf(data) {
  if ([data.skip, data.todo].some(isSet)) return "skipped";
  const failure = data.details.error;
  if (!failure) return isSet(data.expectFailure) ? "skipped" : "passed";
  return ["hookFailed", "cancelledByParent"].includes(failure.failureType) ? "error" : "failed";
}

/** A mark such as `skip` is true, or a reason that may be empty. */
function isSet(mark) {
  return mark !== undefined && mark !== false;
}

module.exports = { attach };
