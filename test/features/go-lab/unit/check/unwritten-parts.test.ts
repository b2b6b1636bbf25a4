import assert from "node:assert/strict";
import { test } from "node:test";
import {
  unwrittenParts,
  unwrittenServiceParts,
} from "../../../../../src/features/go-lab/check/unwritten-parts.ts";
import { testFunctionPattern } from "../../../../../src/features/go-lab/lab/go-source.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

const written = {
  vote: "reply.Term = rf.term",
  start: "rf.log = append(rf.log, Entry{Command: command})\nreturn 1, 1, true",
  persist: "rf.persister.Save(rf.encoded(), nil)",
  snapshot: "rf.log = rf.log[index:]",
  more: "",
};

function raftWith(bodies: Partial<typeof written>): string {
  const { vote, start, persist, snapshot, more } = { ...written, ...bodies };
  return `package raft
func (rf *Raft) RequestVote(args *Args, reply *Reply) {\n${vote}\n}
func (rf *Raft) Start(command interface{}) (int, int, bool) {\n${start}\n}
func (rf *Raft) persist() {\n${persist}\n}
func (rf *Raft) Snapshot(index int, snapshot []byte) {\n${snapshot}\n}
${more}
`;
}

function unwrittenWith(bodies: Partial<typeof written>, tests = ["3A", "3B", "3C", "3D"]) {
  const code = new StudentCode(parsedFiles([["raft.go", raftWith(bodies)]]));
  const names = tests.map((part) => `TestX${part}`);
  return unwrittenParts(code, names, "").unwritten.map(({ part }) => part);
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

const tester = `
func Make() *Raft { rf := &Raft{}; rf.Start(nil); return rf }
func makeCluster() *cluster { c := &cluster{}; c.start(0); return c }
func (c *cluster) start(i int) { c.nodes[i] = Make() }
func (c *cluster) one(command int) { c.nodes[0].Start(command) }
func churn(c *cluster) { c.crash(1); c.start(1) }
func TestElection(t *testing.T) { makeCluster().leader() // No Start(1), and no snapshot.
}
func TestAgree(t *testing.T) { makeCluster().one(1) }
func TestChurn(t *testing.T) { churn(makeCluster()) }
func TestOtherPackage(t *testing.T) { tester.New().Restart(1) }
func TestSnapshots(t *testing.T) { makeCluster().one(1) }
func TestAgree3B(t *testing.T) { makeCluster().one(1) }
`;

/** The function, and the tests that wait for it. */
function waitingWith(bodies: Partial<typeof written>) {
  const text = raftWith(bodies);
  const names = Array.from(tester.matchAll(testFunctionPattern), ([, name = ""]) => name);
  const code = new StudentCode(parsedFiles([["raft.go", text]]));
  const { waiting } = unwrittenParts(code, names, text + tester);
  return waiting && `${waiting.function}: ${waiting.tests.join(" ").replaceAll("Test", "")}`;
}

test("a test without a part in its name waits if its code needs a function that is not written", () => {
  assert.equal(waitingWith({}), undefined);
  assert.equal(waitingWith({ snapshot: "" }), "Snapshot: Snapshots");
  assert.equal(waitingWith({ persist: "" }), "persist: Churn OtherPackage Snapshots");
  assert.equal(
    waitingWith({ start: "return -1, -1, true", persist: "" }),
    "Start: Agree Churn OtherPackage Snapshots",
  );
  assert.equal(
    waitingWith({ vote: "" }),
    "RequestVote: Election Agree Churn OtherPackage Snapshots",
  );
});

const service = {
  start: written.start,
  submit: "rsm.rf.Start(Op{Req: req})",
  get: "reply.Value = kv.values[args.Key]",
  snapshot: "return kv.encoded()",
  reader: "rsm.rf.Snapshot(index, rsm.sm.Snapshot())",
  more: "",
};

/** Such as `4B RSM.Submit`. The tester's own call of a snapshot does not count. */
function unwrittenOfService(
  bodies: Partial<typeof service>,
  parts = ["4B", "4C"],
  isSharded = false,
) {
  const { start, submit, get, snapshot, reader, more } = { ...service, ...bodies };
  const raft = `package raft\nfunc (rf *Raft) Start(command any) (int, int, bool) {\n${start}\n}`;
  const text = `package kvraft
func (rsm *RSM) Submit(req any) (Err, any) {\n${submit}\n}
func (rsm *RSM) read() {\n${reader}\n}
func (kv *KVServer) Get(args *Args, reply *Reply) {\n${get}\n}
func (kv *KVServer) Snapshot() []byte {\n${snapshot}\n}
${more}`;
  const config =
    "package kvraft\nfunc (cfg *config) size() int {\nreturn cfg.disk.SnapshotSize()\n}";
  const { unwritten, waiting } = unwrittenServiceParts(
    new StudentCode(parsedFiles([["../raft/raft.go", raft]])),
    new StudentCode(
      parsedFiles([
        ["server.go", text],
        ["config.go", config],
      ]),
    ),
    parts.map((part, at) => `Test${at === 1 ? "Snapshot" : "Basic"}${part}`),
    isSharded,
  );
  return [
    ...unwritten.map((each) => `${each.part} ${each.function}`.trim()),
    ...(waiting?.tests ?? []),
  ];
}

test("the first part of a service needs Start, Submit and a handler", () => {
  assert.deepEqual(unwrittenOfService({}), []);
  assert.deepEqual(unwrittenOfService({ start: "return -1, -1, true" }), ["4B Raft.Start"]);
  assert.deepEqual(unwrittenOfService({ submit: "return Err, nil", get: "" }), ["4B RSM.Submit"]);
  assert.deepEqual(unwrittenOfService({ get: "" }, ["5A", ""], true), [
    "KVServer.Get",
    "5A KVServer.Get",
  ]);
  const more = "func (kv *KVServer) Do(args *Args, reply *Reply) {\nkv.do(args)\n}";
  assert.deepEqual(unwrittenOfService({ get: "", more }), []);
});

test("a service lacks its part for snapshots if it takes none, unless the lab has no such part", () => {
  assert.deepEqual(unwrittenOfService({ snapshot: "return nil" }), ["4C KVServer.Snapshot"]);
  assert.deepEqual(unwrittenOfService({ reader: "" }, ["3A", "3B"]), ["3B"]);
  assert.deepEqual(unwrittenOfService({ reader: "" }, ["", ""]), ["TestSnapshot"]);
  assert.deepEqual(unwrittenOfService({ reader: "" }, ["5A", "5B"], true), []);
});
