/**
 * Runs the stages of test/runner/stages.mjs, also in a fresh checkout.
 *
 *   --set test|all|release   those of `npm test`, `npm run test:all` or `npm run test:release`
 *   FEATURE…                 only the tests of these features and their dependants; `main` is the main path
 *   STAGE…, SET…             only these stages, and the stages that they need
 *   --without PROGRAM,…      leaves out the stages that need these programs, and counts them as skipped
 *
 * If a stage fails, only the stages that need it are left out. The last line is `N passed, N failed`.
 * out/results/stages-SET.json keeps the counts, the time and the slowest tests of each stage.
 */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { bootstrap } from "../tools/setup/bootstrap.mjs";
import { chooseStages, notCovered } from "./runner/choose-stages.mjs";
import { describeUnmetNeed, programNames, programOf } from "./runner/needs.mjs";
import { runStage } from "./runner/run-stage.mjs";
import { schedule } from "./runner/schedule.mjs";
import { reportsFolder, summaryOf, timesFile } from "./runner/summary.mjs";

/** @typedef {import("./runner/stages.mjs").Stage} Stage */
/** @typedef {import("./runner/stage-verdict.mjs").Verdict} Verdict */

const start = performance.now();
/** @type {Map<string, import("./runner/summary.mjs").Outcome>} */
const outcomes = new Map();

const { set, stages, without } = readArguments();
await mkdir(reportsFolder, { recursive: true });
await rm(timesFile(set), { force: true });
try {
  await bootstrap();
  await runAll();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  outcomes.set("runner", { name: "runner", passed: 0, failed: 1, began: 0, seconds: now() });
}
const whole = { outcomes: [...outcomes.values()], seconds: now() };
await writeFile(timesFile(set), `${JSON.stringify(whole, undefined, 2)}\n`);
console.log(`\n${summaryOf(whole, notCovered[set] ?? [])}`);
if (whole.outcomes.some(({ failed }) => failed > 0)) process.exitCode = 1;

function readArguments() {
  try {
    const { values, positionals: names } = parseArgs({
      allowPositionals: true,
      options: { set: { type: "string" }, without: { type: "string", multiple: true } },
    });
    const leftOut = (values.without ?? []).flatMap((list) => list.split(","));
    const unknown = leftOut.find((name) => !programNames.includes(name));
    if (unknown !== undefined) {
      throw new Error(`--without takes ${programNames.join(", ")}; not "${unknown}".`);
    }
    const asked = values.set ?? "test";
    return {
      set: names.length > 0 ? "named" : asked,
      stages: chooseStages(asked, names),
      without: leftOut,
    };
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return process.exit(2);
  }
}

function runAll() {
  return schedule(stages, {
    cores: availableParallelism(),
    prepare: (stage) =>
      describeUnmetNeed(unwantedBy(stage) === undefined ? (stage.needs ?? []) : []),
    run: async (stage) => {
      const began = now();
      const verdict = await run(stage);
      outcomes.set(stage.name, { name: stage.name, ...verdict, began, seconds: now() - began });
    },
  });
}

/**
 * The program of a stage that the developer has asked to do without.
 *
 * @param {Stage} stage
 */
function unwantedBy({ needs = [] }) {
  return needs.map(programOf).find((program) => without.includes(program));
}

/**
 * @param {Stage} stage
 * @returns {Promise<Verdict>}
 */
async function run(stage) {
  const { after = [], needs = [] } = stage;
  const unwanted = unwantedBy(stage);
  if (unwanted !== undefined) {
    return { passed: 0, failed: 0, isSkipped: true, note: `skipped: --without ${unwanted}` };
  }
  const obstacle = await describeUnmetNeed(needs);
  if (obstacle !== undefined) return { passed: 0, failed: 1, note: "not run", obstacle };
  const broken = after.find((other) => outcomes.get(other)?.failed !== 0);
  if (broken !== undefined) {
    return { passed: 0, failed: 1, note: `not run, because ${broken} failed` };
  }
  return runStage(stage);
}

/** The seconds since the start, to a tenth. */
function now() {
  return Math.round((performance.now() - start) / 100) / 10;
}
