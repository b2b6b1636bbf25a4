import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { book } from "../../../../../src/rules/index.ts";
import type { Symptom } from "../../../../../src/sources/go-tests/diagnosis/mistake.ts";
import { Mistakes } from "../../../../../src/sources/go-tests/diagnosis/mistakes.ts";
import {
  readStudentCode,
  StudentCode,
} from "../../../../../src/sources/go-tests/lab/student-code.ts";

const everything = new Set(["restart", "snapshot", "success"] as const);

function mistakesOf(source: string): Mistakes {
  return new Mistakes(new StudentCode(new Map([["raft.go", `package raft\n${source}`]])));
}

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
 * `// here` marks the line that must be named first.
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
    "terms-never-go-back",
    "in another order",
    `func (n *Raft) persist() {
	«e.Encode(n.vote); e.Encode(n.term)¦e.Encode(n.term); e.Encode(n.vote)»
}
func (n *Raft) readPersist() {
	d.Decode(&term) // here
	d.Decode(&n.vote)
	n.term = term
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
    "noAgreement",
    "does not save the last index",
    `func (n *Raft) persist() {
	e.Encode(n.log)«¦; e.Encode(n.base)» // here
}
func (n *Raft) readPersist() { d.Decode(&n.log) }
func (n *Raft) Snapshot(index int) {
	n.base = index
}
func Make() *Raft { n.readPersist() }`,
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
    "a position in the slice",
    `func (n *Raft) Snapshot(index int) {
	n.logs = n.logs[index-n.base:]
}
func (n *Raft) lead() {
	n.next_idx[i] = len(n.logs)«¦ + n.base» // here
}`,
  ],
  [
    "lowIndex",
    "leaves lastApplied at 0",
    `${applying}func Make() *Raft {
	n.lastApplied = «0¦n.base» // here
}`,
  ],
  [
    "applyOrder",
    "does not raise lastApplied",
    `${applying}func (n *Raft) InstallSnapshot(in *Part, out *Ack) {
	if in.LastIncludedIndex <= n.commitIndex { return }
	n.base = in.LastIncludedIndex // here
	«¦n.lastApplied = n.base»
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
    "newer-term-is-adopted",
    "before it has taken over",
    `func (n *Raft) Vote(in *Ballot, out *Answer) {
	«¦n.currentTerm = max(n.currentTerm, in.Term)»
	if n.isAhead(in.LastLogTerm, in.LastLogIndex) { // here
		return
	}
	if in.Term > n.currentTerm {
		n.follow(in.Term)
	}
}`,
  ],
  [
    "noLeader",
    "waits for all replies",
    `func (n *Raft) stand() {
	group.Add(1)
	go n.peer.Call("Raft.RequestVote", in, out)
	«¦go func() {»
	group.Wait() // here
	«¦}()»
	if votes > len(n.peers)/2 { n.lead() }
}`,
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
    "otherCommand",
    "builds a request without",
    `func (n *Raft) Push(in *PushArgs, out *Ack) {
	n.check(in.Term, in.PrevLogIndex)
}
func (n *Raft) beat() {
	in := PushArgs{ // here
		Term: n.term,
		«Leader¦PrevLogIndex»: index}
}`,
  ],
  [
    "otherCommand",
    "begins with empty entries",
    `func (n *Raft) push() {
	batch := make([]Entry, «¦0, »count) // here
	batch = append(batch, n.log[from:]...)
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
    "majority-commits",
    "leave out the leader",
    `func (n *Raft) advance() {
	holders := «0¦1» // here
	for _, match := range n.matchIndex {
		if match >= index {
			holders++
		}
	}
	if holders*2 > len(n.peers) { n.commit(index) }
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
    "timeout-starts-election",
    "more replies than there are other nodes",
    `func (n *Raft) stand() {
	for i := range n.peers {
		if i != n.me {
			votes <- n.ask(i)
		}
	}
	for i := «0¦1»; i < len(n.peers); i++ { // here
		isGranted := <-votes
	}
}`,
  ],
  [
    "majority-commits",
    "without LeaderCommit",
    `func (n *Raft) Push(in *PushArgs, out *Ack) {
	n.check(in.Term, in.PrevLogIndex, in.LeaderCommit)
}
func (n *Raft) push() {
	in := PushArgs{Term: n.term, Entries: n.news()} // here
}
func (n *Raft) beat() {
	in := PushArgs{
		Term: n.term,
		«¦LeaderCommit: n.commitIndex,»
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
    const [wrong, right] = ["$1", "$2"].map((side) => {
      const text = source.replaceAll(/«([^«¦]*)¦([^«»]*)»/g, side);
      return mistakesOf(text).behind([symptom], everything);
    });
    assert(wrong?.text.includes(words), wrong?.text ?? "nothing is found");
    assert.match(wrong?.statements[0]?.line.text ?? "", /\/\/ here$/);
    assert.equal(right?.text, undefined);
  });
}

test("a mistake is not mentioned without its symptom, or before it can do harm", () => {
  const mistakes = mistakesOf(`${saving}func (n *Raft) stand() {\n\tn.currentTerm++\n}`);
  assert.match(
    mistakes.behind(["vote-is-saved"], everything)?.text ?? "",
    /^stand \(raft\.go:12\) /,
  );
  assert.equal(mistakes.behind(["no-deadlock"], everything), undefined);
  assert.equal(mistakes.behind(["vote-is-saved"], new Set()), undefined);
});

test("the stand-in lab has no mistake", async () => {
  const folder = join(import.meta.dirname, "../../../../recorder/lab/raft");
  const code = await readStudentCode([folder], folder);
  assert.notEqual(code.functions.length, 0);
  const rules = Object.keys(book).filter((id): id is keyof typeof book => id in book);
  assert.equal(new Mistakes(code).behind(rules, everything)?.text, undefined);
});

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
