import { join } from "node:path";
import { listFolder, pathExists } from "../../../platform/node/index.ts";
import {
  findDuplicateCopies,
  isArchive,
  isIgnoredName,
  isNamedAsLog,
  mayBeEntryLog,
} from "../../file-text/index.ts";
import { readFilesConsistently } from "./consistent-read.ts";
import { walStemsOf } from "../index.ts";
import { labFilesIn, mayBeOtherProgramLog } from "./lab-files.ts";
import { findProjectLinesFile } from "./project-lines-file.ts";
import { FolderWals } from "../../live/written/index.ts";
import { FoundFiles, finished, withoutEarlierRuns, type Search } from "./found-files.ts";
import { readNodeFile, readLog } from "./read-one-file.ts";

export async function readFolder(
  root: string,
  below: string,
  options: Search,
): Promise<FoundFiles> {
  const { onlyLogs = false, signal, progress } = options;
  const folder = join(root, below);
  const found = new FoundFiles(below, await findProjectLinesFile(folder, root));
  found.isOneCluster = options.isOneCluster === true;
  const { names, left } = await labFilesIn(folder);
  found.notices.push(...left);
  await readFilesConsistently(folder, names, found.texts, async () => {
    for (const [at, name] of names.entries()) {
      signal?.throwIfAborted();
      if (options.budget.isExceeded) break;
      const path = join(folder, name);
      if (!onlyLogs) await readNodeFile(found, name, path, name, options);
      else if (isNamedAsLog(name)) await readLog(found, name, path, false, options);
      progress?.((at + 1) / names.length);
    }
  });
  await readWals(found, folder);
  const leftOut = new Set(left.map(({ name }) => name));
  const entries = await listFolder(folder);
  for (const entry of entries.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
    signal?.throwIfAborted();
    if (options.budget.isExceeded) break;
    const { name } = entry;
    if (entry.isDirectory() || leftOut.has(name)) continue;
    if (mayBeOtherProgramLog(name) || (!onlyLogs && /\.wal$/i.test(name) && mayBeEntryLog(name)))
      await readLog(found, name, join(folder, name), false, options);
    else if (isArchive(name) && entry.isFile() && !isIgnoredName(name)) found.archives.push(name);
    else if (/\.(?:md|markdown)$/i.test(name)) found.documents.push(name);
  }
  for (const [name, instead] of findDuplicateCopies(found.entryLogs.keys())) {
    found.entryLogs.delete(name);
    found.notices.push({ name, notice: { kind: "copy", instead } });
  }
  return withoutEarlierRuns(finished(found, options));
}

export async function readWals(found: FoundFiles, folder: string): Promise<void> {
  const stems = walStemsOf(found.texts.keys());
  found.wals = await new FolderWals(folder).read(stems);
  for (const stem of stems) {
    const name = `${stem}.wal`;
    if (!found.wals.has(stem) && (await pathExists(join(folder, name))))
      found.unusedWals.push(name);
  }
}
