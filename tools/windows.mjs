/**
 * `npm run trial -- windows`: the tests of files, sockets, clusters, the language, the command line and our
 * tools, on Node for Windows under Wine. `npm run trial -- windows FILE…` runs these test files only.
 * `npm run trial -- windows --short` runs the tests where Windows differs most; `npm run test:all` does that, too.
 *
 * out/windows has what each process printed. How long it takes depends on what else the computer
 * does. On a busy computer, Wine is too slow for some tests.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { basename, join } from "node:path";
import { testsBelow } from "../test/runner/test-files.mjs";
import { root } from "./npm.mjs";
import { testsInTap } from "./tap.mjs";
import { openWindows } from "./wine.mjs";

/** A process that takes longer is ended. */
const patienceMillis = 240_000;

/** Test files that would show nothing new on Windows, and why. */
const elsewhere = new Map([
  ["they open neither files nor sockets", ["cluster-clock", "frames", "hostile", "presets", "wal"]],
  [
    "the clusters of other tests do the same with files and sockets",
    [
      "cluster-client",
      "live-membership",
      "live-snapshots",
      "live-time",
      "released",
      "start-from-snapshots",
    ],
  ],
  ["they cut the power between syncs of a folder, which Windows does not have", ["power-cut"]],
]);

/**
 * The tests where Windows differs most: names, locks, renames and syncs of files; sockets; the command
 * line; the end of processes.
 */
const short = [
  "test/unit/sources/live/append-file.test.ts",
  "test/unit/sources/live/wal-file.test.ts",
  "test/unit/sources/live/raftos-files.test.ts",
  "test/unit/sources/live/snapshot-file.test.ts",
  "test/unit/sources/live/folder-lock.test.ts",
  "test/unit/sources/live/held-files.test.ts",
  "test/unit/sources/live/socket-server.test.ts",
  "test/commands/cli/raft-lab.test.ts",
  "test/unit/sources/own-nodes/processes/keeper.test.ts",
];

/**
 * Tests that cannot pass under Wine, and why. They still run, so that we notice when one of them
 * passes.
 */
const impossible = new Map([
  ["a folder that is a link is refused", "Wine makes no links"],
  [
    "a log file that is saved, then deleted while its node looks, is written anew",
    "Wine deletes an open file only when it is closed, and Windows at once",
  ],
]);

/** @typedef {import("./tap.mjs").TestResult} TestResult */

const printed = join(root, "out", "windows");
await mkdir(printed, { recursive: true });

const start = performance.now();
const opened = await openWindows();
if (typeof opened === "string") {
  console.error(`The tests cannot run on Windows here. ${opened}`);
  await report({ passed: [], failed: [], skipped: [], obstacle: opened });
  process.exitCode = 1;
} else {
  for (const signal of ["SIGINT", "SIGTERM"]) {
    process.once(signal, () => void opened.end().finally(() => process.exit(1)));
  }
  try {
    await runAll(opened, chosenRuns());
  } finally {
    await opened.end();
  }
}

/**
 * The test files to run: each group runs in one process. Tests without a clock, a socket or a
 * cluster share a process.
 *
 * @returns {(readonly string[])[]}
 */
function chosenRuns() {
  const named = process.argv.slice(2);
  if (named.includes("--short")) return short.map((file) => [file]);
  if (named.length > 0) return named.map((file) => [file]);
  const folders = [
    "test/unit/sources/live",
    "test/commands/cli",
    "test/unit/hosts/language-server",
    "test/unit/sources/files/node",
  ];
  const left = [...elsewhere.values()].flat();
  const alone = folders
    .flatMap(testsBelow)
    .filter((file) => !left.includes(basename(file, ".test.ts")));
  tell(
    "Only run elsewhere",
    Array.from(elsewhere, ([why, names]) => `${names.join(", ")}: ${why}`),
  );
  const together = ["test/unit/tools", "test/unit/sources/files", "test/unit/sources/text"]
    .flatMap(testsBelow)
    .filter((file) => !alone.includes(file));
  return [together, ...alone.map((file) => [file])];
}

/**
 * @param {import("./wine.mjs").Windows} windows
 * @param {(readonly string[])[]} runs
 */
