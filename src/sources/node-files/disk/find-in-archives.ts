import { realpath } from "node:fs/promises";
import { basename, dirname, posix, resolve } from "node:path";
import { getOrInsert } from "../../../platform/index.ts";
import type { LabLog } from "../../other-logs/index.ts";
import { readArchiveLogs, withBudget } from "../../other-logs/node/index.ts";
import { inputDoubtsIn } from "./input-doubts.ts";
import { findProjectLinesFile } from "./project-lines-file.ts";
import {
  FoundFiles,
  take,
  addRemarks,
  addArchiveNotices,
  finished,
  withoutEarlierRuns,
  logsFromAbove,
  type FindOptions,
  type Search,
} from "./found-files.ts";
import { withNodesTogether } from "./nodes-together.ts";

/** Reads archives as `findInFolders` reads folders. Their paths begin at `root`, or are absolute. */
export function findInArchives(
  root: string,
  archives: readonly string[],
  given: FindOptions = {},
): AsyncGenerator<FoundFiles> {
  const options = withBudget(given);
  async function* all(): AsyncGenerator<FoundFiles> {
    for (const archive of archives) yield* foldersOfArchive(root, archive, options, new Map());
  }
  return withNodesTogether(all(), options);
}

/** Adds the logs in these archives, if they are of one cluster. */
export async function addArchives(
  found: FoundFiles,
  root: string,
  archives: readonly string[],
  options: Search,
): Promise<void> {
  const clusters: (readonly LabLog[])[] = [];
  for await (const each of findInArchives(root, archives, options)) {
    addRemarks(found, each);
    if (each.logs.length > 0) clusters.push(logsFromAbove(each));
  }
  if (clusters.length > 1) addArchiveNotices(found, archives, "several");
  else found.logs.push(...clusters.flat());
}

/** An archive often lies beside the folder into which it was unpacked. `onDisk` has those logs by their marks. */
export async function* foldersOfArchive(
  root: string,
  archive: string,
  options: Search,
  onDisk: ReadonlyMap<string, string>,
): AsyncGenerator<FoundFiles> {
  if (options.budget.isExceeded) return;
  const path = await realpath(resolve(root, archive));
  const lines = await findProjectLinesFile(dirname(path));
  const { logs, notices } = await readArchiveLogs(
    path,
    options.forms ?? lines?.forms ?? [],
    options,
  );
  options.signal?.throwIfAborted();
  const top = new FoundFiles(archive, null);
  top.notices.push(...notices);
  const folders = new Map([[".", top]]);
  for (const [name, read] of [...logs].toSorted(([one], [other]) => (one < other ? -1 : 1))) {
    const [folder, file] = [posix.dirname(name), posix.basename(name)];
    const found = getOrInsert(folders, folder, () => new FoundFiles(`${archive}/${folder}`, null));
    const instead = read === null ? undefined : onDisk.get(markOf(read.document));
    if (instead === undefined) take(found, file, read, false);
    else found.notices.push({ name: file, notice: { kind: "copy", instead } });
  }
  const doubts = inputDoubtsIn(top);
  for (const found of folders.values()) yield withoutEarlierRuns(finished(found, options, doubts));
}

/** The same for a log and its copy. */
export function markOf({ file, statements }: LabLog): string {
  return JSON.stringify([basename(file), statements.length, statements[0], statements.at(-1)]);
}
