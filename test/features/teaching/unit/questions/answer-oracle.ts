// The answers to a question, found by plain-raft.ts. It sees only what a student sees: the board, the
// options and what a part points at.
import assert from "node:assert/strict";
import type { QuestionKind } from "../../../../../src/features/teaching/questions/index.ts";
import type {
  Board,
  BoardNode,
  QuestionPart,
} from "../../../../../src/features/teaching/pages/practice/index.ts";
import {
  appended,
  keyOf,
  laterLeaders,
  possibleFollowerLogs,
  possibleLogs,
  subsetsOf,
  wouldVote,
  type Terms,
} from "./plain-raft.ts";

/** The ids of the right options of each part. */
type Oracle = (board: Board, parts: readonly QuestionPart[]) => readonly (readonly string[])[];

export const answerOracles: Readonly<Record<QuestionKind, Oracle>> = {
  election,
  reply,
  repair,
  together,
  safe,
  lost,
};

function election({ nodes }: Board, [, second]: readonly QuestionPart[]) {
  const running = nodes.filter(({ isUp }) => isUp);
  const majorities = subsetsOf(running).filter((some) => 2 * some.length > nodes.length);
  const winners = running.filter((node) =>
    majorities.some((some) => some.includes(node) && some.every((each) => votes(each, node))),
  );
  const candidate = markedNode(nodes, second);
  const voters = running.filter((each) => each !== candidate && votes(each, candidate));
  return [orNone(idsOf(winners)), orNone(idsOf(voters))];
}

function reply({ nodes, messages }: Board) {
  const [message, ...others] = messages;
  assert(message !== undefined && others.length === 0);
  const node = nodes.find(({ id }) => id === message.to);
  assert(node?.currentTerm != null);
  const fields = new Map(message.fields);
  const number = (name: string): number => {
    assert.match(fields.get(name) ?? "", /^\d+$/, name);
    return Number(fields.get(name));
  };
  const log = termsOf(node);
  const term = Math.max(number("term"), node.currentTerm);
  // All reasons are listed, not only the first. With two of them, the question would be ambiguous.
  const reasons = number("term") < node.currentTerm ? ["old-term"] : [];
  let afterwards: readonly (readonly string[])[] = [];
  if (message.kind === "RequestVote") {
    const hasVoted = node.votedFor !== null && node.votedFor !== message.from;
    if (hasVoted && number("term") === node.currentTerm) reasons.push("voted");
    const claimed = Array.from({ length: number("lastLogIndex") }, () => number("lastLogTerm"));
    if (!wouldVote(log, claimed)) reasons.push("log");
  } else {
    const sender = nodes.find(({ id }) => id === message.from);
    assert(sender !== undefined);
    const previous = { index: number("prevLogIndex"), term: number("prevLogTerm") };
    const entries = termsOf(sender).slice(previous.index, previous.index + message.entries);
    assert.equal(entries.length, message.entries);
    const after = appended(log, previous, entries);
    if (after === null) reasons.push(previous.index > log.length ? "no-entry" : "other-term");
    else afterwards = [[String(after.length)]];
  }
  return reasons.length > 0 ? [[`no:${term}`], reasons] : [[`yes:${term}`], ...afterwards];
}

function repair({ nodes }: Board, [, second]: readonly QuestionPart[]) {
  const follower = markedNode(nodes, second);
  const [own, leaders] = [termsOf(follower), termsOf(leaderOf(nodes))];
  const accepted = leaders.findLastIndex(
    (term, at) => appended(own, { index: at + 1, term }, []) !== null,
  );
  const reached = possibleFollowerLogs(own, leaders);
  assert(reached.some((log) => log.join() === leaders.join()));
  const deleted = own.flatMap((term, at) =>
    reached.some((log) => log[at] !== term) ? [`${follower.id}:${at + 1}`] : [],
  );
  return [[accepted < 0 ? "none" : String(accepted + 1)], orNone(deleted)];
}

const searched = { terms: 5, entries: 5 };
let possible: readonly ReadonlySet<string>[] | undefined;

/** Whether three nodes can have these one, two or three logs among theirs. */
function canOccur(logs: readonly Terms[]): boolean {
  assert(logs.every((log) => log.length <= searched.entries));
  assert(logs.flat().every((term) => term <= searched.terms));
  if (possible === undefined) {
    const bySize = [0, 1, 2, 3].map(() => new Set<string>());
    for (const three of possibleLogs(searched.terms, searched.entries)) {
      for (const some of subsetsOf(three)) bySize[some.length]?.add(keyOf(some));
    }
    possible = bySize;
  }
  return possible[logs.length]?.has(keyOf(logs)) === true;
}

