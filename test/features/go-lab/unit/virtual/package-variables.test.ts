import assert from "node:assert/strict";
import { test } from "node:test";
import { changedVariablesIn } from "../../../../../src/features/go-lab/virtual/package-variables.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

/** The names found in a file with these declarations, and a method of Raft with this body. */
function namesIn(declarations: string, body: string): string {
  const text = `package raft\n${declarations}\nfunc (rf *Raft) tick(round int) {\n${body}\n}\n`;
  const found = changedVariablesIn(parsedFiles([["raft.go", text]]));
  return found.map(({ name }) => name).join();
}

const counter = "type tally struct{ n int }\nvar seen tally";

const changed: Readonly<Record<string, readonly [declarations: string, body: string]>> = {
  "an assignment": ["var seen int", "seen = round"],
  "an increment": ["var seen = 0", "if round > 0 { seen++ }"],
  "an operator with an assignment": ["var seen int", "seen <<= 1"],
  "the first of two targets": ["var other, seen int", "seen, rf.term = 1, 2"],
  "a field of an element": ["var seen [5]struct{ n int }", "seen[rf.ids[0]].n += 1"],
  "a write through its pointer": ["var seen = new(int)", "*seen = 1"],
  "a deleted key": ["var seen = map[int]bool{}", "delete(seen, round)"],
  "a function of sync/atomic": ["var seen int64", "atomic.AddInt64(&seen, 1)"],
  "a method of an atomic": ["var seen atomic.Int64", "rf.id = seen.Add(1)"],
  "locking it": ["var seen sync.Mutex", "seen.Lock()"],
  "a send": ["var seen = make(chan int, 1)", "seen <- round"],
  "a receive": ["var seen = make(chan int, 1)", "select { case <-seen: }"],
  "drawing a number": ["var seen = rand.New(rand.NewSource(1))", "rf.wait = seen.Intn(9)"],
  "a method that writes": [`${counter}\nfunc (t *tally) bump() { t.n++ }`, "seen.bump()"],
  "a function that a method uses": ["var seen int\nfunc note() { seen++ }", "go note()"],
  Make: ["var seen int\nfunc Make() { seen++ }", ""],
  "a closure": ["var (\n\tother = T{\n\t\tround: 1,\n\t}\n\tseen int\n)", "go func() { seen++ }()"],
  "a line after the block that hides it": ["var seen int", "if seen := 1; seen > 0 {\n}\nseen++"],
};

for (const [name, [declarations, body]] of Object.entries(changed)) {
  test(`a package variable is changed by ${name}`, () => {
    assert.equal(namesIn(declarations, body), "seen");
  });
}

const unchanged: Readonly<Record<string, readonly [declarations: string, body: string]>> = {
  "a flag that is read": ["var loud = false", "if loud == true && rf.n <= 1 { rf.loud = loud }"],
  "a logger that prints": ["var out = log.New(os.Stderr, ``, 0)", 'out.Printf("out = %d", 1)'],
  "a level that init sets": ["var level int\nfunc init() { level = 2 }", "rf.init(level)"],
  "a level that only init has set": [
    "var level int\nfunc init() { setUp() }\nfunc setUp() { level = 2 }",
    "",
  ],
  "a level that is loaded": ["var level int32", "rf.n = atomic.LoadInt32(&level)"],
  "a mask": ["var mask = 7", "rf.n = round & mask"],
  "an index on the left side": ["var first = 1", "rf.next[first], rf.n = 1, 2"],
  "a value that is sent": ["var ping = 1", "rf.wake <- ping"],
  "a table that is read": ["var names = map[int]string{}", "name, ok := names[round], true"],
  "a parameter of the same name": ["var round int", "round++"],
  "a local of the same name": ["var count int", "count, n := 0, 1\nif n > 0 { count++ }"],
  "a declared local": [
    "var count int",
    "var f func(int)\nvar n, count int\nif n > 0 {\n}\ncount++",
  ],
  "a parameter of a closure": ["var peer int", "go func(v interface{}, peer int) { peer++ }(1, 2)"],
  "a method that reads": [`${counter}\nfunc (t *tally) size() int { return t.n }`, "seen.size()"],
  "a comment": ["var count int", "// count++"],
};

for (const [name, [declarations, body]] of Object.entries(unchanged)) {
  test(`${name} is no changed package variable`, () => {
    assert.equal(namesIn(declarations, body), "");
  });
}

test("a variable has the line that declares it and the first that changes it, in any file", () => {
  const files = parsedFiles([
    ["raft.go", "package raft\n\nfunc Make() {\n\tnotes.Count++\n\tnotes.Count++\n}\n"],
    ["../notes/notes.go", "package notes\n\nvar (\n\tLevel int\n\tCount int\n)\n"],
  ]);
  assert.deepEqual(changedVariablesIn(files), [
    { name: "Count", declaredAt: "../notes/notes.go:5", changedAt: "raft.go:4" },
  ]);
});

test("of two variables with one name, only that of the package which changes it is named", () => {
  const files = parsedFiles([
    ["server.go", "package kv\nvar seen int\nfunc start(disk *tester.Persister) { seen++ }"],
    ["../raft/raft.go", "package raft\nvar seen int"],
  ]);
  assert.deepEqual(changedVariablesIn(files), [
    { name: "seen", declaredAt: "server.go:2", changedAt: "server.go:3" },
  ]);
});

test("a variable that only a clerk changes is shared in real time, too", () => {
  assert.equal(namesIn("var seen int\nfunc (ck *Clerk) Get() { seen++ }", ""), "");
});
