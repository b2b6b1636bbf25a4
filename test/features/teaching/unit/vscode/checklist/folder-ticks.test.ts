import assert from "node:assert/strict";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { ticksFileName } from "../../../../../../src/features/teaching/checklist/node/index.ts";
import { standInForVscode } from "../../../../../unit/hosts/vscode/vscode-stand-in.ts";
import { folderOf } from "../../../../../unit/sources/live/lab.ts";

standInForVscode();
const { Uri } = await import("vscode");
const { FolderTicks } =
  await import("../../../../../../src/features/teaching/vscode/checklist/folder-ticks.ts");

test("ticks that git has taken away are written again only after the student's next action", async (context) => {
  Object.assign(Uri, {
    file: (fsPath: string) => ({ fsPath }),
    joinPath: ({ fsPath }: { fsPath: string }, name: string) => ({ fsPath: join(fsPath, name) }),
  });
  const [folder, ticks] = [await folderOf(context), new FolderTicks()];
  const filesAfterCheck = async () => {
    await ticks.read(folder, "aaaaaaaa");
    await ticks.save({ tour: true, seenLogs: [] });
    return await readdir(folder);
  };
  ticks.noteAction();
  assert.deepEqual(await filesAfterCheck(), [ticksFileName]);
  await rm(join(folder, ticksFileName));
  assert.deepEqual(await filesAfterCheck(), []);
  ticks.noteAction();
  assert.deepEqual(await filesAfterCheck(), [ticksFileName]);
});
