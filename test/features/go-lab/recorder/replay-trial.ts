/**
 * `npm run trial -- recorder:replay FOLDER… [--count N]` measures the verdict after a save, in the extension's own
 * worker, so build first. Each FOLDER has a finished solution, whose code this runs.
 *
 * It plants mistakes of one line until N of them (8) have a counterexample in the short tests. Each gets two edits:
 * the line is restored, or the mistake stays and the timing or control flow changes. The floor is `go test -c`.
 *
 * An edit of the timing makes timers 30 % slower or faster, or makes handlers sleep or wait for a goroutine. A real
 * fix still fails if the original solution panics at the same line. No editor runs.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { median } from "../../../../bench/median.ts";
import {
  emptyCheck,
  isViolation,
  labResultOf,
  shortTestName,
  type LabCheck,
} from "../../../../src/features/go-lab/lab-check/index.ts";
import {
  CheckWorker,
  findGo,
  updateSavedCheck,
  type GoLab,
} from "../../../../src/features/go-lab/index.ts";
import { writePlainOverlay } from "../../../../src/features/go-lab/instrument/overlay.ts";
import { readStudentCode } from "../../../../src/features/go-lab/lab/student-code.ts";
import { lineMistakesIn } from "./planted/line-mistakes.ts";
import { withCopyOf, withMistake } from "./planted/solution-copy.ts";

type Edit = (code: string) => string;

const handlerHead = /^func \(rf \*Raft\) [A-Z]\w*\(\w+ \*\w+, \w+ \*\w+\) \{/gm;

const editsThatFixNothing = Object.entries<Edit>({
  "slower timers": (code) => code.replaceAll("time.Millisecond", "(1300 * time.Microsecond)"),
  "handlers sleep": (code) => code.replaceAll(handlerHead, "$& trialSleep();"),
  "faster timers": (code) => code.replaceAll("time.Millisecond", "(700 * time.Microsecond)"),
  "handlers wait for a goroutine": (code) => code.replaceAll(handlerHead, "$& trialYield();"),
});

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { count: { type: "string", default: "8" } },
});
if (positionals.length === 0)
  throw new Error("name a FOLDER that contains the tests of a solution");
const { path: go = "go" } = (await findGo()) ?? {};
const worker = new CheckWorker({
  module: join(import.meta.dirname, "../../../../dist/worker.cjs"),
  job: "check",
});
const rows: { isFix: boolean; verdict: string; seconds: number; floor: number }[] = [];

for (const folder of positionals) await withCopyOf(folder, (lab) => tryMistakes(folder, lab));
worker.close();
for (const [name, same] of Map.groupBy(
  rows,
  ({ isFix, verdict }) => `${isFix ? "fix" : "no fix"}, ${verdict}`,
)) {
  console.log(`${name}: ${same.length}`);
}
console.table({
  "median seconds": median(rows.map(({ seconds }) => seconds)),
  "median floor": median(rows.map(({ floor }) => floor)),
  "median ratio": median(rows.map(({ seconds, floor }) => seconds / floor)),
});

async function tryMistakes(folder: string, lab: GoLab): Promise<void> {
  // A bug of the solution's own would spoil the truth.
  const { short } = await search(lab, 1500);
  if (short === null || short.runs < 1500 || short.failures.some(isViolation))
    return console.log(`${folder} is left out`);
  const all = lineMistakesIn(await readStudentCode([lab.raftFolder], lab.folder));
  const paths = [...new Set(all.map(({ file }) => join(lab.folder, file)))];
  let found = 0;
  for (const mistake of all.toSorted((one, other) => hashOf(one) - hashOf(other))) {
    if (found >= Number(values.count)) return;
    const check = await withMistake(lab, mistake, () => search(lab, 60));
    const failures =
      check.short?.failures
        .filter((each) => isViolation(each) && each.counterexamples[0]?.stage === "measured")
        .slice(0, 1) ?? [];
    if (check.short === null || failures.length === 0) continue;
    const before = { ...check, short: { ...check.short, failures } };
    found++;
    const [name, edit] = editsThatFixNothing[(rows.length / 2) % editsThatFixNothing.length] ?? [
      "",
      String,
    ];
    const floor = await secondsToBuild(lab);
    const fixed = await replay(lab, before);
    const left = await withMistake(lab, mistake, () =>
      withEdit(paths, edit, () => replay(lab, before)),
    );
    rows.push({ ...fixed, isFix: true, floor }, { ...left, isFix: false, floor });
    console.log(
      JSON.stringify({
        folder,
        mistake,
        symptom: failures[0]?.symptom,
        floor,
        fixed,
        [name]: left,
      }),
    );
  }
}

function hashOf(value: object): number {
  return createHash("sha256").update(JSON.stringify(value)).digest().readUInt32BE();
}

/** Runs the short tests until a violation is measured, or this many runs have shown none. */
async function search(lab: GoLab, maxRuns: number): Promise<LabCheck> {
  const empty = emptyCheck("", []);
  await updateSavedCheck(lab.folder, () => empty);
  const stop = new AbortController();
  const task = {
    folder: lab.folder,
    go,
    way: "own",
    millis: 60_000,
    only: [shortTestName],
  } as const;
  // Some mistakes flood the network, so that no run ends.
  const timeoutMillis = 2000 + 30 * maxRuns;
  const end = await worker.check(
    task,
    AbortSignal.any([stop.signal, AbortSignal.timeout(90_000)]),
    (message) => {
      if (message.kind !== "checking" || message.check.short === null) return;
      const { failures, runs } = message.check.short;
      const stages = failures
        .filter(isViolation)
        .map(({ counterexamples }) => counterexamples[0]?.stage);
      const isEnough = runs >= maxRuns || message.millis > timeoutMillis;
      if (stages.length === 0 ? isEnough : stages.includes("measured")) stop.abort();
    },
  );
  return end.kind === "checked" ? end.check : empty;
}

