// Notices built and installed copies of the measured files, whose lines cannot be traced back.
"use strict";

const { existsSync, readFileSync, readdirSync, statSync } = require("fs");
const path = require("path");
const watch = require("../watch.cjs");
const escapes = require("./escapes.cjs");

const TEMPORARY = path.dirname(watch.FOLDER);
/** Dependencies, Yarn's loaders, and the configuration that Vite has bundled. */
const TOOLING = /\/node_modules\/|\/\.pnp\.|\/\.yarn\/|\/corepack\/|\.timestamp-/;

let tracked;
const packages = new Map();
const notes = new Set();

/** Whether a script was made during the setup or the check. */
function isBuild(file) {
  const { root } = watch.request();
  if (!/\.[cm]?js$/.test(file) || TOOLING.test(file) || file.startsWith(watch.FOLDER)) return false;
  if (!file.startsWith(`${root}/`)) return file.startsWith(`${TEMPORARY}/`);
  tracked = tracked || new Set(JSON.parse(readFileSync(path.join(watch.FOLDER, "tracked-scripts.json"), "utf8")));
  return !tracked.has(path.relative(root, file));
}

/** Any measured script may be part of a build, and most likely of one in its own package. */
function noteBuilds(files, isUntested = () => false) {
  const builds = files.filter(isBuild);
  if (!builds.length) return;
  for (const file of watch.measuredScripts()) {
    noteOnce("copy", file);
    const ownBuilds = builds.filter((build) => packageOf(build).folder === packageOf(file).folder);
    if (!isUntested(file) && ownBuilds.some((build) => isOlder(build, file))) noteOnce("maybe-old", file);
  }
}

/** For a build whose source map names these `sources`. */
function noteMappedBuild(build, sources) {
  noteBuilds(sources);
  for (const file of watch.measuredScripts()) {
    if (sources.includes(file) && isBuild(build) && isOlder(build, file)) noteOnce("old", file);
  }
}

/** `isUsed` gets a path such as `/node_modules/shop/`, for the package of each measured file. */
function noteInstalled(isUsed) {
  for (const file of watch.measuredScripts()) {
    const { name } = packageOf(file);
    if (name && isUsed(`/node_modules/${name}/`)) {
      noteOnce("copy", file);
      noteOnce("maybe-old", file);
    }
  }
}

/** Jest hands each module that a test loads to one of these. */
function watchCompiled() {
  const vm = require("vm");
  const onCompile = (args) => {
    const { filename, identifier } = args[args.length - 1];
    const file = filename || identifier;
    noteBuilds([file]);
    noteInstalled((folder) => file.includes(folder));
  };
  for (const name of ["Script", "SourceTextModule", "compileFunction"]) {
    if (vm[name]) watch.observe(vm, name, onCompile);
  }
}

function noteOnce(kind, file) {
  if (!notes.has(kind + file)) escapes.note(kind, file);
  notes.add(kind + file);
}

/** A source's ctime is that of its checkout. */
function isOlder(build, source) {
  return watch.attempt(() => statSync(build).ctimeMs <= statSync(source).ctimeMs);
}

/** Returns the `name` and `folder` of the package that a path is in. */
function packageOf(entry) {
  const folder = path.dirname(entry);
  if (!packages.has(folder)) {
    const name = watch.attempt(() => JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8")).name);
    const isOutermost = !folder.startsWith(`${watch.request().root}/`);
    packages.set(folder, name || isOutermost ? { name, folder } : packageOf(folder));
  }
  return packages.get(folder);
}

/** For a runner that does not tell what it has loaded, each copy in the checkout counts. */
function noteExisting(runFiles) {
  const { root } = watch.request();
  const runFromSource = new Set(runFiles.filter((file) => !isBuild(file)).map((file) => packageOf(file).folder));
  noteBuilds(listFiles(root), (file) => !runFiles.includes(file) && runFromSource.has(packageOf(file).folder));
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

module.exports = { noteBuilds, noteExisting, noteInstalled, noteMappedBuild, watchCompiled };

//# sourceURL=postroom:coverage/copies.cjs
