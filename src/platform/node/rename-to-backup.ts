import { rename, rm, writeFile } from "node:fs/promises";
import { basename, dirname, extname, join } from "node:path";
import { isAlreadyExistsError } from "./regular-file.ts";

/** Renames `marks.csv` to the first free name of `marks.old-1.csv`, `marks.old-2.csv` and so on. */
export async function renameToBackup(file: string): Promise<string> {
  const extension = extname(file);
  for (let count = 1; ; count++) {
    const backup = join(dirname(file), `${basename(file, extension)}.old-${count}${extension}`);
    try {
      // A rename would replace a file of this name, so we claim the name first.
      await writeFile(backup, "", { flag: "wx" });
    } catch (error) {
      if (isAlreadyExistsError(error)) continue;
      throw error;
    }
    await rename(file, backup).catch(async (error: unknown) => {
      await rm(backup, { force: true });
      throw error;
    });
    return backup;
  }
}
