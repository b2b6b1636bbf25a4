import { checksOfAllFiles, relaxedGoGcEnvironment } from "./check-steps.mjs";
import { testsAt, testsImporting, unitTests } from "./test-files.mjs";

/**
 * @typedef {import("./needs.mjs").Need} Need
 *
 * @typedef {import("./schedule.mjs").Job & Work} Stage A stage fails without running if one of the
 *   stages in `after` has failed.
 *
 * @typedef {object} Work
 * @property {readonly string[]} parameters of Node
 * @property {readonly string[]} [files] its test files, which follow the parameters
 * @property {number} [processes] how many processes share the files, and run at the same time
 * @property {boolean} [isMainPath] it has no test files, and `npm test -- main` runs it
 * @property {Readonly<Record<string, string>>} [environment]
 * @property {readonly Need[]} [needs] without one of them, the stage fails
 * @property {string} [report] the file in out/results that says which tests ran; without one, the stage
 *   as a whole is one test
 */

const unit = unitTests();
/** The readers of other programs' logs and the web page are outside src/features, but off the main path, too. */
const optionalTests = /^test\/(?:features|unit\/sources\/other-logs|unit\/hosts\/web)\//;
/** Of the optional tests that only compute, `npm test` runs those of the subcommands. */
const pureOfFeatures = unit.pure.filter(
  (file) => optionalTests.test(file) && !file.includes("/unit/cli/"),
);
const pure = unit.pure.filter((file) => !pureOfFeatures.includes(file));
const oneByOne = "--test-concurrency=1";
const shortTimeout = "--test-timeout=300000";

/** The tests of a folder that need one more program are a stage of their own, so that the others run without it. */
const withDelve = [
  "test/features/go-lab/recorder/debugging.test.ts",
  "test/features/go-lab/recorder/mac-advice.test.ts",
  "test/features/go-lab/recorder/server-labs.test.ts",
];
const goJourneys = [
  "test/features/go-lab/window/lab-result.test.ts",
  "test/features/go-lab/window/go-folder.test.ts",
  "test/features/go-lab/window/seed.test.ts",
];
const goSuite = "test/features/go-lab/vscode/recording.test.ts";
const webTests = [...testsAt("panel/web"), ...testsAt("panel/scenes")];
/** They install the package, and imitate the file events of laptops. */
const newUserJourneys = ["test/window/readme.test.ts", "test/window/random-user.test.ts"];
const pythonJourney = "test/features/own-nodes/window/own-nodes.test.ts";
/** These tests need git, or pack the extension and the library, which takes too long for `npm test`. */
const shipped = testsAt("commands/package");
const commands = testsWithout("commands", shipped);
/** The stage `packaged` runs these. */
const vsixTests = testsAt("vscode/suite-vsix");

/**
 * The stages of `npm test`. They need only Node.
 *
 * A stage that starts a cluster must not be computing, because it needs the ports from 8000 on. A stage that
 * reads dist/ comes after `build`, and one that writes it again must be exclusive.
 *
 * @type {readonly Stage[]}
 */
export const forTest = [
  { name: "build", kind: "timed", parameters: ["build.ts", "--tests"] },
  shortTests(inProcesses(1, nodeTests("unit:pure", "computing", pure))),
  seeds("seeds", 1, 13),
  // These tests spend much of their time waiting, so more run at once than there are cores.
  shortTests(inProcesses(4, nodeTests("unit:runtime", "timed", unit.runtime))),
  shortTests(withBundles("unit:editor", unit.editor)),
  shortTests(withBundles("commands", commands)),
];

/**
 * The stages of `npm run test:all`. They leave other sizes, themes and seeds to the release
 * (test/support/case-count.ts).
 *
 * @type {readonly Stage[]}
 */
