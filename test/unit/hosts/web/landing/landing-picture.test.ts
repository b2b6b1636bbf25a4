import assert from "node:assert/strict";
import { test } from "node:test";
import type { Action } from "../../../../../src/cluster/index.ts";
import { landingPicture } from "../../../../../src/hosts/web/landing/landing-picture.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { paperTiming } from "../../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../../src/sources/simulator/index.ts";
import { leaderIn } from "../../../../../src/trace/index.ts";

test("the sentence of the landing page follows what the visitor does to the cluster", () => {
  const simulator = new Simulator({ seed: 7, size: 3, timing: paperTiming, weather: fairWeather });
  const history = new History();
  simulator.subscribe((event) => history.take(event));
  const leader = () => leaderIn(history.view)?.id ?? assert.fail("no leader");
  const seenAfter = (millis: number, action?: Action) => {
    if (action !== undefined) simulator.act(`a${history.count}`, action);
    simulator.runUntil(simulator.now + millis);
    return landingPicture({ history, members: simulator.members });
  };
  assert.match(seenAfter(0).text, /The nodes elect a leader/);
  const led = seenAfter(2000);
  const first = leader();
  assert.match(led.text, /Click the leader/);
  assert.deepEqual(led.sketch?.invited, { kind: "node", id: first });
  assert(led.sketch.messages.some(({ text }) => text === ""));

  const gone = seenAfter(0, { kind: "crash", node: first });
  assert.match(gone.text, /^The leader is gone/);
  assert(gone.sketch?.parts.includes("timers"));
  assert.match(seenAfter(2000).text, new RegExp(`^node${leader().slice(1)} leads`));
  assert.match(seenAfter(0, { kind: "crash", node: leader() }).text, /^Without a majority/);
});
