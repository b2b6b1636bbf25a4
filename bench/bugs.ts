/**
 * `npm run bench -- bugs FOLDER… --bug BUG… [--before CHECKOUT] [--seconds N] [--peer-seconds N]`: the processor
 * time until a planted bug is found, on one core and without Go's builds. The lab gets BUG in the variable
 * RAFT_BREAK, as test/recorder/lab does. It needs Linux and bash.
 *
 * A lane of Check My Lab plays the short test for up to `--seconds`. Its peers get `--peer-seconds`: the course's
 * plain tests in their order, and the search of another checkout through all tests.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { shortTest } from "../src/rules/lab-check/index.ts";
import { checkLaneJob } from "../src/sources/go-tests/check/check-lane.ts";
import type { CheckOrder } from "../src/sources/go-tests/check/check-plan.ts";
import { digestOfLab, findGo, type GoLab } from "../src/sources/go-tests/index.ts";
import { labIn } from "../src/sources/go-tests/lab/lab.ts";
import type * as Program from "../src/sources/go-tests/running/virtual-program.ts";
import type * as Job from "../src/sources/go-tests/search/search-job.ts";
import { drawnNumber } from "../src/sources/go-tests/search/search-seeds.ts";
import { mostRounds } from "../src/sources/go-tests/short/play-rounds.ts";
import { median } from "./median.ts";
import { plainRun, processorSeconds } from "./processor-time.ts";

/** Without a failure, `seconds` is only a lower bound. */
interface Attempt {
  readonly seconds: number;
  readonly hasFailed: boolean;
}

type Build = Awaited<ReturnType<typeof built>>;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    bug: { type: "string", multiple: true, default: [""] },
    before: { type: "string" },
    seconds: { type: "string", default: "60" },
    "peer-seconds": { type: "string", default: "60" },
  },
});
const [limit, peerLimit] = [Number(values.seconds), Number(values["peer-seconds"])];
if (positionals.length === 0) throw new Error("name a FOLDER that holds the tests of a solution");
if (!Number.isInteger(limit + peerLimit)) throw new Error("the seconds must be whole numbers");
const { path: go = "go" } = (await findGo()) ?? {};
const scratch = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));

try {
  const rows = [];
  for (const folder of positionals) rows.push(...(await rowsOf(await labIn(resolve(folder)))));
  // The plain tests mostly wait, so they run at once.
  const plains = await Promise.all(
    rows.map(({ lab, bug }) => plainRun(lab, optionsFor(lab, bug), scratch, peerLimit)),
  );
  const all = rows.map((row, at) => ({ ...row, plain: plains[at] }));
  console.table(
    all.map(({ bug, short, before, plain }) => {
      return {
        bug,
        short: textOf(short),
        "with its story": textOf(short.story),
        before: textOf(before),
        plain: textOf(plain),
      };
    }),
  );
  for (const peer of ["before", "plain"] as const) {
    const found = all.filter((row) => row.short.hasFailed || row[peer]?.hasFailed);
    const ratio = median(
      found.map((row) => (row[peer]?.seconds ?? Number.NaN) / row.short.seconds),
    );
    console.log(
      `${ratio.toFixed(0)} times sooner than ${peer}, by the median of ${found.length} bugs`,
    );
  }
} finally {
  await rm(scratch, { recursive: true, force: true });
}

async function rowsOf(lab: GoLab) {
  const own = await built(lab, join(import.meta.dirname, ".."));
  const other = values.before === undefined ? undefined : await built(lab, values.before);
  const rows = [];
  for (const bug of values.bug) {
    const [short, before] = [await hunted(own, bug), other && (await searched(other, bug))];
    console.log(
      `${lab.edition} ${bug}: ${textOf(short)} ${short.what}; before: ${textOf(before)} ${before?.what ?? ""}`,
    );
    rows.push({ lab, bug, short, before });
  }
  return rows;
}

function optionsFor({ folder }: GoLab, bug = "") {
  return {
    folder,
    go,
    run: ".",
    environment: { GOTOOLCHAIN: "local", TMPDIR: scratch, RAFT_BREAK: bug },
  };
}

async function built(lab: GoLab, checkout: string) {
  const source = pathToFileURL(resolve(checkout, "src/sources/go-tests")).href;
  const { buildVirtual, testsMatching }: typeof Program = await import(
    `${source}/running/virtual-program.ts`
  );
  const { searchJob }: typeof Job = await import(`${source}/search/search-job.ts`);
  const folder = await mkdtemp(join(scratch, "build-"));
  const build = await buildVirtual(lab, folder, optionsFor(lab));
  if (build.kind !== "ready") throw new Error(`${lab.folder} cannot be built for virtual time`);
  const tests = (await testsMatching(build.program, optionsFor(lab))) ?? [];
  return { lab, folder, program: build.program, tests, searchJob };
}

/** The time until the first failure, and until a harm is shrunk and has its diagnosis. */
async function hunted({ lab, folder, program }: Build, bug: string) {
  const bench = { ...optionsFor(lab, bug), lab, folder, program, digest: await digestOfLab(lab) };
  const scope = {
    hasCrashes: true,
    hasSnapshots: program.short?.kind === "built" && program.short.hasSnapshots,
  };
  const known: string[] = [];
  const begin = processorSeconds();
  let [number, hasHarm] = [drawnNumber(), false];
  let first: number | undefined;
  let send = (_order: CheckOrder | null): void => {};
  await checkLaneJob(bench, {
    signal: new AbortController().signal,
    onOrder: (listener) => void (send = listener),
    say(news) {
      const spent = processorSeconds() - begin;
      if (news.kind === "failed") return void (first ??= spent);
      const runs = news.kind === "hunted" ? news.runs : undefined;
      if (runs?.kind === "unfit") known.push(runs.why);
      for (const { failure } of runs?.kind === "ran" ? runs.ended : []) {
        if (failure?.diagnosis) known.push(failure.symptom);
        hasHarm ||= failure?.diagnosis?.harm !== undefined;
      }
      number += mostRounds;
      const isOver = hasHarm || runs?.kind === "unfit" || spent > limit;
      const turn = { number, known, scope, isOpening: news.kind === "ready" };
      return send(isOver ? null : { test: shortTest, way: "harsh", isRealTime: false, ...turn });
    },
  });
  const story = { seconds: processorSeconds() - begin, hasFailed: hasHarm };
  return {
    seconds: first ?? story.seconds,
    hasFailed: first !== undefined,
    story,
    what: known.join(", "),
  };
}

async function searched({ lab, folder, program, tests, searchJob }: Build, bug: string) {
  const plan = {
    kind: "share",
    lane: 0,
    lanes: 1,
    first: drawnNumber(),
    seeds: Infinity,
    millis: Infinity,
  } as const;
  const stopping = new AbortController();
  const begin = processorSeconds();
  let found = { hasFailed: false, what: "" };
  await searchJob(
    { ...optionsFor(lab, bug), lab, folder, program, tests, plan, isRace: false },
    {
      signal: stopping.signal,
      say({ hasFailed, symptom }) {
        found = { hasFailed, what: symptom };
        if (processorSeconds() - begin > peerLimit) stopping.abort();
      },
    },
  );
  return { ...found, seconds: processorSeconds() - begin };
}

function textOf(attempt: Attempt | undefined): string {
  if (attempt === undefined) return "";
  return attempt.hasFailed ? attempt.seconds.toFixed(2) : `> ${attempt.seconds.toFixed(0)}`;
}