export const forAll = [
  inProcesses(1, nodeTests("unit:features", "computing", pureOfFeatures)),
  longTests(inProcesses(1, nodeTests("unit:pure:long", "computing", pure))),
  withRelaxedGoGc(nodeTests("shipped", "computing", shipped)),
  // The pages are two stages, so that they can use both cores.
  inChromium("page", testsWithout("panel", webTests)),
  { ...inChromium("page:web", webTests), after: ["build"] },
  // The short computing stages come last, so that all cores have work until the end.
  seeds("seeds:more", 14, 130),
  ...checksOfAllFiles().map(({ name, parameters }) => ({
    ...computing(name, parameters),
    environment: relaxedGoGcEnvironment,
  })),

  {
    ...nodeTests("debugger", "timed", withDelve, [oneByOne]),
    needs: ["go", "delve"],
  },
  {
    ...nodeTests("python", "timed", testsAt("own-nodes"), ["--test-concurrency=2"]),
    needs: ["python", "grpc"],
    after: ["build"],
  },
  longTests(inProcesses(4, nodeTests("unit:runtime:long", "timed", unit.runtime))),
  longTests(withBundles("unit:editor:long", unit.editor)),
  longTests(withBundles("commands:long", commands)),
  nodeTests("environments", "timed", testsAt("environments")),
  // The tool that checks the expressions has a time limit.
  { name: "regexes", kind: "timed", parameters: ["test/regexes/check-regexes.ts"] },
  {
    name: "released",
    kind: "timed",
    parameters: ["test/released/check.mjs"],
    needs: ["go", "python"],
    after: ["build"],
  },

  // Go's builds keep every core busy. Beside them, the page tests would hardly run, and reach their timeouts.
  {
    ...withRelaxedGoGc(
      inProcesses(3, nodeTests("recorder", "exclusive", testsWithout("recorder", withDelve))),
    ),
    needs: ["go"],
    after: ["build"],
  },
  { ...inVsCode("vscode", "newest", []), files: testsWithout("vscode", [goSuite, ...vsixTests]) },
  { ...inVsCode("vscode:go", "newest", [], ["go"]), files: [goSuite] },
  journey(
    "journey",
    "newest",
    testsWithout("window", [...goJourneys, pythonJourney, ...newUserJourneys]),
  ),
  journey("journey:go", "newest", goJourneys, ["go", "delve"]),
  journey("journey:python", "newest", [pythonJourney], ["python"]),
  {
    name: "start",
    kind: "exclusive",
    isMainPath: true,
    parameters: ["tools/start/start.mjs", "--check"],
    needs: ["chromium", "server newest"],
    after: ["build"],
  },
  // `npm start` has packed raft-lab.vsix.
  { ...journey("new-user", "newest", newUserJourneys, ["patchelf"]), after: ["start"] },
];

/**
 * The stages that `npm run test:release` runs after those two sets.
 *
 * @type {readonly Stage[]}
 */
export const forRelease = [
  seeds("seeds:1000", 1, 1000),
  whole(nodeTests("environments:20", "timed", testsAt("environments"))),
  { name: "package", kind: "exclusive", parameters: ["tools/build/package.mjs"], after: ["build"] },
  {
    ...inVsCode("packaged", "newest", ["--vsix"]),
    report: "vsix.json",
    after: ["package"],
  },
  {
    name: "regexes:all",
    kind: "timed",
    parameters: ["test/regexes/check-regexes.ts", "--all"],
  },
  whole(inVsCode("vscode:oldest", "oldest", ["--themes"], ["go"])),
  {
    ...whole(
      journey(
        "journey:oldest",
        "oldest",
        ["test/window/journey.test.ts", ...newUserJourneys],
        ["patchelf"],
      ),
    ),
    after: ["package"],
  },
  {
    name: "windows",
    kind: "timed",
    parameters: ["tools/testing/windows.mjs"],
    report: "windows.json",
    needs: ["wine"],
  },
  {
    ...nodeTests("engines", "timed", testsAt("engines")),
    needs: ["engines"],
    after: ["build"],
  },
  { name: "soak", kind: "timed", parameters: ["bench/soak.ts", "--minutes", "2"] },
  {
    name: "without-features",
    kind: "exclusive",
    parameters: ["test/without-features.ts"],
    needs: ["chromium", "server newest"],
  },
];

/**
 * The same stage with all its repetitions and long tests, and with each series to its end.
 *
 * @param {Stage} stage
 * @returns {Stage}
 */
export function whole(stage) {
  const isShort = stage.parameters.includes(shortTimeout);
  return {
    ...stage,
    parameters: stage.parameters.filter((each) => each !== shortTimeout),
    environment: {
      ...stage.environment,
      RAFT_LAB_TESTS: "whole",
      ...(isShort && { RAFT_LAB_LONG_TESTS: "all" }),
    },
  };
}

/**
 * @param {string} level
 * @param {readonly string[]} files that another stage runs
 */
function testsWithout(level, files) {
  return testsAt(level).filter((file) => !files.includes(file));
}

/**
 * @param {string} name
 * @param {readonly string[]} parameters of Node
 * @returns {Stage}
 */
