import assert from "node:assert/strict";
import { test } from "node:test";
import { commandText, entryText } from "../../../../src/rules/checks/entry-text.ts";

test("an entry is named by what it is and by its term", () => {
  assert.equal(entryText({ kind: "noOp", term: 2 }), "the no-op of term 2");
  assert.equal(entryText({ kind: "command", term: 2, command: "x=1" }), "“x=1” of term 2");
  const configuration = { voters: ["n1"], outgoing: [], learners: [] };
  const entry = { kind: "configuration", term: 2, configuration } as const;
  assert.equal(entryText(entry), "a configuration of term 2");
});

test("of a long command only the beginning is shown", () => {
  const whole = "x".repeat(60);
  assert.equal(commandText(whole), `“${whole}”`);
  assert.equal(commandText(`${whole}y`), `“${whole}…”`);
});
