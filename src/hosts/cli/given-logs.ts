import { createReadStream } from "node:fs";
import { realpath, stat } from "node:fs/promises";
import type { LineForm } from "../../sources/files/index.ts";
import { readLabLog, readPieces, type ReadLog } from "../../sources/files/node/index.ts";

/** The path that means the standard input, as in `kubectl logs etcd-0 | raft-lab leaders -`. */
export const standardInput = "-";

/**
 * Reads a log that the user named: a file, a link to one, a pipe, or the standard input. Returns null if it
 * says nothing about Raft. The document is named by the path, because logs of several nodes may have the same
 * name in different folders.
 *
 * @throws the system's error if there is no such file
 */
export async function readGivenLog(
  path: string,
  forms: readonly LineForm[],
): Promise<ReadLog | null> {
  if (path === standardInput) return readPieces(process.stdin, "standard input", forms);
  const isFile = (await stat(path)).isFile();
  const read = isFile
    ? await readLabLog(await realpath(path), forms)
    : await readPieces(createReadStream(path), path, forms);
  return read && { ...read, document: { ...read.document, file: path } };
}
