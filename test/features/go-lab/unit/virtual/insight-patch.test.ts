import assert from "node:assert/strict";
import { test } from "node:test";
import { patchForInsight } from "../../../../../src/features/go-lab/virtual/insight-patch.ts";

/** The patched code after the line with the package and the import. */
function patched(code: string): string | undefined {
  const text = patchForInsight(`package raft\n${code}`, "lab");
  return text?.slice(text.indexOf("\n") + 1).replaceAll("raftlabInsight.RaftLab", "");
}

const make = "func Make(peers []*End, me int, disk *tester.Persister, applyCh chan Msg)";

test("an exported method of Raft says for which node its goroutine works", () => {
  assert.equal(
    patched("func (r *Raft) Vote(a *A) {\n}"),
    "func (r *Raft) Vote(a *A) { defer Leave(Enter(r));\n}",
  );
  assert.equal(patched("func (r *Raft) vote() {}\nfunc (l *Log) Last() {}"), undefined);
  assert.equal(patched("func (r Raft) Me() {}\nfunc (_ *Raft) None() {}"), undefined);
});

test("a method of Raft that decodes shows its node before Make has returned", () => {
  assert.equal(
    patched("func (r *Raft) vote() {}\nfunc (r *Raft) load() { d := labgob.NewDecoder(b) }"),
    "func (r *Raft) vote() {}\nfunc (r *Raft) load() { Restores(r); d := labgob.NewDecoder(b) }",
  );
});

test("the result of Make gets a name unless it has one", () => {
  assert.equal(
    patched(`${make} api.Raft { return build() }`),
    `${make} (raftlabMade api.Raft) { defer EndMake(BeginMake(disk), &raftlabMade); return build() }`,
  );
  assert.equal(
    patched(`${make} (rf *Raft) {\n}`),
    `${make} (rf *Raft) { defer EndMake(BeginMake(disk), &rf);\n}`,
  );
  assert.equal(patched(`${make} (*Raft, error) {\n}`), undefined);
});

test("in Make, the recorder gives the node its number first", () => {
  const own = "raftlab.RaftLabMember(peers, me, disk); raftlab.RaftLabMake(disk, applyCh);";
  assert.equal(
    patched(`${make} (rf *Raft) { ${own}\n}`),
    `${make} (rf *Raft) { ${own} defer EndMake(BeginMake(disk), &rf);\n}`,
  );
});
