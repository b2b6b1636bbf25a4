/**
 * npm runs this wherever the project is installed from its source: in a checkout, and for
 * `npm install git+URL`. It builds what npm packs: the command `raft-lab` and the library
 * `raft-lab/core`.
 */
import { nodeBelow, root, runQuietly } from "./npm.mjs";

// The Node that runs npm may be too old to read TypeScript.
await runQuietly(await nodeBelow(root), ["build.ts", "--command", "--library"]);
