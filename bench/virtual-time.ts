/**
 * `npm run bench -- virtual FOLDER… [--run TEST] [--seconds N] [--runs N] [--before CHECKOUT]`: how many times as
 * many runs a search makes as the plain test, in the same CPU time. The test is Figure 8 (unreliable) by
 * default. Go's builds are not counted. It needs Linux and bash.
 *
 * The `--runs` plain tests run at once, because they mostly wait. Then one search runs on one core for `--seconds`
 * of CPU time, its first seeds included. The tester alone takes turns with it, and so does the search of
 * another checkout with `--before`. These two cost the same for each seed, so they get a third of the time.
 *
 * With `--seeds N`, it makes a table for the labs on top of Raft: for each test that `--run` matches, the CPU
 * time of one plain test, and of one of N seeds: in a search, and with the tester alone. Each `--bug BUG`
 * makes rows with that RAFT_BREAK. Failures are counted for each minute of CPU time, so a folder with a planted
 * bug shows which way finds it sooner.
 *
 * With `--failures [--suites N] [--churn N]`, the tester alone runs all tests with N seeds, and the failures are
 * listed. Only the first `--churn` seeds have the churn tests, which take most of the time.
 */
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { addToGroup } from "../src/platform/index.ts";
import { findGoForLab, findLab, type GoLab } from "../src/features/go-lab/index.ts";
import { isSafetyViolationVerdict } from "../src/features/go-lab/output/tester-output.ts";
import type * as Program from "../src/features/go-lab/running/virtual-program.ts";
import type * as Trying from "../src/features/go-lab/search/try-seed.ts";
import { median } from "./median.ts";
import { cpuSeconds, measurePlainRun } from "./cpu-time.ts";

type Solution = Awaited<ReturnType<typeof built>>;
type Build = Solution["own"];

/** One way to try the seeds of a test, and what it has done so far. */
interface Mode {
  readonly name: string;
  readonly attempt: (number: number) => Promise<Outcome>;
  readonly outcomes: Outcome[];
  /** CPU time. */
  seconds: number;
}

type Outcome = Pick<Trying.SeedRunResult, "hasFailed" | "isJudged">;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    run: { type: "string" },
    before: { type: "string" },
    seconds: { type: "string", default: "60" },
    runs: { type: "string", default: "3" },
    seeds: { type: "string" },
    bug: { type: "string", multiple: true, default: [""] },
    failures: { type: "boolean", default: false },
    suites: { type: "string", default: "3" },
    churn: { type: "string", default: "3" },
  },
});
const [seconds, runs] = [countIn(values.seconds), countIn(values.runs)];
const [suites, withChurn] = [countIn(values.suites), countIn(values.churn)];
const run = values.run ?? (values.failures ? "" : "Figure8Unreliable");
if (positionals.length === 0) refuse("name a FOLDER that contains the tests of a solution");
const scratch = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));
const environment = { GOTOOLCHAIN: "local", TMPDIR: scratch };
const { signal } = new AbortController();

try {
  const solutions: Solution[] = [];
  for (const folder of positionals) solutions.push(await built(folder, solutions.length + 1));
  if (values.failures) for (const each of solutions) await listFailures(each);
  else if (values.seeds !== undefined) await tabulate(solutions, countIn(values.seeds));
  else await compare(solutions);
} finally {
  await rm(scratch, { recursive: true, force: true });
}

async function compare(solutions: readonly Solution[]): Promise<void> {
  const ratios = new Map<string, number[]>();
  for (const solution of solutions) {
    const { number, lab, own, others } = solution;
    const [test = "", other] = own.tests;
    if (other !== undefined) refuse(`--run must match one test, but matches ${other}, too`);
    const plain = median((await plainRuns(solution, test)).map((each) => each.seconds));
    console.log(`${number} (${lab.edition}) plain test: ${plain.toFixed(2)} s a run`);
    await warmUp([own, ...others], test);
    const search = await searchMode(own, test);
    const beside = await Promise.all(others.map((each) => searchMode(each, test)));
    beside.push(aloneMode(own, test));
    // The ways take turns, so that a busy machine slows them down alike.
    while (search.seconds < seconds) {
      await step(search);
      for (const mode of beside) if (mode.seconds < search.seconds / 3) await step(mode);
    }
    for (const { name, outcomes, seconds: spent } of [search, ...beside]) {
      const ratio = (plain * outcomes.length) / spent;
      addToGroup(ratios, name, ratio);
      const checked = outcomes.filter(({ isJudged }) => isJudged).length;
      const failed = outcomes.filter(({ hasFailed }) => hasFailed).length;
      const counts = `${outcomes.length} seeds in ${spent.toFixed(1)} s, ${checked} checked by the rules, ${failed} failed`;
      console.log(`  ${name.padEnd(14)}${ratio.toFixed(1).padStart(5)} times: ${counts}`);
    }
  }
  console.log("times as many runs as the plain test in the same CPU time, by the median");
  for (const [name, all] of ratios) console.log(`${median(all).toFixed(1)} ${name}`);
}

