import { join } from "node:path";
import { root } from "../../tools/npm.mjs";
import { checksOfAllFiles, relaxedGoGcEnvironment } from "./check-steps.mjs";
import { testsBelow, testsWithSeries, unitTests } from "./test-files.mjs";

/**
 * @typedef {import("./needs.mjs").Need} Need
 *
 * @typedef {import("./schedule.mjs").Job & Work} Stage A stage fails without running if one of the
 *   stages in `after` has failed.
 *
 * @typedef {object} Work
 * @property {readonly string[]} parameters of Node
 * @property {Readonly<Record<string, string>>} [environment]
 * @property {readonly Need[]} [needs] without one of them, the stage fails
 * @property {string} [report] the file in `reportsFolder` that says which tests ran; without one, the stage
 *   as a whole is one test
 */

export const reportsFolder = join(root, "out", "results");

const unit = unitTests();
const oneByOne = "--test-concurrency=1";
const oneProcess = "--test-isolation=none";

/** The tests of a folder that need one more program are a stage of their own, so that the others run without it. */
const withDelve = [
  "test/recorder/debugging.test.ts",
  "test/recorder/mac-advice.test.ts",
  "test/recorder/server-labs.test.ts",
];
const goJourneys = [
  "test/window/lab-result.test.ts",
  "test/window/go-folder.test.ts",
  "test/window/seed.test.ts",
];
const webTests = testsBelow("test/panel/web");
/** They install the package, and imitate the file events of laptops. */
const newUserJourneys = ["test/window/new-user.test.ts", "test/window/random-user.test.ts"];
const pythonJourney = "test/window/own-nodes.test.ts";
/** This test packs the extension and the library, which takes too long for `npm test`. */
const shipped = "test/commands/package/shipped.test.ts";
const goSuite = "recording a student's own Raft";

/**
 * A stage that reads or writes dist/, or starts a cluster, must be timed: only then does it have dist/ and
 * the ports from 8000 on to itself.
 *
 * @type {Stage}
 */
const build = { name: "build", kind: "timed", parameters: ["build.ts", "--tests"] };

/**
 * The stages of `npm test`. They need only Node, and must end within five minutes on two cores.
 *
 * @type {readonly Stage[]}
 */
const forTest = [
  // The longest comes first, so that the others fill the second core meanwhile.
  pureTests("unit:pure", "none"),
  nodeTests("commands", "computing", [oneProcess, ...testsWithout("test/commands", [shipped])]),
  ...checksOfAllFiles().map(({ name, parameters }) => ({
    ...computing(name, parameters),
    environment: relaxedGoGcEnvironment,
  })),
  // This comes last, because it can use every core that is left.
  seeds("seeds", 150),

  build,
  // The tool that checks the expressions has a time limit.
  { name: "regexes", kind: "timed", parameters: ["test/regexes/check-regexes.ts"] },
  // These tests spend much of their time waiting, so many run at once.
  nodeTests("unit:runtime", "timed", ["--test-concurrency=6", ...unit.runtime]),
  nodeTests("unit:editor", "timed", [oneProcess, ...unit.editor]),
  nodeTests("environments", "timed", testsBelow("test/environments")),
];

/**
 * The stages of `npm run test:all`. Together with `npm test` they must end within 20 minutes on two cores.
 * They test each behaviour once, and leave its repetitions to the release (test/support/case-count.ts).
 *
 * @type {readonly Stage[]}
 */
