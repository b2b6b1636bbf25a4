import { writeAtomically } from "../../../platform/node/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { Bookmark } from "../../../run/index.ts";
import {
  serializeWholeRun,
  withWriteProgress,
  type RunMetadata,
  type WritingOptions,
} from "../writing/serialize-run.ts";

export interface SaveRunOptions extends WritingOptions {
  readonly bookmarks?: readonly Bookmark[];
}

/**
 * Writes the run of a history to a file, and replaces what the file had before. The run may go on in
 * the meantime, but later events are not saved.
 */
export async function saveRun(
  history: History,
  path: string,
  about: RunMetadata,
  options: SaveRunOptions = {},
): Promise<void> {
  options.signal?.throwIfAborted();
  await writeAtomically(
    path,
    withWriteProgress(serializeWholeRun(history, about, options.bookmarks), options),
  );
}
