import assert from "node:assert/strict";
import { test } from "node:test";
import { cite, type Clue, type Finding } from "../../../../../src/rules/index.ts";
import { sourcePlacesOf } from "../../../../../src/sources/go-tests/diagnosis/source-places.ts";
import { StudentCode } from "../../../../../src/sources/go-tests/lab/student-code.ts";
import type { Message } from "../../../../../src/raft/index.ts";
import { parsedFiles } from "../../../../support/parsed-go.ts";

const files = {
  "config.go": `package raft
func (cfg *config) applier(applyCh chan ApplyMsg) {
	if (<-applyCh).CommandValid { cfg.last_applied++ }
}`,
  "node.go": `package raft
func (n *Node) Replicate(in *Batch, out *Ack) {
	// next_idx and PrevLogTerm in a comment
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

test("a handler's line is found in a helper in another file, not in a comment or a print", () => {
  assert.deepEqual(places([{ kind: "handler", method, mentions: ["prevLogTerm"] }]), [
    "probable peers.go:3 fits",
  ]);
});

test("a handler that only passes the request through a channel leads to the code at the other end", () => {
  const of = (word: string) => places([{ kind: "handler", method: "Vote", mentions: [word] }]);
  assert.deepEqual(of("lastLogTerm"), ["probable loop.go:7 decide"]);
  assert.deepEqual(of("go "), ["probable loop.go:8 decide"]);
});

test("a caller's line is found through the wrapper of the call, in any spelling of a name", () => {
  assert.deepEqual(places([{ kind: "caller", method, mentions: ["nextIndex", "--"] }]), [
    "probable peers.go:15 heard",
  ]);
  assert.deepEqual(places([{ kind: "caller", method, mentions: ["prevLogIndex"] }]), [
    "probable peers.go:9 push",
  ]);
});

test("the code for a job is found by what it does, and never in the tester", () => {
  const of = (kind: "apply" | "commit" | "restart" | "save", word: string) =>
    places([{ kind, mentions: [word] }]);
  assert.deepEqual(of("apply", "lastApplied"), ["probable node.go:12 pump"]);
  assert.deepEqual(of("restart", "lastApplied"), ["probable node.go:17 Make"]);
  assert.deepEqual(of("commit", "commitIndex"), ["probable peers.go:17 heard"]);
  assert.deepEqual(of("save", "votedFor"), ["function node.go:15 store"]);
});

test("if no line fits, or too many do, the place is the function", () => {
  for (const mentions of [[], ["nothing"]]) {
    assert.deepEqual(places([{ kind: "handler", method, mentions }]), [
      "function node.go:2 Replicate",
    ]);
  }
  assert.deepEqual(places([{ kind: "caller", method, mentions: ["out"] }]), [
    "function peers.go:8 push",
  ]);
});

test("in a long function with two jobs, a line near the job's own line is preferred", () => {
  const text = `package raft\nfunc (n *Node) beat() {\n\tgo n.send()${"\n\tn.beats++".repeat(19)}\n\tn.lastApplied++\n}`;
  const clue = { kind: "apply", mentions: ["go ", "lastApplied"] } as const;
  assert.deepEqual(places([clue], {}, { "raft.go": text }), ["probable raft.go:23 beat"]);
});

function placesIn(clues: readonly Clue[], functions: string): readonly string[] {
  return places(clues, {}, { "raft.go": `package raft\n${functions}` });
}

test("the code after a reply is the rest of the call's block, or the call if no line fits", () => {
  const of = (statement: string) =>
    placesIn(
      [{ kind: "reply", method: "Install", mentions: ["nextIndex"] }],
      `func (n *Node) push(to int) {
	n.nextIndex[to] = max(n.nextIndex[to], 1)
	go func() {
		if n.peers[to].Call("Node.Install", &in, &out) && out.Term > n.term {
			n.become(follower)
		}
		${statement}
	}()
	n.nextIndex[to] = n.last + 1
}
func (n *Node) become(role int) { n.lead() }
func (n *Node) lead() {
	n.nextIndex = make([]int, 3)
}`,
    );
  assert.deepEqual(of("n.nextIndex[to] = 1"), ["probable raft.go:8 push"]);
  assert.deepEqual(of(""), ["probable raft.go:5 push"]);
});

test("a vote that is cleared is suspect only where the term stays", () => {
  const functions = `func (n *Node) count(out *Answer) {
	if out.Term > n.term {
		if n.role != follower {
			n.votedFor = -1
		}
	} else if n.votes > 1 {
		n.votedFor = -1
	}
	if out.IsNewer {
		n.term = out.Term
		n.votedFor = -1
	}
}
func (n *Node) forget() {
	n.votedFor = -1
}
func (n *Node) becomeLeader() {
	n.votedFor = n.me
	n.votedFor = None
}
func (n *Node) readPersist() {
	if d.Decode(&vote); vote < 0 {
		n.votedFor = nil
	}
}`;
  assert.deepEqual(placesIn([{ kind: "shape", shape: "voteClearedInTerm" }], functions), [
    "probable raft.go:8 count",
    "probable raft.go:20 becomeLeader",
  ]);
});

const applying = `func (n *Node) add(entry Entry) {
	n.lastApplied++; n.log = append(n.log, entry)
}
func (n *Node) hand(index int) {
	n.out <- ApplyMsg{CommandIndex: index}
}
func (n *Node) advance() {
	go func() {
		n.hand(n.commitIndex)
	}()
	go n.hand(1)
	go n.add(Entry{})
	go func() {
		for !n.killed() { n.hand(<-n.ready) }
	}()
}`;

test("a goroutine that is started for some entries is found, and a lasting applier is not", () => {
  assert.deepEqual(placesIn([{ kind: "shape", shape: "goroutineForEntries" }], applying), [
    "probable raft.go:9 advance",
    "probable raft.go:12 advance",
  ]);
});

test("a function that raises lastApplied is no applier if it hands nothing on", () => {
  const clue = { kind: "apply", mentions: ["lastApplied", "CommandIndex"] } as const;
  assert.deepEqual(placesIn([clue], applying), ["probable raft.go:6 hand"]);
});

test("of two tests for a majority, the one that guards commitIndex is found, even through a helper", () => {
  const functions = `func (n *Node) isHeld(index int) bool {
	return n.holders(index)*2 > len(n.peers)
}
func (n *Node) advance() {
	if n.holders(n.first) > len(n.peers)/2 {
		n.isReady = true
	}
	if n.isHeld(n.commitIndex + 2) {
		if n.isReady {
			n.commitIndex++
		}
	}
}`;
  assert.deepEqual(placesIn([{ kind: "shape", shape: "majorityTest" }], functions), [
    "probable raft.go:9 advance",
  ]);
});

test("a rule that blames no code gets no place from its call", () => {
  assert.deepEqual(places([], { method }), []);
});

test("a job that the program lacks has no place", () => {
  assert.deepEqual(places([{ kind: "snapshot" }, { kind: "handler", method: "None" }]), []);
});

test("without clues, a wrong reply leads to the handler and a wrong request to its sender", () => {
  const envelope = { from: "n0", to: "n1", term: 1 };
  const of = (message: Message) =>
    places(undefined, {
      method,
      at: { seq: 0, time: 0, node: "n0", kind: "sent", id: 1, message, arrival: null },
    });
  assert.deepEqual(of({ kind: "RequestVoteReply", ...envelope, voteGranted: true }), [
    "function node.go:2 Replicate",
  ]);
  assert.deepEqual(of({ kind: "RequestVote", ...envelope, lastLogIndex: 0, lastLogTerm: 0 }), [
    "function peers.go:8 push",
  ]);
});

test("the few lines that change the variable of a clue are all named, but not its allocation", () => {
  const functions = `func (n *Node) Start() {
	n.nextIndex = make([]int, 3)
	n.nextIndex[to] = out.Conflict
	from := n.nextIndex[to]
	n.nextIndex[to]--
}`;
  assert.deepEqual(placesIn([{ kind: "start", mentions: ["nextIndex", "--"] }], functions), [
    "probable raft.go:6 Start",
    "probable raft.go:4 Start",
  ]);
});

test("a panic on an index also names the lines that can have moved the index that way", () => {
  const text = `package raft
func (n *Node) push(to int) {
	prev := n.nextIndex[to] - 1
	term := n.log[prev].Term
}
func (n *Node) heard(to int) {
	n.nextIndex[to] += count
	n.nextIndex[to]--
}`;
  const of = (message: string) =>
    places(
      [{ kind: "line", file: "raft.go", line: 4 }],
      { rule: "no-panic", panic: message },
      { "raft.go": text },
    ).slice(1);
  assert.deepEqual(of("index out of range [-1]"), ["probable raft.go:8 heard"]);
  assert.deepEqual(of("index out of range [4] with length 3"), ["probable raft.go:7 heard"]);
  assert.deepEqual(of("nil pointer dereference"), []);
});

test("a follower adds entries where it appends those of a request", () => {
  const functions = `func (n *Node) Start() {
	n.log = append(n.log, entry)
}
func (n *Node) take(in *Batch) {
	n.log = append(n.log[:from], in.Entries...)
}`;
  assert.deepEqual(placesIn([{ kind: "shape", shape: "entriesAdded" }], functions), [
    "probable raft.go:6 take",
  ]);
});

test("a pause is found two calls above the call, and with the constant that sets it", () => {
  const functions = `const (
	beatInterval = 3
)
func (n *Node) send() { n.peer.Call("Node.Replicate", n.term, out) }
func (n *Node) sendAll() { n.send() }
func (n *Node) tick() {
	n.sendAll()
	time.Sleep(beatInterval)
}`;
  assert.deepEqual(placesIn([{ kind: "caller", method, mentions: ["Sleep"] }], functions), [
    "probable raft.go:9 tick",
    "probable raft.go:3 ",
  ]);
});

test("of lines that fit equally well, one that changes the node is named", () => {
  const functions = `func (n *Node) Start() {
	index := in.LastIncluded
	n.base = in.LastIncluded
}`;
  assert.deepEqual(placesIn([{ kind: "start", mentions: ["lastIncluded"] }], functions), [
    "probable raft.go:4 Start",
  ]);
});

test("an empty entry is added where its function is called", () => {
  const functions = `func (n *Node) addNoOp() {}
func (n *Node) beat() {
	n.addNoOp()
}`;
  assert.deepEqual(placesIn([{ kind: "shape", shape: "noOpAdded" }], functions), [
    "probable raft.go:4 beat",
  ]);
});

test("a handler that clears the vote for every request is the only suspect of a second vote", () => {
  const functions = `func (n *Node) AppendEntries(in *Batch, out *Ack) {
	n.term = in.Term
	n.votedFor = -1
}
func (n *Node) Vote(in *Ballot, out *Answer) {
	n.votedFor = in.From
}`;
  const clues = [
    { kind: "shape", shape: "voteClearedInTerm" },
    { kind: "handler", method: "Vote", mentions: ["votedFor"] },
  ] as const;
  assert.deepEqual(placesIn(clues, functions), ["probable raft.go:4 AppendEntries"]);
});

test("a line that builds another kind of request is not blamed for a call", () => {
  const functions = `func (n *Node) Replicate(in *BatchArgs, out *Ack) {}
func (n *Node) push() {
	part := PartArgs{
		Term: n.term,
	}
	in := BatchArgs{
		Term: n.term,
	}
	n.peer.Call("Node.Replicate", &in, out)
}`;
  assert.deepEqual(placesIn([{ kind: "caller", method, mentions: ["term:"] }], functions), [
    "probable raft.go:8 push",
  ]);
});

test("a test for a heartbeat is suspect only before the check of the previous entry", () => {
  const [check, split] = [
    "out.Success = n.has(in.PrevLogTerm)",
    "if len(in.Entries) == 0 { return }",
  ];
  const of = (...lines: readonly string[]) =>
    placesIn(
      [{ kind: "shape", shape: "heartbeatBeforeCheck" }],
      `func (n *Node) Replicate() {\n\t${lines.join("\n\t")}\n}`,
    );
  assert.deepEqual([of(split, check), of(check, split)], [["probable raft.go:3 Replicate"], []]);
});

test("a read at the length of a list is not traced to the lines that change nextIndex", () => {
  const of = (place: string) => {
    const text = `package raft\nfunc (n *Node) push() {\n\tlast := n.nextIndex[to] + batch[${place}]\n\tn.nextIndex[to] = last\n}`;
    const panic = {
      ...cite("observed", "no-panic"),
      panic: "index out of range [1] with length 1",
    };
    return places([{ kind: "line", file: "raft.go", line: 3 }], panic, { "raft.go": text }).length;
  };
  assert.deepEqual([of("at"), of("len(batch)")], [2, 1]);
});

test("no place is guessed in code that nobody calls, but a function that is passed on counts", () => {
  const of = (use: string) =>
    placesIn(
      [{ kind: "apply", mentions: ["lastApplied"] }],
      `func (n *Node) ApplyAll() { n.lastApplied++ }\nfunc Make() { ${use} }`,
    );
  assert.deepEqual(of("/* n.ApplyAll() */"), []);
  assert.deepEqual(of("time.AfterFunc(1, n.ApplyAll)"), ["probable raft.go:2 ApplyAll"]);
});

test("a function that only a test calls can be a place, and the test cannot", () => {
  const texts = {
    "own_test.go": "package raft\nfunc TestA() { n.lastApplied++; n.applyAll() }",
    "raft.go": "package raft\nfunc (n *Node) applyAll() { n.lastApplied++ }\nfunc Make() {}",
  };
  assert.deepEqual(places([{ kind: "apply", mentions: ["lastApplied"] }], {}, texts), [
    "probable raft.go:2 applyAll",
  ]);
});

test("Make and Start are known by their signatures", () => {
  const functions = `func (n *Node) Submit(command any) (int, int, bool) {
	n.log = append(n.log, command)
}
func New(ends []*labrpc.ClientEnd, me int, disk *Persister, out chan ApplyMsg) *Node {
	n.lastApplied = 0
}`;
  const clues = [
    { kind: "start", mentions: ["append("] },
    { kind: "restart", mentions: ["lastApplied"] },
  ] as const;
  assert.deepEqual(placesIn(clues, functions), [
    "probable raft.go:3 Submit",
    "probable raft.go:6 New",
  ]);
});

test("a generic function is followed like any other", () => {
  for (const call of ["cut(n.log)", "cut[Entry](n.log)", "cut[Entry](n.log, 1)", "n.log.cut()"]) {
    const functions = `func ${call.includes(".cut") ? "(l *Log[T]) cut" : "cut[T any]"}(list []T) {
	trimmed = list[1:]
}
func (n *Node) Snapshot() { n.log = ${call} }`;
    const found = placesIn([{ kind: "snapshot", mentions: ["trimmed"] }], functions);
    assert.deepEqual(found, ["probable raft.go:3 cut"], call);
  }
});

test("a wrong field of a request leads to the line that has computed it, even if the literal names no field", () => {
  const functions = `type Batch struct { Term, PrevLogTerm int }
func (n *Node) push() {
	before := -1
	n.peer.Call("Node.Replicate", &Batch{n.term, before}, out)
}`;
  assert.deepEqual(placesIn([{ kind: "caller", method, mentions: ["PrevLogTerm"] }], functions), [
    "probable raft.go:4 push",
  ]);
});

test("a timer that a refused request resets is not blamed on the granted vote", () => {
  const clue = {
    kind: "handler",
    method: "Vote",
    mentions: ["reset", "timer"],
    isRefused: true,
  } as const;
  for (const grant of ["if n.may(in) { GRANT }", "if !n.may(in) { return }; GRANT"]) {
    const functions = `func (n *Node) follow() { n.resetTimer() }
func (n *Node) resetTimer() { n.timer.Reset(1) }
func (n *Node) Vote(in *Ballot, out *Answer) {
	if in.Term > n.term { n.follow() }
	${grant.replace("GRANT", "n.resetTimer(); out.Granted = true")}
}`;
    assert.deepEqual(placesIn([clue], functions), ["probable raft.go:2 follow"], grant);
  }
});

test("at most two lines are guessed, and no whole function after a line", () => {
  const functions = `func (n *Node) Start() {
	n.a = index
	n.b = index
	n.c = index
}
func (n *Node) Snapshot() {}`;
  const [lines, whole] = [{ kind: "start", mentions: ["index"] }, { kind: "snapshot" }] as const;
  assert.equal(placesIn([lines], functions).length, 2);
  assert.deepEqual(placesIn([{ ...lines, mentions: ["n.c"] }, whole], functions), [
    "probable raft.go:5 Start",
  ]);
});

test("the line in Make that only makes room for matchIndex is not blamed for its value", () => {
  const source = `package raft
func (n *Node) push() { n.peers[0].Call("Node.Push", n.term, &out) }
func Make() *Node {
	n.matchIndex = make([]int, 3)
	go n.push()
	return n
}`;
  const at = { seq: 0, time: 0, node: null, kind: "testBegan", name: "" } as const;
  const clues = [{ kind: "caller", method: "Push", mentions: ["matchIndex"] }] as const;
  const finding: Finding = {
    ...cite("observed", "majority-commits"),
    certainty: "likely",
    text: "",
    at,
    because: [],
    clues,
  };
  const found = sourcePlacesOf(finding, new StudentCode(parsedFiles([["raft.go", source]])));
  assert.deepEqual(
    found.map((place) => place.function),
    ["push"],
  );
});

test("if two functions send too many requests, both are named, and not the sleep with the best name", () => {
  const source = `package raft
func (n *Node) Push(in *Batch, out *Ack) {}
func (n *Node) beat() { n.peer.Call("Node.Push", Batch{n.term}, &out); time.Sleep(heartbeat) }
func (n *Node) repair() { n.peer.Call("Node.Push", Batch{n.term}, &out); time.Sleep(pause) }`;
  const at = { seq: 0, time: 0, node: null, kind: "testBegan", name: "" } as const;
  const clues = [{ kind: "caller", method: "Push", mentions: ["Sleep", "heartbeat"] }] as const;
  const finding: Finding = {
    ...cite("observed", "messages-are-few"),
    certainty: "likely",
    text: "",
    method: "Push",
    at,
    because: [],
    clues,
  };
  const found = sourcePlacesOf(finding, new StudentCode(parsedFiles([["raft.go", source]])));
  assert.deepEqual(
    found.map((place) => place.function),
    ["beat", "repair"],
  );
});
