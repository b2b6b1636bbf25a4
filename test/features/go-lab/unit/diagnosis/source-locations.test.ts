import assert from "node:assert/strict";
import { test } from "node:test";
import { citeRule, type Clue, type Finding } from "../../../../../src/rules/index.ts";
import { sourceLocationsOf } from "../../../../../src/features/go-lab/diagnosis/source-locations.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

const files = {
  "node.go": `package raft
func (n *Node) Replicate(in *Batch, out *Ack) {
	// A comment is no statement.
	DPrintf("%v %v",
		in.PrevLogTerm, in.Entries)
	if !n.fits(in) {
		return
	}
	n.commit_idx = in.LeaderCommit
}
func (n *Node) pump() {
	n.last_applied++
	n.out <- ApplyMsg{CommandValid: true}
}
func Make() *Node {
	n := &Node{last_applied: 0}
	go n.pump()
	go n.decide(<-n.asked)
	return n
}`,
  "loop.go": `package raft
func (n *Node) Vote(in *Ballot, out *Answer) {
	n.asked <- question{in, n.done}
	*out = <-n.done
}
func (n *Node) decide(q question) {
	n.cargo = q.in.LastLogTerm
	go n.tell(q)
}`,
  "peers.go": `package raft
func (n *Node) fits(in *Batch) bool {
	return n.log[in.PrevLogIndex].Term == in.PrevLogTerm
}`,
};

function locations(
  clues: readonly Clue[] | undefined,
  more: Partial<Finding> = {},
): readonly string[] {
  const at = { seq: 0, time: 0, node: null, kind: "testBegan", name: "" } as const;
  const cited = citeRule("observed", "log-is-what-was-accepted");
  const finding: Finding = {
    ...cited,
    certainty: "proved",
    text: "",
    at,
    because: [],
    ...(clues && { clues }),
  };
  return sourceLocationsOf(
    { ...finding, ...more },
    new StudentCode(parsedFiles(Object.entries(files))),
  ).map(
    (location) => `${location.precision} ${location.file}:${location.line} ${location.function}`,
  );
}

const method = "Replicate";

test("a line of a stack is exact, whatever path leads to its file", () => {
  const clues = [
    { kind: "line", file: "/home/a b/src/raft/peers.go", line: 3 },
    { kind: "line", file: "C:\\lab\\other.go", line: 7 },
  ] as const;
  assert.deepEqual(locations(clues), ["exact peers.go:3 fits", "exact other.go:7 "]);
});

test("a function is named only if all clues lead to it", () => {
  const handler = { kind: "handler", method, variables: ["commitIndex"] } as const;
  assert.deepEqual(locations([handler, handler]), ["function node.go:2 Replicate"]);
  assert.deepEqual(locations([handler, { kind: "handler", method: "Vote" }]), []);
  assert.deepEqual(locations([handler, { kind: "caller", method }]), []);
});

test("a handler that only passes the request through a channel leads to the code at the other end", () => {
  assert.deepEqual(locations([{ kind: "handler", method: "Vote" }]), ["function loop.go:6 decide"]);
});

test("no function is guessed for a rule or a job that has not earned it in the trial", () => {
  assert.deepEqual(
    locations([{ kind: "handler", method }], { rule: "heartbeat-resets-timer" }),
    [],
  );
  assert.deepEqual(locations([{ kind: "reply", method }], { rule: "next-index-finds-match" }), []);
  assert.deepEqual(locations([{ kind: "restart" }]), []);
});

test("a rule that blames no code gets no location from its call", () => {
  assert.deepEqual([locations([], { method }), locations(undefined, { method })], [[], []]);
});

test("a handler that the program lacks has no location", () => {
  assert.deepEqual(locations([{ kind: "handler", method: "None" }]), []);
});

test("of a guessed line only the function is named, unless a stack has a line in it", () => {
  const seen = { kind: "line", file: "node.go", line: 9 } as const;
  const guessed = [6, 7, 12].map((line) => ({ ...seen, line, isGuess: true }));
  assert.deepEqual(locations(guessed), [
    "function node.go:2 Replicate",
    "function node.go:11 pump",
  ]);
  assert.deepEqual(locations([seen, ...guessed]), [
    "exact node.go:9 Replicate",
    "function node.go:11 pump",
  ]);
});
