// The folder that Postroom has made for one command: its request, and the right to be recorded.
"use strict";

const { appendFileSync, existsSync, readFileSync, realpathSync } = require("fs");
const path = require("path");

const FOLDER = path.dirname(__dirname);
const BIN = path.join(FOLDER, "bin");
const CONNECTIONS = path.join(FOLDER, "connections");
const PRELOAD_OPTION = `--require "${path.join(__dirname, "preload.cjs")}"`;
const { TURBO_HASH, TURBO_POSTROOM_UNCACHED, MOON_CACHE = "" } = process.env;
/** Whether turbo or moon may store this process's exit code. The hooks then keep that, and leave out no test. */
const IS_CACHED = Boolean(TURBO_HASH && !TURBO_POSTROOM_UNCACHED) || MOON_CACHE.includes("write");
const SCRIPT = /(?<!\.d)\.([cm]?[jt]sx?|vue|svelte)$/;

/** Tests may replace it later. Loading `crypto` instead would slow down every process. */
const random = Math.random;

let cachedRequest;

/** Returns the content of `request.json`. */
function request() {
  cachedRequest = cachedRequest || JSON.parse(readFileSync(path.join(FOLDER, "request.json"), "utf8"));
  return IS_CACHED ? { ...cachedRequest, select: null, sample: null, keeps_going: false } : cachedRequest;
}

function isMeasuring() {
  return request().measure.length > 0;
}

function measuredScripts() {
  return request().measure.filter((file) => SCRIPT.test(file));
}

function isSelected(file) {
  return !request().select || request().select.includes(realPath(file));
}

function ignoresBail() {
  return Boolean(request().select || request().keeps_going);
}

function pathEntries() {
  return (process.env.PATH || "").split(path.delimiter);
}

/** Whether no test runner has started this process. */
function isOutermost() {
  return pathEntries().includes(BIN);
}

/** Returns a PATH on which Postroom's `node` is found, which restores the preload if a script replaces NODE_OPTIONS. */
function withShimsFirst(searchPath) {
  const entries = searchPath.split(path.delimiter);
  return entries.includes(BIN) ? [BIN, ...entries.filter((entry) => entry !== BIN)].join(path.delimiter) : searchPath;
}

/** Hides the hooks from the runners that tests start. A runner that `keepsPreload` leaves that to its workers. */
function claim({ keepsPreload }) {
  const entries = pathEntries().filter((entry) => entry !== BIN);
  process.env.PATH = entries.join(path.delimiter);
  if (!keepsPreload) dropPreload();
}

/** The preload stays if it has to measure the processes that tests start, or to note their connections. */
function dropPreload() {
  if (isMeasuring() || existsSync(CONNECTIONS) || !process.env.NODE_OPTIONS) return;
  const options = process.env.NODE_OPTIONS.split(PRELOAD_OPTION).join("").trim();
  if (options) process.env.NODE_OPTIONS = options;
  else delete process.env.NODE_OPTIONS;
}

/** Before each call of a method, `listener` gets the arguments, and a function that returns the caller's frame. */
function observe(owner, name, listener) {
  function findCaller() {
    const trace = new Error();
    Error.captureStackTrace(trace, apply);
    return trace.stack.split("\n").find((frame, index) => index > 0 && !frame.includes("watch.cjs"));
  }
  function apply(original, self, args) {
    attempt(() => listener(args, findCaller));
    return Reflect.apply(original, self, args);
  }
  function construct(original, args, subclass) {
    attempt(() => listener(args));
    return Reflect.construct(original, args, subclass);
  }
  owner[name] = new Proxy(owner[name], { apply, construct });
}

function noteSnapshot(file) {
  appendFileSync(path.join(FOLDER, "snapshots"), `${realPath(file)}\n`);
}

function realPath(file) {
  return attempt(() => realpathSync(file)) || path.resolve(file);
}

/** Returns a name that no other process uses. */
function uniqueName() {
  return `${process.pid}-${random().toString(36).slice(2)}`;
}

/** Returns the result of `action`, or undefined if it throws. A hook's error must not reach the runner. */
function attempt(action) {
  try {
    return action();
  } catch (error) {
    return undefined;
  }
}

module.exports = {
  CONNECTIONS,
  FOLDER,
  IS_CACHED,
  attempt,
  claim,
  dropPreload,
  ignoresBail,
  isMeasuring,
  isOutermost,
  isSelected,
  measuredScripts,
  noteSnapshot,
  observe,
  realPath,
  request,
  uniqueName,
  withShimsFirst,
};

//# sourceURL=postroom:watch.cjs
