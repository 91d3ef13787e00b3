// Node loads this file into every process of a watched command. It notices when a test runner starts, and hands that
// runner to its hook: a file that exports `attach`, and writes a `Record`.
//
// Most processes are not test runners, so little happens here. The syntax is that of old Nodes, on which a hook that
// cannot be loaded leaves the runner alone.
"use strict";

const fs = require("fs");
const Module = require("module");
const path = require("path");
const watch = require("./watch.cjs");

/** The hooks, by the script that Node was told to run. `attach` gets that script, and may return a promise. */
const BY_SCRIPT = [
  [/\/vitest\/(vitest\.mjs|dist\/cli(-wrapper)?\.m?js)$/, "./vitest.cjs"],
  [/\/mocha\/(bin\/_?mocha(\.c?js)?|lib\/cli\/cli\.c?js)$/, "./mocha.cjs"],
  [/\/(c8\/bin\/c8|nyc\/bin\/nyc)\.js$/, "./thresholds.cjs"],
  [/\/yarn((pkg)?(-[\d.]+)?|\/lib\/cli)\.c?js$/, "./yarn.cjs"],
  [/\/turbo\/bin\/turbo$/, "./turbo.cjs"],
];

/** The hooks for runners that tools call in their own process, by module. `attach` returns the module's exports. */
const BY_MODULE = [
  [/^(@jest\/core|jest-config|jest-snapshot|@jest\/test-result)$/, "./jest.cjs"],
  [/\/executors\/test\/vitest\.impl(\.js)?$/, "./nx.cjs"],
];

function attach(hook, subject) {
  return watch.attempt(() => require(hook).attach(subject));
}

/** Tools such as nyc replace the script after the preloads, so it is known only when Node runs it. */
function watchScript() {
  const runMain = Module.runMain;
  Module.runMain = function (...args) {
    const run = () => runMain.apply(this, args);
    const script = watch.attempt(() => require.resolve(path.resolve(process.argv[1]))) || "";
    const match = BY_SCRIPT.find(([pattern]) => pattern.test(script));
    const attaching = match && attach(match[1], script);
    if (!attaching) return run();
    const runOutsidePromise = () => process.nextTick(run);
    attaching.then(runOutsidePromise, runOutsidePromise);
  };
}

function watchModules() {
  const load = Module._load;
  Module._load = function (request, parent) {
    const exports = load.apply(this, arguments);
    const match = BY_MODULE.find(([pattern]) => pattern.test(request));
    return (match && attach(match[1], { request, parent, exports })) || exports;
  };
}

/** `fetch`, `http` and `tls` all connect through this method. Tests may replace those of `fs` later. */
function watchConnections({ openSync, writeSync }) {
  const notes = openSync(watch.CONNECTIONS, "a");
  const sockets = require("net").Socket.prototype;
  const connect = sockets.connect;
  sockets.connect = function () {
    const note = () => writeSync(notes, `${this.remoteAddress} ${this.remotePort}\n`);
    this.prependOnceListener("connect", () => watch.attempt(note));
    return connect.apply(this, arguments);
  };
}

watch.attempt(() => fs.existsSync(watch.CONNECTIONS) && watchConnections(fs));
watch.attempt(() => watch.isMeasuring() && require("./coverage/processes.cjs").begin());
if (watch.isOutermost() && process.execArgv.includes("--test")) {
  attach("./node-test.cjs");
} else if (watch.isOutermost()) {
  process.env.PATH = watch.withShimsFirst(process.env.PATH);
  watchScript();
  watchModules();
} else if (process.env.NODE_TEST_CONTEXT || process.env.VITEST) {
  attach("./worker.cjs");
}

// The files that run in measured processes name themselves, which keeps them out of Node's own coverage report.
//# sourceURL=postroom:preload.cjs
