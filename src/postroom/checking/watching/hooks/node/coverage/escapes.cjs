// Notes what may run a measured file unseen. `checking/coverage/escapes.py` reads these notes.
"use strict";

const { closeSync, openSync, writeSync } = require("fs");
const path = require("path");
const watch = require("../watch.cjs");

const NOTES = path.join(watch.FOLDER, "coverage", "notes");

/** `appendFileSync` would call functions that a test may have replaced. */
function note(...words) {
  watch.attempt(() => {
    const descriptor = openSync(NOTES, "a");
    writeSync(descriptor, `${words.join(" ")}\n`);
    closeSync(descriptor);
  });
}

/** Notes each process that this one starts from now on, unless one of its arguments `isExempt`. */
function watchChildren(isExempt = () => false) {
  try {
    noteSpawns(require("child_process").ChildProcess.prototype, isExempt);
    noteSpawns(syncBinding(), isExempt);
  } catch {
    note("started", 0, "node");
  }
}

function noteSpawns(owner, isExempt) {
  const spawn = owner.spawn;
  owner.spawn = function (options) {
    const result = spawn.apply(this, arguments);
    const pid = this.pid || result?.pid;
    if (pid && !options.args?.some(isExempt)) note("started", pid, path.basename(options.file));
    return result;
  };
}

/** Only this tells the id of a process that `execFileSync` has started. */
function syncBinding() {
  if (process.noDeprecation) return process.binding("spawn_sync");
  process.noDeprecation = true;
  try {
    return process.binding("spawn_sync");
  } finally {
    delete process.noDeprecation;
  }
}

module.exports = { note, watchChildren };

//# sourceURL=postroom:coverage/escapes.cjs
