import type { LogIndex } from "../../../../raft/index.ts";
import type { Findings, ProblemKind } from "../../findings.ts";
import type { LoggedCluster } from "../clusters.ts";
import { isStatementOf, statementsInStep, type NodeStatementOf } from "../node-statement.ts";
import { lineText, placeOf, related } from "./places.ts";

const different: ProblemKind = { rule: "state-machine-safety", severity: "error" };
const outOfOrder: ProblemKind = {
  rule: "applied-in-order",
  severity: "warning",
  certainty: "likely",
};

/** A gap is reported only after the node has applied this many entries without a gap. */
const fewestInOrder = 3;

/** §5.4.3: all nodes apply the same command at an index, and each node applies the indexes in order. */
export function* judgeApplied(
  { statements }: LoggedCluster,
  found: Findings,
): Generator<void, void> {
  const first = new Map<LogIndex, NodeStatementOf<"applies">>();
  const last = new Map<
    string,
    { readonly at: NodeStatementOf<"applies">; readonly inOrder: number }
  >();
  for (const [at, applied] of statements.entries()) {
    if (at % statementsInStep === statementsInStep - 1) yield;
    if (applied.said.kind === "restores") last.delete(applied.node);
    if (!isStatementOf(applied, "applies")) continue;
    const { node, said } = applied;
    const known = first.get(said.index);
    if (known === undefined) first.set(said.index, applied);
    else if (areDifferent(known, applied)) {
      found.add(applied.log.file, different, () => ({
        range: placeOf(applied).range,
        text: `${node} applies ${said.command} at index ${said.index}, where ${known.node} applied ${known.said.command} (${lineText(known, applied)}). All nodes must apply the same command at an index, so one of these entries was not committed.`,
        because: [related(known, `What ${known.node} applied there.`)],
      }));
    }
    const before = last.get(node);
    const isNext = said.index === (before?.at.said.index ?? 0) + 1;
    last.set(node, { at: applied, inOrder: isNext ? (before?.inOrder ?? 0) + 1 : 0 });
    if (before === undefined || before.inOrder < fewestInOrder) continue;
    // A smaller index is right: after a restart, a node applies its log again, from the beginning or its
    // snapshot.
    if (said.index <= before.at.said.index + 1) continue;
    found.add(applied.log.file, outOfOrder, () => ({
      range: placeOf(applied).range,
      text: `${node} applies entry ${said.index} after entry ${before.at.said.index}, and nothing in between. Unless a snapshot came, an entry is missing: apply each index after the one before it.`,
      because: [related(before.at, "The entry before.")],
    }));
  }
}

/**
 * True if the two commands surely differ. The same long command may be printed in two ways, so only commands
 * of one word are compared.
 */
function areDifferent(one: NodeStatementOf<"applies">, other: NodeStatementOf<"applies">): boolean {
  const [first, second] = [one.said.command, other.said.command];
  if (first === null || second === null || first === second) return false;
  return /^[\w.-]{1,60}$/.test(first) && /^[\w.-]{1,60}$/.test(second);
}
