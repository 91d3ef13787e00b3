// The record of one run of a test runner, as JSON lines. All hooks report through it.
"use strict";

const { appendFileSync, mkdirSync } = require("fs");
const path = require("path");
const { inspect } = require("util");
const watch = require("./watch.cjs");

const MAX_TEXT = 20000;

class Record {
  /** Opens the record, and makes this process the outermost runner. */
  constructor(runner) {
    const folder = path.join(watch.FOLDER, "records");
    mkdirSync(folder, { recursive: true });
    this.path = path.join(folder, `${Date.now()}-${watch.uniqueName()}.jsonl`);
    this.lines = [];
    this.realPaths = new Map();
    this.hasFailedTest = false;
    this.failures = new Set();
    this.isWhole = false;
    this.hidesFailure = false;
    this.isBroken = false;
    this.isClosed = false;
    this.write({ event: "start", runner });
    this.flush();
    watch.claim({ keepsPreload: ["vitest", "node"].includes(runner) });
    if (watch.isMeasuring()) this.endMeasuring = require("./coverage/processes.cjs").beginRunner(runner);
    process.on("exit", () => this.close());
  }

  /** Adds a result. `error` and `failedAttempt` are anything that was thrown, or text. */
  add({ file, name, outcome, error, failedAttempt }) {
    if (!this.realPaths.has(file)) this.realPaths.set(file, file ? watch.realPath(file) : "");
    const line = { event: "test", file: this.realPaths.get(file), name, outcome };
    if (!["passed", "skipped", "listed", "unfinished"].includes(outcome)) {
      Object.assign(line, describe(error));
      this.hasFailedTest = true;
      this.failures.add(JSON.stringify([line.file.replace(`${watch.request().root}/`, ""), name]));
    }
    if (outcome === "passed" && failedAttempt) {
      const { reason, trace } = describe(failedAttempt);
      line.failed_attempt = trace || reason;
    }
    this.write(line);
  }

  /**
   * Notes that the runner has ended its run, and returns whether it must report success in spite of failures.
   * `failsOnlyByTests` says that the runner is about to fail, and that the recorded tests are the only reason.
   */
  finish({ isWhole, failsOnlyByTests }) {
    const { select, keeps_going: keepsGoing } = watch.request();
    this.isWhole = isWhole;
    process.on("uncaughtExceptionMonitor", (error) => {
      this.guard(() => this.add({ name: "Unhandled error", outcome: "error", error }));
      this.close(); // Mocha throws it again, and Node then ends without its exit event
    });
    if (this.isBroken) return false;
    const failsOnlyByOldTests = failsOnlyByTests && this.hasFailedTest && this.mayGoOn();
    this.hidesFailure = Boolean(!select && keepsGoing && isWhole && failsOnlyByOldTests);
    return this.hidesFailure || this.leavesResultToRecord();
  }

  /** A threshold or an empty package must not fail a selection. */
  leavesResultToRecord() {
    const { select, keeps_exit_code: keepsExitCode } = watch.request();
    return Boolean(select) && !(keepsExitCode && this.hasFailedTest) && this.mayGoOn();
  }

  mayGoOn() {
    const { old_failures: oldFailures } = watch.request();
    return !oldFailures || [...this.failures].every((failure) => oldFailures.includes(failure));
  }

  /** Returns the result of `action`. If that throws, the runner goes on, and the record gets no end. */
  guard(action) {
    try {
      return action();
    } catch (error) {
      this.isBroken = true;
      return undefined;
    }
  }

  close() {
    if (this.isClosed) return;
    this.isClosed = true;
    if (this.endMeasuring) watch.attempt(this.endMeasuring);
    if (!this.isBroken) {
      this.write({ event: "end", is_whole: this.isWhole, hides_failure: this.hidesFailure });
      if (watch.request().select) process.exitCode = this.leavesResultToRecord() ? 0 : process.exitCode || 1;
    }
    watch.attempt(() => this.flush());
    const failures = [...this.failures].map((failure) => `${failure}\n`);
    watch.attempt(() => appendFileSync(path.join(watch.FOLDER, "failures"), failures.join("")));
  }

  /** Lines wait in memory, since Mocha's tests share this process, and may have mocked the file system. */
  write(line) {
    this.lines.push(`${JSON.stringify(line)}\n`);
  }

  flush() {
    appendFileSync(this.path, this.lines.splice(0).join(""));
  }
}

function describe(error) {
  if (typeof error === "string") return { reason: "", trace: withoutHooks(error.slice(0, MAX_TEXT)) };
  const reason = typeof error?.message === "string" ? error.message : inspect(error);
  const trace = typeof error?.stack === "string" ? error.stack : "";
  return { reason: reason.slice(0, MAX_TEXT), trace: withoutHooks(trace.slice(0, MAX_TEXT)) };
}

/** The hooks' frames would make the same failure look different in each run, since their folder changes. */
function withoutHooks(trace) {
  const folder = path.basename(watch.FOLDER);
  const isOwnFrame = (line) => /^\s+at /.test(line) && (line.includes(folder) || /[( ]postroom:/.test(line));
  const lines = trace.split("\n").filter((line) => !isOwnFrame(line));
  return lines.join("\n");
}

/** The `failedAttempt` of a test whose runner does not keep the message. */
const REPEATED = "It failed, and passed when the test runner repeated it.";

module.exports = { REPEATED, Record };
