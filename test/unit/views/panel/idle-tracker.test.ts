import assert from "node:assert/strict";
import { test } from "node:test";
import { IdleTracker } from "../../../../src/views/panel/idle-tracker.ts";
import { applyPanelUpdate, loadingPanelModel } from "../../../../src/views/panel/model.ts";
import { SampleCluster } from "../../../support/sample-pictures.ts";

/** A cluster with a leader, and a page that gets its updates. `pass` returns the level at the end. */
function watched() {
  const cluster = new SampleCluster(3, 7);
  cluster.elect();
  const attention = new IdleTracker();
  let model = loadingPanelModel;
  const pass = (millis: number) => {
    const step = Math.min(millis, 500);
    for (let passed = 0; passed < millis; passed += step) {
      cluster.run(step);
      const update = cluster.session.nextUpdate();
      if (update !== undefined) model = applyPanelUpdate(model, update);
      attention.take(model.picture, cluster.simulator.now);
    }
    const { now } = cluster.simulator;
    if (attention.isUnattended(now)) return "unattended";
    return attention.isAtRest(now) ? "calm" : "lively";
  };
  return { cluster, attention, pass };
}

test("with only heartbeats, a page is calm, and unattended after a minute", () => {
  const levels = [5000, 50_000, 10_000].map(watched().pass);
  assert.deepEqual(levels, ["calm", "calm", "unattended"]);
});

test("a command makes an unattended page lively, but only while its entry is under way", () => {
  const { cluster, pass } = watched();
  assert.equal(pass(65_000), "unattended");
  cluster.submit(1, 0);
  assert.deepEqual([pass(20), pass(1500)], ["lively", "calm"]);
});

test("after the crash of the leader, a page is lively for the election timers", () => {
  const { cluster, pass } = watched();
  pass(5000);
  cluster.act({ kind: "crash", node: cluster.leader ?? assert.fail() });
  assert.equal(pass(500), "lively");
});

test("the page's clock waits for the host only right after an event", () => {
  const { cluster, attention, pass } = watched();
  pass(20);
  const { now } = cluster.simulator;
  assert.deepEqual(
    [249, 250].map((millis) => attention.isBetweenEvents(now + millis)),
    [false, true],
  );
});

test("an input makes an unattended page calm", () => {
  const { cluster, attention, pass } = watched();
  assert.equal(pass(65_000), "unattended");
  attention.wake(cluster.simulator.now);
  assert.equal(pass(500), "calm");
});

test("messages to a crashed node do not keep a page lively", () => {
  const { cluster, pass } = watched();
  cluster.act({ kind: "crash", node: cluster.follower(0) });
  cluster.submit(1, 0);
  assert.equal(pass(70_000), "unattended");
});

test("a page stays lively while it plays the past", () => {
  const { cluster, pass } = watched();
  cluster.session.seek(5);
  assert(cluster.session.playOrPause());
  assert.equal(pass(65_000), "lively");
});

test("a cluster that sends only heartbeats is at rest, even while the user points at it", () => {
  const { cluster, attention, pass } = watched();
  pass(5000);
  attention.wake(cluster.simulator.now);
  assert(attention.isAtRest(cluster.simulator.now));
  cluster.submit(1, 0);
  pass(20);
  assert(!attention.isAtRest(cluster.simulator.now));
});
