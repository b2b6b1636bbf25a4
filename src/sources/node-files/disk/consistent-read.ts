import { join } from "node:path";
import { FileVersions } from "./file-versions.ts";
import { readLabFile } from "./lab-files.ts";

/** Under a steady stream of entries the files never rest. Then the last reading counts. */
const maxRounds = 10;

/**
 * Calls `read`, which fills `texts` from the files `names`, and then reads those again that have changed meanwhile.
 * The nodes may be running, and a log from before an entry would contradict a state from after it.
 */
export async function readFilesConsistently(
  folder: string,
  names: readonly string[],
  texts: Map<string, string>,
  read: () => Promise<void>,
): Promise<void> {
  if (names.length === 0) return;
  const versions = new FileVersions(folder);
  await versions.scan(() => names);
  await read();
  for (let round = 0; round < maxRounds; round++) {
    const changed = (await versions.scan(() => names)).filter((name) => texts.has(name));
    if (changed.length === 0) return;
    for (const name of changed) {
      const found = await readLabFile(join(folder, name));
      if (found.kind === "text") texts.set(name, found.text);
    }
  }
}
