import assert from "node:assert/strict";
import { test } from "node:test";
import {
  blankCommentsAndStrings,
  Insertions,
} from "../../../../../src/features/go-lab/lab/go-source.ts";
import {
  addServiceCalls,
  persisterFieldIn,
} from "../../../../../src/features/go-lab/instrument/service-calls.ts";

function patched(header: string): string {
  const text = `package raft\n${header} {}`;
  const insertions = new Insertions(text);
  addServiceCalls(insertions, blankCommentsAndStrings(text), "disk");
  return insertions.toString().slice("package raft\n".length);
}

test("the results of Start get names, so that a deferred call can read them", () => {
  assert.equal(
    patched("func (r *Raft) Start(c interface{}) (int, int, bool)"),
    "func (r *Raft) Start(c interface{}) (raftlab0 int, raftlab1 int, raftlab2 bool) { defer raftlab.RaftLabStart(r.disk, c, &raftlab0, &raftlab1, &raftlab2);}",
  );
  assert.equal(
    patched("func (r *Raft) CondInstallSnapshot(term int, index int, data []byte) bool"),
    "func (r *Raft) CondInstallSnapshot(term int, index int, data []byte) (raftlab0 bool ) { if r != nil { defer raftlab.RaftLabCondInstall(r.disk, index, &raftlab0) };}",
  );
});

test("the tester may still call Snapshot on a node that is nil", () => {
  assert.equal(
    patched("func (r *Raft) Snapshot(index int, data []byte)"),
    "func (r *Raft) Snapshot(index int, data []byte) { if r != nil { raftlab.RaftLabSnapshot(r.disk, index, data) };}",
  );
});

test("a receiver that is no pointer is not compared with nil, which Go would refuse", () => {
  assert.equal(
    patched("func (r Raft) Snapshot(index int, data []byte)"),
    "func (r Raft) Snapshot(index int, data []byte) { raftlab.RaftLabSnapshot(r.disk, index, data);}",
  );
});

test("results that have names keep them", () => {
  assert.equal(
    patched("func (rf *Raft) Start(c any) (index, term int, ok bool)"),
    "func (rf *Raft) Start(c any) (index, term int, ok bool) { defer raftlab.RaftLabStart(rf.disk, c, &index, &term, &ok);}",
  );
});

test("a function that we cannot read stays as it is", () => {
  for (const header of [
    "func (rf *Raft) Start(c any) (_ int, term int, ok bool)",
    "func (rf *Raft) Start(c any) (int64, int, bool)",
    "func (rf *Raft) Start(_ any) (int, int, bool)",
    "func (rf *Raft) Snapshot(int, []byte)",
    "func (t *Timer) Start(c any) (int, int, bool)",
    "func Make(size int) *Log",
  ]) {
    assert.equal(patched(header), `${header} {}`);
  }
});

test("the field with the persister is found by its type", () => {
  const struct = (field: string) => `type Raft struct {\n\tme int\n\t${field}\n}`;
  assert.equal(persisterFieldIn(struct("disk  *Persister")), "disk");
  assert.equal(persisterFieldIn(struct("persister *tester.Persister")), "persister");
  assert.equal(persisterFieldIn(struct("log []Entry")), undefined);
});
