import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hasErrorCode } from "../../../../src/platform/node/index.ts";

const prefix = join(tmpdir(), `raft-lab-reused-${randomUUID().slice(0, 8)}`);

/**
 * Makes an empty folder, at the path of an earlier one if that has been removed. Go caches a package by its
 * path and its text, so it then compiles only the packages that differ from the earlier lab.
 *
 * Raft Lab remembers checks and runs by the lab's path, too. A test of those needs a new path.
 */
export async function makeReusedFolder(): Promise<string> {
  for (let number = 0; ; number++) {
    const folder = `${prefix}-${number}`;
    try {
      await mkdir(folder, { mode: 0o700 });
      return folder;
    } catch (error) {
      if (!hasErrorCode(error, "EEXIST")) throw error;
    }
  }
}
