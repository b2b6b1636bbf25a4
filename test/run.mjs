/**
 * `npm test`: runs every check, also in a fresh checkout.
 *
 * If a stage fails, only the stages that need it are left out. A stage in which no test ran has failed. The
 * last line is `N passed, N failed`.
 *
 * On a busy machine, a browser or VS Code itself sometimes loses a click. So a test that needs a window runs a
 * second time if it fails, and the summary says how many tests did.
 */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm } from "node:fs/promises";
import { delimiter, dirname, join, relative } from "node:path";
import { bootstrap } from "../tools/bootstrap.mjs";
import { whyNoGo } from "../tools/go.mjs";
import { cleanEnvironment, npmCommand, root } from "../tools/npm.mjs";

/**
 * @typedef {object} Stage
 * @property {string} name
 * @property {readonly string[]} command
 * @property {readonly string[]} [after] the stages that this one needs
 * @property {Readonly<Record<string, string>>} [environment]
 * @property {string | undefined} [obstacle] why it cannot run on this system
 * @property {() => Promise<string | undefined>} [prepare] installs what the stage needs, or returns
 *   the reason why the stage cannot run
 * @property {boolean} [isBeside] the next stages need not wait for it; what it prints is shown at its end
 * @property {boolean} [hasWindow] files with a test that fails run a second time
 * @property {string} [report] the file in out/results that says which tests ran; without one, the
 *   stage as a whole is one test
 *
 * @typedef {object} Result what a report says
 * @property {number} passed
 * @property {number} failed
 * @property {number} repeated how many passed at the second try only
 * @property {readonly string[]} files those with a test that failed, if the report is TAP
 * @property {string} [obstacle] why no test could run here
 *
 * @typedef {object} Outcome
 * @property {string} name
 * @property {number} passed
 * @property {number} failed
 * @property {number} seconds
 * @property {string} [note]
 */

const reports = join(root, "out", "results");

/** Stages that start a VS Code with a browser as its window do not run on Windows. */
const noServer =
  process.platform === "win32"
    ? "it needs the VS Code server, which is not made for Windows"
    : undefined;

/** @type {readonly Stage[]} */
const stages = [
  { name: "types", command: ["npm", "run", "--silent", "types"] },
  { name: "lint", command: ["npm", "run", "--silent", "lint"] },
  { name: "format", command: ["npm", "run", "--silent", "format"] },
  { name: "regexes", command: ["npm", "run", "--silent", "check:regexes"] },
  // The soak test judges only memory, so the next stages may run beside it and slow it down. Those that do not
  // depend on a clock come first.
  { name: "soak", command: ["node", "bench/soak.ts", "--minutes", "2"], isBeside: true },
  // These tests use no clock, no socket and no file, so they can share one process.
  unitStage("unit, pure", "pure.tap", [
    "--test-isolation=none",
    "test/unit/!(sources|hosts)/**/*.test.ts",
    "test/unit/sources/!(live|files)/**/*.test.ts",
    "test/unit/hosts/vscode/**/*.test.ts",
    "test/unit/sources/files/dialects/*.test.ts",
    "test/unit/sources/files/*.test.ts",
    "test/unit/*.test.ts",
  ]),
  { name: "seeds", command: ["node", "tools/hunt/seeds.ts", "1000", "--profile", "all"] },
  { name: "build", command: ["node", "build.ts", "--tests"] },
  // These tests spend most of their time waiting for sockets, disks and clocks, so many run at once.
  unitStage("unit, runtime", "runtime.tap", [
    "--test-concurrency=6",
    "test/unit/sources/live/**/*.test.ts",
    "test/unit/{hosts/language-server,sources/files/node}/*.test.ts",
  ]),
  unitStage("unit, commands", "commands.tap", [
    "--test-concurrency=2",
    "test/commands/**/*.test.ts",
  ]),
  {
    ...unitStage("recorder", "recorder.tap", ["--test-concurrency=2", "test/recorder/*.test.ts"]),
    prepare: whyNoGo,
  },
  {
    name: "windows",
    command: ["node", "tools/windows.mjs", "--short"],
    report: "windows.json",
  },
  {
    ...unitStage("panel page", "page.tap", ["--test-concurrency=2", "test/panel/*.test.ts"]),
    after: ["build"],
    hasWindow: true,
  },
  vscodeStage("VS Code newest", ["--version", "newest"], "newest.json", ["build"]),
  vscodeStage("VS Code 1.100", ["--version", "1.100"], "1.100.json", ["build"]),
  journeyStage("journey newest", "newest"),
  journeyStage("journey 1.100", "1.100"),
  { name: "package", command: ["npm", "run", "--silent", "package"], after: ["build"] },
  vscodeStage("packaged", ["--vsix"], "vsix.json", ["package"]),
  {
    name: "start",
    command: ["node", "tools/start.mjs", "--check"],
    after: ["package"],
    obstacle: noServer,
  },
];

