import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutDetails } from "../../../../../src/views/panel/events/event-filter.ts";
import { SampleCluster } from "../../../../support/sample-pictures.ts";

/** The lines that the list shows by default, after a moment. */
function linesOf(cluster: SampleCluster, after = 0): readonly string[] {
  const update = cluster.update();
  assert(update.kind === "opened");
  return withoutDetails(update.picture)
    .filter(({ seq }) => seq > after)
    .map(({ text }) => text.replaceAll(/node\d+/g, "N"));
}

function elected(size = 3): SampleCluster {
  const cluster = new SampleCluster(size, 4, { min: 10, max: 20 });
  cluster.elect();
  return cluster;
}

function linesAfterCrash(cluster: SampleCluster): readonly string[] {
  const before = cluster.history.count;
  cluster.act({ kind: "crash", node: cluster.leader ?? "" });
  cluster.run(12_000);
  return linesOf(cluster, before);
}

test("a change of the leader is four lines, and after a second crash each candidacy says why it fails", () => {
  const cluster = elected();
  assert.deepEqual(linesAfterCrash(cluster), [
    "N crashed",
    "N becomes candidate in term 2",
    "N votes for N in term 2",
    "N becomes leader in term 2",
  ]);
  assert.deepEqual(linesAfterCrash(cluster).slice(0, 3), [
    "N crashed",
    "N becomes candidate in term 3, but no majority is up",
    "N becomes candidate in term 4, but no majority is up",
  ]);
});

test("a submitted entry keeps its lines, also where it comes together with an empty one", () => {
  const cluster = elected();
  const first = cluster.leader ?? "";
  cluster.submit(1, 3000);
  linesAfterCrash(cluster);
  const before = cluster.history.count;
  cluster.act({ kind: "restart", node: first });
  cluster.run(3000);
  assert.deepEqual(linesOf(cluster, before).slice(-2), [
    "N's commit index is now 3",
    "N applies entries 1 to 3",
  ]);
});

test("the details of a large cluster do not push its election out of the list", () => {
  assert(linesOf(elected(25)).some((line) => line.includes("becomes leader")));
});

test("a lesson shows the empty entry's lines, and so does a step to one of them", () => {
  const cluster = elected();
  const count = () =>
    linesOf(cluster).filter((line) => line.includes("appends an empty entry")).length;
  assert.equal(count(), 0);
  const appended = cluster.history.events(0, Infinity).find(({ kind }) => kind === "appended");
  cluster.session.seek((appended?.seq ?? 0) + 1);
  assert.equal(count(), 1);
  cluster.source = { ...cluster.source, about: { kind: "scenario", name: "commit" } };
  assert.equal(count(), 3);
});

test("a panel that comes back into sight after a quarter of an hour still lists the election", () => {
  const cluster = elected();
  cluster.run(15 * 60_000);
  assert.equal(linesOf(cluster).at(-1), "N becomes leader in term 1");
});