function together({ nodes }: Board, [, second]: readonly QuestionPart[]) {
  assert.equal(nodes.length, 3);
  const impossible = subsetsOf(nodes).filter((some) => !canOccur(some.map(termsOf)));
  if (impossible.length === 0) return [["yes"]];
  if (second?.options.some(({ at }) => at !== null) === true) {
    const fewest = Math.min(...impossible.map(({ length }) => length));
    // If two sets are the smallest, the answer has too many ids, and the test fails.
    return [["no"], impossible.filter(({ length }) => length === fewest).flatMap(idsOf)];
  }
  const logs = nodes.map(termsOf);
  const pairs = logs.flatMap((one) => logs.map((other) => [one, other] as const));
  const isBroken = {
    falling: logs.some((log) => log.join() !== log.toSorted((a, b) => a - b).join()),
    matching: pairs.some(([one, other]) =>
      one.some(
        (term, at) => other[at] === term && one.slice(0, at).join() !== other.slice(0, at).join(),
      ),
    ),
    start: pairs.some(([one, other]) =>
      one.some((term) => other.includes(term) && other.indexOf(term) !== one.indexOf(term)),
    ),
  };
  return [["no"], Object.entries(isBroken).flatMap(([rule, is]) => (is ? [rule] : []))];
}

function safe({ nodes }: Board) {
  const leader = leaderOf(nodes);
  const [own, logs] = [termsOf(leader), nodes.map(termsOf)];
  const entriesThat = (holds: (term: number, at: number) => boolean) =>
    orNone(own.flatMap((term, at) => (holds(term, at) ? [`${leader.id}:${at + 1}`] : [])));
  const matched = nodes.map((node) =>
    node === leader
      ? own.length
      : Number(/^matchIndex (\d)$/.exec(node.note)?.[1] ?? assert.fail()),
  );
  for (const [at, log] of logs.entries()) {
    assert.deepEqual(log.slice(0, matched[at]), own.slice(0, matched[at]), "a matchIndex is true");
  }
  const majorities = subsetsOf(matched).filter((some) => 2 * some.length > logs.length);
  const counted = own.findLastIndex(
    (term, at) =>
      term === leader.currentTerm && majorities.some((some) => some.every((index) => index > at)),
  );
  // §5.4.2 would let the leader commit what it knows to be on every node. That must not change the answer.
  assert(Math.min(...matched) <= counted + 1);
  const leaders = laterLeaders(logs, own);
  return [
    entriesThat((_, at) => at <= counted),
    entriesThat((term, at) => leaders.every((log) => log[at] === term)),
  ];
}

function lost({ nodes }: Board, [part]: readonly QuestionPart[]) {
  const spot = part?.marked[0];
  assert(spot?.kind === "entry");
  const term = nodes.find(({ id }) => id === spot.node)?.log[spot.index - 1]?.term;
  assert(term !== undefined);
  const lacks = (log: Terms): boolean => log[spot.index - 1] !== term;
  const majorities = subsetsOf(nodes).filter((some) => 2 * some.length > nodes.length);
  const rivals = nodes.filter(
    (node) =>
      lacks(termsOf(node)) && majorities.some((some) => some.every((each) => votes(each, node))),
  );
  if (rivals.length > 0) return [idsOf(rivals)];
  // If only a later leader loses the entry, no option is right.
  return [laterLeaders(nodes.map(termsOf), null).some(lacks) ? [] : ["none"]];
}

function votes(voter: BoardNode, candidate: BoardNode): boolean {
  return wouldVote(termsOf(voter), termsOf(candidate));
}

function termsOf({ log }: BoardNode): Terms {
  return log.map(({ term }) => term);
}

function idsOf(nodes: readonly BoardNode[]): readonly string[] {
  return nodes.map(({ id }) => id);
}

function orNone(ids: readonly string[]): readonly string[] {
  return ids.length === 0 ? ["none"] : ids;
}

function leaderOf(nodes: readonly BoardNode[]): BoardNode {
  const [leader, ...others] = nodes.filter(({ role }) => role === "leader");
  assert(leader !== undefined && others.length === 0);
  return leader;
}

function markedNode(nodes: readonly BoardNode[], part: QuestionPart | undefined): BoardNode {
  const spot = part?.marked.find(({ kind }) => kind === "node");
  const node = nodes.find(({ id }) => spot?.kind === "node" && id === spot.node);
  assert(node !== undefined);
  return node;
}
