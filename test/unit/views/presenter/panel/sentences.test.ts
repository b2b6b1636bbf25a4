import assert from "node:assert/strict";
import { test } from "node:test";
import { createHeadline } from "../../../../../src/views/panel/cluster/headline.ts";
import { SampleRun } from "../../../../support/sample-pictures.ts";
import {
  cardOf,
  elected,
  messageCardOf,
  notesOf,
  pictureOf,
  rowsOf,
  submit,
  timeOut,
} from "../../../../support/sample-stories.ts";

// Moments at which a true sentence could mislead.

test("if voters in a newer term keep the leader from a majority, the headline names them", () => {
  const cluster = elected(5);
  cluster.act({ kind: "crash", node: "n2" });
  for (const node of ["n3", "n4"]) cluster.act({ kind: "timeOut", node });
  cluster.run(1);
  const { caveat, notes } = createHeadline(pictureOf(cluster));
  assert.deepEqual(
    [caveat, ...notes],
    ["The leader has no majority.", "A newer term has begun on node3 and node4.", "node2 is down."],
  );
});

test("below the title “No leader.”, an entry's card calls its leader stale", () => {
  const cluster = elected(5);
  cluster.act({ kind: "partition", groups: [["n1", "n2"], ["n3", "n4"], ["n5"]] });
  submit(cluster, "n1", 1);
  const verdict = () => {
    const card = cardOf(cluster, { kind: "entry", index: 2 });
    return card?.kind === "entry" ? (card.why[1]?.text ?? "") : "";
  };
  assert.match(verdict(), /: the leader, node1, has counted 2/);
  timeOut(cluster, "n3", "n5");
  assert.equal(createHeadline(pictureOf(cluster)).title, "No leader.");
  assert.match(verdict(), /: the stale leader, node1, has counted 2/);
});

test("a node catches up to the last entry that it gets, also if that is not committed", () => {
  const cluster = elected(5);
  cluster.act({ kind: "crash", node: "n5" });
  submit(cluster, "n1", 1);
  for (const node of ["n2", "n3"]) cluster.act({ kind: "crash", node });
  for (const x of [2, 3]) submit(cluster, "n1", x, 100);
  cluster.act({ kind: "restart", node: "n5" });
  cluster.run(2000);
  assert(rowsOf(cluster).includes("node5 catches up to index 4"), rowsOf(cluster).join("\n"));
});

/** The card of the request with which a node that is behind deposes the leader. */
function deposingRequest() {
  const cluster = elected();
  cluster.act({ kind: "crash", node: "n3" });
  submit(cluster, "n1", 1);
  cluster.act({ kind: "restart", node: "n3" });
  timeOut(cluster, "n3");
  return messageCardOf(cluster, ({ kind, to }) => kind === "RequestVote" && to === "n1");
}

test("the election timer of a leader that steps down starts, and is not reset", () => {
  assert.deepEqual(deposingRequest().effects.at(-1), [
    "election timer",
    "starts: a leader has none",
  ]);
});

test("what pre-vote would do is an aside, which says that it is off", () => {
  const asides = deposingRequest().why.filter(({ isAside }) => isAside);
  assert.deepEqual(
    asides.map(({ text }) => text.split(".")[0]),
    ["Pre-vote is off"],
  );
});

test("a branch does not wait for the client of its run", () => {
  const cluster = elected();
  cluster.act({ kind: "crash", node: "n1" });
  cluster.run(1);
  cluster.history.addClientNote({
    kind: "waiting",
    command: '{"x": 3}',
    time: cluster.history.end,
  });
  assert.equal(notesOf(cluster)[0], "No leader has accepted x=3 yet.");
  const branch = new SampleRun(cluster.simulator.members, cluster.history.fork(Infinity));
  assert.doesNotMatch([...notesOf(branch), ...rowsOf(branch)].join(), /x=3/);
});

test("the second of two new nodes is not added, and its row says why", () => {
  const cluster = elected();
  cluster.act({ kind: "addNode", as: "voter" });
  cluster.act({ kind: "addNode", as: "voter" });
  cluster.run(1);
  assert.equal(rowsOf(cluster).at(-2), "node5 is not added: one change at a time");
  cluster.run(2000);
  cluster.act({ kind: "removeNode", node: "n4" });
  cluster.run(2000);
  assert.equal(rowsOf(cluster).at(-1), "node4 is stopped for good");
});