function computing(name, parameters) {
  return { name, kind: "computing", parameters };
}

/**
 * @param {string} name
 * @param {Stage["kind"]} kind
 * @param {readonly string[]} files
 * @param {readonly string[]} [flags] of `node --test`
 * @returns {Stage}
 */
function nodeTests(name, kind, files, flags = []) {
  const report = `${name.replaceAll(":", "-")}.tap`;
  // test/support/case-count.ts reads this variable.
  const environment = { RAFT_LAB_TESTS: "fewer" };
  return { name, kind, parameters: ["--test", ...flags], files, report, environment };
}

/**
 * The same tests in a few processes, instead of one for each file.
 *
 * @param {number} processes
 * @param {Stage} stage
 * @returns {Stage}
 */
function inProcesses(processes, stage) {
  return { ...stage, processes, parameters: [...stage.parameters, "--test-isolation=none"] };
}

/**
 * For a stage that spends its time in Go's tools, or in esbuild and tsc, which are written in Go.
 *
 * @param {Stage} stage
 * @returns {Stage}
 */
function withRelaxedGoGc(stage) {
  return { ...stage, environment: { ...stage.environment, ...relaxedGoGcEnvironment } };
}

/**
 * Tests that start the built command, or threads of the built extension.
 *
 * @param {string} name
 * @param {readonly string[]} files
 * @returns {Stage}
 */
function withBundles(name, files) {
  return { ...inProcesses(1, nodeTests(name, "timed", files)), after: ["build"] };
}

/**
 * The same stage without its long tests (test/support/long-test.ts). One that hangs fails after five minutes.
 *
 * @param {Stage} stage
 * @returns {Stage}
 */
function shortTests(stage) {
  return {
    ...stage,
    parameters: [...stage.parameters, shortTimeout],
    environment: { ...stage.environment, RAFT_LAB_LONG_TESTS: "none" },
  };
}

/**
 * The same stage with only its long tests.
 *
 * @param {Stage} stage
 * @returns {Stage}
 */
function longTests(stage) {
  return {
    ...stage,
    parameters: [...stage.parameters, "--test-only"],
    files: testsImporting("long-test.ts", stage.files ?? []),
    environment: { ...stage.environment, RAFT_LAB_LONG_TESTS: "only" },
  };
}

/**
 * Runs the seeds from `first` to `last` in each profile. A second thread would compile all code again.
 *
 * @param {string} name
 * @param {number} first
 * @param {number} last
 * @returns {Stage}
 */
function seeds(name, first, last) {
  const words = [`${last - first + 1}`, `--seed=${first}`, "--profile=all", "--threads=1"];
  return { ...computing(name, ["tools/fuzz/seeds.ts", ...words]), isMainPath: true };
}

/**
 * Tests that drive a VS Code from outside.
 *
 * @param {string} name
 * @param {import("../../tools/start/vscode-server.mjs").VersionName} version
 * @param {readonly string[]} files
 * @param {readonly Need[]} [needs] beside the window
 * @returns {Stage}
 */
function journey(name, version, files, needs = []) {
  // In one process, the files share a browser and a server.
  const tests = inProcesses(1, nodeTests(name, "exclusive", files));
  return {
    ...tests,
    environment: { ...tests.environment, RAFT_LAB_VSCODE_VERSION: version },
    needs: [...needs, "chromium", `server ${version}`],
    after: ["build"],
  };
}

/**
 * Tests that run inside a VS Code.
 *
 * @param {string} name
 * @param {import("../../tools/start/vscode-server.mjs").VersionName} version
 * @param {readonly string[]} flags
 * @param {readonly Need[]} [needs] beside the window
 * @returns {Stage}
 */
function inVsCode(name, version, flags, needs = []) {
  // A desktop VS Code is its own window.
  const isDesktop = process.env["RAFT_LAB_VSCODE"] !== undefined && version === "newest";
  return {
    name,
    kind: "exclusive",
    parameters: ["test/vscode/run.ts", "--version", version, ...flags],
    environment: { RAFT_LAB_TESTS: "fewer" },
    report: `${version}.json`,
    needs: isDesktop ? needs : [...needs, "chromium", `server ${version}`],
    after: ["build"],
  };
}

/**
 * @param {string} name
 * @param {readonly string[]} files
 * @returns {Stage}
 */
function inChromium(name, files) {
  return { ...inProcesses(1, nodeTests(name, "computing", files)), needs: ["chromium"] };
}
