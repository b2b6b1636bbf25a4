import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { test } from "node:test";
import { checkOutWithCrlf } from "../../../support/crlf.ts";
import { logChange, voteChange } from "./logs.ts";
import {
  content,
  differencesIn,
  lifeSteps,
  lines,
  newNode,
  open,
  put,
  stem,
} from "./node-folder.ts";

test("a node goes on without a notice if Git gives its files CRLF at any point of its life", async (t) => {
  const [plain, converted] = [await newNode(t), await newNode(t)];
  for (const { save } of lifeSteps) {
    const results = [];
    for (const folder of [plain, converted]) {
      if (folder === converted) await checkOutWithCrlf(folder);
      const before = await differencesIn(folder);
      const { files, notices, laterNotices } = await open(t, folder);
      await files.save(save);
      await files.close();
      const [log, names] = [await content(folder, "log"), (await readdir(folder)).toSorted()];
      const after = await differencesIn(folder);
      results.push({ before, notices, told: laterNotices, saved: files.saved, log, names, after });
    }
    assert.deepEqual(results[1], results[0]);
  }
});

test("a log with CRLF and an edit is kept to the byte", async (t) => {
  const folder = await newNode(t);
  const first = await open(t, folder);
  await first.files.save([voteChange(1, "n1"), logChange(1, "1a 1b")]);
  await first.files.close();
  const edited = lines("1a 1c").replaceAll("\n", "\r\n");
  await put(folder, "log", edited);
  const { notices } = await open(t, folder);
  const file = `${stem}.log`;
  assert.deepEqual(notices, [{ kind: "fileDiffers", file, keptAs: `${file}.differs` }]);
  assert.equal(await content(folder, "log.differs"), edited);
  assert.equal(await content(folder, "log"), lines("1a 1b"));
});
