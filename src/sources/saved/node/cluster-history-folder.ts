import { lstat, readdir } from "node:fs/promises";
import { join } from "node:path";
import { storyFolderName } from "../../../cluster/index.ts";
import { textOfBytes } from "../../../platform/index.ts";
import { readRegular, toFileResult } from "../../../platform/node/index.ts";
import {
  parseClusterId,
  parsePartFileName,
  selectClusterHistoryFiles,
  type ClusterHistoryFile,
  type StoredFile,
} from "../cluster-history/history-files.ts";
import { embedLimits } from "../packed/embedded-files.ts";

/** The parts of the history of the cluster in a folder, oldest first. Nothing of them is read yet. */
export async function listClusterHistoryFiles(
  folder: string,
): Promise<readonly ClusterHistoryFile[]> {
  const historyFolder = join(folder, storyFolderName);
  // We do not follow a link, because it could lead out of the workspace.
  const found = await toFileResult(lstat(historyFolder));
  if (found.kind !== "found" || !found.value.isDirectory()) return [];
  const files: StoredFile[] = [];
  for (const name of await readdir(historyFolder)) {
    const path = join(historyFolder, name);
    const file = parsePartFileName(name) && (await toFileResult(lstat(path)));
    if (file?.kind !== "found") continue;
    const read = async () => (await readRegular(path, embedLimits.fileBytes)) ?? new Uint8Array();
    files.push({ name, bytes: file.value.size, read });
  }
  return selectClusterHistoryFiles(files, await readClusterId(folder));
}

/** What the parts call the cluster in a folder; undefined if the folder holds none. */
export async function readClusterId(folder: string): Promise<string | undefined> {
  const found = await toFileResult(
    readRegular(join(folder, "cluster.json"), embedLimits.fileBytes),
  );
  const bytes = found.kind === "found" ? found.value : undefined;
  return bytes && parseClusterId(textOfBytes(bytes));
}
