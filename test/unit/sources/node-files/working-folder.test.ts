import assert from "node:assert/strict";
import { test } from "node:test";
import { folderInPrompt } from "../../../../src/sources/file-text/working-folder.ts";

test("a prompt shows its folder, and a lone word counts only if it names a node", () => {
  for (const [prompt, folder] of [
    ["ann@laptop:~/lab/node1$", "~/lab/node1"],
    ["MacBook:data ann$", "data"],
    ["@ann ➜ /workspaces/raft/node1 (main) $", "/workspaces/raft/node1"],
    ["node1$", "node1"],
    ["[node1]$", "node1"],
    ["node1 %", "node1"],
    ["node1 ❯", "node1"],
    ["bash-5.1$", ""],
    ["laptop$", ""],
  ] as const)
    assert.equal(folderInPrompt(prompt), folder, prompt);
});
