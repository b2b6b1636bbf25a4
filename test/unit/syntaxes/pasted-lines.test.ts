import assert from "node:assert/strict";
import { test } from "node:test";
import { grammarOf } from "./tokens.ts";

test("in any log, only the lab's words about the leader get our colours", async () => {
  const grammar = await grammarOf("raft-in-log");
  assert.deepEqual(grammar.shown("INFO LEADER => 127.0.0.1:8000"), [
    "LEADER =>  keyword.control.role.leader",
    "127.0.0.1:8000  entity.name.type.node",
  ]);
  assert.deepEqual(grammar.shown("GET /leader => 200"), []);
});

test("in a terminal's text, a printed file is coloured, but not the prompt after it", async () => {
  const shown = (await grammarOf("raft-account")).shown('{"x": {"y": 7}}me@vm:~$ ls').join("\n");
  assert.match(shown, /7 {2}constant\.numeric/);
  assert.doesNotMatch(shown, /me@vm/);
});
