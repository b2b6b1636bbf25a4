import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { book } from "../../../../../src/rules/index.ts";
import type { Symptom } from "../../../../../src/features/go-lab/diagnosis/mistake-pattern.ts";
import { MistakeFinder } from "../../../../../src/features/go-lab/diagnosis/mistake-finder.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { parsedFiles, parsedGo } from "../../support/parsed-go.ts";
import { layouts } from "./layouts.ts";

const everything = new Set(["restart", "snapshot", "success"] as const);

function mistakesOf(source: string, layout = (text: string) => text): MistakeFinder {
  const text = layout(`package raft\n${source}`);
  return new MistakeFinder(new StudentCode(parsedFiles([["raft.go", text]])));
}

const rules = Object.keys(book).filter((id): id is keyof typeof book => id in book);

const saving = `func (n *Raft) persist() {
	e.Encode(n.currentTerm)
	e.Encode(n.votedFor)
	n.disk.Save(bytes, nil)
}
func (n *Raft) readPersist() {
	d.Decode(&n.currentTerm)
	d.Decode(&n.votedFor)
}
`;

const applying = `func (n *Raft) apply() {
	n.lastApplied++
	n.out <- ApplyMsg{CommandIndex: n.lastApplied}
}
`;

/**
 * Each case has a symptom, words of the sentence, and a program in which `«wrong¦right»` marks the mistake.
 * `// here` is in the function that must be named; without it, none may be.
 */
const cases: readonly (readonly [Symptom, string, string])[] = [
  [
    "otherCommand",
    "is still empty",
    `func (n *Raft) persist() { // here
«¦n.disk.Save(nil, nil)»
}
func (n *Raft) readPersist() {
«¦d.Decode(&n.log)»
}`,
  ],
  [
    "one-vote-per-term",
    "overwrites what readPersist",
    `${saving}func Make() *Raft {
	«rf.readPersist()¦»
	rf.votedFor = -1 // here
	«¦rf.readPersist()»
}`,
  ],
  [
    "save-keeps-snapshot",
    "does not read the saved snapshot",
    `func (n *Raft) Snapshot(index int, data []byte) {
	n.disk.Save(n.encoded(), n.snapshot)
}
func Make() *Raft {
	«¦n.snapshot = disk.ReadSnapshot()»
	n.readPersist(disk.ReadRaftState()) // here
	return n
}`,
  ],
  [
    "applyOrder",
    "overwrites an index",
    `func (n *Raft) readPersist() {
	d.Decode(&base)
	n.base = base
}
func Make() *Raft {
	«n.readPersist()¦»
	n.base = 0 // here
	«¦n.readPersist()»
}`,
  ],
  [
    "noAgreement",
    "a position in the log slice",
    `func (n *Raft) Snapshot(index int) {
	n.logs = n.logs[index-n.base:]
}
func (n *Raft) lead() {
	n.next_idx[i] = len(n.logs)«¦ + n.base» // here
}`,
  ],
  [
    "lowIndex",
    "the code leaves lastApplied at 0",
    `${applying}func Make() *Raft {
	n.lastApplied = «0¦n.base»
	go n.apply()
	return n
}`,
  ],
  [
    "lowIndex",
    "that it is newer",
    `func (n *Raft) InstallSnapshot(in *Part, out *Ack) {
	if in.LastIncludedIndex «> len(n.log)¦<= n.commitIndex» { return }
	n.base = in.LastIncludedIndex // here
}`,
  ],
  [
    "log-survives-restart",
    "changes the log",
    `${saving}func (n *Raft) add(entry Entry) {
	n.log = append(n.log, entry) // here
}
func (n *Raft) Start() {
	n.add(entry)
	«¦n.persist()»
}`,
  ],
  [
    "one-vote-per-term",
    "changes the term or the vote",
    `${saving}func (n *Raft) stand() {
	«¦defer »n.persist()
	n.currentTerm++ // here
}`,
  ],
  [
    "noLeader",
    "is empty",
    `func (n *Raft) RequestVote(in *Ballot, out *Answer) { // here
	«// Your code¦out.Term = n.term»
}
func (n *Raft) ask() { n.peer.Call("Raft.RequestVote", in, out) }`,
  ],
  [
    "majority-commits",
    "the replies of all followers",
    `func (n *Raft) push() {
	group.Add(1)
	go n.peer.Call("Raft.AppendEntries", in, out)
	«group¦n.changed».Wait() // here
}`,
  ],
  [
    "noLeader",
    "compares the lengths",
    `func (n *Raft) Vote(in *Ballot, out *Answer) {
	if in.LastLogTerm < term || «¦in.LastLogTerm == term && »in.LastLogIndex < last { // here
		return
	}
}`,
  ],
  [
    "refusal-has-reason",
    "keeps the vote",
    `func (n *Raft) Vote(in *Ballot, out *Answer) {
	if in.Term > n.term {
		n.term = in.Term // here
		n.follow()
	}
}
func (n *Raft) follow() {
	«¦n.votedFor = -1»
}`,
  ],
  [
    "election-safety",
    "does not become a follower",
    `func (n *Raft) heard(out *Ack) {
	if out.Term > n.term {
		n.term = out.Term // here
		«¦n.role = passive»
	}
}`,
  ],
  [
    "vote-for-up-to-date-log",
    "the wrong variable",
    `func (n *Raft) stand() {
	in := Ballot{
		LastLogTerm: «n.currentTerm¦n.log[last].Term», // here
	}
	if lastLogIndex > n.commitIndex { n.wake() }
}`,
  ],
  [
    "request-describes-own-log",
    "neither its index",
    `func (n *Raft) push() {
	in.PrevLogTerm = «n.currentTerm¦n.log[prev].Term» // here
	ballot.LastLogTerm = n.currentTerm
}`,
  ],
  [
    "noAgreement",
    "copies nothing",
    `func (n *Raft) push() {
	«var batch []Entry¦batch := make([]Entry, count)»
	copy(batch, n.log[from:]) // here
}`,
  ],
  [
    "otherCommand",
    "before it has checked PrevLogTerm",
    `func (n *Raft) Push(in *Batch, out *Ack) {
	if «len(in.Entries) > 0¦in.PrevLogIndex > 0» {
		if n.termAt(in.PrevLogIndex) != in.PrevLogTerm { return }
	}
	n.setCommitIndex(min(in.LeaderCommit, last)) // here
}`,
  ],
  [
    "otherCommand",
    "does not return",
    `func (n *Raft) Push(in *Batch, out *Ack) {
	if !n.fits(in) {
		out.Success = false // here
		«¦return»
	}
	out.Success = true
}`,
  ],
  [
    "quorum-holds-committed",
    "when the reply arrives",
    `func (n *Raft) heard(out *Ack) {
	if out.Success {
		n.matchIndex[to] = «len(n.log) - 1¦in.PrevLogIndex + len(in.Entries)» // here
	}
}`,
  ],
  [
    "applyOrder",
    "reads commitIndex again",
    `func (n *Raft) apply() {
	n.applyCh <- message
	n.mu.Lock()
	n.lastApplied = «n.commitIndex¦upTo» // here
}`,
  ],
  [
    "highIndex",
    "even if its log is shorter",
    `func (n *Raft) Push(in *Batch, out *Ack) {
	n.commitIndex = «in.LeaderCommit¦min(in.LeaderCommit, last)» // here
}`,
  ],
  [
    "badIndex",
    "starts nextIndex at the last entry",
    `func (n *Raft) lead() {
	for i := range n.peers {
		n.nextIndex[i] = n.lastLogIndex()«¦ + 1» // here
	}
}`,
  ],
  [
    "highIndex",
    "cuts the log",
    `func (n *Raft) Push(in *Batch, out *Ack) {
	if «len(in.Entries) > 0¦n.conflicts(in)» {
		n.log = append(n.log[:in.PrevLogIndex+1], in.Entries...) // here
	}
}`,
  ],
];

