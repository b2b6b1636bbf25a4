import assert from "node:assert/strict";
import { posix } from "node:path";
import { test } from "node:test";
import type { Uri } from "vscode";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { NodeDecorations } =
  await import("../../../../../src/hosts/vscode/logs/node-decorations.ts");

/** A `cluster.json` whose nodes have these numbers, and ports from 8000 on. */
function clusterOf(...numbers: readonly number[]): string {
  const members = numbers.map((number, at) => {
    return { name: `node${number}`, address: `127.0.0.1:${8000 + at}` };
  });
  return JSON.stringify({ members });
}

/** An Explorer on these files, by path. */
function explorer(files: Record<string, string>) {
  const written = new vscode.EventEmitter<void>();
  const read: string[] = [];
  let [watchers, changes] = [0, 0];
  Object.assign(vscode.FileType, { File: 1 });
  Object.assign(vscode.Uri, {
    file: (path: string) => ({ path, toString: () => path }),
    joinPath: ({ path }: Uri, ...more: string[]) => vscode.Uri.file(posix.join(path, ...more)),
  });
  Object.assign(vscode.window, { registerFileDecorationProvider: () => ({ dispose() {} }) });
  Object.assign(vscode.workspace, {
    fs: {
      stat: ({ path }: Uri) =>
        path in files
          ? Promise.resolve({ type: 1, size: files[path]?.length })
          : Promise.reject(new Error("no such file")),
      readFile({ path }: Uri) {
        read.push(path);
        return Promise.resolve(new TextEncoder().encode(files[path]));
      },
    },
    createFileSystemWatcher() {
      watchers++;
      return { onDidCreate: written.event, onDidChange() {}, onDidDelete() {} };
    },
  });
  const decorations = new NodeDecorations({ onDidChange: new vscode.EventEmitter<void>().event });
  decorations.onDidChangeFileDecorations(() => changes++);
  return {
    at: (path: string) => decorations.provideFileDecoration(vscode.Uri.file(path)),
    create: (path: string, text: string) => {
      files[path] = text;
      written.fire();
    },
    cost: () => ({ reads: read.length, watchers, changes }),
  };
}

test("each file of a node shows the node's name, from one reading of cluster.json", async () => {
  const { at, cost } = explorer({ "/lab/cluster.json": clusterOf(1, 2) });
  const endings = ["log", "storage", "state_machine", "wal", "snapshot"];
  const shown = await Promise.all(endings.map((ending) => at(`/lab/127.0.0.1_8001.${ending}`)));
  assert.deepEqual(new Set(shown.map((each) => each?.badge)), new Set(["n2"]));
  assert.equal(shown[0]?.tooltip, "node2's replicated log");
  assert.equal(new Set(shown.map((each) => each?.tooltip)).size, endings.length);
  assert.equal(cost().reads, 1);
});

test("a badge never has more than the two characters that VS Code allows", async () => {
  const { at } = explorer({ "/lab/cluster.json": clusterOf(12, 123) });
  assert.equal((await at("/lab/127.0.0.1_8000.log"))?.badge, "12");
  assert.deepEqual(await at("/lab/127.0.0.1_8001.log"), { tooltip: "node123's replicated log" });
});

test("a file gets no name unless the cluster.json beside it gives one", async () => {
  const { at } = explorer({
    "/lab/cluster.json": clusterOf(1),
    "/torn/cluster.json": clusterOf(1).slice(0, -1),
    "/huge/cluster.json": clusterOf(1).padEnd(2_000_000),
  });
  for (const folder of ["/lab/earlier", "/torn", "/huge"]) {
    assert.equal(await at(`${folder}/127.0.0.1_8000.log`), undefined, folder);
  }
  assert.equal(await at("/lab/127.0.0.1_8001.log"), undefined);
});

test("the names appear when cluster.json is written, which a new cluster does last", async () => {
  const { at, create, cost } = explorer({});
  assert.equal(await at("/lab/127.0.0.1_8000.log"), undefined);
  create("/lab/cluster.json", clusterOf(1));
  assert.equal(cost().changes, 1);
  assert.equal((await at("/lab/127.0.0.1_8000.log"))?.badge, "n1");
});

test("other files cost no reading and no watching", async () => {
  const { at, cost } = explorer({ "/lab/cluster.json": clusterOf(1) });
  for (const name of ["node1.log", "main.go", "cluster.json"]) await at(`/lab/${name}`);
  assert.deepEqual(cost(), { reads: 0, watchers: 0, changes: 0 });
});
