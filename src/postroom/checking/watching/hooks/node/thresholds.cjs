// c8 and nyc. Some test files cannot reach a coverage threshold, and that must not stop the rest of the command.
"use strict";

const { readFileSync, readdirSync } = require("fs");
const path = require("path");
const watch = require("./watch.cjs");

function attach() {
  if (!watch.request().select) return;
  const chooseExitCode = () => (watch.request().keeps_exit_code && watch.attempt(hasFailedTest) ? 1 : 0);
  const reallyExit = process.reallyExit;
  process.reallyExit = () => reallyExit.call(process, chooseExitCode());
  process.on("exit", () => (process.exitCode = chooseExitCode()));
}

/** Returns whether the runner that this process has started, which is the last one, has recorded a failure. */
function hasFailedTest() {
  const folder = path.join(watch.FOLDER, "records");
  const record = readdirSync(folder).sort().pop();
  return /"outcome":"(failed|error|unloaded)"/.test(readFileSync(path.join(folder, record), "utf8"));
}

module.exports = { attach };