for (const [symptom, words, source] of cases) {
  test(`"${words}" is said of the wrong code, and nothing of the right code`, () => {
    const found = (layout?: (text: string) => string) =>
      ["$1", "$2"].map((side) => {
        const text = source.replaceAll(/«([^«¦]*)¦([^«»]*)»/g, side);
        return mistakesOf(text, layout).behind([symptom], everything);
      });
    const marked = source.split(/^func /m).find((text) => text.includes("// here")) ?? "";
    assert.equal(found()[0]?.owner?.name, /^(?:\([^)]*\) )?(\w+)/.exec(marked)?.[1]);
    for (const [name, layout] of [["as it is", undefined] as const, ...Object.entries(layouts)]) {
      const [wrong, right] = found(layout);
      assert(wrong?.text.includes(words), `${name}: ${wrong?.text ?? "nothing is found"}`);
      assert.equal(right?.text, undefined, name);
    }
  });
}

test("a mistake is not mentioned without its symptom, or before it can do harm", () => {
  const mistakes = mistakesOf(`${saving}func (n *Raft) stand() {\n\tn.currentTerm++\n}`);
  assert.match(mistakes.behind(["vote-is-saved"], everything)?.text ?? "", /^stand changes /);
  assert.equal(mistakes.behind(["no-deadlock"], everything), undefined);
  assert.equal(mistakes.behind(["vote-is-saved"], new Set()), undefined);
});

test("the stand-in lab has no mistake, however it is laid out", async () => {
  const text = await readFile(join(import.meta.dirname, "../../recorder/lab/raft/raft.go"), "utf8");
  const read = (source: string) => {
    const syntax = parsedGo(source);
    const code = new StudentCode(new Map([["raft.go", syntax]]));
    const all = code.functions.flatMap(({ statements }) => statements);
    const statements = all
      .filter((each) => each.code !== '_=""')
      .map((each) => [each.words, each.heads.length]);
    return { statements, guess: new MistakeFinder(code).behind(rules, everything)?.text };
  };
  const { statements } = read(text);
  assert(statements.length > 200);
  for (const [name, layout] of Object.entries({ "as it is": String, ...layouts })) {
    assert.deepEqual(read(layout(text)), { statements, guess: undefined }, name);
  }
});

