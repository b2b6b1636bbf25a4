/**
 * `npm run trial -- windows`: the unit tests and the tests of the commands, on Node for Windows under Wine.
 * `npm run trial -- windows FILE…` runs these test files only.
 *
 * out/windows has what each process printed. How long it takes depends on what else the computer
 * does. On a busy computer, Wine is too slow for some tests.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { testsAt, unitTests } from "../../test/runner/test-files.mjs";
import { root } from "../setup/npm.mjs";
import { isTapComplete, testsInTap } from "./tap.mjs";
import { expectedFailures, skippedTestFiles } from "./wine-limits.mjs";
import { startWine } from "./wine.mjs";

/** A process that takes longer is ended. The command's tests need twelve minutes on two slow cores. */
const timeoutMillis = 1_500_000;

/** So many test files share a process. Starting one takes seconds. */
const filesPerProcess = { pure: 40, timed: 10 };

/** The code of these tests is deterministic and does no I/O, so it is the same on every system. */
const onlyComputing =
  /\/unit\/(?:raft|trace|cluster|driver|rules|fuzz|run\/history|sources\/(?:simulator|saved\/codec)|observed)\//;

/** @typedef {import("./tap.mjs").TestResult} TestResult */

const printed = join(root, "out", "windows");
await mkdir(printed, { recursive: true });

const start = performance.now();
const opened = await startWine();
if (typeof opened === "string") {
  console.error(`The tests cannot run on Windows here. ${opened}`);
  await report({ passed: [], failed: [], skipped: [], obstacle: opened });
  process.exitCode = 1;
} else {
  const runs = chosenRuns();
  for (const signal of ["SIGINT", "SIGTERM"]) {
    process.once(signal, () => {
      // Otherwise the next run would start Wine again, and nobody would end it.
      runs.length = 0;
      void opened.end().finally(() => process.exit(1));
    });
  }
  try {
    await runAll(opened, runs);
  } finally {
    await opened.end();
  }
}

/**
 * The test files to run: each group runs in one process.
 *
 * @returns {(readonly string[])[]}
 */
function chosenRuns() {
  const named = process.argv.slice(2);
  if (named.length > 0) return named.map((file) => [file]);
  const { runtime, editor, pure } = unitTests(
    testsAt("unit").filter((file) => !onlyComputing.test(file)),
  );
  const timed = inGroupsOf(filesPerProcess.timed, [...runtime, ...testsAt("commands")]);
  printList(
    "Not run",
    Array.from(skippedTestFiles, ([file, why]) => `${file}: ${why}`),
  );
  return [editor, ...timed, ...inGroupsOf(filesPerProcess.pure, pure)]
    .map((files) => files.filter((file) => !skippedTestFiles.has(file)))
    .filter((files) => files.length > 0);
}

/**
 * @param {number} size
 * @param {readonly string[]} files
 */
function inGroupsOf(size, files) {
  return Array.from({ length: Math.ceil(files.length / size) }, (_, at) =>
    files.slice(at * size, (at + 1) * size),
  );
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
  const output = join(printed, `${first.replaceAll("/", "-")}.txt`);
  const together = files.length === 1 ? [] : ["--test", "--experimental-test-isolation=none"];
  const flags = ["--disable-warning=ExperimentalWarning", ...together, "--test-reporter=tap"];
  const code = await windows.node({
    parameters: [...flags, ...files],
    environment: { RAFT_LAB_TESTS: "fewer" },
    output,
    timeoutMillis,
  });
  const tap = await readFile(output, "utf8");
  const tests = [...testsInTap(tap)];
  // A failed test explains exit code 1, but not a crash or a timeout, which drops the remaining tests.
  const expectedCode = tests.some(({ ending }) => ending === "failed") ? 1 : 0;
  if (tests.length === 0 || !isTapComplete(tap) || code !== expectedCode) {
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
  return ending === "failed" && !expectedFailures.has(name);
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
  const known = tests.filter(
    ({ name, ending }) => ending === "failed" && expectedFailures.has(name),
  );
  const skipped = tests.filter(({ ending }) => ending === "skipped");
  printList(
    "Not for Windows",
    skipped.map(({ name, text }) => `${name}: ${text}`),
  );
  printList(
    "Wine cannot show",
    known.map(({ name }) => `${name}: ${expectedFailures.get(name)}`),
  );
  printList(
    "Wine can show by now, so that tools/testing/wine-limits.mjs need not list it",
    passed.flatMap(({ name }) => (expectedFailures.has(name) ? [name] : [])),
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
function printList(what, items) {
  if (items.length > 0) console.log([`${what}:`, ...items].join("\n  "));
}

/** @param {number} begin */
function secondsSince(begin) {
  return ((performance.now() - begin) / 1000).toFixed(1);
}
