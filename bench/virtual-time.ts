/**
 * `npm run bench:virtual -- FOLDER… [--suites N] [--churn N]`: the tests of solutions in real time, beside
 * the same tests in virtual time. Go's builds are not counted. It needs Linux and bash.
 *
 * The real suites all run at once, because they mostly wait. The virtual ones run on one core, one test after
 * the other: first as a search runs them, with the recorder and the rules, and then `--suites` times with the
 * tester alone. Only the first `--churn` of these have the churn tests, which take most of the time. With
 * `--failures`, only these last suites run.
 */
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { findLab, goFor, type GoLab } from "../src/sources/go-tests/index.ts";
import { writePlainOverlay } from "../src/sources/go-tests/instrument/overlay.ts";
import { goTest, runGo } from "../src/sources/go-tests/running/run-tests.ts";
import { searchJob } from "../src/sources/go-tests/search/search-job.ts";
import { prepareServers } from "../src/sources/go-tests/running/server-processes.ts";
import {
  buildVirtual,
  runSeed,
  testsMatching,
} from "../src/sources/go-tests/running/virtual-program.ts";
import { median } from "./median.ts";

/** Seconds. Of a real run, the processor's are known only for the whole suite. */
interface Cost {
  readonly clock: number;
  readonly processor: number;
}

interface Suite {
  readonly figure8: Cost;
  readonly whole: Cost;
  readonly failed: readonly string[];
}

type Solution = Awaited<ReturnType<typeof built>>;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    suites: { type: "string", default: "3" },
    churn: { type: "string", default: "3" },
    failures: { type: "boolean", default: false },
  },
});
const [suites, withChurn] = [countIn(values.suites), countIn(values.churn)];
if (positionals.length === 0) refuse("name a FOLDER that holds the tests of a solution");
const scratch = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));
const environment = { GOTOOLCHAIN: "local", TMPDIR: scratch };
const isFigure8 = (test: string): boolean => test.startsWith("TestFigure8Unreliable");

try {
  const solutions: Solution[] = [];
  for (const folder of positionals) solutions.push(await built(folder, solutions.length + 1));
  console.log("seconds on the clock (of the processor): Figure 8 (unreliable), the whole suite");
  if (!values.failures) await compare(solutions);
  else for (const each of solutions) print(each, "tester alone", await plainSuites(each));
} finally {
  await rm(scratch, { recursive: true, force: true });
}

async function compare(solutions: readonly Solution[]): Promise<void> {
  const real = await Promise.all(solutions.map((each) => realSuite(each)));
  const gains = new Map<string, number[]>();
  for (const [at, solution] of solutions.entries()) {
    const { figure8, whole } = print(solution, "real", real.slice(at, at + 1));
    for (const [name, runs] of [
      ["with the rules", [await judgedSuite(solution)]],
      ["tester alone", await plainSuites(solution)],
    ] as const) {
      const own = print(solution, name, runs);
      for (const unit of ["clock", "processor"] as const) {
        const add = (what: string, gain: number): void => {
          const key = `${what}, real clock by virtual ${unit}, ${name}`;
          gains.set(key, [...(gains.get(key) ?? []), gain]);
        };
        add("Figure 8", figure8.clock / own.figure8[unit]);
        add("suite", whole.clock / own.whole[unit]);
      }
    }
  }
  for (const [name, all] of gains) console.log(`${median(all).toFixed(1)} times as fast: ${name}`);
}

async function built(named: string, number: number) {
  const lab: GoLab =
    (await findLab(resolve(named))) ?? refuse(`${named} holds no tests of the lab`);
  const found = await goFor(lab);
  const go = found.kind === "found" ? found.go.path : refuse(`no Go builds ${named}`);
  const folder = join(scratch, String(number));
  await mkdir(folder);
  const options = { folder: lab.folder, run: "", go, environment };
  const build = await buildVirtual(lab, folder, options);
  if (build.kind !== "ready") refuse(`${named}: ${"why" in build ? build.why : "not built"}`);
  const { program } = build;
  const tests =
    (await testsMatching(program, options)) ?? refuse(`${named}: the tests do not start`);
  return { number, lab, folder, options, program, tests };
}

