import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { InlayHint } from "vscode-languageserver";
import { TestEditor } from "./test-editor.ts";

/** The hints of a log with these commands. */
async function hintsOf(t: TestContext, ...commands: readonly string[]) {
  const editor = await TestEditor.open(t);
  const uri = "untitled:log";
  await editor.show(uri, commands.map((each) => `{"term": 1, "command": ${each}}\r\n`).join(""));
  const range = { start: { line: 0, character: 0 }, end: { line: commands.length, character: 0 } };
  return await editor.ask<InlayHint[]>("textDocument/inlayHint", uri, { range });
}

test("an entry with escapes has its readable text at the end of its line", async (t) => {
  const hints = await hintsOf(t, '{"x": 1}', String.raw`{"\u00fc": "\u65e5\u672c\u8a9e"}`);
  assert.deepEqual(hints, [
    { position: { line: 1, character: 56 }, label: 'ü="日本語"', paddingLeft: true },
  ]);
});

test("an entry has no hint if that would be no easier to read", async (t) => {
  const commands = [
    String.raw`{"x": "\u202e\u0007"}`,
    String.raw`{"x": "C:\\u00fc"}`,
    String.raw`{"x": "\u00fc`,
  ];
  assert.deepEqual(await hintsOf(t, ...commands), []);
});

test("a hint is short, and has no invisible characters", async (t) => {
  const long = String.raw`\ud83d\ude80`.repeat(5000);
  const hints = await hintsOf(t, String.raw`{"\u202e\u00fc": "\u2066\u2028"}`, `{"x": "${long}"}`);
  assert.deepEqual(
    hints.map(({ label }) => label),
    [String.raw`�ü="\u2066\u2028"`, `x="${"🚀".repeat(18)}…`],
  );
});
