import { stat } from "node:fs/promises";
import { join } from "node:path";
import { runFoldersName, streamFolder } from "../../platform/node/index.ts";

/** Tools write into these folders. A node does not keep its state there. */
export const toolFolderNames: ReadonlySet<string> = new Set([
  ".git",
  ".venv",
  ".vscode",
  "__pycache__",
  "node_modules",
  "venv",
  runFoldersName,
]);

const maxEntries = 5000;

/**
 * Whether no file in these folders has changed since `date`, in milliseconds since 1970. False if the folders
 * are too large to look at every file.
 */
export async function isUnchangedSince(folders: readonly string[], date: number): Promise<boolean> {
  const waiting = [...new Set(folders)];
  let seen = 0;
  for (const folder of waiting) {
    // A folder that cannot be read has no file that we could see.
    for await (const entry of streamFolder(folder)) {
      if (++seen > maxEntries) return false;
      const path = join(folder, entry.name);
      if (entry.isDirectory()) {
        if (!toolFolderNames.has(entry.name)) waiting.push(path);
        continue;
      }
      const changed = await stat(path).then(
        ({ mtimeMs }) => mtimeMs,
        () => 0,
      );
      if (changed > date) return false;
    }
  }
  return true;
}
