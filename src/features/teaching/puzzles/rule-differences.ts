import type { LogIndex, NodeId } from "../../../raft/index.ts";
import type {
  Board,
  BoardEntry,
  BoardMessage,
  BoardNode,
  BoardSpot,
} from "../pages/practice/index.ts";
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
export function findRuleDifferences(boards: WithAndWithoutRule<Board>): readonly RuleDifference[] {
  const ofNodes = boards.kept.nodes.flatMap((kept, at) => {
    const [before = kept, without = kept] = [boards.before.nodes[at], boards.without.nodes[at]];
    return nodeDifference({ before, without, kept }) ?? [];
  });
  // If a node is not elected or does not commit, it is no news that its requests differ, too.
  const ofMessages =
    changedMessage(boards, "reply") ??
    (ofNodes.length > 0
      ? undefined
      : (changedMessage(boards, "request") ?? missingMessage(boards)));
  return [...ofNodes, ofMessages ?? [], responseDifference(boards) ?? []].flat();
}

function nodeDifference(nodes: WithAndWithoutRule<BoardNode>): RuleDifference | undefined {
  const text = roleText(nodes);
  if (text !== undefined) return { text, spots: [{ kind: "node", node: nodes.kept.id }] };
  return logDifference(nodes) ?? commitDifference(nodes);
}

function roleText({ without, kept }: WithAndWithoutRule<BoardNode>): string | undefined {
  const { name, currentTerm, votedFor, role } = kept;
  if (kept.isUp !== without.isUp) {
    return kept.isUp ? `${name} goes on running.` : `${name} stops.`;
  }
  if (currentTerm !== without.currentTerm) {
    return `${name} moves on to term ${currentTerm ?? 0}.`;
  }
  if (role !== without.role) {
    if (role === "leader") return `${name} stays leader.`;
    if (role === "follower") return `${name} becomes a follower.`;
    return without.role === "leader"
      ? `${name} does not become leader, but keeps waiting for votes.`
      : `${name} stays a candidate.`;
  }
  if (votedFor === without.votedFor) return undefined;
  if (without.votedFor === null) return `${name} votes for ${nodeName(votedFor ?? "")}.`;
  const candidate = nodeName(without.votedFor);
  return votedFor === null
    ? `${name} does not vote for ${candidate}.`
    : `${name} does not vote for ${candidate}, but keeps its first vote.`;
}

function logDifference({
  before,
  without,
  kept,
}: WithAndWithoutRule<BoardNode>): RuleDifference | undefined {
  const { id: node, name, log } = kept;
  const longer = log.length > without.log.length ? log : without.log;
  const at = longer.findIndex((_, position) => !isSameEntry(log[position], without.log[position]));
  if (at < 0) return undefined;
  const [entry, index] = [log[at], at + 1];
  if (entry === undefined) {
    const text =
      before.log[at] === undefined
        ? `${name} does not append entry ${index}.`
        : `${name} deletes entry ${index}.`;
    return { text, spots: [{ kind: "node", node }] };
  }
  const text = isSameEntry(entry, before.log[at])
    ? `${name} keeps its entry ${index} of term ${entry.term}.`
    : `${name} stores entry ${index} of term ${entry.term}.`;
  return { text, spots: [{ kind: "entry", node, index }] };
}

function commitDifference({
  without,
  kept,
}: WithAndWithoutRule<BoardNode>): RuleDifference | undefined {
  const [own, other] = [kept.commitIndex ?? 0, without.commitIndex ?? 0];
  if (own === other) return undefined;
  const { id: node, name } = kept;
  const index = Math.max(own, other);
  const spots: readonly BoardSpot[] =
    index <= kept.log.length ? [{ kind: "entry", node, index }] : [{ kind: "node", node }];
  if (own > other) return { text: `${name} commits entry ${index}.`, spots };
  const text = `${name} does not commit entry ${index} yet.`;
  return { text, spots, uncommitted: { node, index } };
}

/** A message that is sent only with the rule, or says something else with it. */
function changedMessage(
  { without, kept }: WithAndWithoutRule<Board>,
  kind: "request" | "reply",
): RuleDifference | undefined {
  const message = kept.messages
    .filter(({ success }) => (success === null) === (kind === "request"))
    .find((each) => !isAmong(each, without.messages));
  if (message === undefined) return undefined;
  const { key, from, to, says } = message;
  const text =
    kind === "request"
      ? `${nodeName(from)} sends a request to ${nodeName(to)}: “${says}”.`
      : `${nodeName(from)} replies to ${nodeName(to)}: “${says}”.`;
  const spots: readonly BoardSpot[] = [
    { kind: "node", node: from },
    { kind: "message", key },
  ];
  return { text, spots };
}

function missingMessage({ without, kept }: WithAndWithoutRule<Board>): RuleDifference | undefined {
  const message = without.messages.find((each) => !isAmong(each, kept.messages));
  if (message === undefined) return undefined;
  const [from, to] = [nodeName(message.from), nodeName(message.to)];
  const text = `${from} does not send this message to ${to} yet: “${message.says}”.`;
  return { text, spots: [{ kind: "node", node: message.from }] };
}

function responseDifference({
  without,
  kept,
}: WithAndWithoutRule<Board>): RuleDifference | undefined {
  const request = kept.requests.find(
    ({ response }, at) => response !== without.requests[at]?.response,
  );
  if (request === undefined) return undefined;
  const text =
    request.response === null
      ? "The client gets no reply yet."
      : `The client is told: ${request.response}.`;
  return { text, spots: [] };
}

function isSameEntry(one: BoardEntry | undefined, other: BoardEntry | undefined): boolean {
  return one?.term === other?.term && one?.text === other?.text;
}

function isAmong(message: BoardMessage, others: readonly BoardMessage[]): boolean {
  const same = others.find(({ key }) => key === message.key);
  return JSON.stringify(same) === JSON.stringify(message);
}
