// A process or thread in which Vitest or `node --test` runs test files. It notes what the runner is not told.
"use strict";

const fs = require("fs");
const path = require("path");
const watch = require("./watch.cjs");

const SNAPSHOT_READER = /node:internal\/test_runner\/snapshot|readSnapshotFile/;
/** Read before any test runs, since the tests of a command line replace `process.argv`. */
const TEST_FILE = process.argv[1];

function attach() {
  watch.dropPreload();
  if (process.env.VITEST) return watch.observe(fs.promises, "readFile", noteRead);
  watch.observe(fs, "readFileSync", noteRead);
  watch.observe(process, "exit", noteExit);
}

function noteRead([file], findCaller) {
  if (!String(file).includes("/node_modules/") && SNAPSHOT_READER.test(findCaller())) watch.noteSnapshot(file);
}

/** Node takes exit code 0 for a pass. A plain script may exit by itself, and so does `--test-force-exit`. */
function noteExit(_, findCaller) {
  const hasTests = process.moduleLoadList.includes("NativeModule internal/test_runner/harness");
  if (!hasTests || findCaller().includes("node:internal/test_runner/")) return;
  fs.appendFileSync(path.join(watch.FOLDER, `early-exit-${process.ppid}`), `${TEST_FILE}\n`);
}

module.exports = { attach };

//# sourceURL=postroom:worker.cjs