async function replay(lab: GoLab, before: LabCheck) {
  await updateSavedCheck(lab.folder, () => before);
  await writeHelpers(lab);
  const stop = new AbortController();
  const begin = performance.now();
  let decided: number | undefined;
  const task = { folder: lab.folder, go, way: "own", millis: 20_000, isReplayOnly: true } as const;
  const end = await worker.check(task, stop.signal, (message) => {
    if (message.kind !== "checking" || labResultOf(message.check).verdicts[0]?.kind === "unsure")
      return;
    decided ??= performance.now();
    stop.abort();
  });
  const seconds = ((decided ?? performance.now()) - begin) / 1000;
  const [verdict] = end.kind === "checked" ? labResultOf(end.check).verdicts : [];
  return {
    verdict: verdict?.kind ?? end.kind,
    seconds,
    passed: verdict?.passed,
    before: verdict?.before,
  };
}

/** The file differs each time, so that Go must compile the package, as after a real edit. */
function writeHelpers({ folder }: GoLab): Promise<void> {
  const code = [
    'package raft\nimport "time"',
    "func trialSleep() { time.Sleep(2 * time.Millisecond) }",
    "func trialYield() { done := make(chan bool); go close(done); <-done }",
    `func TrialEdit${Date.now()}() {}\n`,
  ];
  return writeFile(join(folder, "trial.go"), code.join("\n"));
}

async function withEdit<Result>(
  paths: readonly string[],
  edit: Edit,
  work: () => Promise<Result>,
): Promise<Result> {
  const files = await Promise.all(
    paths.map(async (path) => ({ path, code: await readFile(path, "utf8") })),
  );
  if (files.every(({ code }) => edit(code) === code))
    throw new Error(`an edit changes nothing in ${paths.join()}`);
  await Promise.all(files.map(({ path, code }) => writeFile(path, edit(code))));
  try {
    return await work();
  } finally {
    await Promise.all(files.map(({ path, code }) => writeFile(path, code)));
  }
}

async function secondsToBuild(lab: GoLab): Promise<number> {
  await writeHelpers(lab);
  const overlay = await writePlainOverlay(lab, lab.root);
  const flags = ["-vet=off", ...(overlay === undefined ? [] : ["-overlay", overlay])];
  const begin = performance.now();
  execFileSync(go, ["test", "-c", "-o", join(lab.root, "plain.test"), ...flags], {
    cwd: lab.folder,
    env: { ...process.env, ...lab.environment, PWD: lab.folder },
  });
  return (performance.now() - begin) / 1000;
}
