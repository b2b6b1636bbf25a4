import { join } from "node:path";
import { root } from "../../tools/npm.mjs";
import { checksOfAllFiles } from "./check-steps.mjs";
import { testsBelow, testsWithSeries, unitTests } from "./test-files.mjs";

/**
 * @typedef {import("./schedule.mjs").Job & Work} Stage A stage fails without running if one of the
 *   stages in `after` has failed.
 *
 * @typedef {object} Work
 * @property {readonly string[]} command
 * @property {Readonly<Record<string, string>>} [environment]
 * @property {readonly import("./needs.mjs").Need[]} [needs] programs that are installed if they are missing
 * @property {string} [report] the file in `reports` that says which tests ran; without one, the stage
 *   as a whole is one test
 */

export const reports = join(root, "out", "results");

const unit = unitTests();
const oneProcess = "--test-isolation=none";

/**
 * The stages of `npm test`. A stage that reads or writes dist/, or starts a cluster, must be timed: only
 * then does it have dist/ and the ports from 8000 on to itself.
 *
 * @type {readonly Stage[]}
 */
const forTest = [
  ...checksOfAllFiles().map(({ name, parameters }) => computing(name, parameters)),
  nodeTests("unit:pure", "computing", [oneProcess, ...unit.pure]),
  {
    ...nodeTests("page", "computing", ["--test-concurrency=1", ...testsBelow("test/panel")]),
    needs: ["chromium"],
  },
  nodeTests("commands", "computing", ["--test-concurrency=1", ...testsBelow("test/commands")]),
  // This comes last, because it can use every core that is left.
  seeds("seeds", 150),

  { name: "build", kind: "timed", command: ["node", "build.ts", "--tests"] },
  // The tool that judges the expressions has a time limit.
  { name: "regexes", kind: "timed", command: ["node", "test/regexes/check-regexes.ts"] },
  // These tests spend much of their time waiting, so many run at once.
  nodeTests("unit:runtime", "timed", ["--test-concurrency=6", ...unit.runtime]),
  nodeTests("unit:editor", "timed", [oneProcess, ...unit.editor]),
  {
    ...nodeTests("recorder", "timed", ["--test-concurrency=1", ...testsBelow("test/recorder")]),
    needs: ["go", "delve"],
    sharing: "besideWindow",
  },
  {
    ...nodeTests("own-nodes", "timed", ["--test-concurrency=2", ...testsBelow("test/own-nodes")]),
    needs: ["python"],
    sharing: "besideWindow",
  },
  inVsCode("vscode", "newest", { hasRecordings: true }),
  journey("journey", "newest", testsBelow("test/window")),
  inVsCode("vscode:1.100:smoke", "1.100", { flags: ["--smoke"] }),
  journey("journey:1.100:seed", "1.100", [
    "--test-name-pattern=^by clicks: a leader, its crash",
    "test/window/journey.test.ts",
  ]),
  { ...onWindows("windows:short", ["--short"]), sharing: "besideWindow" },
  { name: "package", kind: "timed", command: ["node", "tools/package.mjs"], after: ["build"] },
  {
    ...inVsCode("packaged", "newest", { flags: ["--vsix"] }),
    report: "vsix.json",
    after: ["package"],
  },
  {
    name: "start",
    kind: "timed",
    command: ["node", "tools/start.mjs", "--check"],
    needs: ["chromium", "server newest"],
    after: ["package"],
  },
];

/**
 * The stages that `npm run test:release` adds.
 *
 * @type {readonly Stage[]}
 */