async function tabulate(solutions: readonly Solution[], seeds: number): Promise<void> {
  console.log("CPU seconds for one run (part of the plain test), and failed runs");
  for (const solution of solutions) {
    const { number, lab, own, others } = solution;
    await warmUp([own, ...others], own.tests[0] ?? "");
    for (const [test, bug] of own.tests.flatMap((each) =>
      values.bug.map((one) => [each, one] as const),
    )) {
      const more = { RAFT_BREAK: bug };
      const outcomes = await plainRuns(solution, test, more);
      const spent = outcomes.reduce((sum, each) => sum + each.seconds, 0);
      const modes = await Promise.all([own, ...others].map((each) => searchMode(each, test, more)));
      modes.push(aloneMode(own, test, more));
      for (let at = 0; at < seeds; at++) for (const mode of modes) await step(mode);
      console.log(`${number} (${lab.edition}) ${test} ${bug}`);
      for (const mode of [{ name: "plain test", outcomes, seconds: spent }, ...modes]) {
        const each = mode.seconds / mode.outcomes.length;
        const failed = mode.outcomes.filter(({ hasFailed }) => hasFailed).length;
        const cost = `${each.toFixed(2).padStart(6)} (${((each * runs) / spent).toFixed(2)})`;
        const rate = `${((60 * failed) / mode.seconds).toFixed(1)} a minute`;
        console.log(
          `  ${mode.name.padEnd(14)}${cost}, ${failed} of ${mode.outcomes.length}: ${rate}`,
        );
      }
    }
  }
}

async function listFailures({ number, lab, own }: Solution): Promise<void> {
  const { runSeed, program, folder, tests } = own;
  const failed: string[] = [];
  for (let at = 1; at <= suites; at++) {
    for (const test of tests.filter((each) => at <= withChurn || !each.includes("Churn"))) {
      const seed = { number: at, faults: "own", test } as const;
      const ran = await runSeed(program, lab, seed, folder, { environment, onOutput() {} });
      if (ran.exitCode !== 0) failed.push(`${test} ${at}`);
    }
  }
  console.log(`${number} (${lab.edition}) ${suites} ×, failed: ${failed.join(", ") || "none"}`);
}

async function built(named: string, number: number) {
  const lab: GoLab =
    (await findLab(resolve(named))) ?? refuse(`${named} contains no tests of the lab`);
  const found = await findGoForLab(lab);
  const go = found.kind === "found" ? found.go.path : refuse(`no Go builds ${named}`);
  const options = { folder: lab.folder, run, go, environment };
  const buildWith = async (name: string, checkout: string) => {
    // The other checkout may be a release up to 0.6.0.
    const older = resolve(checkout, "src/sources/go-tests");
    const source = pathToFileURL(
      existsSync(older) ? older : resolve(checkout, "src/features/go-lab"),
    ).href;
    const trying: typeof Trying = await import(`${source}/search/try-seed.ts`);
    const running: typeof Program = await import(`${source}/running/virtual-program.ts`);
    const folder = join(scratch, String(number), name);
    await mkdir(folder, { recursive: true });
    const build = await running.buildVirtual(lab, folder, options);
    if (build.kind !== "ready") refuse(`${named}: ${"why" in build ? build.why : "not built"}`);
    const { program } = build;
    const tests = (await running.testsMatching(program, options)) ?? [];
    if (tests.length === 0) refuse(`${named}: no test starts`);
    return { name, ...trying, ...running, lab, program, folder, tests };
  };
  const own = await buildWith("search", join(import.meta.dirname, ".."));
  const others = values.before === undefined ? [] : [await buildWith("before", values.before)];
  return { number, lab, options, own, others };
}

function plainRuns({ lab, options }: Solution, test: string, more = {}) {
  const config = { ...options, run: `^${test}$`, environment: { ...environment, ...more } };
  return Promise.all(Array.from({ length: runs }, () => measurePlainRun(lab, config, scratch)));
}

/** As in a search, every second seed has harsh faults. */
function seedOf({ completeSeedOf, program }: Build, test: string, number: number) {
  return completeSeedOf(
    program,
    { number, faults: number % 2 === 1 ? "own" : "harsh", test },
    false,
  );
}

async function searchMode(build: Build, test: string, more = {}): Promise<Mode> {
  const { name, createSeedRunner, lab, program, folder } = build;
  const searchEnvironment = { lab, program, folder, environment: { ...environment, ...more } };
  const trySeed = await createSeedRunner(searchEnvironment, signal);
  const attempt = async (number: number) =>
    (await trySeed(seedOf(build, test, number))) ?? refuse("a seed was stopped");
  return { name, attempt, outcomes: [], seconds: 0 };
}

/** Node compiles the reader during its first seed. That would count far more here than in a search of minutes. */
async function warmUp(builds: readonly Build[], test: string): Promise<void> {
  for (const build of builds) await step(await searchMode(build, test));
}

/** A tester that fails a harsh seed may only have given up, so its words decide whether that counts. */
function aloneMode(build: Build, test: string, more = {}): Mode {
  const { runSeed, lab, program, folder } = build;
  const attempt = async (number: number) => {
    const seed = seedOf(build, test, number);
    let output = "";
    const onOutput = (text: string) => void (output = (output + text).slice(-10_000));
    const config = { environment: { ...environment, ...more }, onOutput };
    const ran = await runSeed(program, lab, seed, folder, config);
    const counts = seed.faults === "own" || isSafetyViolationVerdict(output);
    return { hasFailed: ran.exitCode !== 0 && counts, isJudged: false };
  };
  return { name: "tester alone", attempt, outcomes: [], seconds: 0 };
}

async function step(mode: Mode): Promise<void> {
  const before = cpuSeconds();
  mode.outcomes.push(await mode.attempt(mode.outcomes.length + 1));
  mode.seconds += cpuSeconds() - before;
}

function countIn(text: string): number {
  return /^[1-9]\d{0,3}$/.test(text) ? Number(text) : refuse(`${text} is no whole number above 0`);
}

function refuse(reason: string): never {
  console.error(reason);
  process.exit(2);
}
