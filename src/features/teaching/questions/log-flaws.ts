import { unreachable, type LogIndex, type Term } from "../../../raft/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { commonPrefixLength, type GeneratedLog } from "./reachable-states.ts";

/** What is true of any logs that Raft can make. */
export const logInvariants = ["falling", "matching", "start"] as const;

export type LogInvariant = (typeof logInvariants)[number];

/** An entry that `node` can never have accepted. */
export interface LogFlaw {
  readonly rule: LogInvariant;
  readonly node: GeneratedLog;
  readonly index: LogIndex;
  readonly term: Term;
  /** The node whose log contradicts it. If terms decrease, that is the node itself. */
  readonly witness: GeneratedLog;
}

/** For each rule, the first flaw of each log or pair of logs. */
export function findLogFlaws(nodes: readonly GeneratedLog[]): readonly LogFlaw[] {
  return [
    ...nodes.map(fallingFlaw),
    ...nodePairsOf(nodes).flatMap(([one, other]) => [
      matchingFlaw(one, other),
      startFlaw(one, other),
    ]),
  ].filter((flaw) => flaw !== undefined);
}

function fallingFlaw(node: GeneratedLog): LogFlaw | undefined {
  const at = node.log.findIndex((term, position) => term < (node.log[position - 1] ?? 0));
  const term = node.log[at];
  if (term === undefined) return undefined;
  return { rule: "falling", node, index: at + 1, term, witness: node };
}

function matchingFlaw(node: GeneratedLog, witness: GeneratedLog): LogFlaw | undefined {
  const agreed = commonPrefixLength(node.log, witness.log);
  const at = node.log.findIndex(
    (term, position) => position > agreed && term === witness.log[position],
  );
  const term = node.log[at];
  return term === undefined ? undefined : { rule: "matching", node, index: at + 1, term, witness };
}

function startFlaw(one: GeneratedLog, other: GeneratedLog): LogFlaw | undefined {
  const term = one.log.find(
    (each) => other.log.includes(each) && one.log.indexOf(each) !== other.log.indexOf(each),
  );
  if (term === undefined) return undefined;
  const [node, witness] =
    one.log.indexOf(term) < other.log.indexOf(term) ? [one, other] : [other, one];
  return { rule: "start", node, index: node.log.indexOf(term) + 1, term, witness };
}

export function nodePairsOf(
  nodes: readonly GeneratedLog[],
): readonly (readonly [GeneratedLog, GeneratedLog])[] {
  return nodes.flatMap((one, at) => nodes.slice(at + 1).map((other) => [one, other] as const));
}

/** What is wrong with the logs, and then the rule. */
export function explainLogFlaw(flaw: LogFlaw): readonly CitedSentence[] {
  return [{ text: flawText(flaw), section: "" }, explainLogInvariant(flaw.rule)];
}

function flawText({ rule, node, index, term, witness }: LogFlaw): string {
  const [name, other] = [nodeName(node.id), nodeName(witness.id)];
  switch (rule) {
    case "falling":
      return `${name} has term ${term} at index ${index}, after an entry of term ${node.log[index - 2] ?? 0}.`;
    case "matching":
      return `${name} and ${other} both have term ${term} at index ${index}, but differ at index ${index - 1}.`;
    case "start":
      return `Term ${term} begins at index ${index} on ${name}, but at index ${witness.log.indexOf(term) + 1} on ${other}.`;
    default:
      return unreachable(rule);
  }
}

export function explainLogInvariant(rule: LogInvariant): CitedSentence {
  const texts: Record<LogInvariant, string> = {
    falling:
      "Terms never decrease along a log. A leader appends only entries of its own term, and a node that knows a newer term refuses that leader.",
    matching:
      "Logs with the same entry agree on all earlier entries. A follower accepts an entry only if the entry before it matches the leader's.",
    start:
      "A term begins at the same index in every log. It has only one leader, and a follower accepts an entry only if the entry before it matches the leader's.",
  };
  return { text: texts[rule], section: "§5.3" };
}
