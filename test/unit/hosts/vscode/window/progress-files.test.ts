import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import type { Memento } from "vscode";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { workspace } = await import("vscode");
const { restoreProgress, updateProgress } =
  await import("../../../../../src/hosts/vscode/window/node/progress-files.ts");

type Values = Record<string, unknown>;

function mementoWith(values: Values): Memento {
  return {
    keys: () => Object.keys(values),
    get: (key: string) => values[key],
    update: async (key, value) => void (values[key] = value),
  };
}

/** `open` makes a window of a browser whose mementos have these values, and leaves in them what it restores. */
async function computer(context: TestContext) {
  const home = await mkdtemp(join(tmpdir(), "raft-lab-progress-"));
  context.after(() => rm(home, { recursive: true, force: true }));
  context.after(() =>
    Object.assign(workspace, { workspaceFolders: undefined, workspaceFile: undefined }),
  );
  const warnings: string[] = [];
  const open = async (user: Values, ofFolder: Values = {}, folder = "lab") => {
    const uri = { scheme: "file", fsPath: join(home, folder) };
    Object.assign(workspace, { workspaceFolders: [{ uri }] });
    const [globalState, workspaceState] = [mementoWith(user), mementoWith(ofFolder)];
    const extension = { globalState, workspaceState, globalStorageUri: { fsPath: home } };
    await Reflect.apply(restoreProgress, undefined, [
      extension,
      (text: string) => warnings.push(text),
    ]);
    return { globalState, workspaceState, user, ofFolder };
  };
  return { open, warnings, folder: join(home, "progress") };
}

test("the progress that only a browser has is taken over, and its choices are not", async (context) => {
  const { open, warnings } = await computer(context);
  const user = { "raftLab.hasTakenTour": true };
  const ofFolder = {
    "raftLab.seenLogs": ["/lab/127.0.0.1_8000.log"],
    "raftLab.hasLastRun": true,
    "raftLab.isLastRunOfOwnProgram": true,
    "raftLab.lastRunFolder": "/lab/raft-lab-runs/run-1",
    "raftLab.lastRunCluster": "aaaaaaaa",
    "raftLab.ownNodes.file": "/lab/raft-nodes.jsonc",
    "raftLab.ownNodes.task": 2,
    "raftLab.practice.place": ["two-leaders", "wake n1"],
    "raftLab.practice.unsaved file:///lab/raft-practice.json": "{}",
  };
  await open({ ...user }, { ...ofFolder, "raftLab.ownNodes.allowed": ["python3"] });
  const next = await open({});
  assert.deepEqual([next.user, next.ofFolder, warnings], [user, ofFolder, []]);
  assert.deepEqual((await open({}, {}, "another")).ofFolder, {});
  Object.assign(workspace, { workspaceFile: { path: "/course.code-workspace" } });
  assert.deepEqual((await open({})).ofFolder, {});
});

test("an earlier browser gets the later changes, also a removal, and two windows keep each other's keys", async (context) => {
  const { open } = await computer(context);
  const first = await open({}, { "raftLab.ownNodes.task": 1, "raftLab.lastRunFolder": "run-1" });
  const second = await open({});
  await updateProgress(second.workspaceState, "raftLab.ownNodes.task", 2);
  await updateProgress(second.workspaceState, "raftLab.lastRunFolder", undefined);
  await updateProgress(first.workspaceState, "raftLab.hasLastRun", true);
  assert.deepEqual((await open({}, first.ofFolder)).ofFolder, {
    "raftLab.ownNodes.task": 2,
    "raftLab.lastRunFolder": undefined,
    "raftLab.hasLastRun": true,
  });
  // That browser has not written its older values into the file.
  assert.deepEqual((await open({})).ofFolder, {
    "raftLab.ownNodes.task": 2,
    "raftLab.hasLastRun": true,
  });
});

test("a file that cannot be read is named and kept, and gets the progress once it is gone", async (context) => {
  const { open, warnings, folder } = await computer(context);
  const [path, newer] = [join(folder, "user.json"), '{"version":2,"values":{}}'];
  await mkdir(folder);
  await writeFile(path, newer);
  const { globalState } = await open({});
  await updateProgress(globalState, "raftLab.hasTakenTour", true);
  assert.equal(await readFile(path, "utf8"), newer);
  assert.match(warnings.join(), /user\.json: This release of Raft Lab cannot read the file/);
  await rm(path);
  await updateProgress(globalState, "raftLab.tourChapters", [true]);
  assert.deepEqual(Object.keys((await open({})).user), [
    "raftLab.hasTakenTour",
    "raftLab.tourChapters",
  ]);
});
