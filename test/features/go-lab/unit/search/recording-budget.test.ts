import assert from "node:assert/strict";
import { test } from "node:test";
import { RecordingBudget } from "../../../../../src/features/go-lab/search/recording-budget.ts";

const costly = { messages: 3000, running: 100, reading: 400 };

/** The seeds of one test, with alternating faults, if each seed that is read has this cost. */
function searched(count: number, cost = costly, budget = new RecordingBudget(), name = "TestA") {
  return Array.from({ length: count }, (_, at) => {
    const kind = { test: name, faults: at % 2 === 0 ? "own" : "harsh" } as const;
    const depth = budget.depthOf(kind);
    const isRead = depth !== "nothing";
    const own = isRead ? cost : { messages: 0, running: cost.running, reading: 0 };
    budget.spend(kind, { depth, ...own });
    return { faults: kind.faults, depth, isRead, millis: own.running + own.reading };
  });
}

type Seeds = ReturnType<typeof searched>;

const millisOf = (seeds: Seeds) => seeds.reduce((sum, { millis }) => sum + millis, 0);
const readOf = (seeds: Seeds, faults: string) =>
  seeds.filter((each) => each.isRead && each.faults === faults);

test("the first seeds of each test are read, however costly another test was", () => {
  const budget = new RecordingBudget();
  assert(searched(20, costly, budget).some(({ isRead }) => !isRead));
  assert(searched(6, costly, budget, "TestB").every(({ isRead }) => isRead));
});

test("most of the time goes to harsh seeds that are read, and little to other read ones", () => {
  const seeds = searched(1000);
  const shares = ["harsh", "own"].map(
    (faults) => millisOf(readOf(seeds, faults)) / millisOf(seeds),
  );
  assert.deepEqual(
    shares.map((share) => share.toFixed(2)),
    ["0.65", "0.05"],
  );
});

test("without harsh faults, the other seeds get their time", () => {
  const [budget, kind] = [new RecordingBudget(), { test: "TestA", faults: "own" } as const];
  const depths = Array.from({ length: 1000 }, () => {
    const depth = budget.depthOf(kind);
    budget.spend(kind, { depth, ...costly, reading: depth === "nothing" ? 0 : costly.reading });
    return depth;
  });
  const read = depths.filter((depth) => depth !== "nothing").length;
  assert.equal(((500 * read) / (400 * read + 100 * 1000)).toFixed(2), "0.70");
});

test("all seeds are read if they have few messages, or if reading costs little beside running", () => {
  for (const cost of [
    { ...costly, messages: 900 },
    { ...costly, reading: 20 },
  ]) {
    assert(searched(100, cost).every(({ isRead }) => isRead));
  }
});

test("every fourth read seed of both kinds of faults has the variables", () => {
  for (const faults of ["own", "harsh"]) {
    const depths = readOf(searched(1000), faults).map(({ depth }) => depth);
    const four = ["messages", "messages", "messages", "variables"];
    assert.deepEqual(depths.slice(0, 8), [...four, ...four], faults);
  }
});

test("a seed that must be read is read beyond the budget", () => {
  const [budget, kind] = [new RecordingBudget(), { test: "TestA", faults: "own" } as const];
  searched(6, costly, budget);
  assert.deepEqual([budget.depthOf(kind), budget.readDepthOf(kind)], ["nothing", "variables"]);
});

test("in a lab on top of Raft, the first two seeds are read, and then a fifth of the time goes to reading", () => {
  const seeds = searched(1000, costly, new RecordingBudget(true));
  assert.deepEqual(
    seeds.slice(0, 4).map(({ isRead }) => isRead),
    [true, true, false, false],
  );
  const share = millisOf(seeds.filter(({ isRead }) => isRead)) / millisOf(seeds);
  assert.equal(share.toFixed(1), "0.2");
});
