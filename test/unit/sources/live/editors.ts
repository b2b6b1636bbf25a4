import { open, rename, utimes, writeFile, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { renameWithRetry } from "../../../../src/platform/node/write-atomically.ts";
import { folderFor } from "./folders.ts";

/** Ways in which editors replace the text of a file. */
export const saveModes = {
  /** Most editors empty the file and then write it. */
  inPlace: (path: string, text: string) => writeFile(path, text),
  /**
   * vim, sed and others write a new file and give it the name. On Windows this fails while we write
   * to the old file.
   */
  byRenaming: async (path: string, text: string) => {
    await writeFile(`${path}~`, text);
    const isPatient = process.platform === "win32";
    await (isPatient ? renameWithRetry(`${path}~`, path) : rename(`${path}~`, path));
  },
};

export type SaveMode = keyof typeof saveModes;

let minutes = 0;

/** Saves a file as a person does: never within the same tick of the clock as the node. */
export async function save(
  path: string,
  text: string,
  saving: SaveMode = "inPlace",
): Promise<void> {
  await saveModes[saving](path, text);
  const later = Date.now() / 1000 + 60 * ++minutes;
  await utimes(path, later, later);
}

/** The methods that all open files share. */
export async function fileHandlePrototype(path: string): Promise<FileHandle> {
  const handle = await open(path);
  await handle.close();
  const methods: FileHandle = Object.getPrototypeOf(handle);
  return methods;
}

/**
 * Switches off syncs of files. No power fails in these tests, and syncs would take most of the
 * time.
 */
export async function withoutSyncs(t: TestContext): Promise<void> {
  const path = join(await folderFor(t), "any");
  await writeFile(path, "");
  t.mock.method(await fileHandlePrototype(path), "datasync", () => Promise.resolve());
}
