import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { logAfter } from "../../../../../src/raft/index.ts";
import { writeClusterFile } from "../../../../../src/sources/live/cluster-file.ts";
import { encodeBeginning } from "../../../../../src/sources/live/wal/wal.ts";
import type { NodeHappening } from "../../../../../src/trace/index.ts";
import { standInForVscode } from "../vscode-stand-in.ts";
import { ScriptedHost } from "../../../commands/scripted-host.ts";

standInForVscode();
const vscode = await import("vscode");
const { openNodeFile, openStoredFile } =
  await import("../../../../../src/hosts/vscode/cluster/open-node-file.ts");
const { settingDefaults } = await import("../../../../../src/hosts/vscode/ui/manifest.ts");
const { RunWatcher } = await import("../../../../../src/run/run-watcher.ts");

/** The line at which the log of a node opens for an entry, counted from 0. */
async function lineFor(index: number, happenings: readonly NodeHappening[]): Promise<number> {
  let line = Number.NaN;
  Object.assign(vscode.window, { tabGroups: { all: [] } });
  Object.assign(vscode.Uri, { file: (path: string) => path });
  Object.assign(vscode.commands, {
    executeCommand: (_command: string, _file: string, options: { selection: { line: number } }) => {
      line = options.selection.line;
    },
  });
  const watch = new RunWatcher(() => {});
  for (const [seq, each] of happenings.entries()) watch.take({ seq, time: 0, node: "n1", ...each });
  const member = { id: "n1", name: "node1", address: "127.0.0.1:8000" };
  const cluster = { known: [member], members: [member] };
  const files = {
    settled: () => Promise.resolve(),
    filesOf: () => ({ log: "a.log", nodeOutput: "node1.log" }),
  };
  // This stand-in for a running cluster has only what the command uses.
  const running = { cluster, files, watch, format: { nameOf: () => "node1" } };
  await Reflect.apply(openNodeFile, undefined, [
    { node: "n1", index },
    running,
    "log",
    { host: new ScriptedHost(), panel: { isVisible: false } },
  ]);
  return line;
}

const begins = (after: number): NodeHappening => ({
  kind: "noticed",
  notice: { kind: "logFileBegins", file: "a.log", after, keptAs: null },
});

test("a log is opened at the line of the entry", async () => {
  assert.equal(await lineFor(12, []), 11);
});

test("a log that begins after a snapshot is opened at the line of the entry, too", async () => {
  assert.equal(await lineFor(12, [begins(4), begins(9)]), 2);
});

test("an entry that the log does not have any more is nearest to its first line", async () => {
  assert.equal(await lineFor(5, [begins(9)]), 0);
});

test("the next day, before a cluster is started, the files of the last one are opened", async (context) => {
  const root = await mkdtemp(join(tmpdir(), "raft-lab-"));
  context.after(() => rm(root, { recursive: true }));
  const opened: string[] = [];
  Object.assign(vscode.window, { tabGroups: { all: [] } });
  Object.assign(vscode.Uri, {
    file: (path: string) => path,
    joinPath: (base: { readonly fsPath: string }, ...segments: readonly string[]) => {
      return { fsPath: join(base.fsPath, ...segments) };
    },
  });
  const lines: number[] = [];
  Object.assign(vscode.commands, {
    executeCommand: (_command: string, file: string, options: { selection: { line: number } }) => {
      opened.push(file);
      lines.push(options.selection.line);
    },
  });
  Object.assign(vscode.workspace, {
    workspaceFolders: [{ uri: { scheme: "file", fsPath: root } }],
    getConfiguration: () => ({
      get: (name: string) =>
        Object.entries(settingDefaults).find(([id]) => id.endsWith(`.${name}`))?.[1],
    }),
  });
  const open = (raw: unknown) =>
    Reflect.apply(openStoredFile, undefined, [raw, "log", { panel: { isVisible: false } }]);
  assert.equal(await open("node2"), "noCluster");

  const folder = join(root, "raft-lab");
  await mkdir(folder);
  const members = [1, 2, 3].map((i) => {
    return { id: `n${i}`, name: `node${i}`, address: `127.0.0.1:${7999 + i}` };
  });
  const founders = members.map(({ id }) => id);
  await writeClusterFile(folder, {
    cluster: "a-cluster-of-three-x",
    members,
    founders,
    departed: [],
    departing: [],
  });
  const file = join(folder, "127.0.0.1_8001.log");
  for (const called of ["node2", "n2", "127.0.0.1:8001"]) {
    assert.deepEqual(await open({ node: called }), { file });
  }
  assert.deepEqual(opened, [file, file, file]);

  // Entry 12 stands in line 12, or in line 3 if the file begins after entry 9.
  await open({ node: "node2", index: 12 });
  const owner = { node: "n2", cluster: "a-cluster-of-three-x" };
  const logFile = { after: 9, bytes: 0, crc: 0 };
  await writeFile(
    join(folder, "127.0.0.1_8001.wal"),
    encodeBeginning(owner, logAfter(20, 1), logFile).text,
  );
  await open({ node: "node2", index: 12 });
  assert.deepEqual(lines.slice(3), [11, 2]);
});
