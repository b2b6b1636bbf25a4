/**
 * `npm run bench -- virtual FOLDER… [--run TESTS] [--suites N] [--churn N] [--before CHECKOUT]`: the tests of
 * solutions in real time, beside the same tests in virtual time. Go's builds are not counted. It needs Linux
 * and bash.
 *
 * The real suites all run at once, because they mostly wait. The virtual ones run on one core, one test after
 * the other. Each of the `--suites` seeds runs first as a search runs it, with the recorder and the rules, and
 * then with the tester alone. Only the first `--churn` seeds have the churn tests, which take most of the time.
 * With `--before`, each seed also runs with the source in another checkout. With `--failures`, only the tester
 * alone runs.
 */
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { addToGroup } from "../src/platform/index.ts";
import { findLab, goFor, type GoLab } from "../src/sources/go-tests/index.ts";
import { writePlainOverlay } from "../src/sources/go-tests/instrument/overlay.ts";
import { goTest, runGo } from "../src/sources/go-tests/running/run-tests.ts";
import type * as Search from "../src/sources/go-tests/search/search-job.ts";
import { prepareServers } from "../src/sources/go-tests/running/server-processes.ts";
import type * as Program from "../src/sources/go-tests/running/virtual-program.ts";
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
type Version = Awaited<ReturnType<typeof versionIn>>;
type Built = Pick<Search.SearchLane, "folder" | "lab" | "program">;

/** One way to run a test of a solution with a seed. */
interface Way {
  readonly name: string;
  readonly hasFailed: (number: number, test: string) => Promise<boolean>;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    run: { type: "string", default: "" },
    before: { type: "string" },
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

const versions = [await versionIn("now", join(import.meta.dirname, ".."))];
if (values.before !== undefined) versions.unshift(await versionIn("before", values.before));

try {
  const solutions: Solution[] = [];
  for (const folder of positionals) solutions.push(await built(folder, solutions.length + 1));
  console.log("seconds on the clock (of the processor): Figure 8 (unreliable), the whole suite");
  if (!values.failures) await compare(solutions);
  else for (const each of solutions) await virtualSuites(each);
} finally {
  await rm(scratch, { recursive: true, force: true });
}

async function compare(solutions: readonly Solution[]): Promise<void> {
  const real = await Promise.all(solutions.map((each) => realSuite(each)));
  const ratios = new Map<string, number[]>();
  for (const [at, solution] of solutions.entries()) {
    const ofReal = print(solution, "real", real.slice(at, at + 1));
    const virtual = await virtualSuites(solution);
    for (const [part, title] of [
      ["figure8", "Figure 8"],
      ["whole", "suite"],
    ] as const) {
      for (const [name, own] of virtual) {
        const gain = ofReal[part].clock / own[part].processor;
        addToGroup(ratios, `times as fast as real time: ${title}, ${name}`, gain);
      }
      for (const { name } of versions) {
        const [judged = NaN, plain = NaN] = [withRules(name), alone(name)].map((way) => {
          return virtual.get(way)?.[part].processor;
        });
        addToGroup(ratios, `times the tester alone: ${title}, ${withRules(name)}`, judged / plain);
      }
    }
  }
  console.log("medians of the solutions; virtual time counts with the seconds of the processor");
  for (const [name, all] of ratios) console.log(`${median(all).toFixed(1)} ${name}`);
}

function withRules(version: string): string {
  return `${version}, with the rules`;
}

function alone(version: string): string {
  return `${version}, tester alone`;
}

async function versionIn(name: string, checkout: string) {
  const folder = pathToFileURL(resolve(checkout, "src/sources/go-tests")).href;
  const search: typeof Search = await import(`${folder}/search/search-job.ts`);
  const running: typeof Program = await import(`${folder}/running/virtual-program.ts`);
  return { name, ...search, ...running };
}

async function built(named: string, number: number) {
  const lab: GoLab =
    (await findLab(resolve(named))) ?? refuse(`${named} holds no tests of the lab`);
  const found = await goFor(lab);
  const go = found.kind === "found" ? found.go.path : refuse(`no Go builds ${named}`);
  const folder = join(scratch, String(number));
  const options = { folder: lab.folder, run: values.run, go, environment };
  const ways: Way[] = [];
  let tests: readonly string[] = [];
  for (const version of versions) {
    const own = join(folder, version.name);
    await mkdir(own, { recursive: true });
    const build = await version.buildVirtual(lab, own, options);
    if (build.kind !== "ready") refuse(`${named}: ${"why" in build ? build.why : "not built"}`);
    const { program } = build;
    tests = (await version.testsMatching(program, options)) ?? [];
    if (tests.length === 0) refuse(`${named}: no test starts`);
    const ground = { lab, program, folder: own };
    if (!values.failures) ways.push(judgedWay(version, ground));
    ways.push(plainWay(version, ground));
  }
  return { number, lab, folder, options, tests, ways };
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

/** The ways take turns, so that a busy machine slows them down alike. Prints and answers the medians of each. */
async function virtualSuites(solution: Solution) {
  const runs = new Map<string, Suite[]>();
  for (let number = 1; number <= suites; number++) {
    const tests = solution.tests.filter((test) => number <= withChurn || !test.includes("Churn"));
    for (const way of solution.ways) addToGroup(runs, way.name, await suiteOf(way, number, tests));
  }
  return new Map([...runs].map(([name, all]) => [name, print(solution, name, all)]));
}

function judgedWay({ name, searchJob }: Version, ground: Built): Way {
  const { signal } = new AbortController();
  const hasFailed = async (number: number, test: string): Promise<boolean> => {
    const tried: Search.TriedSeed[] = [];
    const folder = await mkdtemp(join(ground.folder, "lane-"));
    await searchJob(
      {
        ...ground,
        plan: { kind: "once", number },
        tests: [test],
        folder,
        environment,
        isRace: false,
      },
      { signal, say: (seed) => void tried.push(seed) },
    );
    return tried[0]?.hasFailed ?? true;
  };
  return { name: withRules(name), hasFailed };
}

function plainWay({ name, runSeed }: Version, { lab, program, folder }: Built): Way {
  const hasFailed = async (number: number, test: string): Promise<boolean> => {
    const seed = { number, faults: "own", test } as const;
    const ran = await runSeed(program, lab, seed, folder, { environment, onOutput() {} });
    return ran.exitCode !== 0;
  };
  return { name: alone(name), hasFailed };
}

async function suiteOf(way: Way, number: number, tests: readonly string[]): Promise<Suite> {
  const begin = await now();
  let figure8: Cost = { clock: NaN, processor: NaN };
  const failed: string[] = [];
  for (const test of tests) {
    const before = await now();
    if (await way.hasFailed(number, test)) failed.push(`${test} ${number}`);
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
  console.log(`${number} (${lab.edition}) ${name.padEnd(23)}${cells.join("")}  ${outcome}`);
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
