// Measures this process or thread with V8's counters. That needs no package, and works behind any compiler that
// leaves a source map.
"use strict";

const { readFileSync, readdirSync } = require("fs");
const path = require("path");
const { fileURLToPath } = require("url");
const watch = require("../watch.cjs");
const copies = require("./copies.cjs");

/** Set by c8 and by Node's own coverage, which count in this process too. */
const SHARED_FOLDER = process.env.NODE_V8_COVERAGE && path.resolve(process.env.NODE_V8_COVERAGE);

let session = null;
/** The code that Vitest has compiled for the measured files, by file and length. */
const compiled = new Map();

function connect() {
  session = new (require("inspector").Session)();
  session.connect();
}

/** Measures from now on, if Postroom has asked for that. */
function start() {
  if (session || !watch.measuredScripts().length) return;
  connect();
  if (SHARED_FOLDER) return;
  post("Profiler.enable");
  post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
}

/** Like `start`, for a worker of Vitest. Keeping its code spares the debugger, which would hash every loaded script. */
function startInVitest() {
  if (session) return;
  start();
  watch.observe(require("vm"), "runInThisContext", ([source, { filename }]) => {
    const file = fileOf(filename);
    if (watch.request().measure.includes(file)) compiled.set(`${file}:${source.length}`, source);
  });
}

function isStarted() {
  return Boolean(session);
}

/** Returns the files that a process has loaded without being measured. */
function listLoaded() {
  connect();
  return post("Profiler.getBestEffortCoverage").result.map((script) => fileOf(script.url));
}

/** Saves what has run since the last call, or returns false. `findSourceMapURL` is for scripts that name none. */
function save(findSourceMapURL = () => "") {
  const parts = require("./parts.cjs");
  try {
    const loaded = take().map((script) => ({ ...script, file: fileOf(script.url) }));
    const scripts = loaded.filter((script) => mayHoldMeasuredCode(script.file));
    copies.noteBuilds(loaded.filter((script) => !scripts.includes(script)).map((script) => script.file));
    copies.noteInstalled((folder) => loaded.some((script) => script.url.includes(folder)));
    if (!scripts.length) return false;
    if (!scripts.every(addCompiledSource)) addSources(scripts);
    for (const script of scripts) script.sourceMapURL = script.sourceMapURL || findSourceMapURL(script);
    parts.save(scripts.flatMap(require("./points.cjs").pointsOf));
    return true;
  } catch {
    parts.saveProblem("the coverage of a Node process could not be read");
    return false;
  }
}

/** Taking the counters resets them. If another tool needs them too, Node writes them to its folder first. */
function take() {
  if (!SHARED_FOLDER) return post("Profiler.takePreciseCoverage").result;
  require("v8").takeCoverage();
  const ownName = new RegExp(`^coverage-${process.pid}-\\d+-${require("worker_threads").threadId}\\.json$`);
  const names = readdirSync(SHARED_FOLDER).filter((name) => ownName.test(name));
  return JSON.parse(readFileSync(path.join(SHARED_FOLDER, names.sort().pop()), "utf8")).result;
}

/** Returns "" for a script that is not one of the project's files. */
function fileOf(url) {
  if (url.includes("/node_modules/")) return "";
  const file = url.startsWith("file:") ? watch.attempt(() => fileURLToPath(url)) : url.split("?")[0];
  return file && path.isAbsolute(file) && !file.startsWith(watch.FOLDER) ? watch.realPath(file) : "";
}

/** Whether a file is measured, or is a build that may have been made from one. */
function mayHoldMeasuredCode(file) {
  const { measure, root } = watch.request();
  if (measure.includes(file)) return true;
  return file.startsWith(`${root}/`) && watch.attempt(() => readFileSync(file).includes("# sourceMappingURL="));
}

/** Returns false unless code and source map are known. The first range is the whole script, if that has just run. */
function addCompiledSource(script) {
  script.source = compiled.get(`${script.file}:${script.functions[0].ranges[0].endOffset}`);
  script.sourceMapURL = /\n\/\/# sourceMappingURL=(\S+)[\s}]*$/.exec(script.source)?.[1];
  return Boolean(script.sourceMapURL);
}

/** Only the debugger knows the code that any other compiler has handed to V8. */
function addSources(scripts) {
  const sourceMapURLs = new Map();
  const onScript = ({ params }) => sourceMapURLs.set(params.scriptId, params.sourceMapURL);
  session.on("Debugger.scriptParsed", onScript);
  post("Debugger.enable");
  try {
    for (const script of scripts) {
      script.source = post("Debugger.getScriptSource", { scriptId: script.scriptId }).scriptSource;
      script.sourceMapURL = sourceMapURLs.get(script.scriptId);
    }
  } finally {
    post("Debugger.disable");
    session.off("Debugger.scriptParsed", onScript);
  }
}

/** A session in the same thread answers at once. */
function post(method, parameters) {
  let answer;
  session.post(method, parameters, (error, result) => (answer = { error, result }));
  if (answer.error) throw answer.error;
  return answer.result;
}

module.exports = { isStarted, listLoaded, save, start, startInVitest };

//# sourceURL=postroom:coverage/v8.cjs
