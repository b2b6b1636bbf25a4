import assert from "node:assert/strict";
import { test } from "node:test";
import { restartFlawIn } from "../../../../../src/features/go-lab/faults/restart-flaws.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

function flawWith({ save = "", read = "", before = "", after = "" }): string | undefined {
  const text = `package raft
func (n *Node) Snapshot(upTo int, data []byte) {
	n.base = upTo; n.persist()
}
func (n *Node) persist() {
	e.Encode(n.log)
	${save}
}
func (n *Node) readPersist() {
	d.Decode(&n.log)
	${read}
}
func Make() {
	${before}
	n.readPersist()
	${after}
}`;
  const flaw = restartFlawIn(new StudentCode(parsedFiles([["raft.go", text]])));
  return flaw && `${flaw.kind} ${flaw.fields.join()} in ${flaw.at.name}:${flaw.at.line}`;
}

const kept = { save: "e.Encode(n.base)", read: "n.base = base\nn.done = base\nn.votedFor = vote" };

test("the index of the snapshot is lost unless it is saved, or worked out at the restart", () => {
  assert.equal(flawWith({ after: "n.base = 0" }), "unsaved base in persist:6");
  assert.equal(flawWith(kept), undefined);
  assert.equal(flawWith({ after: "n.base = n.log[0].Index" }), undefined);
});

test("a restored index is lost if Make gives it its first value afterwards", () => {
  assert.equal(flawWith({ ...kept, after: "n.done = 0" }), "overwritten done in Make:18");
  assert.equal(flawWith({ ...kept, before: "n.done = 0" }), undefined);
  assert.equal(flawWith({ ...kept, after: "n.done = 0\nn.done = n.base" }), undefined);
  assert.equal(flawWith({ ...kept, after: "n.votes = 0\nn.votedFor = -1" }), undefined);
});