const forAll = [
  // The pages are two stages, so that they can use both cores when the windows are done.
  inChromium("page", testsWithout("test/panel", webTests)),
  inChromium("page:web", webTests),
  pureTests("unit:long", "only"),
  nodeTests("shipped", "computing", [shipped]),
  {
    ...nodeTests("recorder", "timed", [oneProcess, ...testsWithout("test/recorder", withDelve)]),
    needs: ["go"],
  },
  {
    ...nodeTests("debugger", "timed", [oneByOne, ...withDelve]),
    needs: ["go", "delve"],
  },
  {
    ...nodeTests("own-nodes", "timed", ["--test-concurrency=2", ...testsBelow("test/own-nodes")]),
    needs: ["python", "grpc"],
  },
  inVsCode("vscode", "newest", ["--grep", `^(?!${goSuite})`]),
  inVsCode("vscode:go", "newest", ["--grep", `^${goSuite}`], ["go"]),
  journey(
    "journey",
    "newest",
    testsWithout("test/window", [...goJourneys, pythonJourney, ...newUserJourneys]),
  ),
  journey("journey:go", "newest", goJourneys, ["go", "delve"]),
  journey("journey:python", "newest", [pythonJourney], ["python"]),
  {
    name: "released",
    kind: "timed",
    parameters: ["test/released/check.mjs", "."],
    needs: ["go", "python"],
    after: ["build"],
  },
  {
    name: "start",
    kind: "timed",
    parameters: ["tools/start.mjs", "--check"],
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
const forRelease = [
  whole(nodeTests("series", "timed", [oneByOne, ...testsWithSeries()])),
  seeds("seeds:1000", 1000),
  whole(nodeTests("environments:100", "timed", testsBelow("test/environments"))),
  { name: "package", kind: "timed", parameters: ["tools/package.mjs"], after: ["build"] },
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
  whole(inVsCode("vscode:1.100", "1.100", ["--themes"], ["go"])),
  {
    ...whole(
      journey("journey:1.100", "1.100", testsBelow("test/window"), [
        "go",
        "delve",
        "python",
        "patchelf",
      ]),
    ),
    after: ["package"],
  },
  {
    name: "windows",
    kind: "timed",
    parameters: ["tools/windows.mjs"],
    report: "windows.json",
    needs: ["wine"],
  },
  {
    ...nodeTests("engines", "timed", testsBelow("test/engines")),
    needs: ["engines"],
    after: ["build"],
  },
  { name: "soak", kind: "timed", parameters: ["bench/soak.ts", "--minutes", "2"] },
];

const everyStage = [...forTest, ...forAll, ...forRelease];

/** Each of these runs a part of a stage that the release runs whole. */
const parts = ["seeds", "regexes", "environments"];

const sets = {
  test: forTest,
  all: forAll,
  release: everyStage.filter(({ name }) => !parts.includes(name)),
};

/** @typedef {keyof typeof sets} SetName */

/**
 * The last lines of each set's summary.
 *
 * @type {Readonly<Record<SetName, readonly string[]>>}
 */
export const notCovered = {
  test: [
    "Not covered: a real VS Code, the pages in a browser, Go, own nodes, packaging,",
    "the promises of earlier releases, and the unit tests that compute for long.",
    "Run them with: npm run test:all",
  ],
  all: [
    "Not covered: the stages of npm test, whole series, other sizes, themes and origins,",
    "Wine, Firefox, WebKit and VS Code 1.100.",
    "Run everything with: npm run test:release",
  ],
  release: [],
};

/**
 * @param {string} name
 * @returns {SetName}
 */
export function findStageSet(name) {
  if (name === "test" || name === "all" || name === "release") return name;
  throw new Error(`There is no set ${name}. The sets are: ${Object.keys(sets).join(", ")}.`);
}

/**
 * The stages of a run, with the stages that they need.
 *
 * @param {SetName | readonly string[]} choice a list holds names of stages
 * @param {boolean} isRelease whether the stages include their repetitions
 * @returns {readonly Stage[]}
 */
export function chosenStages(choice, isRelease = choice === "release") {
  /** @type {(name: string) => readonly Stage[]} */
  const withEarlier = (name) => {
    const stage = everyStage.find((each) => each.name === name);
    if (stage !== undefined) return [stage, ...(stage.after ?? []).flatMap(withEarlier)];
    throw new Error(
      `There is no stage ${name}. The stages are: ${namesOf(everyStage).join(", ")}.`,
    );
  };
  const names = typeof choice === "string" ? namesOf(sets[choice]) : choice;
  const chosen = new Set(names.flatMap(withEarlier));
  const stages = everyStage.filter((stage) => chosen.has(stage));
  if (!isRelease) return stages;
  // The tests that need only Node run whole in the stage `series`.
  return stages.map((stage) => (stage.needs === undefined ? stage : whole(stage)));
}

/**
 * The same stage with all its repetitions, and with each series to its end.
 *
 * @param {Stage} stage
 * @returns {Stage}
 */
function whole(stage) {
  return { ...stage, environment: { ...stage.environment, RAFT_LAB_TESTS: "whole" } };
}

/**
 * @param {string} folder
 * @param {readonly string[]} files that another stage runs
 */
function testsWithout(folder, files) {
  return testsBelow(folder).filter((file) => !files.includes(file));
}

/** @param {readonly Stage[]} stages */
function namesOf(stages) {
  return stages.map(({ name }) => name);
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
 * @param {readonly string[]} parameters of `node --test`
 * @returns {Stage}
 */
function nodeTests(name, kind, parameters) {
  const report = `${name.replaceAll(":", "-")}.tap`;
  const reporters = [
    ...["spec", "tap"].map((reporter) => `--test-reporter=${reporter}`),
    ...["stdout", join(reportsFolder, report)].map((to) => `--test-reporter-destination=${to}`),
  ];
  // test/support/case-count.ts reads this variable.
  const environment = { RAFT_LAB_TESTS: "fewer" };
  return { name, kind, parameters: ["--test", ...reporters, ...parameters], report, environment };
}

/**
 * @param {string} name
 * @param {"none" | "only"} longTests test/support/long-test.ts reads this
 * @returns {Stage}
 */
function pureTests(name, longTests) {
  const flags = longTests === "only" ? ["--test-only"] : [];
  const tests = nodeTests(name, "computing", [oneProcess, ...flags, ...unit.pure]);
  return { ...tests, environment: { ...tests.environment, RAFT_LAB_LONG_TESTS: longTests } };
}

/**
 * @param {string} name
 * @param {number} count how many seeds of each profile run
 * @returns {Stage}
 */
function seeds(name, count) {
  return computing(name, ["tools/fuzz/seeds.ts", String(count), "--profile", "all"]);
}

/**
 * Tests that drive a VS Code from outside.
 *
 * @param {string} name
 * @param {import("../../tools/vscode-server.mjs").VersionName} version
 * @param {readonly string[]} parameters of `node --test`
 * @param {readonly Need[]} [needs] beside the window
 * @returns {Stage}
 */
function journey(name, version, parameters, needs = []) {
  const tests = nodeTests(name, "timed", [oneByOne, ...parameters]);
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
 * @param {import("../../tools/vscode-server.mjs").VersionName} version
 * @param {readonly string[]} flags
 * @param {readonly Need[]} [needs] beside the window
 * @returns {Stage}
 */
function inVsCode(name, version, flags, needs = []) {
  // A desktop VS Code is its own window.
  const isDesktop = process.env["RAFT_LAB_VSCODE"] !== undefined && version === "newest";
  return {
    name,
    kind: "timed",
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
  return { ...nodeTests(name, "computing", [oneProcess, ...files]), needs: ["chromium"] };
}
