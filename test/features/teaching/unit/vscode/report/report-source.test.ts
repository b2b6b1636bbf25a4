import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { recordVscodeCalls } from "../../../../../unit/hosts/vscode/vscode-calls.ts";
import { standInForVscode } from "../../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { chooseSubject } =
  await import("../../../../../../src/features/teaching/vscode/report/report-source.ts");
const { findLabReportSubject } =
  await import("../../../../../../src/features/teaching/vscode/report/lab-subject.ts");

const { settingDefaults } = await import("../../../../../../src/hosts/vscode/ui/manifest.ts");

const nothing = () => Promise.resolve();
const lastRun = { settled: nothing, saveForgotten: nothing, saveClusterHistory: nothing };
const panelFrom = (seq: number) => ({
  run: { description: { about: null }, history: { start: { seq } } },
});

test("who wants a report before anything has run is offered to start a cluster", async () => {
  const calls = recordVscodeCalls(vscode);
  const given: string[] = [];
  Object.assign(vscode.commands, { executeCommand: (command: string) => void given.push(command) });
  calls.press(0);
  // The stand-ins have only what the question needs.
  const extension = { globalState: { get: () => undefined }, globalStorageUri: {} };
  const windowContext = { extension, lastRun, panel: { run: undefined } };
  assert.equal(await Reflect.apply(chooseSubject, undefined, [windowContext]), undefined);
  assert.deepEqual(
    calls.shown.map(({ choices }) => choices),
    [["Start Raft Cluster", "A saved run…", "A folder with node files…"]],
  );
  assert.deepEqual(given, ["raftLab.startCluster"]);
});

test("a student who has only practised is offered the report of that", async () => {
  const calls = recordVscodeCalls(vscode);
  const given: unknown[] = [];
  Object.assign(vscode.commands, { executeCommand: (...call: unknown[]) => void given.push(call) });
  calls.press(0);
  const extension = { globalState: { get: () => undefined }, globalStorageUri: {} };
  const windowContext = { extension, lastRun, panel: { run: undefined } };
  await Reflect.apply(chooseSubject, undefined, [windowContext, true]);
  assert.equal(calls.shown[0]?.choices[0], "Your puzzles and questions");
  assert.deepEqual(given, [["raftLab.writeReport", { lab: true }]]);
});

test("who has started the cluster again can still report on the run before", async () => {
  const calls = recordVscodeCalls(vscode);
  const joinPath = (_base: unknown, ...names: readonly string[]) => ({ fsPath: names.join("/") });
  Object.assign(vscode.Uri, { joinPath });
  Object.assign(vscode.workspace.fs, { stat: () => Promise.resolve({}) });
  calls.press(1);
  const windowContext = {
    extension: { globalStorageUri: {} },
    lastRun,
    panel: panelFrom(0),
  };
  const subject = await Reflect.apply(chooseSubject, undefined, [windowContext]);
  assert.equal(calls.shown[0]?.choices[1], "The run before");
  assert.deepEqual(subject, { kind: "file", uri: { fsPath: "previous.rafttrace" } });
});

test("a report can be about work that the panel has forgotten", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-storage-"));
  context.after(() => rm(folder, { recursive: true }));
  const copy = join(folder, `until-${new Date(2026, 11, 1, 11, 45).getTime()}.rafttrace`);
  const calls = recordVscodeCalls(vscode);
  Object.assign(vscode.Uri, {
    joinPath: () => ({ fsPath: folder }),
    file: (fsPath: string) => ({ fsPath }),
  });
  calls.press(1);
  const windowContext = {
    extension: { globalStorageUri: {} },
    lastRun: { saveForgotten: () => writeFile(copy, "") },
    panel: panelFrom(512),
  };
  const subject = await Reflect.apply(chooseSubject, undefined, [windowContext]);
  assert.match(calls.shown[0]?.choices[1] ?? "", /^Work until .*11.45/);
  assert(calls.texts.includes("Only the most recent part: the panel no longer has the beginning"));
  assert.deepEqual(subject, { kind: "file", uri: { fsPath: copy } });
});

test("after a long rest the lab's report is about the saved run, which still has the lab", async () => {
  const joinPath = (_base: unknown, ...names: readonly string[]) => ({ fsPath: names.join("/") });
  Object.assign(vscode.Uri, { joinPath, file: (fsPath: string) => ({ fsPath }) });
  Object.assign(vscode.workspace.fs, { stat: () => Promise.resolve({}) });
  const subjectFrom = (seq: number) => {
    const { run } = panelFrom(seq);
    const files = { folder: "raft-lab", settled: () => Promise.resolve() };
    const lab = { latestStarted: { run, history: run.history, files } };
    return Reflect.apply(findLabReportSubject, undefined, [
      { extension: { globalStorageUri: {} }, lastRun, lab },
    ]);
  };
  assert.equal((await subjectFrom(0)).kind, "run");
  assert.deepEqual(await subjectFrom(512), {
    kind: "file",
    uri: { fsPath: "last.rafttrace" },
    folder: { fsPath: "raft-lab" },
  });
});

test("the lab's report never joins the files of one cluster to the last run of another", async (context) => {
  const root = await mkdtemp(join(tmpdir(), "raft-lab-storage-"));
  context.after(() => rm(root, { recursive: true }));
  await writeFile(join(root, "cluster.json"), '{ "cluster": "the-new-one" }');
  const joinPath = (_base: unknown, name: string) => ({
    fsPath: name === "raft-lab" ? root : name,
  });
  Object.assign(vscode.Uri, { joinPath, file: (fsPath: string) => ({ fsPath }) });
  Object.assign(vscode.workspace.fs, {
    stat: () => Promise.resolve({}),
    readDirectory: () => Promise.resolve([["node1.log"]]),
  });
  Object.assign(vscode.workspace, {
    workspaceFolders: [{ uri: { scheme: "file", fsPath: root } }],
    getConfiguration: () => ({
      get: (name: string) =>
        Object.entries(settingDefaults).find(([id]) => id.endsWith(`.${name}`))?.[1],
    }),
  });
  const subjectAfter = (cluster: string) => {
    const globalState = {
      get: (key: string) => (key === "raftLab.lastRunCluster" ? cluster : undefined),
    };
    const extension = { globalState, globalStorageUri: {} };
    return Reflect.apply(findLabReportSubject, undefined, [{ extension, lastRun, lab: {} }]);
  };
  assert.deepEqual(await subjectAfter("the-old-"), { kind: "file", uri: { fsPath: root } });
  assert.deepEqual(await subjectAfter("the-new-"), {
    kind: "file",
    uri: { fsPath: "last.rafttrace" },
    folder: { fsPath: root },
  });
});