/** Go starts the test program through a script that notes its processor time. */
async function realSuite({ lab, folder, options }: Solution): Promise<Suite> {
  let output = "";
  const order = { ...options, onOutput: (text: string) => void (output += text) };
  const plain = join(folder, "plain");
  await mkdir(plain);
  const servers = lab.shape === "processes" ? await prepareServers(lab, plain) : undefined;
  if (servers !== undefined) await runGo(["build", ...servers.build], lab.root, order);
  const timer = join(plain, "timer");
  const move = servers === undefined ? "" : `cd '${servers.testFolder}'`;
  const script = `#!/usr/bin/env bash\n${move}\n"$@"\nLC_ALL=C\ntimes > "$0.out"\n`;
  await writeFile(timer, script, { mode: 0o755 });
  const overlay = await writePlainOverlay(lab, plain);
  const flags = overlay === undefined ? [] : ["-overlay", overlay];
  await goTest(lab, options, [...flags, "-v", "-timeout=20m", "-exec", timer], order);
  const tests = [...output.matchAll(/^--- (PASS|FAIL): (\w+) \(([\d.]+)s\)/gm)];
  const clockOf = (chosen: typeof tests) => chosen.reduce((sum, each) => sum + Number(each[3]), 0);
  // The shell writes the time of the programs in its second line, like `0m1.250s 0m0.310s`.
  const [, line = ""] = (await readFile(`${timer}.out`, "utf8")).split("\n");
  const times = line.split(" ").map((time) => time.split("m").map(Number.parseFloat));
  return {
    figure8: { clock: clockOf(tests.filter(([, , name = ""]) => isFigure8(name))), processor: NaN },
    whole: {
      clock: clockOf(tests),
      processor: times.reduce((sum, [minutes = 0, seconds = 0]) => sum + 60 * minutes + seconds, 0),
    },
    failed: tests.filter(([, outcome]) => outcome === "FAIL").map(([, , name = ""]) => name),
  };
}

function judgedSuite({ lab, program, folder, tests }: Solution): Promise<Suite> {
  return suiteOf(tests, async (test) => {
    let isPassed = false;
    const plan = {
      kind: "share",
      lane: 0,
      lanes: 1,
      first: 0,
      seeds: 1,
      millis: Infinity,
    } as const;
    await searchJob(
      { plan, tests: [test], lab, program, folder, environment, isRace: false },
      { signal: new AbortController().signal, say: (tried) => void (isPassed = !tried.hasFailed) },
    );
    return isPassed ? undefined : `${test} 0`;
  });
}

async function plainSuites({ lab, program, folder, tests }: Solution): Promise<readonly Suite[]> {
  const plain: Suite[] = [];
  for (let number = 1; number <= suites; number++) {
    const chosen = tests.filter((test) => number <= withChurn || !test.includes("Churn"));
    const suite = await suiteOf(chosen, async (test) => {
      const seed = { number, faults: "own", test } as const;
      const ran = await runSeed(program, lab, seed, folder, { environment, onOutput() {} });
      return ran.exitCode === 0 ? undefined : `${test} ${number}`;
    });
    plain.push(suite);
  }
  return plain;
}

/** `run` answers the test with its seed if it has failed. */
async function suiteOf(
  tests: readonly string[],
  run: (test: string) => Promise<string | undefined>,
): Promise<Suite> {
  const begin = await now();
  let figure8: Cost = { clock: NaN, processor: NaN };
  const failed: string[] = [];
  for (const test of tests) {
    const before = await now();
    const failure = await run(test);
    if (failure !== undefined) failed.push(failure);
    if (isFigure8(test)) figure8 = await since(before);
  }
  return { figure8, whole: await since(begin), failed };
}

/** The processor time is that of this process and of the programs that have ended. */
async function now(): Promise<Cost> {
  const fields = (await readFile("/proc/self/stat", "utf8")).split(") ").at(-1)?.split(" ") ?? [];
  const hundredths = fields.slice(11, 15).reduce((sum, each) => sum + Number(each), 0);
  return { clock: performance.now() / 1000, processor: hundredths / 100 };
}

async function since(before: Cost): Promise<Cost> {
  const { clock, processor } = await now();
  return { clock: clock - before.clock, processor: processor - before.processor };
}

/** Prints the medians of the suites, and answers them. */
function print({ number, lab }: Solution, name: string, runs: readonly Suite[]) {
  const figure8 = medianOf(runs.map((each) => each.figure8));
  const whole = medianOf(runs.slice(0, withChurn).map((each) => each.whole));
  const cells = [figure8, whole].map(({ clock, processor }) => {
    const ofProcessor = Number.isNaN(processor) ? "" : ` (${processor.toFixed(2)})`;
    return `${clock.toFixed(2)}${ofProcessor}`.padStart(18);
  });
  const failed = runs.flatMap((each) => each.failed).join(", ");
  const outcome = `${runs.length} ×, failed: ${failed === "" ? "none" : failed}`;
  console.log(`${number} (${lab.edition}) ${name.padEnd(15)}${cells.join("")}  ${outcome}`);
  return { figure8, whole };
}

function medianOf(costs: readonly Cost[]): Cost {
  return {
    clock: median(costs.map(({ clock }) => clock)),
    processor: median(costs.map(({ processor }) => processor)),
  };
}

function countIn(text: string): number {
  return /^[1-9]\d{0,3}$/.test(text) ? Number(text) : refuse(`${text} is no whole number above 0`);
}

function refuse(reason: string): never {
  console.error(reason);
  process.exit(2);
}
