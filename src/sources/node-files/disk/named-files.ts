import { createReadStream } from "node:fs";
import { realpath, stat } from "node:fs/promises";
import { basename, dirname, join, normalize } from "node:path";
import { isArchive } from "../../file-text/index.ts";
import { isMembersFile, membersFileName } from "../index.ts";
import { isLabFileName, readLabFile } from "./lab-files.ts";
import { readLogFromChunks, withBudget } from "../../other-logs/node/index.ts";
import { findProjectLinesFile } from "./project-lines-file.ts";
import { addArchives } from "./find-in-archives.ts";
import { FoundFiles, take, finished, type FindOptions } from "./found-files.ts";
import { readNodeFile, readLog } from "./read-one-file.ts";
import { readWals } from "./read-one-folder.ts";

/**
 * Reads files that the user named, whatever they are called: also links, pipes and the standard input. A log is
 * named by its path, because the logs of several nodes may have the same name in different folders.
 *
 * @throws the system's error if a file does not exist
 */
export async function readNamedFiles(
  paths: readonly string[],
  given: FindOptions = {},
): Promise<FoundFiles> {
  const options = withBudget(given);
  const found = new FoundFiles("", await findProjectLinesFile(dirname(paths[0] ?? ".")));
  found.isOneCluster = options.isOneCluster === true;
  const forms = options.forms ?? found.lines?.forms ?? [];
  for (const path of new Set(paths)) {
    if (options.budget.isExceeded) break;
    const name = basename(path);
    if (isArchive(name)) found.archives.push(path);
    else if (path === standardInput) {
      const file = "standard input";
      take(found, file, await readLogFromChunks(process.stdin, file, forms, options), true);
    } else if (!(await stat(path)).isFile()) {
      take(
        found,
        path,
        await readLogFromChunks(createReadStream(path), path, forms, options),
        true,
      );
    } else if (options.onlyLogs !== true && isLabFileName(name) && !found.texts.has(name)) {
      // The name of a node's own file tells the node, and each node has one such file.
      await readNodeFile(found, name, await realpath(path), path, options);
      if (found.texts.has(name)) found.paths.set(name, path);
    } else await readLog(found, path, await realpath(path), true, options);
  }
  await addArchives(found, "", found.archives, options);
  await readFilesBeside(found);
  return finished(found, options);
}

/** The path that means the standard input, as in `kubectl logs etcd-0 | raft-lab leaders -`. */
export const standardInput = "-";

/** Reads the wals and the `cluster.json` of the named files, if they all lie in one folder. */
async function readFilesBeside(found: FoundFiles): Promise<void> {
  const { texts, paths } = found;
  const [folder, ...others] = new Set([...paths.values()].map((path) => dirname(path)));
  if (folder === undefined || others.length > 0) return;
  await readWals(found, folder);
  // `check *` names the wals, too.
  const wals = new Set([...found.wals.keys()].map((stem) => join(folder, `${stem}.wal`)));
  found.skipped = found.skipped.filter(({ file }) => !wals.has(normalize(file)));
  if ([...texts.keys()].some(isMembersFile)) return;
  const path = join(folder, membersFileName);
  const read = await readLabFile(path);
  if (read.kind !== "text") return;
  texts.set(membersFileName, read.text);
  paths.set(membersFileName, path);
}
