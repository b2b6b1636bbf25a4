import { readFile } from "node:fs/promises";
import { heldTimeoutMillis, isNotFoundError, retryRead } from "../../../platform/node/index.ts";

/** The process id in the file; undefined if the file does not exist or holds something else. */
export async function readHolderProcessId(path: string): Promise<number | undefined> {
  try {
    const text = await retryRead(path, () => readFile(path, "utf8"), heldTimeoutMillis.essential);
    const processId = Number(text.trim());
    return Number.isSafeInteger(processId) && processId > 0 ? processId : undefined;
  } catch (error) {
    if (isNotFoundError(error)) return undefined;
    throw error;
  }
}
