import assert from "node:assert/strict";
import { appendFile, cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { crc32 } from "node:zlib";
import { Diagnostic, TextDocumentEdit, TextEdit, type CodeAction } from "vscode-languageserver";
import { TextDocument } from "vscode-languageserver-textdocument";
import { checkFolder } from "../../../../src/hosts/cli/check/check-folder.ts";
import { append, logAfter } from "../../../../src/raft/index.ts";
import { encodeWalInChunks } from "../../../../src/sources/live/wal/wal.ts";
import { log, TestEditor, until, uriOf } from "./test-editor.ts";

const realLab = join(import.meta.dirname, "../../../released/e9fd98e/1-restarts/raft-lab");
const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
const stem = "127.0.0.1_8001";

/** Opens a file in a copy of a real cluster's folder. */
async function opened(t: TestContext, file: string) {
  const editor = await TestEditor.open(t);
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-restore-"));
  t.after(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  await cp(realLab, folder, { recursive: true });
  const uri = uriOf(join(folder, file));
  const original = await readFile(join(folder, file), "utf8");
  await editor.show(uri, original, file.endsWith(".log") ? "raft-log" : "json");

  /** Types this text, and applies the quick fix; undefined if there is none. */
  async function restored(
    text: string,
    { source = "Raft Lab", saves = true } = {},
  ): Promise<string | undefined> {
    await editor.change(uri, { text });
    const context = { diagnostics: [{ range, source, message: "a problem" }] };
    const [action] = await editor.ask<CodeAction[]>("textDocument/codeAction", uri, {
      range,
      context,
    });
    if (action === undefined) return undefined;
    const [change] = action.edit?.documentChanges ?? [];
    assert(TextDocumentEdit.is(change));
    const save = ["raftLab.saveRestoredFile", [uri, Number(change.textDocument.version) + 1]];
    assert.deepEqual(
      action.command && [action.command.command, action.command.arguments],
      saves ? save : undefined,
    );
    const edits = change.edits.filter((edit) => TextEdit.is(edit));
    return TextDocument.applyEdits(TextDocument.create(uri, "", 0, text), edits);
  }

  /** Types this text, and waits for a problem whose message matches. */
  async function problemAfter(text: string, message: RegExp) {
    await editor.change(uri, { text });
    const messages = () => editor.diagnostics(uri).map((each) => Diagnostic.getMessageString(each));
    await until(
      () => messages().some((each) => message.test(each)),
      () => `${message}; the problems are ${messages().join()}`,
    );
    assert.equal(messages().length, 1);
    return editor.diagnostics(uri)[0] ?? assert.fail();
  }
  return { editor, uri, folder, original, restored, problemAfter };
}

test("the quick fix restores a log after any edit", async (t) => {
  const { original, restored } = await opened(t, `${stem}.log`);
  const lines = original.split(/(?<=\n)/);
  const forged = original.replace('"x": 1', '"x": "🚀"');
  const dropped = lines.toSpliced(2, 1).join("");
  for (const text of [forged, dropped, `${original}\n`, ""]) {
    assert.equal(await restored(text), original);
  }
  assert.equal(await restored(`${original}${lines.at(-1)}`, { saves: false }), original);
  assert.equal(await restored(forged.replaceAll("\n", "\r\n")), original.replaceAll("\n", "\r\n"));
});

test("the quick fix restores a term and a vote", async (t) => {
  const { original, restored } = await opened(t, `${stem}.storage`);
  assert.equal(await restored('{"term": 0, "voted_for": "me"}'), original);
});

test("an untouched file, and the problem of another extension, get no quick fix", async (t) => {
  const { original, restored } = await opened(t, `${stem}.log`);
  assert.equal(await restored(original), undefined);
  assert.equal(await restored("changed", { source: "spelling" }), undefined);
});

test("without an undamaged wal there is no quick fix, although two other logs agree", async (t) => {
  const { folder, restored } = await opened(t, `${stem}.log`);
  await appendFile(join(folder, `${stem}.wal`), "torn");
  assert.equal(await restored("changed"), undefined);
  await rm(join(folder, `${stem}.wal`));
  assert.equal(await restored("changed"), undefined);
});

test("after a snapshot, earlier entries are restored only from a log with their checksum", async (t) => {
  const { folder, restored } = await opened(t, `${stem}.log`);
  const { cluster } = JSON.parse(await readFile(join(folder, "cluster.json"), "utf8"));
  const replaced = log("1: 1:x=1");
  const saved = {
    currentTerm: 2,
    votedFor: null,
    log: append(logAfter(2, 1), [{ kind: "noOp", term: 2 }]),
  };
  const beginning = { after: 0, bytes: replaced.length, crc: crc32(replaced) };
  const wal = encodeWalInChunks({ node: "n2", cluster }, saved, beginning);
  await writeFile(join(folder, `${stem}.wal`), wal);
  assert.equal(await restored(log("1: 1:x=1 9:"), { saves: false }), log("1: 1:x=1 2:"));
  assert.equal(await restored(log("1: 1:x=7 2:")), log("1: 1:x=1 2:"));
  for (const port of [8000, 8002])
    await writeFile(join(folder, `127.0.0.1_${port}.log`), log("1: 1:x=7").padEnd(999, "\n"));
  assert.equal(await restored(log("1: 1:x=7 9:")), undefined);
});

test("the editor and check warn of an entry that was added to a real log", async (t) => {
  const { editor, uri, folder, original } = await opened(t, `${stem}.log`);
  const text = original + log("4:x=7");
  await editor.change(uri, { text });
  await editor.hasCodes(uri, "entry-not-in-wal");
  await writeFile(join(folder, `${stem}.log`), text);
  const { findings } = await checkFolder(folder);
  assert.deepEqual(
    findings.map(({ file, line, code }) => [file, line, code]),
    [[`${stem}.log`, original.split("\n").length, "entry-not-in-wal"]],
  );
});

test("the error at a forged value says what the node wrote, and no hover repeats it", async (t) => {
  const { editor, uri, original, problemAfter } = await opened(t, `${stem}.log`);
  const forged = original.replace('"x": 1', '"x": 7');
  const { start } = (
    await problemAfter(forged, /^This line has changed: node2 wrote x=1 here\. \(Raft §5\.3\)$/)
  ).range;
  assert.equal(await editor.ask("textDocument/hover", uri, { position: start }), null);
  const position = { ...start, character: 1 };
  const beside = JSON.stringify(await editor.ask("textDocument/hover", uri, { position }));
  assert.match(beside, /Different entry/);
  assert.doesNotMatch(beside, /changed/);
});

test("the wal explains a changed term and a deleted line, too", async (t) => {
  const { original, problemAfter } = await opened(t, `${stem}.log`);
  const lines = original.split(/(?<=\n)/);
  await problemAfter(
    lines.with(1, log("9:x=1")).join(""),
    /^This line has changed: node2 wrote x=1 here, in term 1\./,
  );
  await problemAfter(lines.toSpliced(1, 1).join(""), /Entry 2 is missing .* \.wal of node2/);
});

test("the error at a forged vote says which vote the node wrote", async (t) => {
  const { original, problemAfter } = await opened(t, `${stem}.storage`);
  const other = original.includes(":8000") ? ":8002" : ":8000";
  await problemAfter(original.replace(/:800\d/, other), /^node2 wrote a vote for node\d here\./);
});

test("without a wal, the error does not claim to know what the node wrote", async (t) => {
  const { folder, original, problemAfter } = await opened(t, `${stem}.log`);
  await rm(join(folder, `${stem}.wal`));
  await problemAfter(original.replace('"x": 1', '"x": 7'), /Was this file changed\?/);
});

test("a term that may be newer than the wal is restored, but not saved", async (t) => {
  const { original, restored } = await opened(t, `${stem}.storage`);
  assert.equal(await restored(original.replace(/\d+/, "99"), { saves: false }), original);
});

test("without a wal, a quick fix mends one line, and does not save", async (t) => {
  const editor = await TestEditor.open(t);
  const uri = "untitled:a.log";
  await editor.show(uri, '# Mine\r\n{"term": 1, "command": {}\r\n');
  await editor.hasCodes(uri, "malformed-line");
  const [action] = await editor.quickFixes(uri);
  const line = { start: { line: 1, character: 0 }, end: { line: 1, character: 25 } };
  assert.equal(action?.command, undefined);
  assert.deepEqual(action?.edit?.documentChanges, [
    {
      textDocument: { uri, version: 1 },
      edits: [{ range: line, newText: '{"term": 1, "command": {}}' }],
    },
  ]);
});
