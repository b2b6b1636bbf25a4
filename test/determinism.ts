/**
 * `npm run trial -- determinism N [--json FILE]`: runs N seeds twice in this version of Node, and once in another
 * version. The exit code is 1 if the traces are not the same each time.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { installNode } from "../tools/setup/node-package.mjs";
import { root, runQuietly } from "../tools/setup/npm.mjs";

/** The version of Node in the oldest VS Code that we support. */
const otherNode = "22.24.0";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { json: { type: "string" } },
});
const count = Number(positionals[0] ?? "1000");
if (!Number.isSafeInteger(count) || count < 1) {
  console.error("usage: npm run trial -- determinism N [--json FILE]");
  process.exit(2);
}

const folder = join(root, "out", "determinism");
const program = join(folder, "seeds.mjs");
await mkdir(folder, { recursive: true });
await build({
  entryPoints: [join(root, "tools/fuzz/seeds.ts")],
  outfile: program,
  bundle: true,
  platform: "node",
  format: "esm",
  logLevel: "warning",
});

const runs = [process.execPath, process.execPath, await installNode(otherNode, folder)];
const digests: string[] = [];
for (const node of runs) {
  const begin = performance.now();
  const version = (await runQuietly(node, ["--version"])).trim();
  const printed = await runQuietly(node, [program, `${count}`, "--threads", "1", "--digest"]);
  const digest = /\bdigest=([0-9a-f]{64})$/m.exec(printed)?.[1];
  if (digest === undefined) throw new Error(`no digest in what ${version} printed: ${printed}`);
  digests.push(digest);
  const seconds = ((performance.now() - begin) / 1000).toFixed(1);
  console.log(`Node ${version}: ${count} seeds come to ${digest}, ${seconds} s`);
}

const isSame = new Set(digests).size === 1;
const figures = { seeds: count, runs: runs.length, same: isSame ? "yes" : "no" };
if (values.json !== undefined) {
  await writeFile(values.json, `${JSON.stringify(figures, undefined, 2)}\n`);
}
console.log(figuresLine(figures));
process.exitCode = isSame ? 0 : 1;
