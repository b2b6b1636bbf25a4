import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { hasRaftosScripts } from "../../../../../src/features/own-nodes/index.ts";
import { editorWith } from "./editor-with.ts";

const { findRaftosOutputFolder } =
  await import("../../../../../src/features/teaching/vscode/raftos-output-folder.ts");

test("the files of raftos count as finished, but not those of our cluster or a web server", async (context) => {
  const { root, write } = await editorWith(context, {
    "127.0.0.1_8080.log": "",
    "ours/cluster.json": "{}",
  });
  const foundWithNodeIn = async (folder: string) => {
    for (const ending of ["log", "storage"]) await write(`${folder}/127.0.0.1_8000.${ending}`, "");
    return (await findRaftosOutputFolder())?.fsPath;
  };
  assert.equal(await foundWithNodeIn("ours"), undefined);
  assert.equal(await foundWithNodeIn("src"), join(root, "src"));
});

test("a folder has scripts of raftos only if one registers a node", async (context) => {
  const { root, write } = await editorWith(context, { "version.py": "import raftos" });
  assert.equal(await hasRaftosScripts(root), false);
  await write("task2/1.py", "import raftos\nraftos.register(own)");
  assert.equal(await hasRaftosScripts(root), true);
});
