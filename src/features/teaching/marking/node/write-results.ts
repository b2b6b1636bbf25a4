import { lstat, readFile, realpath, rename, rm } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { errorName } from "../../../../cluster/index.ts";
import {
  createReplacement,
  isNotFoundError,
  renameToBackup,
  temporaryPathBeside,
} from "../../../../platform/node/index.ts";
import { isWithin } from "../../../../sources/node-files/disk/index.ts";

export type WriteResultsOutcome =
  /** `backup` is the new name of what had this name before; null if there was nothing, or the same text. */
  | { readonly kind: "written"; readonly backup: string | null; readonly wasLink: boolean }
  /** `why` completes the sentence "The file cannot be written: …". */
  | { readonly kind: "notWritten"; readonly why: string };

/**
 * Writes a file with marks. The teacher may have edited the old one, so it is kept under another name. A
 * student may have put a link in the way, so no link is followed: neither at the file's own name, nor on the
 * part of its path inside `marked`.
 */
export async function writeResults(
  file: string,
  text: string,
  marked: string,
): Promise<WriteResultsOutcome> {
  const temporary = temporaryPathBeside(file);
  try {
    const link = await linkOnTheWay(dirname(resolve(file)), await realpath(marked));
    if (link !== undefined) return { kind: "notWritten", why: `${link} is a link` };
    const old = await lstat(file).catch(() => undefined);
    const wasLink = old?.isSymbolicLink() ?? false;
    if (old?.isDirectory()) return { kind: "notWritten", why: "it is a folder" };
    if (old?.isFile() && old.size === Buffer.byteLength(text)) {
      if ((await readFile(file, "utf8")) === text)
        return { kind: "written", backup: null, wasLink };
    }
    // Marks are private. If only the teacher could read the old file, the same holds for the new one.
    const draft = await createReplacement(temporary, file);
    try {
      await draft.writeFile(text);
    } finally {
      await draft.close();
    }
    const backup = old === undefined ? null : await renameToBackup(file);
    await rename(temporary, file);
    return { kind: "written", backup, wasLink };
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => {});
    const why = isNotFoundError(error)
      ? `the folder ${dirname(file)} does not exist`
      : (causes[errorName(error)] ?? `the system reports ${errorName(error)}`);
    return { kind: "notWritten", why };
  }
}

const causes: Readonly<Record<string, string>> = {
  EACCES: "you have no permission to write there",
  EPERM: "it is protected, or open in another program",
  EBUSY: "it is open in another program",
  EROFS: "the disk is read-only",
  ENOSPC: "the disk is full",
};

/** A folder on this path that is a link and lies inside `marked`. */
async function linkOnTheWay(folder: string, marked: string): Promise<string | undefined> {
  for (let at = folder; dirname(at) !== at; at = dirname(at)) {
    if (!(await lstat(at)).isSymbolicLink()) continue;
    if (isWithin(await realpath(dirname(at)), marked)) return at;
  }
  return undefined;
}

/** Whether `path` is an old version of `file` that `writeResults` has kept. */
export function isResultsBackup(path: string, file: string): boolean {
  return path.replace(/\.old-\d{1,9}(?=\.\w{1,9}$)/, "") === file;
}
