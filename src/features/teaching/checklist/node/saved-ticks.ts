import { join } from "node:path";
import { strictTextOfBytes } from "../../../../platform/index.ts";
import { isNotFoundError, readRegular, writeAtomically } from "../../../../platform/node/index.ts";
import { readJson } from "../../../../trace/index.ts";

/** The ticks that neither the nodes' files nor their runs show. They lie in the cluster's folder. */
export interface SavedTicks {
  readonly tour: boolean;
  /** The names of the logs that the student has looked at. */
  readonly seenLogs: readonly string[];
}

/** A hidden name keeps the file out of the marking and of the search for logs. */
export const ticksFileName = ".checklist.json";

const maxBytes = 64 * 1024;

/**
 * The logs of another cluster do not count, so Start Over clears all ticks but the tour's. Undefined if the file
 * cannot be read, as after a conflict in git. It must not be replaced then.
 */
export async function readSavedTicks(
  folder: string,
  cluster: string,
): Promise<SavedTicks | undefined> {
  try {
    const bytes = await readRegular(join(folder, ticksFileName), maxBytes);
    const json = bytes && readJson(strictTextOfBytes(bytes) ?? "", maxBytes);
    const saved: Record<string, unknown> = Object(json?.kind === "json" ? json.value : null);
    const { version, tour, seenLogs } = saved;
    if (version !== 1 || !Array.isArray(seenLogs)) return undefined;
    return {
      tour: tour === true,
      seenLogs: saved["cluster"] === cluster ? seenLogs.map(String) : [],
    };
  } catch (error) {
    return isNotFoundError(error) ? { tour: false, seenLogs: [] } : undefined;
  }
}

export function saveTicks(folder: string, cluster: string, ticks: SavedTicks): Promise<void> {
  const text = JSON.stringify({ version: 1, cluster, ...ticks }, undefined, 2);
  return writeAtomically(join(folder, ticksFileName), `${text}\n`);
}
