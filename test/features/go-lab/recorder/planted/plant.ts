import { createHash } from "node:crypto";
import type { EndedRun } from "../../../../../src/features/go-lab/lab-check/index.ts";
import { readStudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { lineMistakesIn, type LineMistake } from "./line-mistakes.ts";
import {
  checkedRuns,
  testerVerdictOn,
  testsOf,
  withBuild,
  withCopyOf,
  withMistake,
  type BuiltSolution,
  type TesterVerdict,
} from "./solution-copy.ts";

/** What one mistake has led to. It is one line in a file of results. */
export interface PlantedResult {
  /** The folder of the unchanged solution's tests. */
  readonly folder: string;
  readonly mistake: LineMistake;
  /** By the name of the test. */
  readonly verdicts: Readonly<Record<string, TesterVerdict>>;
  /** The runs that Check My Lab has checked; none if no test has failed. */
  readonly runs: readonly EndedRun[];
}

export interface PlantOptions {
  readonly go: string;
  /** The tests, as for `go test -run`. */
  readonly run: string;
  /** Planting ends when so many mistakes have failed a test. */
  readonly count: number;
  keep(result: PlantedResult): void;
  t(text: string): void;
}

export async function plantMistakes(folder: string, planting: PlantOptions): Promise<void> {
  const { go, run, count } = planting;
  await withCopyOf(folder, async (lab) => {
    const tests = await withBuild(lab, go, (built) => cleanTests(built, run));
    if (typeof tests !== "object") {
      return planting.t(`${folder} is left out: ${tests ?? "it cannot be built"}.`);
    }
    let failing = 0;
    const code = await readStudentCode([lab.raftFolder], lab.folder);
    for (const mistake of shuffled(lineMistakesIn(code))) {
      if (failing === count) break;
      const tried = await withMistake(lab, mistake, () =>
        withBuild(lab, go, (built) => tryTests(tests, built)),
      );
      if (tried === undefined) continue;
      planting.keep({ folder, mistake, ...tried });
      if (hasFailure(tried)) failing++;
    }
    planting.t(`${folder}: ${failing} mistakes have failed a test.`);
  });
}

/** Plants the failing mistakes of an earlier trial again, and checks the same runs with today's code. */
export async function plantAgain(
  earlier: readonly PlantedResult[],
  { go, keep }: Pick<PlantOptions, "go" | "keep">,
): Promise<void> {
  for (const [folder, results] of Map.groupBy(earlier.filter(hasFailure), (each) => each.folder)) {
    await withCopyOf(folder, async (lab) => {
      for (const result of results) {
        const tests = result.runs.map(({ test }) => test);
        const runs = await withMistake(lab, result.mistake, () =>
          withBuild(lab, go, (built) => checkedRuns(tests, built)),
        );
        if (runs === undefined) throw new Error(`${folder} can no longer be built`);
        keep({ ...result, runs });
      }
    });
  }
}

export function hasFailure({ runs }: Pick<PlantedResult, "runs">): boolean {
  return runs.some(({ failure }) => failure?.isRefused === true);
}

/** The names of the tests, or else why the solution is of no use. A bug of its own would spoil the truth. */
async function cleanTests(built: BuiltSolution, run: string): Promise<readonly string[] | string> {
  const tests = await testsOf(built, run);
  for (const test of tests) {
    if ((await testerVerdictOn(test, built)) !== "passed") return `${test} fails or is too slow`;
    const [checked] = await checkedRuns([test], built);
    if (checked?.failure !== null) return `${test} breaks a rule or is too slow`;
  }
  return tests.length > 0 ? tests : "it has no such tests";
}

/** A diagnosis is costly, so the tests end after this many failures. */
const maxFailures = 3;

async function tryTests(tests: readonly string[], built: BuiltSolution) {
  const verdicts = new Map<string, TesterVerdict>(tests.map((test) => [test, "none"]));
  const having = (verdict: TesterVerdict) => tests.filter((test) => verdicts.get(test) === verdict);
  for (const test of tests) {
    verdicts.set(test, await testerVerdictOn(test, built));
    if (verdicts.get(test) === "none" || having("failed").length === maxFailures) break;
  }
  const failed = having("failed");
  // A test that passes may show the same mistake as a hidden bug.
  const chosen = [...failed, ...having("passed").slice(0, 4).slice(-1)];
  const runs = failed.length === 0 ? [] : await checkedRuns(chosen, built);
  return { verdicts: Object.fromEntries(verdicts), runs };
}

/** The order looks random, but is the same in each trial. */
function shuffled(mistakes: readonly LineMistake[]): readonly LineMistake[] {
  const rankOf = (each: LineMistake) =>
    createHash("sha256").update(JSON.stringify(each)).digest().readUInt32BE();
  return mistakes.toSorted((one, other) => rankOf(one) - rankOf(other));
}
