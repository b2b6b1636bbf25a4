import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { folderWith } from "../../../support/vault-logs.ts";
import { log, TestEditor, testTiming, until, uriOf, waitUntilQuiet } from "./test-editor.ts";

const [first, second] = ["127.0.0.1_8000", "127.0.0.1_8001"];
const timing = { ...testTiming, settleMillis: 0 };

/** The first log is open, and the editor has asked for these things. */
async function editorWith(context: TestContext, ...methods: readonly string[]) {
  const text = log("1:x=1");
  const folder = await folderWith(context, { [`${first}.log`]: text, [`${second}.log`]: text });
  const editor = await TestEditor.open(context, timing);
  const uri = uriOf(join(folder, `${first}.log`));
  await editor.show(uri, text);
  await until(
    () => editor.refreshes.length > 0,
    () => "the first check",
  );
  for (const method of methods) await editor.ask(`textDocument/${method}`, uri);
  /** What the editor must ask for again after it has reported a change of this file. */
  return async (name: string, content?: string) => {
    await waitUntilQuiet(timing);
    editor.refreshes.length = 0;
    if (content !== undefined) await writeFile(join(folder, name), content);
    await editor.changedOnDisk(uriOf(join(folder, name)));
    await until(
      () => content === undefined || editor.refreshes.includes("highlights"),
      () => "the check",
    );
    await waitUntilQuiet(timing);
    return [...new Set(editor.refreshes)].toSorted();
  };
}

test("the editor asks for its lenses again only if one has changed", async (context) => {
  const after = await editorWith(context, "codeLens");
  assert.deepEqual(await after(`${second}.log`, log("1:x=1 1:x=2")), ["highlights"]);
  const vote = '{"term": 1, "voted_for": "127.0.0.1:8000"}';
  assert.deepEqual(await after(`${first}.storage`, vote), ["codeLens", "highlights"]);
});

test("an editor that has asked for semantic tokens asks again after a check", async (context) => {
  const after = await editorWith(context, "semanticTokens/full");
  const refreshed = await after(`${second}.log`, log("1:x=1 1:x=2"));
  assert.deepEqual(refreshed, ["highlights", "semanticTokens"]);
});

test("a file event without a change costs the editor nothing", async (context) => {
  const after = await editorWith(context, "codeLens");
  for (const stem of [first, second]) assert.deepEqual(await after(`${stem}.log`), []);
});
