import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { build } from "esbuild";

const root = join(import.meta.dirname, "../../..");

/** What a web page needs to be a host. */
const folders = [
  "commands",
  "features/teaching/commands",
  "views/presenter",
  "sources/scenario",
  "sources/saved/reading",
];

const nodeGlobals = [
  "Buffer",
  "process",
  "global",
  "require",
  "setImmediate",
  "clearImmediate",
  "__dirname",
  "__filename",
];

/** Bundles this code for a browser, and returns the globals of Node that it uses. Rejects if it imports a module of Node. */
async function nodeGlobalsIn(contents: string): Promise<readonly string[]> {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: join(root, "src"), loader: "ts" },
    bundle: true,
    platform: "browser",
    format: "esm",
    write: false,
    logLevel: "silent",
    // This replaces only the global, and no variable or property of that name.
    define: Object.fromEntries(nodeGlobals.map((name) => [name, `OF_NODE_${name}_`])),
  });
  // `TimeSlicer` calls `setImmediate` only where it exists.
  const guarded = 'typeof OF_NODE_setImmediate_ === "function") OF_NODE_setImmediate_(';
  const code = outputFiles.map(({ text }) => text.replace(guarded, "")).join();
  return nodeGlobals.filter((name) => code.includes(`OF_NODE_${name}_`));
}

test("the commands, the presenter, scenarios and the reading of saved runs need nothing of Node or VS Code", async () => {
  const all = folders.map((folder, at) => `export * as part${at} from "./${folder}/index.ts";`);
  assert.deepEqual(await nodeGlobalsIn(all.join("\n")), []);
});

test("a planted global or module of Node is found, and so is VS Code", async () => {
  assert.deepEqual(await nodeGlobalsIn("export const bytes = Buffer.alloc(1);"), ["Buffer"]);
  await assert.rejects(nodeGlobalsIn('export * from "./sources/live/index.ts";'), /"node:/);
  await assert.rejects(nodeGlobalsIn('export * from "vscode";'), /"vscode"/);
});
