/** However a correct Raft writes its messages and states, it gets no error. `disguises.ts` runs the long series. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Disguise, type Variants } from "../../message-checks/support/disguise.ts";
import { caseCount } from "../../../support/case-count.ts";
import { recordLabRuns, verdictOn, type LabRun } from "./disguised-runs.ts";

const { right, wrong } = await recordLabRuns();

const seeds = Array.from({ length: caseCount(120) }, (_, at) => at + 1);

function runFor(seed: number, runs: readonly LabRun[]): LabRun {
  return runs[seed % runs.length] ?? assert.fail();
}

function isSeen(run: LabRun, disguise: Disguise): boolean {
  const { errors, hints } = verdictOn(run, disguise);
  return [...errors, ...hints].some(({ code }) => code === run.bug);
}

const understood: readonly Partial<Variants>[] = [
  {},
  { flag: "refusalOrTerm", heartbeat: "bare" },
  { repeat: "always", entryIndex: "carried" },
  { repeat: "withEntries", body: "header" },
  { trial: "flag", body: "parts", savedVote: "plus1", savedLog: "map" },
  { count: "prevIsNext", flag: "status" },
];

for (const ways of understood) {
  const disguise = new Disguise(0, ways);
  test(`${disguise.toString()} is checked in full, and has a finding only if it has a bug`, () => {
    assert.deepEqual(verdictOn(runFor(0, right), disguise), { errors: [], hints: [], gaps: [] });
    const planted = wrong.find(({ bug }) => bug === "entries-are-saved") ?? assert.fail();
    assert.equal(verdictOn(planted, disguise).errors[0]?.code, planted.bug);
  });
}

for (const entries of ["bytes", "text", "alsoInSnapshot"] as const) {
  const disguise = new Disguise(0, { entries });
  test(`${disguise.toString()} gets no finding, and its entries are named as not read`, () => {
    const run = right.find((each) => each.test === "TestSnapshot2D") ?? assert.fail();
    const { errors, hints, gaps } = verdictOn(run, disguise);
    assert.deepEqual([errors, hints], [[], []]);
    assert.match(gaps.join("\n"), /^The field Entries of \w+ may carry entries/m);
  });
}

test("a correct Raft gets no error in any disguise, and many are checked in full", () => {
  const checked = seeds.filter((seed) => {
    const disguise = new Disguise(seed);
    const { errors, gaps } = verdictOn(runFor(seed, right), disguise);
    assert.deepEqual(
      errors.map(({ text }) => text),
      [],
      disguise.toString(),
    );
    return gaps.length === 0;
  });
  assert(checked.length > 0.6 * seeds.length, `only ${checked.length} are judged`);
});

// A few seeds say little about a share. So these bounds are loose, and the long series measures the goals.
test("most planted bugs are seen in disguise", () => {
  const seen = seeds.filter((seed) => isSeen(runFor(seed, wrong), new Disguise(seed)));
  assert(seen.length > 0.6 * seeds.length, `only ${seen.length} of ${seeds.length} are seen`);
});
