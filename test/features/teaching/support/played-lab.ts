import assert from "node:assert/strict";
import { parseScenario, runScenario } from "../../../../src/sources/scenario/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { WrittenCluster, type Files } from "../../../logs/written-cluster.ts";

/** Does a lab in a simulation: three nodes elect a leader, and then these steps of a scenario follow. */
export function playedLab(...steps: readonly string[]): {
  readonly events: readonly TraceEvent[];
  readonly files: Files;
} {
  const head = ["title A lab", "shows A lab.", "nodes 3", "node n1 timeout 50 ms", "run 140 ms"];
  const parsed = parseScenario([...head, ...steps.flatMap((step) => [step, "run 2 s"])].join("\n"));
  assert(parsed.kind === "scenario", JSON.stringify(parsed));
  const cluster = new WrittenCluster();
  const events: TraceEvent[] = [];
  const { failures } = runScenario(parsed.scenario, (event) => {
    events.push(event);
    cluster.take(event);
  });
  assert.deepEqual(failures, []);
  return { events, files: cluster.files() };
}
