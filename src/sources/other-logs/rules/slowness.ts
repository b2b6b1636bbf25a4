import { counted } from "../../../cluster/index.ts";
import type { ProblemCollector, ProblemKind } from "../../file-text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { lineReference, locationOfLogLine } from "./locations.ts";

const slow: ProblemKind = { rule: "slow-node", severity: "information" };
const slowWithElections: ProblemKind = { ...slow, severity: "warning" };

/** A node that is slow once or twice does not matter. */
const minSlow = 3;
/** An election this soon after a late heartbeat probably comes from it. */
const soonMillis = 10_000;

/**
 * §5.6: a leader must send its heartbeats much sooner than the others stand for election. Reports nodes that
 * say they were too slow for that. Each node is reported once.
 */
export function checkSlowness({ statements }: LoggedCluster, found: ProblemCollector): void {
  const saidSlow = statements.filter(({ said }) => said.kind === "isSlow");
  const elections = statements.filter(({ said }) => said.kind === "stands");
  for (const [node, lines] of Map.groupBy(saidSlow, (each) => each.node)) {
    const [first, last] = [lines[0], lines.at(-1)];
    if (first === undefined || last === undefined || lines.length < minSlow) continue;
    const caused = electionsAfter(lines, elections);
    const effect =
      caused === 0
        ? "If it gets worse, the others will miss its heartbeats and elect another leader."
        : `Within 10 s of such a line, ${counted(caused, "election", "elections")} followed.`;
    found.add(first.log.file, caused === 0 ? slow : slowWithElections, () => ({
      range: locationOfLogLine(first).range,
      fact: `${node} says ${lines.length} times, up to ${lineReference(last, first)}, that it was too slow, most likely because of its disk.`,
      explanation: `${effect} Give its data a faster disk that no other program uses.`,
    }));
  }
}

/** Counts the elections that came soon after one of these lines. */
function electionsAfter(
  lines: readonly NodeStatement[],
  elections: readonly NodeStatement[],
): number {
  let [count, at] = [0, 0];
  for (const { time } of elections) {
    if (time === null) continue;
    while ((lines[at + 1]?.time ?? Infinity) <= time) at++;
    const before = lines[at]?.time ?? null;
    if (before !== null && before <= time && time - before < soonMillis) count++;
  }
  return count;
}
