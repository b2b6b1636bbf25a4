import assert from "node:assert/strict";
import { utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { QuietFiles } from "../../../../src/hosts/language-server/quiet-files.ts";
import { folderWith } from "../../../support/vault-logs.ts";
import { log, one, two } from "../../sources/node-files/lab.ts";
import { TestEditor, testTiming, until, uriOf, waitUntilQuiet } from "./test-editor.ts";

const hour = 3_600_000;
const timing = { ...testTiming, settleMillis: 0, quietMillis: hour, maxQuietWaitMillis: hour };
const [right, longer, forged] = [log("1:1"), log("1:1 1:2"), log("1:1 1:9")];

async function backdate(path: string): Promise<void> {
  const time = new Date(Date.now() - 2 * hour);
  await utimes(path, time, time);
}

for (const [own, other, waits] of [
  ["node1.jsonl", "node2.jsonl", true],
  [one.log, two.log, false],
] as const) {
  test(`a changed ${other} is read ${waits ? "once it is quiet" : "at once"}`, async (t) => {
    const folder = await folderWith(t, { [own]: longer, [other]: right });
    const editor = await TestEditor.open(t, timing);
    const [uri, path] = [uriOf(join(folder, own)), join(folder, other)];
    await editor.show(uri, longer.trimEnd());
    await editor.hasCodes(uri, "missing-final-newline");
    await writeFile(path, forged);
    await editor.changedOnDisk(uriOf(path));
    if (waits) {
      await waitUntilQuiet(timing);
      assert.deepEqual(editor.codes(uri), ["missing-final-newline"]);
      await backdate(path);
      await editor.changedOnDisk(uriOf(path));
    }
    await editor.hasCodes(uri, "log-matching", "missing-final-newline");
  });
}

test("a file that never rests is read when the wait has reached its limit", async (t) => {
  const quiet = new QuietFiles(await folderWith(t, { "a.json": "" }), {
    quietMillis: hour,
    maxQuietWaitMillis: 50,
  });
  let now = 0;
  t.mock.method(performance, "now", () => now);
  assert.equal(await quiet.waitMillis("a.json"), 50);
  now = 49;
  assert.equal(await quiet.waitMillis("a.json"), 1);
  now = 50;
  assert.equal(await quiet.waitMillis("a.json"), 0);
  assert.equal(await quiet.waitMillis("a.json"), 50);
});

test("the wait for a quiet file varies by up to half its length", async (t) => {
  const folder = await folderWith(t, { "a.json": "" });
  const quiet = new QuietFiles(folder, { quietMillis: hour, maxQuietWaitMillis: 2 * hour });
  // A second mock of the same method would leave the first one in place for all later tests.
  const { mock } = t.mock.method(Math, "random");
  for (const [random, hours] of [
    [0, 1],
    [1, 1.5],
  ] as const) {
    mock.mockImplementation(() => random);
    assert.equal(Math.round((10 * (await quiet.waitMillis("a.json"))) / hour) / 10, hours);
  }
});

test("a problem is sent again when the editor has loaded its line", async (t) => {
  const falling = log("2:1 1:2");
  const uri = uriOf(join(await folderWith(t, { [one.log]: falling }), one.log));
  const editor = await TestEditor.open(t, { ...testTiming, settleMillis: 0 });
  await editor.setDirty(uri, false);
  await editor.show(uri, log("2:1"));
  await editor.hasCodes(uri, "term-decreases");
  const count = editor.published.length;
  await editor.change(uri, { text: falling });
  await until(
    () => editor.published.length > count,
    () => "the same problem again",
  );
  assert.deepEqual(editor.codes(uri), ["term-decreases"]);
});
