import assert from "node:assert/strict";
import { test } from "node:test";
import { RebuiltLogs } from "../../../../../../src/features/message-checks/observed/model/rebuilt-logs.ts";
import { habits, StudentCluster, type Trait } from "../student-cluster.ts";

/**
 * Compares the true log of a node with its rebuilt log whenever the node has answered a call and no other
 * call can have changed the log. Returns the share of these moments in which we knew the last entry exactly.
 */
function compare(seed: number, traits: readonly Trait[]): number {
  const logs = new RebuiltLogs();
  let [all, exact] = [0, 0];
  const cluster = new StudentCluster(seed, traits, (fact) => {
    logs.take(fact);
    if (fact.kind !== "answered") return;
    const node = cluster.nodes[fact.call.to];
    if (node === undefined || logs.isChanging(fact.call.to)) return;
    const log = logs.of(fact.call.to);
    const where = `seed ${seed}, node ${fact.call.to} at ${fact.time} ms`;
    assert(log.mayEndWith({ index: node.log.length, term: node.termAt(node.log.length) }), where);
    for (const [at, entry] of node.log.entries()) {
      assert(!log.lacks(at + 1, entry.term), where);
      assert.equal(log.entryAt(at + 1) ?? entry, entry, where);
    }
    all++;
    if (log.end !== undefined) exact++;
  });
  cluster.run(3000);
  return exact / all;
}

const seeds = Array.from({ length: 4 }, (_, seed) => seed);

test("a rebuilt log never contradicts the true log, and mostly knows its last entry", () => {
  const shares = seeds.map((seed) => compare(seed, []));
  assert(Math.min(...shares) > 0.6, shares.join());
});

for (const habit of habits) {
  test(`a rebuilt log never contradicts the true log of a node that ${habit}`, () => {
    for (const seed of seeds) assert(compare(seed, [habit]) > 0.3);
  });
}
