/**
 * `npm test` and `npm run test:release`: run the stages of test/runner/stages.mjs, also in a fresh checkout.
 *
 *   NAME…       only these stages, and the stages that they need
 *   --release   also the stages for a release
 *   --added     only the stages for a release, and the stages that they need
 *
 * If a stage fails, only the stages that need it are left out. The last line is `N passed, N failed`.
 */
import { existsSync } from "node:fs";
import { mkdir, readFile, rm } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { bootstrap } from "../tools/bootstrap.mjs";
import { execute } from "./runner/execute.mjs";
import { countsIn, failuresIn, judged, summaryOf, unableToRun } from "./runner/judge.mjs";
import { obstacleTo } from "./runner/needs.mjs";
import { schedule } from "./runner/schedule.mjs";
import { chosenStages, reports } from "./runner/stages.mjs";

/** @typedef {import("./runner/stages.mjs").Stage} Stage */
/** @typedef {import("./runner/judge.mjs").Verdict} Verdict */

const isCi = process.env["CI"] === "true";
const start = performance.now();
/** @type {Map<string, import("./runner/judge.mjs").Outcome>} */
const outcomes = new Map();
/** @type {string[]} */
const failures = [];
const mostFailuresShown = 10;

try {
  await runAll(stagesAskedFor());
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  outcomes.set("runner", { name: "runner", passed: 0, failed: 1, began: 0, seconds: now() });
}
for (const failure of failures.slice(0, mostFailuresShown)) console.log(`\n${failure}`);
console.log(`\n${summaryOf([...outcomes.values()], now())}`);
if ([...outcomes.values()].some(({ failed }) => failed > 0)) process.exitCode = 1;

function stagesAskedFor() {
  const { values, positionals: names } = parseArgs({
    allowPositionals: true,
    options: { release: { type: "boolean" }, added: { type: "boolean" } },
  });
  if (names.length > 0) return chosenStages(names);
  if (values.added === true) return chosenStages("added");
  return chosenStages(values.release === true ? "release" : "test");
}

/** @param {readonly Stage[]} stages */
async function runAll(stages) {
  const nodeFolder = dirname(await bootstrap());
  await mkdir(reports, { recursive: true });
  await schedule(stages, {
    cores: availableParallelism(),
    prepare: ({ needs = [] }) => obstacleTo(needs),
    run: async (stage) => {
      const began = now();
      const verdict = await run(stage, nodeFolder);
      outcomes.set(stage.name, { name: stage.name, ...verdict, began, seconds: now() - began });
    },
  });
}

/**
 * @param {Stage} stage
 * @param {string} nodeFolder
 * @returns {Promise<Verdict>}
 */
async function run(stage, nodeFolder) {
  const { after = [], needs = [], report } = stage;
  const obstacle = await obstacleTo(needs);
  if (obstacle !== undefined) return unableToRun(obstacle, isCi);
  const broken = after.find((other) => outcomes.get(other)?.failed !== 0);
  if (broken !== undefined) {
    return { passed: 0, failed: 1, note: `not run, because ${broken} failed` };
  }
  if (report === undefined) {
    const failed = (await execute(stage, nodeFolder)) === 0 ? 0 : 1;
    return { passed: 1 - failed, failed };
  }
  const file = join(reports, report);
  await rm(file, { force: true });
  const code = await execute(stage, nodeFolder);
  const text = existsSync(file) ? await readFile(file, "utf8") : "";
  failures.push(...failuresIn(text).map((failure) => `── failed in ${stage.name}\n${failure}`));
  return judged(countsIn(text), code, isCi);
}

/** The seconds since the start. */
function now() {
  return (performance.now() - start) / 1000;
}
