// Nx's executor for Vitest, which imports Vitest into its own process instead of running Vitest's script.
"use strict";

const path = require("path");

/** Returns what Nx gets instead of the exports of the executor's file. */
function attach({ request, exports }) {
  async function* executor(...args) {
    try {
      await require("./vitest.cjs").attach(require.resolve("vitest/package.json", { paths: [path.dirname(request)] }));
    } catch {
      // The tests run unseen.
    }
    return yield* exports.default(...args);
  }
  return { ...exports, default: executor };
}

module.exports = { attach };
