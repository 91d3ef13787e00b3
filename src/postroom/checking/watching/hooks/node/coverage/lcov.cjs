// The report of all processes that have been measured so far.
"use strict";

const parts = require("./parts.cjs");

/** Each runner replaces the report. If parts arrive meanwhile, it may have replaced a newer one, and writes again. */
function write() {
  try {
    let names;
    do {
      names = parts.list();
      const files = Object.entries(parts.join(names));
      parts.saveReport(["TN:\n", ...files.map(([file, lines]) => describeFile(file, lines))].join(""));
    } while (parts.list().length > names.length);
  } catch {
    parts.saveProblem("the coverage of Node could not be read");
  }
}

/** A line that has run gets a second branch, which says whether all of it has. `SKIP` is our own entry. */
function describeFile(file, lines) {
  const entries = [`SF:${file}`];
  for (const [line, { hasRun, missed }] of Object.entries(lines)) {
    entries.push(`DA:${line},${Number(hasRun)}`);
    if (hasRun) entries.push(`BRDA:${line},0,0,1`, `BRDA:${line},0,1,${Number(!missed.length)}`);
    if (hasRun) entries.push(`SKIP:${[line, ...missed].join(",")}`);
  }
  return `${entries.join("\n")}\nend_of_record\n`;
}

module.exports = { write };

//# sourceURL=postroom:coverage/lcov.cjs
