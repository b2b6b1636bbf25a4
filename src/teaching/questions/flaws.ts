import { unreachable, type LogIndex, type Term } from "../../raft/index.ts";
import type { CitedSentence } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { nodeName } from "../board/index.ts";
import { agreedLength, type DrawnLog } from "./reachable.ts";

/** What is true of any logs that Raft can make. */
export const logRules = ["falling", "matching", "start"] as const;

export type LogRule = (typeof logRules)[number];

/** An entry that `node` can never have accepted. */
export interface Flaw {
  readonly rule: LogRule;
  readonly node: DrawnLog;
  readonly index: LogIndex;
  readonly term: Term;
  /** The node whose log contradicts it. If terms fall, that is the node itself. */
  readonly witness: DrawnLog;
}

/** For each rule, the first flaw of each log or pair of logs. */
export function flawsOf(nodes: readonly DrawnLog[]): readonly Flaw[] {
  return [
    ...nodes.map(fallingFlaw),
    ...nodePairsOf(nodes).flatMap(([one, other]) => [
      matchingFlaw(one, other),
      startFlaw(one, other),
    ]),
  ].filter((flaw) => flaw !== undefined);
}

function fallingFlaw(node: DrawnLog): Flaw | undefined {
  const at = node.log.findIndex((term, place) => term < (node.log[place - 1] ?? 0));
  const term = node.log[at];
  if (term === undefined) return undefined;
  return { rule: "falling", node, index: at + 1, term, witness: node };
}

function matchingFlaw(node: DrawnLog, witness: DrawnLog): Flaw | undefined {
  const agreed = agreedLength(node.log, witness.log);
  const at = node.log.findIndex((term, place) => place > agreed && term === witness.log[place]);
  const term = node.log[at];
  return term === undefined ? undefined : { rule: "matching", node, index: at + 1, term, witness };
}

function startFlaw(one: DrawnLog, other: DrawnLog): Flaw | undefined {
  const term = one.log.find(
    (each) => other.log.includes(each) && one.log.indexOf(each) !== other.log.indexOf(each),
  );
  if (term === undefined) return undefined;
  const [node, witness] =
    one.log.indexOf(term) < other.log.indexOf(term) ? [one, other] : [other, one];
  return { rule: "start", node, index: node.log.indexOf(term) + 1, term, witness };
}

export function nodePairsOf(
  nodes: readonly DrawnLog[],
): readonly (readonly [DrawnLog, DrawnLog])[] {
  return nodes.flatMap((one, at) => nodes.slice(at + 1).map((other) => [one, other] as const));
}

export function whyImpossible(
  { rule, node, index, term, witness }: Flaw,
  say: Say,
): readonly CitedSentence[] {
  const [name, other] = [nodeName(node.id), nodeName(witness.id)];
  switch (rule) {
    case "falling": {
      const text = say(
        "{0} has term {1} at index {2}, after term {3}. A node that has seen term {3} refuses the leader of term {1}, and later leaders only copy logs. So terms never fall within a log.",
        name,
        term,
        index,
        node.log[index - 2] ?? 0,
      );
      return [{ text, section: "§5.1" }];
    }
    case "matching": {
      const text = say(
        "{0} and {1} both have term {2} at index {3}, but differ at index {4}. One leader made that entry, and a follower accepts it only if the entry before it matches the leader's.",
        name,
        other,
        term,
        index,
        index - 1,
      );
      return [{ text, section: "§5.3" }];
    }
    case "start": {
      const text = say(
        "Term {0} begins at index {1} in the log of {2}, but at index {3} in the log of {4}. A term has only one leader, and a follower accepts an entry only after the same entries as in that leader's log.",
        term,
        index,
        name,
        witness.log.indexOf(term) + 1,
        other,
      );
      return [{ text, section: "§5.3" }];
    }
    default:
      return unreachable(rule);
  }
}
