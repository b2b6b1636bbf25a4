import assert from "node:assert/strict";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { listFolder, type FolderEntry } from "../../../src/platform/node/index.ts";
import { imitateOneDrive } from "../../support/one-drive.ts";
import { folderFor } from "../sources/live/folders.ts";

function typesOf(entries: readonly FolderEntry[]): readonly string[] {
  return entries
    .map((each) => [each.name, each.isFile(), each.isDirectory(), each.isSymbolicLink()].join(" "))
    .toSorted();
}

for (const where of ["on a plain disk", "in OneDrive"]) {
  test(`files, folders and links are told apart ${where}`, async (t) => {
    const folder = await folderFor(t);
    await writeFile(join(folder, "file"), "");
    await mkdir(join(folder, "folder"));
    await symlink(join(folder, "folder"), join(folder, "link"), "junction");
    if (where === "in OneDrive") imitateOneDrive(t);
    const expected = ["file true false false", "folder false true false", "link false false true"];
    assert.deepEqual(typesOf(await listFolder(folder)), expected);
  });
}
