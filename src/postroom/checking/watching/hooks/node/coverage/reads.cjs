// Notes when a selected test file itself reads a measured file, or runs git in the checkout.
"use strict";

const childProcess = require("child_process");
const fs = require("fs");
const path = require("path");
const { fileURLToPath, pathToFileURL } = require("url");
const watch = require("../watch.cjs");
const escapes = require("./escapes.cjs");

function start() {
  noteCalls(fs, ["readFile", "readFileSync"], isMeasuredFile);
  noteCalls(fs.promises, ["readFile"], isMeasuredFile);
  noteCalls(childProcess, ["exec", "execSync", "execFile", "execFileSync", "spawn", "spawnSync"], isGitInCheckout);
  require("module").syncBuiltinESMExports();
}

function noteCalls(owner, names, matches) {
  const listener = (args, findCaller) => matches(...args) && isInTest(findCaller()) && escapes.note("read");
  for (const name of names) watch.observe(owner, name, listener);
}

function isInTest(caller) {
  const tests = watch.request().notes_reads;
  return tests.some((file) => caller.includes(file) || caller.includes(pathToFileURL(file).href));
}

function isMeasuredFile(file) {
  return watch.request().measure.includes(file.href ? fileURLToPath(file.href) : path.resolve(String(file)));
}

function isGitInCheckout(command, ...rest) {
  const folder = path.resolve(rest.find((options) => options?.cwd)?.cwd || ".");
  return /(^|[ /])git( |$)/.test(command) && `${folder}/`.startsWith(`${watch.request().root}/`);
}

module.exports = { start };

//# sourceURL=postroom:coverage/reads.cjs
