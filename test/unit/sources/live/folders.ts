import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";

/** A new folder for a test. It is removed after the test. */
export async function folderFor(test: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-"));
  // Removes it after everything else that runs at the end of the test: Windows removes no folder
  // with an open file in it.
  test.after(() => test.after(() => rm(folder, { recursive: true, force: true, maxRetries: 5 })));
  return folder;
}
