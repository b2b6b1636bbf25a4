import assert from "node:assert/strict";
import { chmod, readdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { replaceFileText } from "../../../../src/sources/live/raftos/whole-file.ts";
import { modeOf, needsFileModes, setUmask } from "../../../support/file-modes.ts";
import { folderOf, Lab } from "./lab.ts";

test(
  "the files of a cluster follow the umask, but its lock is private",
  needsFileModes,
  async (t) => {
    setUmask(t, 0o027);
    const folder = await folderOf(t);
    const lab = await Lab.open(t, folder, { size: 1 });
    await lab.write('{"x": 1}');
    assert.equal(await modeOf(join(folder, ".running.json")), "600");
    await lab.cluster.close();
    const names = await readdir(folder);
    assert(names.length >= 5, names.join());
    for (const name of names) assert.equal(await modeOf(join(folder, name)), "640", name);
  },
);

test("a node file that is written anew keeps its mode", needsFileModes, async (t) => {
  const path = join(await folderOf(t), "127.0.0.1_8000.storage");
  await replaceFileText(path, "one");
  await chmod(path, 0o606);
  await replaceFileText(path, "two");
  assert.equal(await modeOf(path), "606");
});
