import assert from "node:assert/strict";
import { test } from "node:test";
import { citeRule, type Finding } from "../../../../../src/rules/index.ts";
import { replyingFunctionLocations } from "../../../../../src/features/go-lab/diagnosis/replying-function-locations.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { formatSourceLocation } from "../../../../../src/views/wording/index.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

const source = `package raft
func (n *Node) Vote(in *Ballot, out *Answer) {}
func (n *Node) Submit(command any) (int, int, bool) {}`;

const sent = { kind: "sent", seq: 0, time: 0, node: "n1", id: 1, arrival: null } as const;
const envelope = { from: "n1", to: "n0", term: 1 };

function locations(changed: Partial<Finding>): readonly string[] {
  const finding: Finding = {
    ...citeRule("observed", "vote-is-saved"),
    certainty: "proved",
    text: "",
    at: { ...sent, message: { kind: "RequestVoteReply", ...envelope, voteGranted: true } },
    because: [],
    node: 1,
    clues: [{ kind: "handler", method: "Vote" }],
    ...changed,
  };
  const code = new StudentCode(parsedFiles([["raft.go", source]]));
  return replyingFunctionLocations(finding, code).map((location) => formatSourceLocation(location));
}

test("a reply that breaks a rule names its handler, without the lines that ran", () => {
  assert.deepEqual(locations({}), ["answered in Vote, which begins at raft.go:2"]);
});

test("a wrong result of Start names it, whatever its name is", () => {
  assert.deepEqual(locations({ rule: "start-returns-term", clues: [{ kind: "start" }] }), [
    "answered in Submit, which begins at raft.go:3",
  ]);
});

test("no handler has answered in a request, or for another node", () => {
  assert.deepEqual(
    locations({ at: { ...sent, message: { kind: "TimeoutNow", ...envelope } } }),
    [],
  );
  assert.deepEqual(locations({ node: 0 }), []);
});

test("a reply that only shows an earlier mistake names no handler", () => {
  assert.deepEqual(locations({ rule: "snapshot-reaches-follower" }), []);
  assert.deepEqual(locations({ rule: "one-vote-per-term", clues: [{ kind: "restart" }] }), []);
});
