import assert from "node:assert/strict";
import { appendFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import {
  entryMarks,
  highlightsRequest,
  type Highlights,
} from "../../../../src/sources/node-files/index.ts";
import { until as untilFound } from "../../../support/until.ts";
import { folderFor } from "../../sources/live/folders.ts";
import { log, TestEditor, testTiming, until, uriOf, waitUntilQuiet } from "./test-editor.ts";

const timing: typeof testTiming = { ...testTiming, poll: 20 };
const [logName, stateName] = ["127.0.0.1_8000.log", "127.0.0.1_8000.state_machine"];
const first = log("1: 1:x=1");
const second = log("1: 1:x=1 2:x=2");

/** One node's files, with its log open in an editor that gets no file events. */
async function openLog(
  t: TestContext,
  name = logName,
  text = first,
  language = "raft-log",
  labTiming = timing,
  encoding: BufferEncoding = "utf8",
) {
  const folder = await folderFor(t);
  const path = (file: string) => join(folder, file);
  const write = (file: string, content: string) => writeFile(path(file), content, encoding);
  await write(name, text);
  if (name === logName) await write(stateName, '{"x": 1}');
  const editor = await TestEditor.open(t, labTiming);
  const uri = uriOf(path(name));
  await editor.setDirty(uri, false);
  await editor.show(uri, text.replace("\uFEFF", ""), language);
  await editor.ask("textDocument/foldingRange", uri);
  return {
    editor,
    uri,
    path,
    write,
    async commitsSecondEntry() {
      await write(logName, second);
      await write(stateName, '{"x": 2}');
    },
    reloads: (count: number) =>
      until(
        () => editor.reloads.length >= count,
        () => `${count} requests to reload`,
      ),
    async marks() {
      const intervals = [{ from: 0, to: 9 }];
      const { lines } = await editor.ask<Highlights>(highlightsRequest, uri, { uri, intervals });
      return lines.map(({ entry }) => entry && entryMarks[entry.mark]).join("");
    },
    everPublished: () => editor.published.flatMap(({ diagnostics }) => diagnostics),
  };
}

test("a log that the editor has not loaded again counts as it is on disk, and is reloaded", async (t) => {
  const lab = await openLog(t);
  await lab.commitsSecondEntry();
  await lab.reloads(1);
  assert.equal(lab.editor.reloads[0], lab.uri);
  assert.equal((await lab.marks()).length, 2);
  await lab.editor.change(lab.uri, { text: second });
  assert.equal((await lab.marks()).length, 3);
  await waitUntilQuiet(timing);
  assert.deepEqual(lab.everPublished(), []);
});

test("a log that differs from its file only in its line ends is not reloaded", async (t) => {
  const lab = await openLog(t);
  await lab.write(logName, first.replace("\n", "\r\n"));
  await waitUntilQuiet(timing);
  assert.deepEqual(lab.editor.reloads, []);
});

test("a real mistake on disk is found without a file event", async (t) => {
  const lab = await openLog(t);
  await appendFile(lab.path(logName), log("0:x=1"));
  await until(
    () => lab.editor.codes(lab.uri).length > 0,
    () => "a problem",
  );
});

test("unsaved edits stay checked while the log only grows, and offer Revert File", async (t) => {
  const lab = await openLog(t);
  // VS Code reports the first edit before the dirty state.
  await lab.editor.change(lab.uri, { text: log("2: 1:x=1") });
  await lab.editor.setDirty(lab.uri, true);
  await lab.editor.hasCodes(lab.uri, "term-decreases");
  const requests = lab.editor.reloads.length;
  await lab.commitsSecondEntry();
  await lab.editor.hasCodes(lab.uri, "term-decreases", "not-compared");
  const [revert] = await lab.editor.quickFixes(lab.uri);
  assert.equal(revert?.command?.command, "workbench.action.files.revert");
  await lab.write(logName, ` ${second}`);
  await lab.editor.hasCodes(lab.uri, "not-compared");
  // The edited line is not the committed one on disk.
  await untilFound("the marks", async () => (await lab.marks()) === "?✓" || undefined);
  await waitUntilQuiet(timing);
  assert.deepEqual(lab.editor.codes(uriOf(lab.path(stateName))), []);
  assert.equal(lab.editor.reloads.length, requests);
  await lab.editor.setDirty(lab.uri, false);
  await lab.editor.change(lab.uri, { text: second });
  await lab.editor.hasCodes(lab.uri);
});

test("edits that were typed during a save are checked", async (t) => {
  const lab = await openLog(t);
  await lab.editor.setDirty(lab.uri, true);
  await lab.editor.change(lab.uri, { text: log("2: 1:x=1") });
  await lab.editor.hasCodes(lab.uri, "term-decreases");
  await lab.write(logName, log("3: 1:x=1"));
  await lab.editor.hasCodes(lab.uri, "not-compared");
  const textDocument = { uri: lab.uri };
  await lab.editor.connection.sendNotification("textDocument/didSave", { textDocument });
  await lab.editor.hasCodes(lab.uri, "term-decreases");
});

test("an open log whose file is gone is not compared with the next cluster", async (t) => {
  const lab = await openLog(t);
  await rm(lab.path(logName));
  await rm(lab.path(stateName));
  for (const port of [8001, 8002]) await lab.write(`127.0.0.1_${port}.log`, log("1: 1:y=7"));
  await waitUntilQuiet(timing);
  await waitUntilQuiet(timing);
  assert.deepEqual(lab.everPublished(), []);
});

test("the growing log of another program is reloaded", async (t) => {
  const text = await readFile("test/fixtures/dialects/op-3-hashicorp.log", "utf8");
  const lab = await openLog(t, "server.log", text, "raft-output");
  await appendFile(lab.path("server.log"), "one more line\n");
  await lab.reloads(1);
});

test("a server that reads ahead finds a change without the editor's file events, and without a poll", async (t) => {
  const lab = await openLog(t, logName, first, "raft-log", { ...testTiming, readsAhead: true });
  await waitUntilQuiet(timing);
  await lab.commitsSecondEntry();
  await lab.reloads(1);
});

test("a log keeps its links when its file grows below unsaved edits", async (t) => {
  const lab = await openLog(t);
  const { editor, uri } = lab;
  await editor.setDirty(uri, true);
  await editor.change(uri, { text: `${first} ` });
  await lab.commitsSecondEntry();
  await editor.hasCodes(uri, "not-compared");
  assert.match(JSON.stringify(await editor.ask("textDocument/codeLens", uri)), /state_machine/);
});

test("an editor that has reported a change is given time to load it, even after one was missed", async (t) => {
  const patient = { ...timing, lateEventTimeoutMillis: 600_000 };
  const lab = await openLog(t, logName, first, "raft-log", patient);
  await lab.commitsSecondEntry();
  await lab.reloads(1);
  await lab.editor.change(lab.uri, { text: second });
  await lab.editor.changedOnDisk(lab.uri);
  await lab.marks();
  const requests = lab.editor.reloads.length;
  await appendFile(lab.path(logName), log("2:x=3"));
  await waitUntilQuiet(timing);
  assert.equal(lab.editor.reloads.length, requests);
});

test("before any event, an editor is given time to load a change by itself", async (t) => {
  const patient = { ...timing, eventTimeoutMillis: 600_000 };
  const lab = await openLog(t, logName, first, "raft-log", patient);
  await lab.commitsSecondEntry();
  await waitUntilQuiet(timing);
  assert.deepEqual(lab.editor.reloads, []);
});

test("a log whose change was missed is reloaded at once, although other files have events", async (t) => {
  const patient = { ...timing, lateEventTimeoutMillis: 600_000 };
  const lab = await openLog(t, logName, first, "raft-log", patient);
  await lab.commitsSecondEntry();
  await lab.reloads(1);
  await lab.editor.change(lab.uri, { text: second });
  await lab.editor.changedOnDisk(uriOf(lab.path(stateName)));
  await lab.marks();
  const requests = lab.editor.reloads.length;
  await appendFile(lab.path(logName), log("2:x=3"));
  await lab.reloads(requests + 1);
});

for (const [encoding, start] of [
  ["utf8", "\uFEFF"],
  ["utf16le", "\uFEFF"],
  ["latin1", "café\n"],
] as const) {
  test(`another program's log in ${encoding} is reloaded only when it grows`, async (t) => {
    const text = await readFile("test/fixtures/dialects/op-3-hashicorp.log", "utf8");
    const lab = await openLog(t, "server.log", start + text, "raft-output", timing, encoding);
    await waitUntilQuiet(timing);
    assert.deepEqual(lab.editor.reloads, []);
    await appendFile(lab.path("server.log"), "one more line\n", encoding);
    await lab.reloads(1);
  });
}

test("a malformed request for highlights gets none", async (t) => {
  const { editor, uri } = await openLog(t);
  for (const intervals of [null, [null], [{ from: -1, to: 2 }], [{ from: 2, to: 1 }]]) {
    assert.equal(await editor.ask(highlightsRequest, uri, { uri, intervals }), null);
  }
});

test("the highlights of a new line are ready before the editor has the line", async (t) => {
  const lab = await openLog(t);
  const { editor, uri } = lab;
  const ask = () =>
    editor.ask<Highlights>(highlightsRequest, uri, { uri, intervals: [{ from: 2, to: 9 }] });
  await lab.commitsSecondEntry();
  const appended = await untilFound("the new line's tick", async () => {
    const found = (await ask()).appended;
    return found?.lines[0]?.entry?.mark === "committed" ? found : undefined;
  });
  await editor.change(uri, { text: second });
  assert.deepEqual(appended, { from: 2, text: log("2:x=2"), lines: (await ask()).lines });
});

test("a line that another program wrote just before the first scan is reloaded", async (t) => {
  const text = await readFile("test/fixtures/dialects/op-3-hashicorp.log", "utf8");
  const lab = await openLog(t);
  await lab.write("server.log", `${text}one more line\n`);
  const uri = uriOf(lab.path("server.log"));
  await lab.editor.setDirty(uri, false);
  await lab.editor.show(uri, text, "raft-output");
  await lab.reloads(1);
});
