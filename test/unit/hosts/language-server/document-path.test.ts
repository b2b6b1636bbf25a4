import assert from "node:assert/strict";
import { test } from "node:test";
import {
  fileUriInFolder,
  folderPathOnDisk,
  folderUri,
  splitDocumentUri,
} from "../../../../src/hosts/language-server/document-path.ts";

test("documents of one folder belong together", () => {
  const one = splitDocumentUri("file:///lab/127.0.0.1_8000.log");
  assert.deepEqual(one, { folder: "file:///lab", file: "127.0.0.1_8000.log" });
  assert.equal(splitDocumentUri("file:///lab/node1.log").folder, one.folder);
  assert.notEqual(splitDocumentUri("file:///lab/b/node1.log").folder, one.folder);
});

test("names are decoded, and any name can be", () => {
  assert.equal(splitDocumentUri("file:///lab/a%20b%23.log").file, "a b#.log");
  assert.equal(splitDocumentUri("file:///lab/100%.log").file, "100%.log");
  assert.equal(fileUriInFolder("file:///lab", "a b#.log"), "file:///lab/a%20b%23.log");
});

test("what was never saved stands alone", () => {
  for (const uri of ["untitled:Untitled-1", "untitled:/lab/node1.log"]) {
    assert.equal(splitDocumentUri(uri).folder, uri);
  }
  assert.equal(splitDocumentUri("untitled:Untitled-1").file, "Untitled-1");
  assert.equal(splitDocumentUri("").folder, "");
});

test("only a folder on disk has a path", () => {
  assert.match(folderPathOnDisk("file:///c:/lab%20one") ?? "", /lab one[/\\]$/);
  assert.equal(folderPathOnDisk("vscode-vfs://github/a/b"), null);
  assert.equal(folderPathOnDisk("untitled:Untitled-1"), null);
  assert.equal(folderPathOnDisk("file:///a%2Fb"), null);
  assert.equal(folderUri("file:///lab/"), "file:///lab");
});
