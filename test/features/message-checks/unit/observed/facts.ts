import type { Finding } from "../../../../../src/rules/index.ts";
import {
  ObservedChecker,
  observedDetectors,
  type Call,
  type UntimedFact,
  type NodeNumber,
  type Request,
} from "../../../../../src/features/message-checks/observed/index.ts";
import type { NodeLogLookup } from "../../../../../src/features/message-checks/observed/model/observed-cluster.ts";
import { parseTesterComplaints } from "../../../../../src/features/go-lab/output/tester-output.ts";

const noLeader = "config.go:127: expected one leader, got none";

/** What the rules find in these facts of a test with three nodes that fails with this complaint. */
export function findingsIn(
  facts: readonly UntimedFact[],
  complaint = noLeader,
  logOf: NodeLogLookup = () => undefined,
  detectors = observedDetectors,
): readonly Finding[] {
  const findings: Finding[] = [];
  const rules = new ObservedChecker((finding) => findings.push(finding), logOf, detectors);
  const all: readonly UntimedFact[] = [
    { kind: "testBegan", name: "TestReElection3A" },
    ...[0, 1, 2].map((node) => ({ kind: "appeared", node, members: 3 }) as const),
    ...facts,
    {
      kind: "testEnded",
      name: "TestReElection3A",
      hasFailed: true,
      text: complaint,
      complaints: parseTesterComplaints(complaint),
    },
  ];
  for (const [seq, fact] of all.entries()) {
    const event = { seq, time: seq, node: null, kind: "testBegan", name: "" } as const;
    rules.take({ time: seq, ...fact }, event);
  }
  return findings;
}

export function answeredCall(
  from: NodeNumber,
  to: NodeNumber,
  request: Request,
  isGranted: boolean,
  term = request.term,
): readonly UntimedFact[] {
  const method = request.kind;
  const reply = { term, isGranted };
  const returned = { time: 0, isOk: true };
  const call: Call = { from, to, method, request, reply, returned };
  return (["called", "arrived", "answered", "returned"] as const).map((kind) => ({ kind, call }));
}

export function vote(
  from: NodeNumber,
  to: NodeNumber,
  term: number,
  isGranted = false,
  told = term,
) {
  const request = { kind: "RequestVote", term, lastLogIndex: 0, lastLogTerm: 0 } as const;
  return answeredCall(from, to, request, isGranted, told);
}

export function heartbeat(from: NodeNumber, to: NodeNumber, term: number) {
  const positions = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
  return answeredCall(from, to, { kind: "AppendEntries", term, entries: [], ...positions }, true);
}
