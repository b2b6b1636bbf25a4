import { FileType, workspace, type Uri } from "vscode";
import { errorName } from "../../../../cluster/index.ts";

/**
 * Reads a file of the workspace, which may be virtual; null if it does not exist. The message of an error can
 * end a sentence.
 */
export async function readSmallFile(uri: Uri, maxBytes: number): Promise<Uint8Array | null> {
  try {
    const { type, size } = await workspace.fs.stat(uri);
    if ((type & FileType.File) === 0) throw new Error("it is not a file");
    if (size > maxBytes) throw new Error(`it is larger than ${maxBytes / 1024} KB`);
    return await workspace.fs.readFile(uri);
  } catch (error) {
    const name = errorName(error);
    if (name === "FileNotFound") return null;
    if (name !== "NoPermissions") throw error;
    throw new Error("you have no permission to read it", { cause: error });
  }
}
