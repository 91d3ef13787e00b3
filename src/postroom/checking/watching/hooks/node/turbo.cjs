// turbo would store a pass that the hooks have made up. This turns its cache off if it can, and tells the tasks.
"use strict";

const watch = require("./watch.cjs");

const CACHE_OPTION = /^--(cache|no-cache|force|remote-only|remote-cache-read-only)(=|$)/;

function attach(script) {
  delete process.env.TURBO_POSTROOM_UNCACHED;
  // A global turbo hands over to the project's.
  const { version } = require(require.resolve("turbo/package.json", { paths: [process.cwd(), script] }));
  const lacksVariable = /^([01]|2\.[0-2])\./.test(version);
  if (watch.IS_CACHED || lacksVariable || process.argv.some((word) => CACHE_OPTION.test(word))) return;
  for (const name of ["TURBO_FORCE", "TURBO_REMOTE_ONLY", "TURBO_REMOTE_CACHE_READ_ONLY"]) delete process.env[name];
  Object.assign(process.env, { TURBO_CACHE: "local:,remote:", TURBO_POSTROOM_UNCACHED: "true" });
}

module.exports = { attach };
