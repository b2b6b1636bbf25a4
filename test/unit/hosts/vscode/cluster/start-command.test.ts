import assert from "node:assert/strict";
import { mkdtemp, readdir, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { until } from "../../../../support/until.ts";
import { vscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";
import { scriptedParts } from "../../../commands/scripted-host.ts";

standInForVscode();
const vscode = await import("vscode");
const { settingDefaults } = await import("../../../../../src/hosts/vscode/ui/manifest.ts");
const { startSimulation } =
  await import("../../../../../src/commands/simulation/start-simulation.ts");
const { startCluster } = await import("../../../../../src/hosts/vscode/cluster/start-command.ts");

const isWindows = process.platform === "win32";

test(
  "when the folder of a cluster is renamed, the user learns why the cluster stops, also behind a simulation, and can continue it",
  { skip: isWindows && "a folder with an open file cannot be renamed" },
  async (context) => {
    const root = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
    const calls = vscodeCalls(vscode);
    const shared = scriptedParts(context);
    const { host, lab } = shared;
    context.after(() => rm(root, { recursive: true }));
    Object.assign(vscode.Uri, {
      joinPath: (base: { readonly fsPath: string }, ...parts: readonly string[]) => {
        return { fsPath: join(base.fsPath, ...parts) };
      },
    });
    Object.assign(vscode.workspace, {
      isTrusted: true,
      workspaceFolders: [{ uri: { scheme: "file", fsPath: root } }],
      getConfiguration: () => ({
        get: (name: string) =>
          Object.entries(settingDefaults).find(([id]) => id.endsWith(`.${name}`))?.[1],
      }),
    });
    const folderInUse = () => lab.running?.files?.folder;
    const nothing = (): void => {};
    // The stand-ins have only what the commands use.
    const parts = {
      host,
      lab,
      panel: { isOpen: true, show: nothing },
      nodes: { show: nothing },
      channel: { error: nothing, warn: nothing },
      extension: { globalState: { get: nothing, update: nothing } },
    };
    Object.assign(vscode.window.tabGroups, { close: nothing });
    await Reflect.apply(startCluster, undefined, [{ size: 1 }, parts]);
    const { running } = lab;
    assert(running !== undefined);
    await startSimulation({ size: 1, seed: 7 }, shared);

    await rename(join(root, "raft-lab"), join(root, "renamed"));
    // The node writes its vote when it stands for election, and finds its folder gone.
    await running.perform({ kind: "timeOut", node: "n1" }, new AbortController().signal);
    await until("the end of the cluster", () => (lab.started.kind === "idle" ? true : undefined));
    assert.equal(lab.running?.files, null);
    assert.deepEqual(
      calls.shown.map(({ text }) => text),
      ["The folder raft-lab was moved, renamed or deleted, so its cluster has been stopped."],
    );
    assert.deepEqual(await readdir(root), ["renamed"]);
    assert.deepEqual(calls.shown.at(-1)?.choices, ["Start Raft Cluster"]);

    calls.press(0);
    await Reflect.apply(startCluster, undefined, [undefined, parts]);
    assert.deepEqual(calls.shown.at(-1)?.choices.slice(0, 2), [
      "Continue with 1 node",
      "Start over with 1 node",
    ]);
    assert.equal(folderInUse(), join(root, "renamed"));
    assert.deepEqual(await readdir(root), ["renamed"]);
  },
);
