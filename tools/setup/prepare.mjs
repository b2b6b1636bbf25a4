/**
 * npm runs this wherever the project is installed from its source: in a checkout, and for
 * `npm install git+URL`. It builds what npm packs: the command `raft-lab` and the library
 * `raft-lab/core`.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { bootstrap } from "./bootstrap.mjs";
import { root, runQuietly } from "./npm.mjs";

// `npm pack` in a fresh clone has installed nothing. After `npm install`, its choice of packages must stay.
if (!existsSync(join(root, "node_modules", "esbuild"))) await bootstrap();
await runQuietly(process.execPath, ["build.ts", "--command", "--library"]);
