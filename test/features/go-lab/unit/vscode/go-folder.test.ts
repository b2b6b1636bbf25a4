import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join, relative } from "node:path";
import { after, test } from "node:test";
import { recordVscodeCalls } from "../../../../unit/hosts/vscode/vscode-calls.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { chooseGoFolder, findConfiguredGo } =
  await import("../../../../../src/features/go-lab/vscode/go-folder.ts");

const skip = process.platform === "win32" && "the stand-in for Go is a script of a shell";

const root = await mkdtemp(join(tmpdir(), "raft-lab-go-folder-"));
after(() => rm(root, { recursive: true }));
const [folder, bin] = [join(root, "sdk"), join(root, "sdk", "bin")];
await mkdir(bin, { recursive: true });
await writeFile(join(bin, "go"), "#!/bin/sh\necho go version go1.24.2\n", { mode: 0o755 });

/** A window whose setting is `stored`, and whose user answers the dialog with `picked`. */
function windowWith({ stored = "", picked = "", isTrusted = true }) {
  const calls = recordVscodeCalls(vscode);
  const settings = new Map([["raftLab.goFolder", stored]]);
  const getConfiguration = () => ({
    get: (name: string) => settings.get(name),
    update: (name: string, value: string) => settings.set(name, value),
  });
  Object.assign(vscode.workspace, { isTrusted, getConfiguration });
  Object.assign(vscode.window, {
    showOpenDialog: () => Promise.resolve(picked === "" ? undefined : [{ fsPath: picked }]),
  });
  return {
    stored: () => settings.get("raftLab.goFolder"),
    told: () => calls.shown.map(({ text, choices }) => [text, ...choices].join(" | ")).join("\n"),
  };
}

test("a folder with a Go, or its bin, takes the place of the last choice", { skip }, async () => {
  for (const picked of [folder, bin]) {
    const { told } = windowWith({ stored: root, picked });
    assert.deepEqual(await chooseGoFolder(), { folder: picked, version: "1.24.2" });
    assert.match(told(), /^Your tests now run with Go 1\.24\.2\./);
    assert.deepEqual(await findConfiguredGo(), { path: join(bin, "go"), version: "1.24.2" });
  }
});

test("a folder without a Go is refused, and the last choice stays", async () => {
  const { stored, told } = windowWith({ stored: folder, picked: root });
  await chooseGoFolder();
  assert.match(told(), /contains no working Go installation\. .* \| Choose Go's Folder$/);
  assert.equal(stored(), folder);
});

test("a dialog that is closed changes nothing", async () => {
  const { stored, told } = windowWith({ stored: folder });
  assert.deepEqual([await chooseGoFolder(), stored(), told()], [undefined, folder, ""]);
});

test("no Go is chosen in a workspace that is not trusted", async () => {
  const { stored, told } = windowWith({ picked: folder, isTrusted: false });
  await chooseGoFolder();
  assert.match(told(), /\| Manage Workspace Trust$/);
  assert.equal(stored(), "");
});

test("a setting that names no Go, or is no full path, is refused; an empty one is no choice", async () => {
  for (const stored of [root, relative(homedir(), folder)]) {
    const { told } = windowWith({ stored });
    await findConfiguredGo();
    assert.match(told(), /clear the setting .* \| Choose Go's Folder \| Open Settings$/);
  }
  const { told } = windowWith({});
  assert.deepEqual([await findConfiguredGo(), told()], [undefined, ""]);
});
