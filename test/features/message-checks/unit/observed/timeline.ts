import type { Entry } from "../../../../../src/raft/index.ts";
import type { Finding } from "../../../../../src/rules/index.ts";
import {
  ObservedChecker,
  type Call,
  type ClusterFact,
  type UntimedFact,
  type NodeNumber,
  type Reply,
  type Request,
} from "../../../../../src/features/message-checks/observed/index.ts";
import { parseTesterComplaints } from "../../../../../src/features/go-lab/output/tester-output.ts";

/** Facts with their times, in any order. */
export type Timeline = readonly ClusterFact[];

export const noLeader = "config.go:460: expected one leader, got none";
export const noAgreement = "config.go:594: one(101) failed to reach agreement";

/** What a rule finds in a test with three nodes that ends at this time. Without a complaint, it passes. */
export function foundBy(
  rule: string,
  complaint: string | null,
  end: number,
  ...timelines: readonly Timeline[]
): readonly Finding[] {
  const findings: Finding[] = [];
  const logs = new Map<
    NodeNumber,
    { lastIndex: number; entryAt(index: number): Entry | undefined }
  >();
  const rules = new ObservedChecker(
    (finding) => findings.push(finding),
    (node) => logs.get(node),
  );
  const [name, text] = ["TestStory3B", complaint ?? ""];
  const verdict = { hasFailed: complaint !== null, text, complaints: parseTesterComplaints(text) };
  const facts: Timeline = [
    { kind: "testBegan", time: 0, name },
    ...[0, 1, 2].map((node) => ({ kind: "appeared", time: 0, node, members: 3 }) as const),
    ...timelines.flat().filter(({ time }) => time < end),
    { kind: "testEnded", time: end, name, ...verdict },
  ];
  for (const [seq, fact] of facts.toSorted((one, other) => one.time - other.time).entries()) {
    const entries = fact.kind === "saved" ? fact.state.placed?.entries : undefined;
    if (fact.kind === "saved" && entries !== undefined) {
      logs.set(fact.node, { lastIndex: entries.length, entryAt: (index) => entries[index - 1] });
    }
    rules.take(fact, { seq, time: fact.time, node: null, kind: "testBegan", name: "" });
  }
  return findings.filter((finding) => finding.rule === rule);
}

/** Like `foundBy`, with each finding as `node: text`. */
export function findingTextsBy(...test: Parameters<typeof foundBy>): string {
  return foundBy(...test)
    .map(({ node, text }) => `${node}: ${text}`)
    .join("\n");
}

export function at(time: number, ...happened: readonly UntimedFact[]): Timeline {
  return happened.map((each) => ({ time, ...each }));
}

/** The timeline for each time from `from` to before `until`. */
export function every(
  step: number,
  from: number,
  until: number,
  timeline: (time: number, round: number) => Timeline,
): Timeline {
  const length = Math.ceil((until - from) / step);
  return Array.from({ length }, (_, round) => timeline(from + round * step, round)).flat();
}

export function cutOff(time: number, node: NodeNumber, isWhole = false): Timeline {
  return [0, 1, 2]
    .filter((other) => other !== node)
    .flatMap((other) =>
      at(
        time,
        { kind: "linkChanged", from: node, to: other, isWhole },
        { kind: "linkChanged", from: other, to: node, isWhole },
      ),
    );
}

export function restart(time: number, node: NodeNumber): Timeline {
  return at(time, { kind: "crashed", node }, { kind: "appeared", node, members: 3 });
}

/** A call that returns after three milliseconds. Without a reply, it never arrives and never returns. */
export function exchange(
  time: number,
  [from, to]: readonly [NodeNumber, NodeNumber],
  request: Request,
  reply: Partial<Reply> | null,
): Timeline {
  const call: Call = { from, to, method: request.kind, request };
  if (reply === null) return at(time, { kind: "called", call });
  call.reply = { term: request.term, isGranted: undefined, ...reply };
  call.returned = { time: time + 3, isOk: true };
  const kinds = ["called", "arrived", "answered", "returned"] as const;
  return kinds.map((kind, step) => ({ kind, call, time: time + step }));
}

export const [yes, no] = [{ isGranted: true }, { isGranted: false }];

export function requestVote(term: number, lastLogIndex = 0, lastLogTerm = 0): Request {
  return { kind: "RequestVote", term, lastLogIndex, lastLogTerm };
}

/** AppendEntries with so many entries of the leader's term. The command of entry 1 is 101. */
export function append(term: number, prevLogIndex = 0, count = 0, leaderCommit = 0): Request {
  const entries = Array.from({ length: count }, (_, each): Entry => {
    return { kind: "command", term, command: `${101 + prevLogIndex + each}` };
  });
  const prevLogTerm = prevLogIndex === 0 ? 0 : term;
  return { kind: "AppendEntries", term, prevLogIndex, prevLogTerm, entries, leaderCommit };
}

export function install(
  term: number,
  lastIncludedIndex: number,
  size = lastIncludedIndex,
): Request {
  return { kind: "InstallSnapshot", term, lastIncludedIndex, lastIncludedTerm: term, size };
}

export function started(node: NodeNumber, index: number, command = `${100 + index}`): UntimedFact {
  return { kind: "started", node, command, index, term: 1, isLeader: true };
}

export function applied(node: NodeNumber, index: number, command = `${100 + index}`): UntimedFact {
  return { kind: "applied", node, index, command };
}

/** The snapshot up to an index has that number as its size and its hash. The one up to 0 is empty. */
export function digest(index: number) {
  return { size: index, hash: index };
}

/** The node applies the entries from `first` to `index`, is told to take a snapshot, and saves it. */
export function snapshotted(node: NodeNumber, index: number, first = 1): readonly UntimedFact[] {
  return [
    ...Array.from({ length: index + 1 - first }, (_, each) => applied(node, first + each)),
    { kind: "snapshotTaken", node, index, snapshot: digest(index) },
    { kind: "snapshotSaved", node, snapshot: digest(index) },
  ];
}

/** The node saves a log of term 1 with these commands. Null is an empty entry. */
export function savedLog(node: NodeNumber, ...commands: readonly (string | null)[]): UntimedFact {
  const entries = commands.map((command): Entry => {
    return command === null ? { kind: "noOp", term: 1 } : { kind: "command", term: 1, command };
  });
  return {
    kind: "saved",
    node,
    state: { numbers: [1, -1], placed: { start: 0, startTerm: 0, entries } },
  };
}

export function restored(node: NodeNumber, index: number, data = index): UntimedFact {
  return { kind: "restored", node, index, term: 1, snapshot: digest(data) };
}
