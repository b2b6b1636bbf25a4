import assert from "node:assert/strict";
import { test } from "node:test";
import { cite, type Clue, type Finding } from "../../../../../src/rules/index.ts";
import { sourcePlacesOf } from "../../../../../src/sources/go-tests/diagnosis/source-places.ts";
import { StudentCode } from "../../../../../src/sources/go-tests/lab/student-code.ts";
import { parsedFiles } from "../../../../support/parsed-go.ts";

const files = {
  "config.go": `package raft
func (cfg *config) applier(applyCh chan ApplyMsg) {
	if (<-applyCh).CommandValid { cfg.disk.Save() }
}`,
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
func (n *Node) store() { n.disk.Save(n.encoded(), nil) }
func Make() *Node {
	n := &Node{last_applied: 0}
	go n.pump()
	go n.decide(<-n.asked)
	go n.push(1)
	n.store()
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
}
func (n *Node) send(to int, in *Batch, out *Ack) bool {
	return n.peers[to].Call("Node.Replicate", in, out)
}
func (n *Node) push(to int) {
	in, out := Batch{PrevLogIndex: n.next_idx[to] - 1}, Ack{}
	if n.send(to, &in, &out) {
		n.heard(to, &out)
	}
}
func (n *Node) heard(to int, out *Ack) {
	n.next_idx[to]--
	if n.holders() > len(n.peers)/2 {
		n.commit_idx = n.match[to]
	}
}`,
};

function places(
  clues: readonly Clue[] | undefined,
  more: Partial<Finding> = {},
  texts: Readonly<Record<string, string>> = files,
): readonly string[] {
  const at = { seq: 0, time: 0, node: null, kind: "testBegan", name: "" } as const;
  const cited = cite("observed", "log-matching");
  const finding: Finding = {
    ...cited,
    certainty: "proved",
    text: "",
    at,
    because: [],
    ...(clues && { clues }),
  };
  return sourcePlacesOf(
    { ...finding, ...more },
    new StudentCode(parsedFiles(Object.entries(texts))),
  ).map((place) => `${place.precision} ${place.file}:${place.line} ${place.function}`);
}

const method = "Replicate";

test("a line of a stack is exact, whatever path leads to its file", () => {
  const clues = [
    { kind: "line", file: "/home/a b/src/raft/peers.go", line: 3 },
    { kind: "line", file: "C:\\lab\\other.go", line: 7 },
  ] as const;
  assert.deepEqual(places(clues), ["exact peers.go:3 fits", "exact other.go:7 "]);
});

function placesIn(clues: readonly Clue[], functions: string): readonly string[] {
  return places(clues, {}, { "raft.go": `package raft\n${functions}` });
}

const ofCommits = { rule: "majority-commits" } as const;

test("a function is named only if all clues lead to it", () => {
  const handler = { kind: "handler", method, variables: ["commitIndex"] } as const;
  assert.deepEqual(places([handler, handler]), ["function node.go:2 Replicate"]);
  assert.deepEqual(places([handler, { kind: "save" }]), []);
  assert.deepEqual(places([handler, { kind: "caller", method }]), []);
});

test("a handler that only passes the request through a channel leads to the code at the other end", () => {
  assert.deepEqual(places([{ kind: "handler", method: "Vote" }]), ["function loop.go:6 decide"]);
});

test("a caller is found through the wrapper of the call", () => {
  assert.deepEqual(places([{ kind: "reply", method }], ofCommits), ["function peers.go:8 push"]);
});

test("the code for a job is found by what it does, and never in the tester", () => {
  assert.deepEqual(places([{ kind: "restart" }]), ["function node.go:16 Make"]);
  assert.deepEqual(places([{ kind: "commit" }], ofCommits), ["function peers.go:14 heard"]);
  assert.deepEqual(places([{ kind: "save" }]), ["function node.go:15 store"]);
});

test("a rule names no function that the trial has often found innocent", () => {
  assert.deepEqual(places([{ kind: "caller", method }], { rule: "timeout-starts-election" }), []);
  assert.deepEqual(
    places([{ kind: "handler", method }], { rule: "snapshot-reaches-follower" }),
    [],
  );
  assert.deepEqual(places([{ kind: "apply" }], { rule: "committed-is-applied" }), []);
});

test("a rule that blames no code gets no place from its call", () => {
  assert.deepEqual([places([], { method }), places(undefined, { method })], [[], []]);
});

test("a job that the program lacks has no place", () => {
  assert.deepEqual(places([{ kind: "snapshot" }]), []);
  assert.deepEqual(places([{ kind: "handler", method: "None" }]), []);
});

test("no place is guessed in code that nobody calls, but a function that is passed on counts", () => {
  const of = (use: string) =>
    placesIn(
      [{ kind: "save" }],
      `func (n *Node) Store() { n.disk.Save() }\nfunc Make() { ${use} }`,
    );
  assert.deepEqual(of("/* n.Store() */"), []);
  assert.deepEqual(of("time.AfterFunc(1, n.Store)"), ["function raft.go:2 Store"]);
});

test("a function that only a test calls can be a place, and the test cannot", () => {
  const texts = {
    "own_test.go": "package raft\nfunc TestA() { n.disk.Save(); n.store() }",
    "raft.go": "package raft\nfunc (n *Node) store() { n.disk.Save() }\nfunc Make() {}",
  };
  assert.deepEqual(places([{ kind: "save" }], {}, texts), ["function raft.go:2 store"]);
});

test("Make and Start are known by their signatures", () => {
  const functions = `func (n *Node) Submit(command any) (int, int, bool) {}
func New(ends []*labrpc.ClientEnd, me int, disk *Persister, out chan ApplyMsg) *Node {}`;
  assert.deepEqual(placesIn([{ kind: "start" }], functions), ["function raft.go:2 Submit"]);
  assert.deepEqual(placesIn([{ kind: "restart" }], functions), ["function raft.go:3 New"]);
});

test("a generic function is followed like any other", () => {
  for (const call of ["ask(n.log)", "ask[Entry](n.log)", "ask[Entry](n.log, 1)", "n.log.ask()"]) {
    const text = `package raft
func ${call.includes(".ask") ? "(l *Log[T]) ask" : "ask[T any]"}(list []T) { peer.Call("Node.Replicate") }
func (n *Node) push() { ok = ${call} }`;
    const found = places([{ kind: "reply", method }], ofCommits, { "raft.go": text });
    assert.deepEqual(found, ["function raft.go:3 push"], call);
  }
});

test("at most two lines are guessed, and no whole function after a line", () => {
  const lines = [6, 7, 9].map((line): Clue => ({
    kind: "line",
    file: "node.go",
    line,
    isGuess: true,
  }));
  assert.deepEqual(places([...lines, { kind: "save" }]), [
    "probable node.go:6 Replicate",
    "probable node.go:7 Replicate",
  ]);
});
