// A coverage provider for Vitest, whose own ones are packages that a project may not have. Vitest kills its workers,
// so they save their measurements after each test file.
import * as mockable from "node:module";

// After `vi.resetModules()`, this file is loaded again with the test's mocks.
const { createRequire } = process.getBuiltinModule?.("node:module") ?? mockable;
const require = createRequire(import.meta.url);
const v8 = require("./v8.cjs");
const { attempt } = require("../watch.cjs");

/** Vitest 5 keeps a source map beside the code, not in it. */
function findSourceMapURL({ file, source }) {
  const modules = globalThis.__vitest_worker__?.evaluatedModules?.fileToModulesMap.get(file) || [];
  const found = [...modules].find(({ meta }) => meta?.sourceMap && source.includes(meta.code));
  return found ? `data:application/json;base64,${Buffer.from(found.meta.sourceMap).toString("base64")}` : "";
}

export default {
  startCoverage: () => attempt(v8.startInVitest),
  takeCoverage: () => void v8.save(findSourceMapURL),
  stopCoverage() {},
};
