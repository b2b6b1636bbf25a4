import { invariant } from "../../raft/index.ts";
import { Game, parseScenario } from "../../sources/scenario/index.ts";
import type { DrawnLog } from "./reachable.ts";

/** Real nodes that start with these terms and logs. `more` are further headings of the scenario. */
export function gameFrom(nodes: readonly DrawnLog[], more: readonly string[] = []): Game {
  const starts = nodes
    .filter(({ currentTerm }) => currentTerm > 0)
    .map(({ id, log, currentTerm }) => {
      return `node ${id} ${log.length > 0 ? `log ${log.join(" ")}` : ""} term ${currentTerm}`;
    });
  const headings = ["title A question", "shows Its answer.", `nodes ${nodes.length}`, "by hand"];
  const parsed = parseScenario([...headings, ...more, ...starts, "sync all"].join("\n"));
  invariant(parsed.kind === "scenario", "drawn nodes can be written as a scenario");
  return new Game(parsed.scenario, { isQuick: true });
}
