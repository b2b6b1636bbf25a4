import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { hasRaftFiles } = await import("../../../../../src/hosts/vscode/window/has-raft-files.ts");

/** Asks about a workspace whose only file has this path. */
function withFile(path: string): Promise<boolean> {
  const parts = path.split("/");
  Object.assign(vscode.FileType, { File: 1, Directory: 2 });
  Object.assign(vscode.Uri, { joinPath: (depth: number) => depth + 1 });
  Object.assign(vscode.workspace, {
    workspaceFolders: [{ uri: 0 }],
    textDocuments: [],
    fs: {
      readDirectory: (depth: number) =>
        Promise.resolve([[parts[depth], depth < parts.length - 1 ? 2 : 1]]),
    },
  });
  return hasRaftFiles();
}

test("node files and reports count as Raft files, but a log's name does not", async () => {
  assert.equal(await withFile("127.0.0.1_8000.storage"), true);
  assert.equal(await withFile("student/lab-report.html"), true);
  assert.equal(await withFile("logs/127.0.0.1_8080.log"), false);
});
