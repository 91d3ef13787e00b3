// A coverage provider for Vitest, whose own ones are packages that a project may not have. Vitest kills its workers,
// so they save their measurements after each test file.
import { createRequire } from "module";

const require = createRequire(import.meta.url);
const v8 = require("./v8.cjs");
const { attempt } = require("../watch.cjs");

export default {
  startCoverage: () => attempt(v8.start),
  takeCoverage: () => v8.save(),
  stopCoverage() {},
  getProvider() {
    let options;
    return {
      name: "postroom",
      initialize(vitest) {
        options = vitest.config.coverage;
      },
      resolveOptions: () => options,
      clean() {},
      onAfterSuiteRun() {},
      generateCoverage() {},
      reportCoverage() {},
    };
  },
};
