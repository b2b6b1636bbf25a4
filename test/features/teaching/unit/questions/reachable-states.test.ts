import assert from "node:assert/strict";
import { test } from "node:test";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { reachableStates } from "../../../../../src/features/teaching/questions/reachable-states.ts";
import { caseCount } from "../../../../support/case-count.ts";

const histories = Array.from({ length: caseCount(120) }, (_, seed) => {
  const shape = {
    size: seed % 2 === 0 ? 3 : 5,
    terms: 6,
    maxLogLength: 7,
    mayMissFirst: seed % 3 === 0,
  };
  return reachableStates(new RandomGenerator(seed), shape);
});

void test("in every drawn state, two logs with the same entry are the same up to it", () => {
  for (const { disks } of histories.flat()) {
    const pasts = new Map<string, string>();
    for (const { log, currentTerm } of disks) {
      assert(log.length <= 7 && log.every((term, at) => term <= (log[at + 1] ?? currentTerm)));
      for (const [at, term] of log.entries()) {
        const past = log.slice(0, at).join();
        assert.equal(pasts.get(`${at} ${term}`) ?? past, past);
        pasts.set(`${at} ${term}`, past);
      }
    }
  }
});

void test("a drawn leader has the votes of a majority, and every entry that an earlier leader has committed", () => {
  for (const states of histories) {
    let committed: readonly number[] = [];
    for (const { term, candidate, isElected, disks } of states) {
      const votes = disks.filter(
        (disk) => disk.currentTerm === term && disk.votedFor === candidate,
      );
      assert.equal(2 * votes.length > disks.length, isElected);
      if (!isElected) continue;
      const { log = [] } = disks.find(({ id }) => id === candidate) ?? {};
      assert.deepEqual(log.slice(0, committed.length), committed);
      const last = log.findLastIndex(
        (_, at) => 2 * disks.filter((disk) => disk.log[at] === term).length > disks.length,
      );
      if (last >= 0) committed = log.slice(0, last + 1);
    }
  }
});
