import { addToGroup } from "../../../../platform/index.ts";
import { majorityOf, type LogIndex } from "../../../../raft/index.ts";
import { callInFact } from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { hasCommand } from "../model/log-mistakes.ts";
import { endsWithComplaint, needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { createBoundedMap } from "../model/create-bounded-map.ts";
import { observedNodesText } from "./stall.ts";

/** If the tester complains that the nodes did not agree on a command, says how far the command got. */
export const commandIsAgreedOn: ObservedDetector = {
  id: "command-is-agreed-on",
  needs: needsMessages({
    assumptions: ["success", "entries", "leaderCommit"],
    ending: endsWithComplaint("noAgreement"),
  }),
  watch(cluster) {
    const applied = createBoundedMap<string, Set<NodeNumber>>();
    let last: Call | undefined;
    return (fact, found) => {
      const call = callInFact(fact, "called", "AppendEntries");
      // An old leader that is cut off goes on sending.
      const isOfOldLeader = (call?.request.term ?? 0) < (last?.request.term ?? 0);
      if (call !== undefined && (!isOfOldLeader || cluster.lacksTerm(call))) last = call;
      if (fact.kind === "applied") {
        const nodes = applied.get(fact.command) ?? new Set<NodeNumber>();
        applied.set(fact.command, nodes.add(fact.node));
      }
      if (fact.kind !== "testEnded") return;
      const command = fact.complaints.find((each) => each.kind === "noAgreement")?.command ?? null;
      // Requests without a term show neither who leads nor what the logs hold.
      if (command === null || (last !== undefined && cluster.lacksTerm(last))) return;
      const appliers = [...(applied.get(command) ?? [])].toSorted((one, other) => one - other);
      const text = whereItStopped(command, cluster, appliers);
      const details = [lastLeaderText(last)];
      // The mistake may be anywhere, so we point at no code.
      const blame = last && { node: last.from, clues: [] };
      found({ about: command, text, details, call: last ?? null, certainty: "likely", ...blame });
    };
  },
};

function lastLeaderText(last: Call | undefined): string {
  if (last === undefined) return "no node has led";
  return `the last leader was node ${last.from}, in term ${last.request.term}`;
}

function whereItStopped(
  command: string,
  cluster: ObservedCluster,
  applied: readonly NodeNumber[],
): string {
  const { index, holders = [] } = mostReplicatedIndexOf(command, cluster) ?? {};
  // Once the nodes save their logs, we know only the saved ones. Those in memory may be longer.
  const isSaved = Array.from({ length: cluster.members }).some(
    (_, node) => cluster.savedBy(node)?.placed !== undefined,
  );
  if (index === undefined) {
    if (applied.length > 0) return `${observedNodesText(applied)} applied the command ${command}`;
    return `${isSaved ? "no saved log" : "as far as the messages show, no log"} holds the command ${command}`;
  }
  const holdersText = `the command ${command} is ${isSaved ? "saved as " : ""}entry ${index} on ${observedNodesText(holders)}`;
  const needed = majorityOf(cluster.members);
  if (applied.length === cluster.members) return `${holdersText}, and all nodes applied it`;
  if (applied.length > 0) {
    const all = Array.from({ length: cluster.members }, (_, node) => node);
    const others = observedNodesText(all.filter((node) => !applied.includes(node)));
    return `${holdersText}, and ${observedNodesText(applied)} applied it, but ${others} did not`;
  }
  if (holders.length >= needed)
    return `${holdersText}, which are a majority, but no node applied it`;
  return `${holdersText} only, but ${needed} of ${cluster.members} nodes must hold it`;
}

/**
 * The index at which most nodes hold the command; the highest, if several are equal. The tester submits a
 * command again and again, so it may be in a log at many indexes.
 */
function mostReplicatedIndexOf(command: string, cluster: ObservedCluster) {
  const holdersByIndex = new Map<LogIndex, NodeNumber[]>();
  for (let node = 0; node < cluster.members; node++) {
    const log = cluster.logOf(node);
    for (let index = log?.lastIndex ?? 0; index > 0; index--) {
      const entry = log?.entryAt(index);
      if (entry === undefined) break;
      if (!hasCommand(entry, command)) continue;
      addToGroup(holdersByIndex, index, node);
    }
  }
  return [...holdersByIndex]
    .map(([index, holders]) => ({ index, holders }))
    .toSorted((one, other) => other.holders.length - one.holders.length || other.index - one.index)
    .at(0);
}
