import assert from "node:assert/strict";
import { test } from "node:test";
import { shortened } from "../../../../../src/cluster/index.ts";
import { entryText } from "../../../../../src/views/wording/sentences/entry-text.ts";

const format = { nameOf: (id: string) => id };

test("an entry says what was typed", () => {
  const said = (command: string) => entryText({ kind: "command", term: 1, command }, format);
  assert.equal(said('{"x": 1}'), "x=1");
  assert.equal(said('{"x": 1, "y": "two"}'), 'x=1, y="two"');
  assert.equal(said(String.raw`{"\u4f60": "\u4e16\u754c \ud83d\ude80"}`), '你="世界 🚀"');
  assert.equal(said(String.raw`{"x": "\u202e\n \\u4e16 \""}`), String.raw`x="\u202e\n \\u4e16 \""`);
  assert.equal(said("{}"), "{}");
  assert.equal(said("no JSON"), "no JSON");
  assert.equal(said('{"a\\u202eb\\n": 1}'), "a�b�=1");
  assert.equal(entryText({ kind: "noOp", term: 1 }, format), "empty (no-op)");
  const long = said(`{"x": "${"y".repeat(60_000)}"}`);
  assert.equal(long.length, 200);
  assert(long.endsWith("…"));
  const chinese = said(`{"x": "${String.raw`\u4e16`.repeat(10_000)}"}`);
  assert.equal(chinese, `x="${"世".repeat(196)}…`);
});

test("a text that is cut keeps its characters whole", () => {
  assert.equal(shortened("abcdef", 6), "abcdef");
  assert.equal(shortened("abcdefg", 6), "abcde…");
  assert.equal(shortened("abcd😀fg", 6), "abcd…");
});