/**
 * @param {string} name
 * @param {string} report
 * @param {readonly string[]} parameters of `node --test`
 * @returns {Stage}
 */
function unitStage(name, report, parameters) {
  return {
    name,
    command: [
      "node",
      "--test",
      ...["spec", "tap"].map((reporter) => `--test-reporter=${reporter}`),
      ...["stdout", join(reports, report)].map((to) => `--test-reporter-destination=${to}`),
      ...parameters,
    ],
    report,
  };
}

/**
 * @param {string} name
 * @param {string} version
 * @returns {Stage}
 */
function journeyStage(name, version) {
  return {
    ...unitStage(name, `journey-${version}.tap`, ["--test-concurrency=1", "test/window/*.test.ts"]),
    environment: { RAFT_LAB_VSCODE_VERSION: version },
    after: ["build"],
    hasWindow: true,
    obstacle: noServer,
  };
}

/**
 * @param {string} name
 * @param {readonly string[]} flags
 * @param {string} report
 * @param {readonly string[]} after
 * @returns {Stage}
 */
function vscodeStage(name, flags, report, after) {
  const command = ["node", "test/vscode/run.ts", ...flags];
  // With a desktop VS Code, these tests need no VS Code server.
  const obstacle = process.env["RAFT_LAB_VSCODE"] === undefined ? noServer : undefined;
  return { name, command, report, after, obstacle };
}

/** @type {Outcome[]} */
const outcomes = [];
const start = performance.now();
try {
  const node = await bootstrap();
  outcomes.push({ name: "bootstrap", passed: 0, failed: 0, seconds: secondsSince(start) });
  /** @type {Promise<Outcome>[]} */
  const beside = [];
  for (const stage of stages) {
    const outcome = run(stage, dirname(node));
    if (stage.isBeside === true) beside.push(outcome);
    else outcomes.push(await outcome);
  }
  outcomes.push(...(await Promise.all(beside)));
} catch (error) {
  console.error(error);
  outcomes.push({ name: "bootstrap", passed: 0, failed: 1, seconds: secondsSince(start) });
}
summarize();

/**
 * @param {Stage} stage
 * @param {string} nodeFolder
 * @returns {Promise<Outcome>}
 */
async function run(stage, nodeFolder) {
  const { name, after = [], environment = {}, prepare, report } = stage;
  const obstacle = stage.obstacle ?? (await prepare?.());
  if (obstacle !== undefined) {
    return { name, passed: 0, failed: 0, seconds: 0, note: `not run: ${obstacle}` };
  }
  const missing = after.find((other) =>
    outcomes.some((outcome) => outcome.name === other && outcome.failed > 0),
  );
  if (missing !== undefined) {
    return { name, passed: 0, failed: 1, seconds: 0, note: `not run, because ${missing} failed` };
  }
  console.log(`\n── ${name}`);
  const begin = performance.now();
  await mkdir(reports, { recursive: true });
  if (report !== undefined) await rm(join(reports, report), { force: true });
  const runOnce = (/** @type {readonly string[]} */ command) =>
    execute(command, { ...environment, ...withNode(nodeFolder) }, stage.isBeside === true);
  let code = await runOnce(stage.command);
  if (report === undefined) {
    const failed = code === 0 ? 0 : 1;
    return { name, passed: 1 - failed, failed, seconds: secondsSince(begin) };
  }
  let result = await read(join(reports, report));
  if (stage.hasWindow === true && result.files.length > 0) {
    console.log(`\n── ${name}, again: ${result.files.join(" ")}`);
    const others = stage.command.filter((part) => !part.endsWith(".test.ts"));
    code = await runOnce([...others, ...result.files]);
    result = afterRepeating(result, await read(join(reports, report)));
  }
  return { name, seconds: secondsSince(begin), ...judged(result, code) };
}

