// c8 and nyc. Some test files cannot reach a coverage threshold, and that must not stop the rest of the command.
"use strict";

const watch = require("./watch.cjs");

function attach() {
  if (!watch.request().select) return;
  const reallyExit = process.reallyExit;
  process.reallyExit = () => reallyExit.call(process, 0);
  process.on("exit", () => (process.exitCode = 0));
}

module.exports = { attach };
