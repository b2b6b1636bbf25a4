import { majorityOf, type Term } from "../../raft/index.ts";
import type { CitedSentence } from "../../views/practice/index.ts";
import { joined, type Say } from "../../views/wording/index.ts";
import { nodeName } from "../board/index.ts";
import { agreedLength, isAsUpToDate, type DrawnLog } from "./reachable.ts";

// Whether an entry survives all future leaders. There is a proof for yes and a proof for no. A few clusters
// have neither, because only a chain of several leaders loses the entry; no question asks about these.

/** An entry, given as the terms of a log that ends with it. By Log Matching (§5.3) these belong together. */
export type LogPrefix = readonly Term[];

export function holdsEntry({ log }: DrawnLog, entry: LogPrefix): boolean {
  return agreedLength(entry, log) === entry.length;
}

export function isOnMajority(entry: LogPrefix, nodes: readonly DrawnLog[]): boolean {
  return nodes.filter((node) => holdsEntry(node, entry)).length >= majorityOf(nodes.length);
}

/** §5.4.1: the nodes that would vote for the candidate in a new term. */
export function votersFor(candidate: DrawnLog, nodes: readonly DrawnLog[]): readonly DrawnLog[] {
  return nodes.filter((voter) => isAsUpToDate(candidate.log, voter.log));
}

/** Current terms do not matter: a node can start elections until its term is the newest. */
export function canWin(candidate: DrawnLog, nodes: readonly DrawnLog[]): boolean {
  return votersFor(candidate, nodes).length >= majorityOf(nodes.length);
}

/** The nodes that lack the entry and can be the next leader. Each of them proves that it can be lost. */
export function rivalsOf(entry: LogPrefix, nodes: readonly DrawnLog[]): readonly DrawnLog[] {
  return nodes.filter((node) => !holdsEntry(node, entry) && canWin(node, nodes));
}

/**
 * The proof that an entry can never be lost: a guard, which is this entry or a later one in the same log. A
 * guard is on a majority, and is more up-to-date than every log that lacks it.
 *
 * Both stay true for ever. Every winner needs a vote from a node with the guard, so it has the guard itself.
 * It then removes the guard from no log, and a part of its log that lacks the guard is less up-to-date.
 */
export function guardOf(entry: LogPrefix, nodes: readonly DrawnLog[]): LogPrefix | undefined {
  return nodes
    .filter((node) => holdsEntry(node, entry))
    .flatMap(({ log }) => prefixesOf(log).slice(entry.length - 1))
    .find(
      (guard) =>
        isOnMajority(guard, nodes) &&
        nodes.every((node) => holdsEntry(node, guard) || !isAsUpToDate(node.log, guard)),
    );
}

/** The entries of a log, first to last. */
export function prefixesOf(log: readonly Term[]): readonly LogPrefix[] {
  return log.map((_, at) => log.slice(0, at + 1));
}

export function whyGuarded(
  guard: LogPrefix,
  nodes: readonly DrawnLog[],
  say: Say,
): readonly CitedSentence[] {
  const holders = nodes.filter((node) => holdsEntry(node, guard));
  const [index, term] = [guard.length, guard.at(-1) ?? 0];
  if (holders.length === nodes.length) {
    const text = say(
      "Every node stores the log up to index {0}. So every future leader has that part, and a leader never overwrites its own log.",
      index,
    );
    return [{ text, section: "§5.3" }];
  }
  return [
    {
      text: say(
        "Entry {0} of term {1} is on a majority ({2}), and no log without it ends in a later term. So these nodes refuse every candidate that lacks it.",
        index,
        term,
        nodeNamesOf(holders, say),
      ),
      section: "§5.4.1",
    },
    {
      text: say(
        "Nobody wins without one of their votes. So every future leader has the log up to index {0}, and keeps it.",
        index,
      ),
      section: "§5.4.3",
    },
  ];
}

export function whyRivalWins(
  rival: DrawnLog,
  { entry, nodes }: { readonly entry: LogPrefix; readonly nodes: readonly DrawnLog[] },
  say: Say,
): CitedSentence {
  const voters = votersFor(rival, nodes).filter((node) => node !== rival);
  const text = say(
    "{0} lacks entry {1} of term {2}, and can still win: its log ends at index {3} in term {4}, which is up-to-date enough for {5}.",
    nodeName(rival.id),
    entry.length,
    entry.at(-1) ?? 0,
    rival.log.length,
    rival.log.at(-1) ?? 0,
    nodeNamesOf(voters, say),
  );
  return { text, section: "§5.4.1" };
}

export function nodeNamesOf(nodes: readonly DrawnLog[], say: Say): string {
  const ids = nodes.map(({ id }) => nodeName(id));
  return joined(ids, say);
}
