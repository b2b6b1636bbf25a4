import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseScenario, runScenario, type Scenario } from "../../src/sources/scenario/index.ts";
import { WrittenCluster, type Files } from "./written-cluster.ts";

/**
 * The scenario with this name in scenarios/, if it is played by hand. Such a scenario is short, and each of
 * its moments is worth a look.
 *
 * Null for every other scenario. Also null if nodes take snapshots or the members change, because
 * `WrittenCluster` cannot write such files.
 */
export function scenarioByHand(name: string): Scenario | null {
  const path = join(import.meta.dirname, `../../scenarios/${name}.raft`);
  const parsed = parseScenario(readFileSync(path, "utf8"));
  if (parsed.kind !== "scenario") throw new Error(`${name} is no scenario`);
  const { isByHand, steps } = parsed.scenario;
  const isWhole = steps.every(({ kind }) => !["snapshot", "remove", "add"].includes(kind));
  return isByHand && isWhole ? parsed.scenario : null;
}

/** The files of the scenario's nodes after each event. */
export function momentsOf(scenario: Scenario): readonly Files[] {
  const cluster = new WrittenCluster();
  const moments: Files[] = [];
  runScenario(scenario, (event) => {
    cluster.take(event);
    moments.push(cluster.files());
  });
  return moments;
}
