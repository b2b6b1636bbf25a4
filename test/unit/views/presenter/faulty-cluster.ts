import { paperTiming } from "../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { createNameLookup } from "../../../../src/views/wording/sentences/index.ts";

const cluster = new Simulator({ seed: 7, size: 3, timing: paperTiming, weather: stormy() });
export const format = { nameOf: createNameLookup(cluster.members) };
/** The events of three nodes on a bad network, with faults and refused actions. */
export const events: TraceEvent[] = [];
cluster.subscribe((event) => events.push(event));
cluster.runUntil(1000);
cluster.act("a1", { kind: "submit", node: null, command: '{"x": 1}' });
cluster.act("a2", { kind: "cutLink", from: "n1", to: "n2" });
cluster.act("a3", { kind: "setSpeed", speed: 2 });
cluster.runUntil(2000);
cluster.act("a4", { kind: "healLink", from: "n1", to: "n2" });
cluster.act("a5", { kind: "crash", node: "n1" });
cluster.act("a6", { kind: "crash", node: "n9" });
cluster.runUntil(4000);
cluster.act("a7", { kind: "restart", node: "n1" });
cluster.act("a8", { kind: "pause" });
cluster.act("a9", { kind: "resume" });
cluster.runUntil(6000);

function stormy() {
  return { ...fairWeather, loss: 0.05, duplication: 0.05, delay: { min: 5, max: 40 } };
}
