import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { listFolder } from "../../../platform/node/index.ts";
import { findLab, findRecordingObstacle } from "./lab.ts";

/** Deep enough for `6.5840/src/kvraft1/rsm`. */
const deepest = 4;

/** The user may have named their whole home by mistake. */
const maxFolders = 2000;

/**
 * The folders that a path may mean: its own if it has a lab's tests, that of a Go file, or else the labs below it.
 * They begin as the path does, so that the user recognises them.
 */
export async function labFoldersAt(path: string): Promise<readonly string[]> {
  const isGoFile = path.endsWith(".go") && (await stat(path).catch(() => undefined))?.isFile();
  if (isGoFile === true) return [dirname(path)];
  if (((await findLab(path)) ?? (await findRecordingObstacle(path))) !== undefined) return [path];
  const labs: string[] = [];
  const waiting = [{ folder: path, depth: 0 }];
  for (const { folder, depth } of waiting) {
    const entries = await listFolder(folder).catch(() => []);
    const hasTests = entries.some(({ name }) => name.endsWith("_test.go"));
    if (hasTests && (await findLab(folder)) !== undefined) labs.push(folder);
    for (const entry of depth < deepest ? entries : []) {
      const isOwn = !entry.name.startsWith(".") && entry.name !== "node_modules";
      if (entry.isDirectory() && isOwn && waiting.length < maxFolders) {
        waiting.push({ folder: join(folder, entry.name), depth: depth + 1 });
      }
    }
  }
  return labs.toSorted();
}