/** Right code that is close to a mistake. */
const lookalikes: Readonly<Record<string, string>> = {
  "a wait for calls with a time limit": `func (n *Raft) push() {
	group.Add(1)
	go n.peer.Call("Raft.AppendEntries")
	select { case <-done: case <-time.After(limit): }
	group.Wait()
}`,
  "a wait at the end of a round's own goroutine": `func (n *Raft) tick() { go n.push() }
func (n *Raft) push() { group.Add(1); go n.peer.Call("Raft.AppendEntries"); group.Wait() }`,
  "a vote with its term": `func (n *Raft) Vote(in *Ballot, out *Answer) {
	if in.Term > n.term { n.term = in.Term; n.role = follower }
	if n.votedTerm < in.Term { n.grant() }
}`,
  "a follower that takes over a term": `func (n *Raft) heard(in *Batch) {
	switch n.job { case Follower: if in.Term > n.term { n.term = in.Term } }
}`,
  "a further check of a candidate's log": `func (n *Raft) Vote(in *Ballot, out *Answer) {
	if in.LastLogIndex < n.commitIndex { return }
	if in.LastLogTerm == term && in.LastLogIndex < last { return }
}`,
  "a slice that is empty in one branch": `func (n *Raft) push() {
	if count > 0 { batch = make([]Entry, count) } else { batch = []Entry{} }
	copy(batch, n.log)
}`,
  "a check of the previous entry in a helper": `func (n *Raft) Push(in *Batch, out *Ack) {
	if !n.fits(in) { return }
	n.commitIndex = min(in.LeaderCommit, last)
	n.verify(last, in.PrevLogTerm)
}
func (n *Raft) fits(in *Batch) bool { return n.termAt(prev) == in.PrevLogTerm }`,
  "a refusal that is noted in a flag": `func (n *Raft) Push(in *Batch, out *Ack) {
	if !n.fits(in) { out.Success = false; isRefused = true }
	if isRefused { return }
	out.Success = true
}`,
  "one request at a time": `func (n *Raft) replicate(to int) { for !n.killed() { n.push(to) } }
func (n *Raft) push(to int) { if out.Success { n.nextIndex[to] += len(in.Entries) } }`,
  "entries that are taken after a snapshot was applied": `func (n *Raft) apply() {
	n.applyCh <- snapshot
	n.mu.Lock()
	batch := n.between(n.lastApplied, n.commitIndex)
	n.lastApplied = n.commitIndex
}`,
  "a leader that limits LeaderCommit": `func (n *Raft) Push(in *Batch, out *Ack) { n.commitIndex = in.LeaderCommit }
func (n *Raft) push() { in.LeaderCommit = min(n.commitIndex, n.matchIndex[to]) }`,
  "a cut after a return for late requests": `func (n *Raft) Push(in *Batch, out *Ack) {
	if in.PrevLogIndex+len(in.Entries) <= n.matched { return }
	n.log = append(n.log[:in.PrevLogIndex+1], in.Entries...)
}`,
  "a position that each snapshot shifts": `func (n *Raft) Snapshot(index int) {
	n.logs = n.logs[cut:]
	n.next_idx[i] -= cut
}
func (n *Raft) lead() { n.next_idx[i] = len(n.logs) }`,
  "a state that is saved without gob": `func (n *Raft) persist() { n.disk.Save(n.bytes(), nil) }
func (n *Raft) readPersist(data []byte) { binary.Read(data, order, &n.saved) }`,
  "first values in a helper of Make, or under a condition": `${saving}func (n *Raft) setUp() { n.votedFor = -1 }
func (n *Raft) Kill() { n.persist() }
func (n *Raft) load() { d.Decode(&base); n.base = base }
func Make() *Raft { n.setUp(); n.readPersist(); n.load(); if isNew { n.base = 0 }; return n }`,
  "a mistake that nobody calls": `func (n *Raft) old() { in.PrevLogTerm = n.currentTerm }
func Make() *Raft { return n }`,
};

for (const [name, source] of Object.entries(lookalikes)) {
  test(`${name} is no suspect`, () => {
    assert(!parsedGo(source).hasErrors);
    assert.equal(mistakesOf(source).behind(rules, everything)?.text, undefined);
  });
}

test("code that only looks like a mistake is left alone", () => {
  const mistakes = mistakesOf(`func (n *Raft) Push(in *Batch, out *Ack) {
	if in.PrevLogIndex < n.base {
		n.followCommit(in.LeaderCommit)
	} else if n.termAt(in.PrevLogIndex) != in.PrevLogTerm {
		return
	}
}
func (n *Raft) InstallSnapshot(in *Part, out *Ack) {
	if in.LastIncludedIndex <= n.commitIndex { return }
	n.base = in.LastIncludedIndex
}
func (n *Raft) apply() {
	message, upTo := n.nextMessage()
	n.lastApplied = upTo
}`);
  assert.equal(mistakes.behind(["lowIndex", "highIndex"], everything)?.text, undefined);
});
