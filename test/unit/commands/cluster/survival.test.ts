import assert from "node:assert/strict";
import { test } from "node:test";
import { survivesCrashWithout } from "../../../../src/commands/cluster/survival.ts";
import { emptyLog, paperTiming, type NodeId } from "../../../../src/raft/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { crashed, viewOf, type Happening } from "./three-nodes.ts";

/**
 * Whether the cluster survives a crash after `node` is removed, if node2 leads and has these
 * voters.
 */
function survives(node: NodeId, voters: readonly NodeId[], ...happenings: Happening[]): boolean {
  const configuration = { voters, outgoing: [], learners: [] };
  const changed: Happening = ["n2", { kind: "configurationChanged", index: 4, configuration }];
  const started = voters.map((id): Happening => [id, { kind: "termChanged", term: 3 }]);
  const up = voters.map((id): Happening => {
    const saved = { currentTerm: 2, votedFor: null, log: emptyLog };
    return [
      id,
      { kind: "started", members: [], timing: paperTiming, seed: 1, saved, action: null },
    ];
  });
  const newcomers = [...up, ...started].filter((each) => !("kind" in each) && each[0] > "n3");
  const view = viewOf(...newcomers, changed, ...happenings);
  return survivesCrashWithout(node, view, leaderIn(view));
}

test("§5.1: two voters survive no crash, nor do three of which one is down", () => {
  const four = ["n1", "n2", "n3", "n4"];
  assert.equal(survives("n3", ["n1", "n2", "n3"]), false);
  assert.equal(survives("n3", four), true);
  assert.equal(survives("n2", four), true);
  assert.equal(survives("n3", four, ["n1", crashed]), false);
  // The node that is removed is the one that is down.
  assert.equal(survives("n1", four, ["n1", crashed]), true);
  assert.equal(survives("n5", [...four, "n5"], ["n1", crashed]), false);
});

test("§6: without a learner a cluster survives what it survives now", () => {
  assert.equal(survives("n3", ["n1", "n2"]), true);
  assert.equal(survives("n1", ["n1", "n2", "n3"], ["n2", crashed]), true);
});
