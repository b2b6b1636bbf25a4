import assert from "node:assert/strict";
import { test } from "node:test";
import type { SemanticTokens } from "vscode-languageserver";
import { TestEditor, until } from "./test-editor.ts";

const uri = "vscode-vfs://lab/scenarios/a.raft";
const whole = "title  A test\nshows  It works.\nnodes  3\n\nrun 1 s\n";

/** The underlined parts of the text, each with its message. */
function underlined(editor: TestEditor, text: string): readonly string[] {
  const lines = text.split("\n");
  return editor.diagnostics(uri).map(({ range: { start, end }, message }) => {
    assert(start.line === end.line && typeof message === "string");
    return `${start.line + 1}: ${lines[start.line]?.slice(start.character, end.character)}: ${message}`;
  });
}

test("what is wrong with a scenario is underlined as one types, until it is mended or closed", async (t) => {
  const editor = await TestEditor.open(t);
  await editor.show(uri, whole, "raft-scenario");
  const wrong = `${whole}crash n7\nsubmit "x=1" too\nrun\n`;
  await editor.change(uri, { text: wrong });
  await until(
    () => editor.diagnostics(uri).length === 3,
    () => "three problems",
  );
  const [node = "", end = "", time = ""] = underlined(editor, wrong);
  assert.match(node, /^6: n7: a node .* is expected here/);
  assert.match(end, /^7: too: /);
  assert.match(time, /^8: : a length of time.* but the line ends$/);

  await editor.change(uri, { text: whole });
  await until(
    () => editor.diagnostics(uri).length === 0,
    () => "no problem",
  );
  await editor.change(uri, { text: "run" });
  await until(
    () => editor.diagnostics(uri).length > 0,
    () => "problems",
  );
  await editor.hide(uri);
  await until(
    () => editor.diagnostics(uri).length === 0,
    () => "nothing about a closed file",
  );
});

test("a puzzle is played as one types, and the move that its solution cannot make is underlined", async (t) => {
  const editor = await TestEditor.open(t);
  const puzzle =
    "title A\ngoal B\nnodes 3\nallow restart\nwin when stale read\nsolution\n  restart n1";
  await editor.show(uri, puzzle, "raft-scenario");
  await until(
    () => editor.diagnostics(uri).length > 0,
    () => "a problem",
  );
  assert.deepEqual(underlined(editor, puzzle), ["7: restart: n1 is not down"]);
});

test("a scenario is no file of a lab: nothing else is told of it, and no folder is watched", async (t) => {
  const editor = await TestEditor.open(t);
  await editor.show(uri, whole, "raft-scenario");
  const { data } = await editor.ask<SemanticTokens>("textDocument/semanticTokens/full", uri);
  assert.deepEqual(data, []);
  assert.equal(
    await editor.ask("textDocument/hover", uri, { position: { line: 0, character: 1 } }),
    null,
  );
  assert.deepEqual([editor.watched, editor.errors], [[], []]);
});

test("whatever stands in a scenario, no more problems are told than an editor shows", async (t) => {
  const editor = await TestEditor.open(t);
  await editor.show(uri, "x\n".repeat(20_000), "raft-scenario");
  await until(
    () => editor.diagnostics(uri).length > 0,
    () => "problems",
  );
  assert.equal(editor.diagnostics(uri).length, 1000);
});

test("while a long scenario is read, questions are answered, and only its last text is told of", async (t) => {
  const editor = await TestEditor.open(t);
  // Nearly as long as a scenario may be, so that a fast computer is still reading when the response comes.
  const long = whole + "run 1 s\n".repeat(120_000);
  await editor.show(uri, `${long}first\n`, "raft-scenario");
  await editor.ask("textDocument/hover", uri, { position: { line: 0, character: 1 } });
  assert.equal(editor.published.length, 0);
  await editor.change(uri, { text: `${whole}last\n` });
  await until(
    () => editor.diagnostics(uri).length > 0,
    () => "a problem",
  );
  assert.equal(editor.published.length, 1);
  assert.match(underlined(editor, `${whole}last\n`)[0] ?? "", /^6: last: /);
});
