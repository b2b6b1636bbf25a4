import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { shrinkSeed, type FailingSeed } from "../../../tools/fuzz/index.ts";
import { reduce } from "../../../tools/fuzz/shrink/reduce.ts";
import type { RuleId } from "../../../src/raft/index.ts";
import { parseScenario, runScenario } from "../../../src/sources/scenario/index.ts";

const failing: FailingSeed = { seed: 1, profile: "mixed", ignoring: [], check: null };

/**
 * For each rule: the check that finds its absence, and the most lines that the scenario may have.
 */
const lessons: readonly (readonly [rule: RuleId, check: string, lines: number])[] = [
  ["one-vote-per-term", "one-vote-per-term", 3],
  ["majority-commits", "quorum-holds-committed", 3],
  ["save-before-answering", "promise-after-save", 3],
];

for (const [rule, check, lines] of lessons) {
  test(`a seed without ${rule} is cut down to a lesson of ${lines} lines at most`, () => {
    const shrunk = shrinkSeed({ ...failing, ignoring: [rule], check });
    assert(shrunk.kind === "scenario", shrunk.kind);
    assert.equal(shrunk.finding.code, check);
    assert(shrunk.steps <= lines, shrunk.text);
    const parsed = parseScenario(shrunk.text);
    assert(parsed.kind === "scenario");
    assert.deepEqual(runScenario(parsed.scenario).failures, []);
    assert.deepEqual(parsed.scenario.breaks, [check]);
    const obedient = runScenario({ ...parsed.scenario, ignoring: [], breaks: [] });
    assert.deepEqual(obedient.findings, []);
  });
}

test("a seed in which no check finds anything is told to be whole", () => {
  assert.deepEqual(shrinkSeed(failing), { kind: "unbroken", failures: [] });
});

test("of any items those are left that are needed, and no others", async () => {
  const numbers = fc.uniqueArray(fc.nat(200), { maxLength: 60 });
  await fc.assert(
    fc.property(numbers, fc.iterator(fc.boolean(), { minLength: Infinity }), (items, choice) => {
      const needed = items.filter(() => choice.next().value === true);
      const left = reduce(items, (some) =>
        needed.every((each) => some.includes(each)) ? some : null,
      );
      assert.deepEqual(left, needed);
    }),
  );
});
