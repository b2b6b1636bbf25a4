import assert from "node:assert/strict";
import { test } from "node:test";
import { LostElectionDetector } from "../../../../../src/features/own-nodes/router/lost-election.ts";

/** Each request for votes has its second, its sender, and whether it arrives. The run is looked at after 30 s. */
function findingAfter(
  leaderlessSince: number | undefined,
  ...requests: readonly (readonly [number, string, boolean])[]
) {
  const detector = new LostElectionDetector(["1", "2", "3"]);
  for (const [seq, [second, from, arrives]] of requests.entries()) {
    const time = 1000 * second;
    const log = { lastLogIndex: 0, lastLogTerm: 0 };
    const message = { kind: "RequestVote", from, to: "3", term: 2, ...log } as const;
    const arrival = arrives ? time : null;
    detector.take({ kind: "sent", seq, id: seq, time, node: from, message, arrival });
  }
  detector.look(30_000, leaderlessSince && 1000 * leaderlessSince);
  return detector.finding;
}

test("a candidate that never asks again gets a hint, although a cut-off node goes on asking", () => {
  const finding = findingAfter(1, [2, "2", true], [29, "1", false]);
  assert.deepEqual([finding?.certainty, finding?.rule], ["likely", "timeout-starts-election"]);
  assert.match(finding?.text ?? "", /^node 2 asked for votes in term 2, .* asked again/);
});

test("a later election, a leader, or a request from before the fault gives no hint", () => {
  assert.equal(findingAfter(1, [2, "2", true], [15, "2", true]), undefined);
  assert.equal(findingAfter(undefined, [2, "2", true]), undefined);
  assert.equal(findingAfter(5, [2, "2", true]), undefined);
});

test("elections that fail for 20 s give a hint that says who refused whom", () => {
  const detector = new LostElectionDetector(["1", "2", "3", "4"]);
  const failElection = (term: number, refuser: string) => {
    const time = 1000 * term;
    const sent = { kind: "sent", seq: term, id: term, time, arrival: time } as const;
    const request = { from: "1", to: refuser, term, lastLogIndex: 0, lastLogTerm: 0 };
    detector.take({ ...sent, node: "1", message: { kind: "RequestVote", ...request } });
    for (const from of [refuser, "2"]) {
      const reply = { from, to: "1", term, voteGranted: from !== refuser };
      detector.take({ ...sent, node: from, message: { kind: "RequestVoteReply", ...reply } });
    }
    detector.look(time, 5000);
    return detector.finding;
  };
  assert.equal(failElection(1, "4"), undefined);
  assert.equal(failElection(24, "3"), undefined);
  const finding = failElection(25, "3");
  assert.equal(finding?.certainty, "likely");
  assert.match(finding.text, /Most recently, node 3 refused node 1 in term 25$/);
});