/**
 * @param {Result} first
 * @param {Result} second of the files with a failure
 * @returns {Result}
 */
function afterRepeating(first, second) {
  if (second.failed > 0 || second.passed === 0) return first;
  return { ...first, passed: first.passed + first.failed, failed: 0, repeated: first.failed };
}

/**
 * @param {Result} result
 * @param {number | string} code
 * @returns {Pick<Outcome, "passed" | "failed" | "note">}
 */
function judged({ passed, failed, repeated, obstacle }, code) {
  if (obstacle !== undefined) return { passed: 0, failed: 0, note: `not run: ${obstacle}` };
  const note = repeated === 0 ? {} : { note: `${repeated} passed at the second try only` };
  if (failed > 0) return { passed, failed, ...note };
  if (passed === 0) return { passed, failed: 1, note: "no test ran" };
  if (code === 0) return { passed, failed, ...note };
  return { passed, failed: 1, note: `all passed, yet it ended with ${code}` };
}

/** @param {string} nodeFolder */
function withNode(nodeFolder) {
  return { PATH: [nodeFolder, cleanEnvironment()["PATH"]].join(delimiter) };
}

/**
 * @param {readonly string[]} command
 * @param {Readonly<Record<string, string>>} environment
 * @param {boolean} isQuiet until its end
 * @returns {Promise<number | string>}
 */
function execute([name = "", ...parameters], environment, isQuiet) {
  const [program, ...first] = name === "npm" ? npmCommand() : [name];
  return new Promise((resolve) => {
    const child = spawn(program, [...first, ...parameters], {
      cwd: root,
      env: { ...cleanEnvironment(), ...environment },
      stdio: isQuiet ? ["ignore", "pipe", "pipe"] : ["ignore", "inherit", "inherit"],
    });
    let printed = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding("utf8").on("data", (text) => (printed += text));
    }
    child.on("error", (error) => resolve(error.message));
    child.on("close", (code, signal) => {
      if (printed !== "") console.log(`\n── ${name} ${parameters.join(" ")}\n${printed}`);
      resolve(code ?? String(signal));
    });
  });
}

/**
 * Counts the tests in a report, which is TAP or JSON. A JSON report may instead say why no test
 * could run here.
 *
 * @param {string} report
 * @returns {Promise<Result>}
 */
async function read(report) {
  if (!existsSync(report)) return { passed: 0, failed: 0, repeated: 0, files: [] };
  const text = await readFile(report, "utf8");
  if (report.endsWith(".json")) {
    const { passed, failed, repeated = [], obstacle } = JSON.parse(text);
    const again = repeated.length - failed.length;
    return {
      passed: Number(passed.length),
      failed: Number(failed.length),
      repeated: Math.max(0, again),
      files: [],
      obstacle,
    };
  }
  const count = (/** @type {string} */ what) =>
    Number(new RegExp(`^# ${what} (\\d+)$`, "m").exec(text)?.[1] ?? 0);
  const places = text.matchAll(/^ *not ok .*\n *---\n(?:.*\n){1,4}? *location: '(.+?):\d+:\d+'$/gm);
  const files = new Set([...places].map(([, file = ""]) => relative(root, file)));
  const failed = count("fail") + count("cancelled");
  return { passed: count("pass"), failed, repeated: 0, files: [...files] };
}

/** @param {number} begin */
function secondsSince(begin) {
  return (performance.now() - begin) / 1000;
}

function summarize() {
  console.log("");
  for (const { name, passed, failed, seconds, note } of outcomes) {
    const counts = `${String(passed).padStart(5)} passed ${String(failed).padStart(4)} failed`;
    const told = note === undefined ? "" : `  ${note}`;
    console.log(`${name.padEnd(15)}${counts} ${seconds.toFixed(1).padStart(7)} s${told}`);
  }
  console.log(
    `${"all".padEnd(15)}${" ".repeat(25)}${secondsSince(start).toFixed(1).padStart(7)} s`,
  );
  const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
  const failed = outcomes.reduce((sum, outcome) => sum + outcome.failed, 0);
  if (failed > 0) process.exitCode = 1;
  console.log(`${passed} passed, ${failed} failed`);
}