async function runAll(windows, runs) {
  /** @type {TestResult[]} */
  const tests = [];
  const worker = async () => {
    for (let files = runs.shift(); files !== undefined; files = runs.shift()) {
      tests.push(...(await runFiles(windows, files)));
    }
  };
  // These tests mostly wait for disks, sockets and clocks, so there is one more process than
  // processors.
  await Promise.all(Array.from({ length: availableParallelism() + 1 }, worker));
  await conclude(windows.version, tests);
}

/**
 * Runs test files in one process, and prints the results.
 *
 * @param {import("./wine.mjs").Windows} windows
 * @param {readonly string[]} files
 * @returns {Promise<readonly TestResult[]>}
 */
async function runFiles(windows, files) {
  const begin = performance.now();
  const [first = ""] = files;
  const name = files.length === 1 ? first : `${first} and ${files.length - 1} more`;
  const output = join(printed, `${basename(first, ".test.ts")}.txt`);
  const together = files.length === 1 ? [] : ["--test", "--experimental-test-isolation=none"];
  const flags = ["--disable-warning=ExperimentalWarning", ...together, "--test-reporter=tap"];
  const code = await windows.node({
    parameters: [...flags, ...files],
    environment: { RAFT_LAB_TESTS: process.argv.includes("--short") ? "quick" : "fewer" },
    output,
    patienceMillis,
  });
  const tap = await readFile(output, "utf8");
  const tests = [...testsInTap(tap)];
  // The process may have ended without a result or with an odd exit code. That is a failure, too.
  if (tests.length === 0 || (code !== 0 && tests.every(({ ending }) => ending !== "failed"))) {
    tests.push({ name, ending: "failed", text: `${tap.slice(-2000)}\n${name}: ${code}` });
  }
  const failures = tests.filter(isFailure);
  const passed = tests.filter(({ ending }) => ending === "passed").length;
  console.log(`${name}: ${passed} passed, ${failures.length} failed, ${secondsSince(begin)} s`);
  for (const { text } of failures) console.log(text);
  return tests;
}

/** @param {TestResult} test */
function isFailure({ name, ending }) {
  return ending === "failed" && !impossible.has(name);
}

/**
 * Prints the results of all tests, and saves them for test/run.mjs.
 *
 * @param {string} version of Node
 * @param {readonly TestResult[]} tests
 */
async function conclude(version, tests) {
  const passed = tests.filter(({ ending }) => ending === "passed");
  const failed = tests.filter(isFailure);
  const known = tests.filter(({ name, ending }) => ending === "failed" && impossible.has(name));
  const skipped = tests.filter(({ ending }) => ending === "skipped");
  tell(
    "Not for Windows",
    skipped.map(({ name, text }) => `${name}: ${text}`),
  );
  tell(
    "Wine cannot show",
    known.map(({ name }) => `${name}: ${impossible.get(name)}`),
  );
  tell(
    "Wine can show by now, so that tools/windows.mjs need not list it",
    passed.flatMap(({ name }) => (impossible.has(name) ? [name] : [])),
  );
  console.log(
    `Node ${version} for Windows under Wine: ${passed.length} passed, ${failed.length} failed ` +
      `(${secondsSince(start)} s)`,
  );
  await report({
    passed: namesOf(passed),
    failed: namesOf(failed),
    skipped: namesOf([...skipped, ...known]),
  });
  if (failed.length > 0) process.exitCode = 1;
}

/** @param {readonly TestResult[]} tests */
function namesOf(tests) {
  return tests.map(({ name }) => name);
}

/**
 * Writes the result to a file, which test/run.mjs reads.
 *
 * @param {Record<"passed" | "failed" | "skipped", readonly string[]> & { obstacle?: string }} outcome
 */
async function report(outcome) {
  const folder = join(root, "out", "results");
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, "windows.json"), JSON.stringify(outcome));
}

/**
 * @param {string} what
 * @param {readonly string[]} items
 */
function tell(what, items) {
  if (items.length > 0) console.log([`${what}:`, ...items].join("\n  "));
}

/** @param {number} begin */
function secondsSince(begin) {
  return ((performance.now() - begin) / 1000).toFixed(1);
}
