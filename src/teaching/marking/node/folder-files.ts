import { constants } from "node:fs";
import { open, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import { limits, Unreadable, type Budget, type HeldFile } from "../reading/held-file.ts";

/**
 * Lists the files of a folder and of all folders below it. Links are not followed, because they could lead
 * out of the submission.
 *
 * @throws Unreadable
 */
export async function filesBelow(root: string, budget: Budget): Promise<readonly HeldFile[]> {
  const files: HeldFile[] = [];
  const visit = async (folder: string, depth: number): Promise<void> => {
    const entries = await readdir(join(root, folder), { withFileTypes: true }).catch((error) => {
      const name = folder === "" ? "The folder" : folder;
      throw new Unreadable(`${name} cannot be read (${errorName(error)}).`);
    });
    for (const entry of entries) {
      const path = folder === "" ? entry.name : `${folder}/${entry.name}`;
      if (entry.isDirectory() && depth < limits.depth && !isPassedOver(entry.name)) {
        await visit(path, depth + 1);
      }
      if (!entry.isFile()) continue;
      if (files.length === limits.files) {
        throw new Unreadable(`The submission holds more than ${limits.files} files.`);
      }
      const onDisk = join(root, path);
      const { size } = await stat(onDisk).catch(() => ({ size: 0 }));
      files.push({ path, bytes: size, onDisk, read: () => readFrom(onDisk, path, budget) });
    }
  };
  await visit("", 0);
  return files;
}

/** True for hidden folders, packages, and the folder that macOS adds to a zip. They hold no node files. */
export function isPassedOver(name: string): boolean {
  return name.startsWith(".") || name === "node_modules" || name === "__MACOSX";
}

async function readFrom(onDisk: string, path: string, budget: Budget): Promise<Uint8Array> {
  try {
    // Something else may have replaced the file since it was listed. With these flags we do not follow a
    // link, and do not wait for ever for a pipe. Windows has neither of them.
    const flags = constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0);
    const file = await open(onDisk, flags);
    try {
      const { size } = await file.stat();
      budget.take(path, size);
      const bytes = Buffer.alloc(size);
      let at = 0;
      // The file may change while we read it. If it grows, we stop at its old size; if it shrinks, at its new
      // end.
      for (let read = -1; at < size && read !== 0; at += read) {
        read = (await file.read(bytes, at, size - at, at)).bytesRead;
      }
      return bytes.subarray(0, at);
    } finally {
      await file.close();
    }
  } catch (error) {
    if (error instanceof Unreadable) throw error;
    throw new Unreadable(`${path} cannot be read (${errorName(error)}).`);
  }
}
