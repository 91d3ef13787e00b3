// Notices built and installed copies of the measured files, whose lines cannot be traced back.
"use strict";

const { existsSync, readFileSync, readdirSync } = require("fs");
const path = require("path");
const watch = require("../watch.cjs");
const escapes = require("./escapes.cjs");

const TEMPORARY = path.dirname(watch.FOLDER);
/** Dependencies, Yarn's loaders, and the configuration that Vite has bundled. */
const TOOLING = /\/node_modules\/|\/\.pnp\.|\/\.yarn\/|\/corepack\/|\.timestamp-/;

let tracked;
let hasNotedBuild = false;

/** Whether a script was made during the setup or the check. */
function isBuild(file) {
  const { root } = watch.request();
  if (!/\.[cm]?js$/.test(file) || TOOLING.test(file) || file.startsWith(watch.FOLDER)) return false;
  if (!file.startsWith(`${root}/`)) return file.startsWith(`${TEMPORARY}/`);
  tracked = tracked || new Set(JSON.parse(readFileSync(path.join(watch.FOLDER, "tracked-scripts.json"), "utf8")));
  return !tracked.has(path.relative(root, file));
}

/** Any measured script may be part of a build. */
function noteBuilds(files) {
  if (hasNotedBuild || !files.some(isBuild)) return;
  hasNotedBuild = true;
  for (const file of watch.measuredScripts()) escapes.note("copy", file);
}

/** `isUsed` gets a path such as `/node_modules/shop/`, for the package of each measured file. */
function noteInstalled(isUsed) {
  for (const file of watch.measuredScripts()) {
    const name = packageOf(path.dirname(file));
    if (name && isUsed(`/node_modules/${name}/`)) escapes.note("copy", file);
  }
}

function packageOf(folder) {
  const name = watch.attempt(() => JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8")).name);
  return name || (folder === watch.request().root ? "" : packageOf(path.dirname(folder)));
}

/** For a runner that does not tell what it has loaded, each copy in the checkout counts. */
function noteExisting() {
  const { root } = watch.request();
  noteBuilds(listFiles(root));
  noteInstalled((folder) => existsSync(root + folder) && watch.realPath(root + folder).includes("/node_modules/"));
}

function listFiles(folder) {
  const entries = watch.attempt(() => readdirSync(folder, { withFileTypes: true })) || [];
  return entries.flatMap((entry) => {
    if (/^(\..*|node_modules|site-packages|coverage|lcov-report)$/.test(entry.name)) return [];
    const file = path.join(folder, entry.name);
    return entry.isDirectory() ? listFiles(file) : [file];
  });
}

module.exports = { noteBuilds, noteExisting, noteInstalled };

//# sourceURL=postroom:coverage/copies.cjs
