/**
 * npm runs this wherever the project is installed from its source: in a checkout, and for
 * `npm install git+URL`. It builds what npm packs: the command `raft-lab` and the library
 * `raft-lab/core`.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { bootstrap, nodeForTools } from "./bootstrap.mjs";
import { root, runQuietly } from "./npm.mjs";

// `npm pack` in a fresh clone has installed nothing. After `npm install`, its choice of packages must stay.
const hasPackages = existsSync(join(root, "node_modules", "esbuild"));
const node = await (hasPackages ? nodeForTools() : bootstrap());
await runQuietly(node, ["build.ts", "--command", "--library"]);
