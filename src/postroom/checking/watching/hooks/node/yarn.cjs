// Yarn puts a `node` of its own first on a script's PATH. Postroom's must come before that, to restore the preload
// for a script that replaces NODE_OPTIONS.
"use strict";

const { ChildProcess } = require("child_process");
const watch = require("./watch.cjs");

function attach() {
  const spawn = ChildProcess.prototype.spawn;
  ChildProcess.prototype.spawn = function (options) {
    return spawn.call(this, { ...options, envPairs: options.envPairs?.map(putShimsFirst) });
  };
}

function putShimsFirst(pair) {
  return pair.startsWith("PATH=") ? `PATH=${watch.withShimsFirst(pair.slice("PATH=".length))}` : pair;
}

module.exports = { attach };
