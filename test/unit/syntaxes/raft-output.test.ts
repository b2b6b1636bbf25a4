import assert from "node:assert/strict";
import { test } from "node:test";
import { grammarOf } from "./tokens.ts";

const grammar = await grammarOf("raft-output");

test("nodes, terms and roles stand out, however the program names them", () => {
  assert.deepEqual(grammar.shown("000300 VOTE S1 starts election for T1"), [
    "000300  comment.line.time",
    "S1  entity.name.type.node",
    "election  variable.parameter.role.candidate",
    "T1  constant.numeric.term",
  ]);
  assert.deepEqual(grammar.shown("2025/03/02 10:15:04 [1] becomes leader, term 1"), [
    "2025/03/02 10:15:04  comment.line.time",
    "[1]  entity.name.type.node",
    "leader  keyword.control.role.leader",
    "term 1  constant.numeric.term",
  ]);
});

test("what the tester says stands out by how the test ended", () => {
  const shown = (line: string) => grammar.shown(line)[0]?.split("  ").at(-1);
  assert.equal(shown("Test (3A): initial election ..."), "markup.heading.test");
  assert.equal(shown("--- FAIL: TestManyElections3A (1.02s)"), "invalid.illegal.failed");
  assert.equal(shown("    config.go:444: term 2 has 2 (>1) leaders"), "invalid.illegal.failed");
  assert.equal(shown("  ... Passed --   3.0  3   58"), "comment.line.passed");
});

test("levels and times are left to the Log language, and roles count in capitals, too", () => {
  assert.deepEqual(grammar.shown("10:00:01.520 INFO n1 becomes LEADER in term 3"), [
    "10:00:01.520  log.date",
    "INFO  log.level",
    "n1  entity.name.type.node",
    "LEADER  keyword.control.role.leader",
    "term 3  constant.numeric.term",
  ]);
  for (const start of ["server", "term", "    testing.go:12:"]) {
    const shown = grammar.shown(`${start} 10:00:01 [WARN]`);
    assert.deepEqual(shown.slice(-2), ["10:00:01  log.date", "[WARN]  log.level"]);
  }
});

test("an address is one node", () => {
  assert.deepEqual(grammar.shown("[ERROR] peer 192.0.2.2:4647 has newer term"), [
    "[ERROR]  log.level",
    "192.0.2.2:4647  entity.name.type.node",
  ]);
});

test("a role in a string is bold, and keeps the colour of a string", () => {
  assert.deepEqual(grammar.shown('msg="n1 is leader"'), [
    '"n1 is  string log.string',
    "leader  string log.string strong",
    '"  string log.string',
  ]);
});
