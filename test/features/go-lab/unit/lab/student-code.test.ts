import assert from "node:assert/strict";
import { test } from "node:test";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

function codeWith(functions: string, tests = ""): StudentCode {
  return new StudentCode(
    parsedFiles([
      ["raft.go", `package raft\n${functions}`],
      ["own_test.go", `package raft\n${tests}`],
    ]),
  );
}

function namesIn({ functions }: StudentCode): readonly string[] {
  return functions.map(({ name }) => name);
}

const store = "func (n *Node) Store() {}\n";

test("a function that nobody calls cannot run, but one that is passed on can", () => {
  const namesWith = (use: string) => namesIn(codeWith(`${store}func Make() { ${use} }`));
  assert.deepEqual(namesWith("/* n.Store() */"), ["Make"]);
  assert.deepEqual(namesWith("time.AfterFunc(1, n.Store)"), ["Store", "Make"]);
});

test("a function that only a test calls is the student's, and the test is not", () => {
  const code = codeWith(`${store}func Make() {}`, "func TestA() { n.Store() }");
  assert.deepEqual(namesIn(code), ["Store", "Make"]);
});

test("a method of the tester is not the student's", () => {
  assert.deepEqual(namesIn(codeWith(`${store}func (cfg *config) applier() {}`)), ["Store"]);
});

test("Make and Start are known by their signatures", () => {
  const { make, start } = codeWith(`func (n *Node) Submit(command any) (int, int, bool) {}
func New(ends []*labrpc.ClientEnd, me int, disk *Persister, out chan ApplyMsg) *Node {}`);
  assert.deepEqual([make?.name, start?.name], ["New", "Submit"]);
});

test("a generic function is followed like any other", () => {
  for (const call of ["ask(n.log)", "ask[Entry](n.log)", "ask[Entry](n.log, 1)", "n.log.ask()"]) {
    const head = call.includes(".ask") ? "(l *Log[T]) ask" : "ask[T any]";
    const code = codeWith(`func ${head}(list []T) {}\nfunc (n *Node) push() { ok = ${call} }`);
    const [caller] = code.callersOf(code.named("ask")[0] ?? assert.fail(call));
    assert.equal(caller?.name, "push", call);
  }
});
