// Reads source maps. Node's own class can only look up one position, and not on old versions.
"use strict";

const { readFileSync } = require("fs");
const path = require("path");
const { fileURLToPath } = require("url");
const watch = require("../watch.cjs");

const BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/** Returns `files`, the real paths of the sources, and `mappings`. `url` is from the comment in the file `script`. */
function read(url, script) {
  const isInline = url.startsWith("data:");
  const location = isInline ? script : resolve(url, script);
  const text = isInline ? Buffer.from(url.slice(url.indexOf(",") + 1), "base64") : readFileSync(location);
  const map = JSON.parse(text.toString());
  const prefix = map.sourceRoot ? map.sourceRoot.replace(/\/?$/, "/") : "";
  const files = map.sources.map((source) => watch.realPath(resolve(prefix + source, location)));
  return { files, mappings: map.mappings };
}

function resolve(url, base) {
  return url.startsWith("file:") ? fileURLToPath(url) : path.resolve(path.dirname(base), url);
}

/** Yields each mapped position. Lines and columns count from 0. */
function* segments({ files, mappings }) {
  let source = 0;
  let line = 0;
  let column = 0;
  for (const [generatedLine, group] of mappings.split(";").entries()) {
    let generatedColumn = 0;
    for (const fields of group.split(",").filter(Boolean).map(decode)) {
      generatedColumn += fields[0];
      if (fields.length < 4) continue;
      source += fields[1];
      line += fields[2];
      column += fields[3];
      yield { generatedLine, generatedColumn, file: files[source], line, column };
    }
  }
}

/** Decodes numbers of variable length: five bits for each digit, a sixth if more follow, and the sign first. */
function decode(text) {
  const numbers = [];
  let value = 0;
  let shift = 0;
  for (const character of text) {
    const digit = BASE64.indexOf(character);
    value += (digit & 31) << shift;
    shift += 5;
    if (digit & 32) continue;
    numbers.push(value & 1 ? -(value >> 1) : value >> 1);
    value = 0;
    shift = 0;
  }
  return numbers;
}

module.exports = { read, segments };

//# sourceURL=postroom:coverage/source-map.cjs
