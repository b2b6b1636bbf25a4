/**
 * `node test/released/check.mjs CHECKOUT`: checks that a checkout keeps every promise of every release.
 * Exits with code 0 only if all of them hold. A promise that cannot be checked counts as broken.
 */
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { nodeForTools } from "../../tools/bootstrap.mjs";
import { builtCommand } from "./built-command.mjs";

/** The folders of each release. They are listed here, so that a missing folder is a failure. */
const releases = {
  e9fd98e: {
    opened: [
      "1-restarts",
      "2-members",
      "3-killed",
      "4-raftos",
      "5-ours-as-raftos",
      "6-vscode",
      "traces",
    ],
    isRead: false,
  },
  "225f3d1": { opened: ["1-kept-run"], isRead: true },
  "01388a2": { opened: [], isRead: true },
  bc53a7f: { opened: [], isRead: true },
  "393e0ce": { opened: ["5-crashed"], isRead: true },
  "6086e86": { opened: [], isRead: true },
  "7f486c4": { opened: [], isRead: true },
};

const here = import.meta.dirname;
const [path, ...rest] = process.argv.slice(2);
if (path === undefined || rest.length > 0) {
  console.error("usage: node test/released/check.mjs CHECKOUT");
  process.exit(2);
}
const root = resolve(path);

try {
  builtCommand(root);
  for (const entry of readdirSync(here, { withFileTypes: true })) {
    if (entry.isDirectory() && !entry.name.startsWith(".") && !(entry.name in releases)) {
      throw new Error(`the release ${entry.name} is not named in check.mjs`);
    }
  }
} catch (error) {
  console.log(`FAILED ${error instanceof Error ? error.message : String(error)}`);
  process.exit(1);
}

const surfaces = Object.keys(releases).map((name) => `--against=${join(name, "surface.json")}`);
const stored = Object.entries(releases).flatMap(([name, { opened, isRead }]) => [
  ...(opened.length > 0
    ? [{ name, script: "open-stored.ts", words: opened.map((folder) => join(name, folder)) }]
    : []),
  ...(isRead ? [{ name, script: "read-stored.ts", words: [name] }] : []),
]);
const steps = [{ name: "all releases", script: "surface.ts", words: surfaces }, ...stored];
// The Node that runs this file may be too old to read TypeScript.
const node = await nodeForTools();
const failed = [];
for (const { name, script, words } of steps) {
  console.log(`== ${name}: ${script}`);
  const { status, error } = spawnSync(node, [script, root, ...words], {
    cwd: here,
    stdio: "inherit",
    timeout: 1_200_000,
  });
  if (error !== undefined) console.log(`FAILED ${error.message}`);
  if (status !== 0) failed.push(`${name} ${script}`);
}
console.log(
  failed.length === 0
    ? `All promises hold: ${steps.length} steps, ${Object.keys(releases).length} releases.`
    : `FAILED ${failed.length} of ${steps.length} steps: ${failed.join(", ")}`,
);
process.exitCode = failed.length === 0 ? 0 : 1;
