import assert from "node:assert/strict";
import { test } from "node:test";
import {
  findGoMethod,
  runPattern,
  testsOfFile,
} from "../../../../../src/features/go-lab/vscode/go-tests.ts";

const source = `package raft

import "testing"

// func TestInComment3A(t *testing.T) {
/*
func TestInBlock3A(t *testing.T) {
}
*/
func TestInitialElection3A(t *testing.T) {
	text := \`
func TestInText3A(t *testing.T) {\`
}

func  TestBasicAgree3B( test *testing.T ) {}
func internalChurn(t *testing.T, unreliable bool) {}
func TestHelper(name string) {}
func BenchmarkAgree3B(b *testing.B) {}
`;

test("the tests of a file are those that go test runs, with the locations of their names", () => {
  assert.deepEqual(testsOfFile(source), [
    { name: "TestInitialElection3A", line: 9, character: 5 },
    { name: "TestBasicAgree3B", line: 14, character: 6 },
  ]);
});

test("a handler is found by its name, whatever its receiver is called", () => {
  const text = `// func (rf *Raft) RequestVote(
func RequestVote(a int) {}
func (rf *Raft) sendRequestVote(server int) bool {}

func (this *Raft) RequestVote(args *Args, reply *Reply) {
`;
  assert.deepEqual(findGoMethod(text, "RequestVote"), {
    name: "RequestVote",
    line: 4,
    character: 18,
  });
  assert.equal(findGoMethod(text, "AppendEntries"), undefined);
});

test("tests are run by their whole names", () => {
  const pattern = new RegExp(runPattern(["TestFailAgree3B", "TestRejoin3B"]));
  assert(pattern.test("TestRejoin3B"));
  assert(!pattern.test("TestRejoin3BAgain") && !pattern.test("MyTestRejoin3B"));
});
