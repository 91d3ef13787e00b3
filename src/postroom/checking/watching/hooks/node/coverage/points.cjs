// Turns V8's ranges of one script into points of the measured files: one for each word or string of their code.
"use strict";

const { existsSync, readFileSync } = require("fs");
const watch = require("../watch.cjs");
const copies = require("./copies.cjs");
const parts = require("./parts.cjs");
const sourceMap = require("./source-map.cjs");

const LINE_BREAK = /\r\n|[\n\r\u2028\u2029]/g;
const COMMENT_OR_TOKEN = /\/\/.*|\/\*.*?(?:\*\/|$)|((["'`])(?:\\.|(?!\2).)*\2|[\p{L}\d_$]+)/gu;
/** Vitest puts this before the code, and its source maps do not allow for it. */
const VITEST_WRAPPER = /^'use strict';async \([^)]*\)=>\{\{/;

/** `script` has its `file`, the `source` that V8 has compiled, its `sourceMapURL`, and V8's `url` and `functions`. */
function pointsOf(script) {
  const { measure } = watch.request();
  const isMeasured = measure.includes(script.file);
  const hasRunAt = markRun(script);
  if (isMeasured && keepsPositions(script)) return plainPoints(script, hasRunAt);
  const map = script.sourceMapURL && watch.attempt(() => sourceMap.read(script.sourceMapURL, script.file));
  const leadsToSource = map && map.files.some((file) => file !== script.file && existsSync(file));
  if (!isMeasured && leadsToSource) copies.noteMappedBuild(script.file, map.files);
  else if (!isMeasured) copies.noteBuilds([script.file]);
  if (!map) {
    if (isMeasured && hasOwnCode(script)) parts.saveProblem("a changed file is compiled without a source map");
    return [];
  }
  if (isMeasured && map.files.length === 1) map.files = [script.file];
  return map.files.some((file) => measure.includes(file)) ? mappedPoints(script, map, hasRunAt) : [];
}

/** Vite makes no source map for a file that has only types, or that is imported as text with `?raw`. */
function hasOwnCode({ url, source }) {
  return !url.includes("?") && tokenColumns(source.replace(VITEST_WRAPPER, "")).flat().length > 0;
}

/** Returns 1 for each character that has run. A range overrides those around it. */
function markRun({ source, functions }) {
  const hasRunAt = new Uint8Array(source.length);
  const length = (range) => range.endOffset - range.startOffset;
  const ranges = functions.flatMap((entry) => entry.ranges).sort((one, other) => length(other) - length(one));
  for (const range of ranges) hasRunAt.fill(Number(range.count > 0), range.startOffset, range.endOffset);
  return hasRunAt;
}

/** Whether the file ran as it is, or with its types replaced by spaces, as Node does. */
function keepsPositions({ file, source }) {
  const original = readText(file);
  return source.replace(/^\uFEFF|\n\n\/\/# sourceURL=.*$/g, "").length === original.length;
}

function plainPoints({ file, source }, hasRunAt) {
  const starts = lineStarts(source);
  return tokenColumns(source).flatMap((columns, line) =>
    columns.map((column) => ({ file, line: line + 1, column, hasRun: hasRunAt[starts[line] + column] === 1 })),
  );
}

function mappedPoints({ source }, map, hasRunAt) {
  const starts = lineStarts(source);
  starts[0] = VITEST_WRAPPER.exec(source)?.[0].length || 0;
  const measured = map.files.filter((file) => watch.request().measure.includes(file));
  const tokens = new Map(measured.map((file) => [file, tokenColumns(readText(file))]));
  const points = new Map();
  for (const { generatedLine, generatedColumn, file, line, column } of sourceMap.segments(map)) {
    if (!tokens.get(file)?.[line]?.includes(column)) continue;
    const key = `${line}:${column}:${file}`;
    const hasRun = hasRunAt[starts[generatedLine] + generatedColumn] === 1;
    // Compilers also map code of their own to a token, such as an export at the top. The last place is the real one.
    points.set(key, { file, line: line + 1, column, hasRun });
  }
  return [...points.values()];
}

function readText(file) {
  return readFileSync(file, "utf8").replace(/^\uFEFF/, "");
}

function lineStarts(text) {
  return [0, ...Array.from(text.matchAll(LINE_BREAK), (match) => match.index + match[0].length)];
}

/** Brackets and comments are left out, since V8 counts them with whatever comes before or after. */
function tokenColumns(text) {
  return text.split(LINE_BREAK).map((line) => {
    const tokens = [...line.matchAll(COMMENT_OR_TOKEN)].filter((match) => match[1]);
    return tokens.map((match) => match.index);
  });
}

module.exports = { pointsOf };

//# sourceURL=postroom:coverage/points.cjs
