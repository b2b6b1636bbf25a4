import type { LogIndex, NodeId } from "../../../raft/index.ts";
import type {
  Board,
  BoardEntry,
  BoardMessage,
  BoardNode,
  BoardSpot,
} from "../pages/practice/index.ts";
import type { Translate } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";

/** One move, as it ends without a rule and with the rule kept. */
export interface WithAndWithoutRule<T> {
  /** With the rule, before the move. */
  readonly before: T;
  readonly without: T;
  readonly kept: T;
}

/** Something that a node does differently if it keeps the rule. */
export interface RuleDifference {
  readonly text: string;
  /** Where the board with the rule shows it. */
  readonly spots: readonly BoardSpot[];
  /** Set if the difference is only that this node commits less. */
  readonly uncommitted?: { readonly node: NodeId; readonly index: LogIndex };
}

/**
 * What a move changes differently with the rule: in the nodes, in what they send, and in what the clients are
 * told. Of each it names only the first difference, because the others follow from that one.
 */
export function findRuleDifferences(
  boards: WithAndWithoutRule<Board>,
  t: Translate,
): readonly RuleDifference[] {
  const ofNodes = boards.kept.nodes.flatMap((kept, at) => {
    const [before = kept, without = kept] = [boards.before.nodes[at], boards.without.nodes[at]];
    return nodeDifference({ before, without, kept }, t) ?? [];
  });
  // If a node is not elected or does not commit, it is no news that its requests differ, too.
  const ofMessages =
    changedMessage(boards, "reply", t) ??
    (ofNodes.length > 0
      ? undefined
      : (changedMessage(boards, "request", t) ?? missingMessage(boards, t)));
  return [...ofNodes, ofMessages ?? [], responseDifference(boards, t) ?? []].flat();
}

function nodeDifference(
  nodes: WithAndWithoutRule<BoardNode>,
  t: Translate,
): RuleDifference | undefined {
  const text = roleText(nodes, t);
  if (text !== undefined) return { text, spots: [{ kind: "node", node: nodes.kept.id }] };
  return logDifference(nodes, t) ?? commitDifference(nodes, t);
}

function roleText(
  { without, kept }: WithAndWithoutRule<BoardNode>,
  t: Translate,
): string | undefined {
  const { name, currentTerm, votedFor, role } = kept;
  if (kept.isUp !== without.isUp) {
    return kept.isUp ? t("{0} goes on running.", name) : t("{0} stops.", name);
  }
  if (currentTerm !== without.currentTerm) {
    return t("{0} moves on to term {1}.", name, currentTerm ?? 0);
  }
  if (role !== without.role) {
    if (role === "leader") return t("{0} stays leader.", name);
    if (role === "follower") return t("{0} becomes a follower.", name);
    return without.role === "leader"
      ? t("{0} does not become leader, but keeps waiting for votes.", name)
      : t("{0} stays a candidate.", name);
  }
  if (votedFor === without.votedFor) return undefined;
  if (without.votedFor === null) return t("{0} votes for {1}.", name, nodeName(votedFor ?? ""));
  const candidate = nodeName(without.votedFor);
  return votedFor === null
    ? t("{0} does not vote for {1}.", name, candidate)
    : t("{0} does not vote for {1}, but keeps its first vote.", name, candidate);
}

function logDifference(
  { before, without, kept }: WithAndWithoutRule<BoardNode>,
  t: Translate,
): RuleDifference | undefined {
  const { id: node, name, log } = kept;
  const longer = log.length > without.log.length ? log : without.log;
  const at = longer.findIndex((_, position) => !isSameEntry(log[position], without.log[position]));
  if (at < 0) return undefined;
  const [entry, index] = [log[at], at + 1];
  if (entry === undefined) {
    const text =
      before.log[at] === undefined
        ? t("{0} does not append entry {1}.", name, index)
        : t("{0} deletes entry {1}.", name, index);
    return { text, spots: [{ kind: "node", node }] };
  }
  const text = isSameEntry(entry, before.log[at])
    ? t("{0} keeps its entry {1} of term {2}.", name, index, entry.term)
    : t("{0} stores entry {1} of term {2}.", name, index, entry.term);
  return { text, spots: [{ kind: "entry", node, index }] };
}

function commitDifference(
  { without, kept }: WithAndWithoutRule<BoardNode>,
  t: Translate,
): RuleDifference | undefined {
  const [own, other] = [kept.commitIndex ?? 0, without.commitIndex ?? 0];
  if (own === other) return undefined;
  const { id: node, name } = kept;
  const index = Math.max(own, other);
  const spots: readonly BoardSpot[] =
    index <= kept.log.length ? [{ kind: "entry", node, index }] : [{ kind: "node", node }];
  if (own > other) return { text: t("{0} commits entry {1}.", name, index), spots };
  const text = t("{0} does not commit entry {1} yet.", name, index);
  return { text, spots, uncommitted: { node, index } };
}

/** A message that is sent only with the rule, or says something else with it. */
function changedMessage(
  { without, kept }: WithAndWithoutRule<Board>,
  kind: "request" | "reply",
  t: Translate,
): RuleDifference | undefined {
  const message = kept.messages
    .filter(({ success }) => (success === null) === (kind === "request"))
    .find((each) => !isAmong(each, without.messages));
  if (message === undefined) return undefined;
  const { key, from, to, says } = message;
  const text =
    kind === "request"
      ? t("{0} sends a request to {1}: “{2}”.", nodeName(from), nodeName(to), says)
      : t("{0} replies to {1}: “{2}”.", nodeName(from), nodeName(to), says);
  const spots: readonly BoardSpot[] = [
    { kind: "node", node: from },
    { kind: "message", key },
  ];
  return { text, spots };
}

function missingMessage(
  { without, kept }: WithAndWithoutRule<Board>,
  t: Translate,
): RuleDifference | undefined {
  const message = without.messages.find((each) => !isAmong(each, kept.messages));
  if (message === undefined) return undefined;
  const [from, to] = [nodeName(message.from), nodeName(message.to)];
  const text = t("{0} does not send this message to {1} yet: “{2}”.", from, to, message.says);
  return { text, spots: [{ kind: "node", node: message.from }] };
}

function responseDifference(
  { without, kept }: WithAndWithoutRule<Board>,
  t: Translate,
): RuleDifference | undefined {
  const request = kept.requests.find(
    ({ response }, at) => response !== without.requests[at]?.response,
  );
  if (request === undefined) return undefined;
  const text =
    request.response === null
      ? t("The client gets no reply yet.")
      : t("The client is told: {0}.", request.response);
  return { text, spots: [] };
}

function isSameEntry(one: BoardEntry | undefined, other: BoardEntry | undefined): boolean {
  return one?.term === other?.term && one?.text === other?.text;
}

function isAmong(message: BoardMessage, others: readonly BoardMessage[]): boolean {
  const same = others.find(({ key }) => key === message.key);
  return JSON.stringify(same) === JSON.stringify(message);
}
