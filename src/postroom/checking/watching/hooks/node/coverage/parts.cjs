// What one process has measured. The outermost runner joins these parts when it ends.
//
// A measurement is a list of points: `{ file, line, column, hasRun }`, in the original source. A part keeps for each
// line whether its first point has run, and the columns of the points that have not.
"use strict";

const { mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } = require("fs");
const path = require("path");
const watch = require("../watch.cjs");

const PARTS = path.join(watch.FOLDER, "node-coverage");
const REPORTS = path.join(watch.FOLDER, "coverage");

function save(points) {
  if (!points.length) return;
  const part = {};
  const inOrder = points.sort((one, other) => one.column - other.column);
  for (const { file, line, column, hasRun } of inOrder) {
    part[file] = part[file] || {};
    part[file][line] = part[file][line] || { hasRun, missed: [] };
    if (!hasRun) part[file][line].missed.push(column);
  }
  publish(PARTS, `${watch.uniqueName()}.json`, JSON.stringify(part));
}

function list() {
  const names = watch.attempt(() => readdirSync(PARTS)) || [];
  return names.filter((name) => name.endsWith(".json"));
}

/** Returns some parts as one. A point is missed only if every part that has its line has missed it. */
function join(names) {
  const joined = {};
  for (const name of names) {
    const part = JSON.parse(readFileSync(path.join(PARTS, name), "utf8"));
    for (const [file, lines] of Object.entries(part)) {
      joined[file] = joined[file] || {};
      for (const [line, { hasRun, missed }] of Object.entries(lines)) {
        const before = joined[file][line] || { hasRun, missed };
        const stillMissed = before.missed.filter((column) => missed.includes(column));
        joined[file][line] = { hasRun: hasRun || before.hasRun, missed: stillMissed };
      }
    }
  }
  return joined;
}

function saveReport(text) {
  publish(REPORTS, "node.lcov", text);
}

/** `reason` is a short clause that says why lines may have run unseen. */
function saveProblem(reason) {
  watch.attempt(() => publish(REPORTS, "node.problem", reason));
}

/** Leaves the lines to a run of their own if c8 or nyc is around the runner, since their figures would change. */
function yieldsToWrapper() {
  const yields = Boolean(process.env.NODE_V8_COVERAGE || process.env.NYC_CONFIG) && !watch.request().only_measures;
  if (yields) saveProblem("measuring would change the project's own coverage");
  return yields;
}

/** Writes a file that no reader can see half written. */
function publish(folder, name, text) {
  mkdirSync(folder, { recursive: true });
  const draft = path.join(folder, watch.uniqueName());
  writeFileSync(draft, text);
  renameSync(draft, path.join(folder, name));
}

module.exports = { join, list, save, saveProblem, saveReport, yieldsToWrapper };

//# sourceURL=postroom:coverage/parts.cjs
