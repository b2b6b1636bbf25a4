import { logOf, majorityOf, type Term } from "../../../raft/index.ts";
import { findGuard } from "../../../trace/index.ts";
import type { BoardSpot } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { nodeNamesOf } from "./answer-options.ts";
import { canWin, commonPrefixLength, votersFor, type GeneratedLog } from "./reachable-states.ts";

// Whether an entry survives all future leaders. There is a proof for yes and a proof for no. A few clusters
// have neither, because only a chain of several leaders loses the entry; no question asks about these.

/** An entry, given as the terms of a log that ends with it. By Log Matching (§5.3) these belong together. */
export type LogPrefix = readonly Term[];

export function holdsEntry({ log }: GeneratedLog, entry: LogPrefix): boolean {
  return commonPrefixLength(entry, log) === entry.length;
}

export function isOnMajority(entry: LogPrefix, nodes: readonly GeneratedLog[]): boolean {
  return nodes.filter((node) => holdsEntry(node, entry)).length >= majorityOf(nodes.length);
}

/** The nodes that lack the entry and can be the next leader. Each of them proves that it can be lost. */
export function electableNodesWithoutEntry(
  entry: LogPrefix,
  nodes: readonly GeneratedLog[],
): readonly GeneratedLog[] {
  return nodes.filter((node) => !holdsEntry(node, entry) && canWin(node, nodes));
}

/** The proof that an entry can never be lost; see `findGuard`. */
export function findGuardEntry(
  entry: LogPrefix,
  nodes: readonly GeneratedLog[],
): LogPrefix | undefined {
  const voters = nodes.map(({ log }) => ({
    log: logOf(log.map((term) => ({ kind: "noOp", term }))),
    savedIndex: log.length,
  }));
  const guard = findGuard({ index: entry.length, term: entry.at(-1) ?? 0 }, voters);
  return (
    guard && nodes.find(({ log }) => log[guard.index - 1] === guard.term)?.log.slice(0, guard.index)
  );
}

/** The entries of a log, first to last. */
export function prefixesOf(log: readonly Term[]): readonly LogPrefix[] {
  return log.map((_, at) => log.slice(0, at + 1));
}

/** The entry in every log that has it. */
export function entryCopySpots(
  entry: LogPrefix,
  nodes: readonly GeneratedLog[],
): readonly BoardSpot[] {
  return nodes
    .filter((node) => holdsEntry(node, entry))
    .map(({ id }) => ({ kind: "entry", node: id, index: entry.length }));
}

/** An index alone does not name an entry: other logs have other entries there. */
export function entryNameOf(entry: LogPrefix): string {
  return `entry ${entry.length} of term ${entry.at(-1) ?? 0}`;
}

/** Why every future leader has the guard, and so all entries before it. */
export function explainGuardEntry(guard: LogPrefix, nodes: readonly GeneratedLog[]): CitedSentence {
  const holders = nodes.filter((node) => holdsEntry(node, guard));
  const name = entryNameOf(guard);
  const text =
    holders.length === nodes.length
      ? `Every node stores ${name}, so every future leader has the log up to there.`
      : `A majority stores ${name}, and refuses every node without it as less up-to-date. So every future leader has the log up to there.`;
  return { text, section: "§5.4.1" };
}

/** It follows a sentence that names the entry. */
export function explainRivalWin(
  rival: GeneratedLog,
  nodes: readonly GeneratedLog[],
): CitedSentence {
  const voters = votersFor(rival, nodes).filter((node) => node !== rival);
  const text = `${nodeName(rival.id)} lacks it and can win: its log is up-to-date enough for ${nodeNamesOf(voters)}.`;
  return { text, section: "§5.4.1" };
}

/** The answer to a student who takes every entry on a majority for safe. */
export function majorityMisconceptionText(): string {
  return "An entry on a majority is not always safe. A node that lacks it can win if its own log ends with a newer term (Figure 8).";
}
