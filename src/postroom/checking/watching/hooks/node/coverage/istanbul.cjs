// Coverage in Istanbul's format, which Jest and Vitest produce.
"use strict";

const watch = require("../watch.cjs");
const escapes = require("./escapes.cjs");
const parts = require("./parts.cjs");
const sourceMap = require("./source-map.cjs");

/** Saves the measured files of the report that `read` returns. Returns all files in it that have run. */
function save(read) {
  try {
    const report = read();
    const files = watch.request().measure.filter((file) => report[file]);
    parts.save(files.flatMap((file) => pointsOf(file, report[file].data || report[file])));
    for (const file of watch.measuredScripts()) if (!report[file]) escapes.note("unmeasured", file);
    return Object.keys(report).filter((file) => Object.values((report[file].data || report[file]).s).some(Boolean));
  } catch {
    parts.saveProblem("the test runner reported no coverage");
    return [];
  }
}

function pointsOf(file, coverage) {
  const points = [];
  const add = ({ start }, count) => {
    if (start.line) points.push({ file, line: start.line, column: start.column || 0, hasRun: count > 0 });
  };
  for (const [id, location] of Object.entries(coverage.statementMap)) add(location, coverage.s[id]);
  for (const [id, branch] of Object.entries(coverage.branchMap)) {
    // The branches of an `if` are statements too, and Istanbul puts them at the place of the `if` itself.
    if (branch.type !== "if") branch.locations.forEach((location, index) => add(location, coverage.b[id][index]));
  }
  return coverage.inputSourceMap?.[0] ? mapBack(points, coverage.inputSourceMap) : points;
}

/** Jest spreads a map that it gets as text, as from SWC, into its characters, and reports the compiled positions. */
function mapBack(points, characters) {
  const { sources, mappings } = JSON.parse(Object.values(characters).join(""));
  const byLine = [];
  for (const segment of sourceMap.segments({ files: sources, mappings })) {
    byLine[segment.generatedLine] = byLine[segment.generatedLine] || [];
    byLine[segment.generatedLine].push(segment);
  }
  return points.flatMap((point) => {
    const original = (byLine[point.line - 1] || []).filter((segment) => segment.generatedColumn <= point.column).pop();
    return original ? [{ ...point, line: original.line + 1, column: original.column }] : [];
  });
}

module.exports = { save };
