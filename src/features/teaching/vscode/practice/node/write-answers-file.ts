import { constants } from "node:fs";
import { access } from "node:fs/promises";
import { isNotFoundError, writeAtomically } from "../../../../../platform/node/index.ts";

/** Writes the whole file or nothing. */
export async function writeAnswersFile(path: string, text: string): Promise<void> {
  // The rename would also replace a file that the user has made read-only.
  await access(path, constants.W_OK).catch((error: unknown) => {
    if (!isNotFoundError(error)) throw error;
  });
  await writeAtomically(path, text);
}
