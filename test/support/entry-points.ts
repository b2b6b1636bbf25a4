import { join } from "node:path";

/**
 * A bundle starts five times as fast as its sources, and users run the bundle. But dist/ may be stale, so
 * tests use it only in a stage for which the runner has just built it.
 */
const isBuilt = process.env["RAFT_LAB_BUILT"] === "1";

const root = join(import.meta.dirname, "../..");

/** The command `raft-lab`. */
export const commandFile = join(root, isBuilt ? "dist/raft-lab.cjs" : "src/entries/cli/main.ts");

/** The module of the extension's threads. */
export const workerFile = join(root, isBuilt ? "dist/worker.cjs" : "src/entries/vscode/worker.ts");
