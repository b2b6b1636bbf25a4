import assert from "node:assert/strict";
import { test } from "node:test";
import { quotedCommand, quotedEntry } from "../../../../src/rules/checks/entry-text.ts";

test("an entry is named by what it is and by its term", () => {
  assert.equal(quotedEntry({ kind: "noOp", term: 2 }), "the no-op of term 2");
  assert.equal(quotedEntry({ kind: "command", term: 2, command: "x=1" }), "“x=1” of term 2");
  const configuration = { voters: ["n1"], outgoing: [], learners: [] };
  const entry = { kind: "configuration", term: 2, configuration } as const;
  assert.equal(quotedEntry(entry), "a configuration of term 2");
});

test("of a long command only the beginning is shown", () => {
  const whole = "x".repeat(60);
  assert.equal(quotedCommand(whole), `“${whole}”`);
  assert.equal(quotedCommand(`${whole}y`), `“${whole}…”`);
});
