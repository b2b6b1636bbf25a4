import assert from "node:assert/strict";
import { test } from "node:test";
import { simpleConfiguration, type Configuration } from "../../../../src/raft/index.ts";
import type { ClusterFacts } from "../../../../src/run/history/index.ts";
import { node, picture } from "../../views/panel/pictures.ts";

const ids = ["n1", "n2", "n3", "n4", "n5"];

/** `n1-n2` is cut both ways, `n1>n2` only from n1 to n2. */
function factsOf(
  links: readonly string[],
  configuration: Configuration = simpleConfiguration(ids),
  down: readonly string[] = [],
): ClusterFacts {
  const cutLinks = links.flatMap((link) => {
    const [one = "", other = ""] = link.split(/[->]/);
    const there = { from: one, to: other };
    return link.includes(">") ? [there] : [there, { from: other, to: one }];
  });
  const nodes = ids.map((id) =>
    node(id, { configuration, life: down.includes(id) ? "crashed" : "running" }),
  );
  return picture(nodes, { cutLinks }).facts;
}

/** All links between these nodes and the others. */
function apart(...minority: readonly string[]): readonly string[] {
  const others = ids.filter((id) => !minority.includes(id));
  return minority.flatMap((one) => others.map((other) => `${one}-${other}`));
}

const majoritiesIn = ({ sides }: ClusterFacts) => sides.map(({ isMajority }) => isMajority);

test("a cluster has come apart only when no way leads from one side to the other", () => {
  assert.deepEqual(factsOf([]).sides, []);
  assert.deepEqual(factsOf(["n1-n2", "n1-n3", "n1-n4", "n1>n5"]).sides, []);
  assert.deepEqual(factsOf(["n1-n2", "n3-n4"]).sides, []);
});

test("of the sides, the one with a running quorum is the majority", () => {
  assert.deepEqual(factsOf(apart("n4", "n1")).sides, [
    { nodes: ["n1", "n4"], isMajority: false },
    { nodes: ["n2", "n3", "n5"], isMajority: true },
  ]);
  assert.deepEqual(majoritiesIn(factsOf(apart("n4", "n1"), undefined, ["n2"])), [false, false]);
});

test("when all are cut off, none is the majority", () => {
  const facts = factsOf(ids.flatMap((id) => apart(id)));
  assert.deepEqual(majoritiesIn(facts), [false, false, false, false, false]);
});

test("what a voter can reach tells how many may still be lost", () => {
  assert.deepEqual(factsOf([]).tolerance, { crashes: 2, mayBeMore: false });
  assert.deepEqual(factsOf(apart("n1", "n2")).tolerance, { crashes: 0, mayBeMore: false });
  assert.deepEqual(factsOf(["n1>n2"]).tolerance, { crashes: 1, mayBeMore: true });
  assert.deepEqual(factsOf([], undefined, ["n5"]).tolerance, { crashes: 1, mayBeMore: false });
});

test("a node that nobody hears is not connected, because its replies never arrive", () => {
  assert.deepEqual(factsOf(["n1>n2", "n1>n3", "n1>n4", "n1>n5"]).connected, ids.slice(1));
});

test("§6: while two configurations are joint the scarcer majority counts, and learners never do", () => {
  const joint = { voters: ["n1", "n2", "n3"], outgoing: ["n3", "n4", "n5"], learners: [] };
  assert.equal(factsOf([], joint).tolerance?.crashes, 1);
  assert.equal(factsOf(apart("n4", "n5"), joint).tolerance, null);
  assert.deepEqual(majoritiesIn(factsOf(apart("n4", "n5"), joint)), [false, false]);
  const learning = { voters: ["n1", "n2", "n3"], outgoing: [], learners: ["n4", "n5"] };
  assert.equal(factsOf([], learning).tolerance?.crashes, 1);
  assert.deepEqual(majoritiesIn(factsOf(apart("n1", "n2"), learning)), [true, false]);
  assert.equal(factsOf(apart("n4", "n5"), learning).tolerance?.crashes, 1);
});
