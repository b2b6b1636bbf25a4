import assert from "node:assert/strict";
import { test } from "node:test";
import { startArgument, uriArgument } from "../../../../../src/hosts/vscode/ui/arguments.ts";

test("what is not understood counts as not given", () => {
  const treeItem = { id: "n2", name: "node2", address: "127.0.0.1:8001" };
  for (const raw of [undefined, null, 5n, [], {}, { size: "3" }, true, treeItem]) {
    assert.deepEqual(startArgument(raw), { size: null, startAnew: false });
    assert.equal(uriArgument(raw), null);
  }
});

test("a start is asked for a size", () => {
  assert.deepEqual(startArgument({ size: 5, startAnew: true }), { size: 5, startAnew: true });
});

test("a URI is given as text, or by its parts as VS Code does", () => {
  assert.equal(uriArgument("file:///a/b"), "file:///a/b");
  const parts = { scheme: "file", authority: "", path: "/a b/c#1?" };
  assert.equal(uriArgument(parts), "file:///a%20b/c%231%3F");
  assert.equal(uriArgument({ ...parts, authority: "host" }), "file://host/a%20b/c%231%3F");
});