const forRelease = [
  {
    ...nodeTests("series", "timed", ["--test-concurrency=1", ...testsWithSeries()]),
    environment: { RAFT_LAB_TESTS: "whole" },
    needs: ["go", "chromium", "server newest"],
    after: ["build"],
  },
  seeds("seeds:1000", 1000),
  {
    name: "regexes:all",
    kind: "timed",
    command: ["node", "test/regexes/check-regexes.ts", "--all"],
  },
  {
    name: "released",
    kind: "timed",
    command: ["node", "test/released/check.mjs", "."],
    needs: ["go", "python"],
    after: ["build"],
  },
  inVsCode("vscode:1.100", "1.100", { flags: ["--themes"], hasRecordings: true }),
  journey("journey:1.100", "1.100", testsBelow("test/window")),
  onWindows("windows", []),
  { name: "soak", kind: "timed", command: ["node", "bench/soak.ts", "--minutes", "2"] },
];

/**
 * The stages of a run, with the stages that they need.
 *
 * @param {"test" | "release" | "added" | readonly string[]} choice `added` is the release without the
 *   stages of `npm test`; a list holds names of stages
 * @returns {readonly Stage[]}
 */
export function chosenStages(choice) {
  const all = [...forTest, ...forRelease];
  /** @type {(name: string) => readonly Stage[]} */
  const withEarlier = (name) => {
    const stage = all.find((each) => each.name === name);
    if (stage !== undefined) return [stage, ...(stage.after ?? []).flatMap(withEarlier)];
    throw new Error(`There is no stage ${name}. The stages are: ${namesOf(all).join(", ")}.`);
  };
  const sets = { test: forTest, release: all, added: forRelease };
  const names = typeof choice === "string" ? namesOf(sets[choice]) : choice;
  const chosen = new Set(names.flatMap(withEarlier));
  return all.filter((stage) => chosen.has(stage));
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
  return { name, kind: "computing", command: ["node", ...parameters] };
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
    ...["stdout", join(reports, report)].map((to) => `--test-reporter-destination=${to}`),
  ];
  const command = ["node", "--test", ...reporters, ...parameters];
  // test/support/drawn.ts reads this variable.
  return { name, kind, command, report, environment: { RAFT_LAB_TESTS: "fewer" } };
}

/**
 * @param {string} name
 * @param {number} count how many seeds of each profile run
 * @returns {Stage}
 */
function seeds(name, count) {
  const command = ["node", "tools/hunt/seeds.ts", String(count), "--profile", "all"];
  return { name, kind: "computing", command };
}

/**
 * Tests that drive a VS Code from outside.
 *
 * @param {string} name
 * @param {import("../../tools/vscode-server.mjs").VersionName} version
 * @param {readonly string[]} parameters of `node --test`
 * @returns {Stage}
 */
function journey(name, version, parameters) {
  const tests = nodeTests(name, "timed", ["--test-concurrency=1", ...parameters]);
  return {
    ...tests,
    sharing: "window",
    environment: { ...tests.environment, RAFT_LAB_VSCODE_VERSION: version },
    needs: ["chromium", `server ${version}`, "go", "delve", "python"],
    after: ["build"],
  };
}

/**
 * Tests that run inside a VS Code.
 *
 * @param {string} name
 * @param {import("../../tools/vscode-server.mjs").VersionName} version
 * @param {{ flags?: readonly string[], hasRecordings?: boolean }} options
 * @returns {Stage}
 */
function inVsCode(name, version, { flags = [], hasRecordings = false }) {
  // A desktop VS Code is its own window.
  const isDesktop = process.env["RAFT_LAB_VSCODE"] !== undefined && version === "newest";
  return {
    name,
    kind: "timed",
    sharing: "window",
    command: ["node", "test/vscode/run.ts", "--version", version, ...flags],
    report: `${version}.json`,
    needs: [
      ...(isDesktop ? [] : /** @type {const} */ (["chromium", `server ${version}`])),
      ...(hasRecordings ? /** @type {const} */ (["go"]) : []),
    ],
    after: ["build"],
  };
}

/**
 * @param {string} name
 * @param {readonly string[]} flags
 * @returns {Stage}
 */
function onWindows(name, flags) {
  const command = ["node", "tools/windows.mjs", ...flags];
  return { name, kind: "timed", command, report: "windows.json", needs: ["wine"] };
}
