import assert from "node:assert/strict";
import { test } from "node:test";
import { expressionAt } from "../../../../../../src/features/go-lab/vscode/debugging/expression-at.ts";

/** `|` is the cursor. */
const at = (line: string) => expressionAt(line.replace("|", ""), line.indexOf("|"));

test("the field at the cursor comes with what leads to it, and with its index", () => {
  assert.equal(at("if rf.voted|For == -1 {"), "rf.votedFor");
  assert.equal(at("rf.votedFor| = -1"), "rf.votedFor");
  assert.equal(at("x := rf.log[rf.match[i]].|Term + 1"), "rf.log[rf.match[i]].Term");
  assert.equal(at("rf.next|Index[peer] = 1"), "rf.nextIndex[peer]");
  assert.equal(at("rf.log[rf.commit|Index].Term"), "rf.commitIndex");
  assert.equal(at("x = rf.l|og[:index]"), "rf.log");
});

test("there is no field between names, and an open bracket is left out", () => {
  assert.equal(at("a =| = b"), "");
  assert.equal(at("|"), "");
  assert.equal(at("rf.l|og[i +"), "rf.log");
  assert.equal(at("i].Te|rm"), "i].Term");
});
