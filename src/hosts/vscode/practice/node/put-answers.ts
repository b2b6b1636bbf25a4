import { constants } from "node:fs";
import { access, rm, writeFile } from "node:fs/promises";
import { isAbsence, renamePatiently, temporaryBeside } from "../../../../platform/node/index.ts";

/** Writes the whole file or nothing. Other users may read it, because it will be handed in. */
export async function putAnswers(path: string, text: string): Promise<void> {
  // The rename would also replace a file that the user has made read-only.
  await access(path, constants.W_OK).catch((error: unknown) => {
    if (!isAbsence(error)) throw error;
  });
  const temporary = temporaryBeside(path);
  try {
    await writeFile(temporary, text, { flag: "wx", flush: true });
    await renamePatiently(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
}
