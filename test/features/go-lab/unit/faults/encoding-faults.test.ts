import assert from "node:assert/strict";
import { test } from "node:test";
import { FaultFinder } from "../../../../../src/features/go-lab/faults/fault-finder.ts";
import { StackSource } from "../../../../../src/features/go-lab/faults/stack-source.ts";
import { findingsOf } from "../../../message-checks/unit/observed/replication-rules.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

const raft = `package raft

type Entry struct {
	term, index int
	command     interface{} // from Start
}

type VoteArgs struct {
	Term         int
	lastLogIndex int
	note         string
}

func (rf *Raft) Vote(args *VoteArgs, reply *VoteReply) {
}

func (rf *Raft) ask(args VoteArgs, reply VoteReply) {
	// rf.peers[0].Call("Raft.Vote", &args, &reply)
	rf.peers[1].Call("Raft.Vote", args, reply)
}
`;

/** Each finding about a test with this output, as `certainty lines: text`. */
function said(output: string, { source = raft, hasFailed = true, hasEntries = false } = {}) {
  const finder = new FaultFinder(new StackSource(parsedFiles([["/lab/raft/raft.go", source]])));
  finder.read(output);
  const faults = finder.end("TestA", { isLast: true, wasCutShort: true });
  const findings = findingsOf((onFact) => {
    const entry = { node: 0, command: "7", index: 1, term: 1 };
    onFact({ kind: "started", time: 0, ...entry, isLeader: hasEntries });
    onFact({
      kind: "testEnded",
      time: 1,
      name: "TestA",
      text: "",
      complaints: [],
      hasFailed,
      faults,
    });
  });
  return findings.map(({ certainty, clues = [], text }) => {
    const lines = clues.flatMap((clue) => (clue.kind === "line" ? [clue.line] : []));
    return `${certainty} ${lines.join()}: ${text}`;
  });
}

function panic(message: string, ...calls: readonly string[]): string {
  const frames = calls.map((call) => `${call}(...)\n\t/lab/labrpc/labrpc.go:1 +0x1\n`);
  return `panic: ${message}\n\ngoroutine 7 [running]:\n${frames.join("")}\n`;
}

function warning(field: string, type: string): string {
  return `labgob error: lower-case field ${field} of ${type} in RPC or persist/snapshot will break your Raft\n`;
}

test("arguments that are passed by value are named, with their call if only one fits", () => {
  const message = "reflect: Call using raft.VoteArgs as type *raft.VoteArgs";
  const output = panic(message, "reflect.Value.Call", "lab/labrpc.(*Service).dispatch");
  assert.deepEqual(said(output), [
    "proved 19: a node passes VoteArgs to Call, but the handler takes *VoteArgs, so the lab's network panics: pass pointers, as in &args and &reply",
  ]);
  assert.match(said(output, { source: raft.replace("// rf", "rf") }).join(), /^proved : a node/);
  assert.deepEqual(said(panic(message, "reflect.Value.Call", "lab/other.run")), []);
});

test("a reply that is passed by value is named", () => {
  const output = "ClientEnd.Call(): decode reply: gob: attempt to decode into a non-pointer\n";
  assert.match(said(output).join(), /^proved : a node passes its reply to Call by value/);
});

test("a panic about a struct without exported fields points at these fields, once", () => {
  const output = panic("gob: type raft.Entry has no exported fields", "lab/labrpc.Call");
  assert.deepEqual(said(warning("term", "Entry") + output), [
    "proved 4,4,5: Entry has the fields term, index, command in lower case, and Go panics when it must send the struct: each name must begin with a capital letter",
  ]);
});

test("a field in lower case is a hint only if the test has failed and may have needed the field", () => {
  const output = warning("lastLogIndex", "VoteArgs") + warning("note", "VoteArgs");
  assert.deepEqual(said(output, { hasEntries: true }), [
    "likely 10: VoteArgs has the field lastLogIndex in lower case, and Go neither sends nor saves such a field: each name must begin with a capital letter",
  ]);
  assert.deepEqual(said(output), []);
  assert.deepEqual(said(output, { hasEntries: true, hasFailed: false }), []);
});
