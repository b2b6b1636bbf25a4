import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { findPrintCallOfLine } from "../../../../../src/features/program-logs/node/print-of-line.ts";
import { folderFor } from "../../../../unit/sources/live/folders.ts";
import { TestEditor, uriOf } from "../../../../unit/hosts/language-server/test-editor.ts";

const log = "peer 1 成为本届领导 term=2\npeer 2 成为本届领导 term=2\n";

test("a line of a log leads to the call in the Go source that printed it", async (t) => {
  const folder = await folderFor(t);
  await mkdir(join(folder, "raft"));
  const source = join(folder, "raft", "raft.go");
  await writeFile(
    source,
    'package raft\n\n\tDPrintf("peer %d 成为本届领导 term=%d", rf.me, rf.currentTerm)\n',
  );
  const uri = uriOf(join(folder, "out.log"));
  const editor = await TestEditor.open(t, undefined, { findPrintCall: findPrintCallOfLine });
  await editor.show(uri, log, "raft-output");
  const ask = (line: number, method = "textDocument/definition") =>
    editor.ask(method, uri, { position: { line, character: 3 } });
  const range = { start: { line: 2, character: 0 }, end: { line: 3, character: 0 } };
  assert.deepEqual(await ask(1), { uri: uriOf(source), range });
  assert.deepEqual(await ask(1, "textDocument/implementation"), { uri: uriOf(source), range });
  assert.equal(await ask(2), null);
});
