import assert from "node:assert/strict";
import { test } from "node:test";
import { unwrittenParts } from "../../../../../src/sources/go-tests/check/unwritten-parts.ts";
import { StudentCode } from "../../../../../src/sources/go-tests/lab/student-code.ts";
import { parsedFiles } from "../../../../support/parsed-go.ts";

const written = {
  vote: "reply.Term = rf.term",
  start: "rf.log = append(rf.log, Entry{Command: command})\nreturn 1, 1, true",
  persist: "rf.persister.Save(rf.encoded(), nil)",
  snapshot: "rf.log = rf.log[index:]",
  more: "",
};

function unwrittenWith(bodies: Partial<typeof written>, tests = ["3A", "3B", "3C", "3D"]) {
  const { vote, start, persist, snapshot, more } = { ...written, ...bodies };
  const text = `package raft
func (rf *Raft) RequestVote(args *Args, reply *Reply) {\n${vote}\n}
func (rf *Raft) Start(command interface{}) (int, int, bool) {\n${start}\n}
func (rf *Raft) persist() {\n${persist}\n}
func (rf *Raft) Snapshot(index int, snapshot []byte) {\n${snapshot}\n}
${more}
`;
  const code = new StudentCode(parsedFiles([["raft.go", text]]));
  const names = tests.map((part) => `TestX${part}`);
  return unwrittenParts(code, names).map(({ part }) => part);
}

test("a part is not written if its function has only comments, prints and locks", () => {
  const idle = '// Your code here.\nrf.mu.Lock()\ndefer rf.mu.Unlock()\nDPrintf("here")';
  const start = "index := -1\nreturn index, -1, true";
  assert.deepEqual(unwrittenWith({}), []);
  assert.deepEqual(unwrittenWith({ snapshot: idle }), ["3D"]);
  assert.deepEqual(unwrittenWith({ vote: "", start, persist: idle, snapshot: "" }), [
    "3A",
    "3B",
    "3C",
    "3D",
  ]);
});

test("a part is written if another function does the work of the empty one", () => {
  const saves = "func (rf *Raft) store() {\nrf.persister.SaveRaftState(nil)\n}";
  const votes = "func (rf *Raft) Vote(args *Args, reply *Reply) {\nreply.Term = 1\n}";
  assert.deepEqual(unwrittenWith({ persist: "", vote: "", more: `${saves}\n${votes}` }), []);
  assert.deepEqual(unwrittenWith({ start: "return rf.begin(command)" }), []);
});

test("a Start that hands its command on in a literal or a goroutine is written", () => {
  assert.deepEqual(unwrittenWith({ start: "rf.in <- Entry{1, command}\nreturn 1, 1, true" }), []);
  assert.deepEqual(
    unwrittenWith({ start: "go func() { rf.add(command) }()\nreturn 1, 1, true" }),
    [],
  );
});

test("an edition without snapshots lacks no part", () => {
  assert.deepEqual(unwrittenWith({ snapshot: "" }, ["2A", "2B", "2C"]), []);
});
