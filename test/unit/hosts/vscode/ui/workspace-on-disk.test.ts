import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { Uri, workspace } = await import("vscode");
const { workspaceOrStorage } =
  await import("../../../../../src/hosts/vscode/ui/workspace-on-disk.ts");

/** The folder for the user's files in desktop VS Code, with these folders open. */
function folderOnDesktop(...folders: readonly string[]) {
  Object.assign(Uri, { file: (fsPath: string) => ({ scheme: "file", fsPath }) });
  Object.assign(workspace, { workspaceFolders: folders.map((path) => ({ uri: Uri.file(path) })) });
  const globalStorageUri = Object.assign(Uri.file("/storage"), { scheme: "vscode-userdata" });
  return workspaceOrStorage({ storageUri: undefined, globalStorageUri });
}

test("the user's files go into the open folder", () => {
  assert.deepEqual(folderOnDesktop("/lab"), { scheme: "file", fsPath: "/lab" });
});

test("without a folder they go into our storage, under a scheme that the language server reads", () => {
  assert.deepEqual(folderOnDesktop(), { scheme: "file", fsPath: "/storage" });
});
