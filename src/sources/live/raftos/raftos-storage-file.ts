import { readRegular, toFileResult } from "../../../platform/node/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { Notice } from "../../../trace/index.ts";
import { fileCompletedNotice, moveAside } from "../derived-file.ts";
import { readStorageText, storageText, type RaftosStorage } from "./raftos-format.ts";
import { replaceFileText } from "./whole-file.ts";

/** In bytes. Our own `.storage` is never this long. */
const storageLimit = 1024;

/**
 * Makes a node's `.storage` agree with its term and vote. A file that does not just lag behind is kept
 * under another name.
 */
export async function reconcileStorageFile(
  path: string,
  storage: RaftosStorage,
): Promise<Notice | undefined> {
  const found = await toFileResult(readRegular(path, storageLimit));
  const text = storageText(storage);
  switch (found.kind) {
    case "absent":
      await replaceFileText(path, text);
      return undefined;
    case "notAFile": {
      const notice = await moveAside(path);
      await replaceFileText(path, text);
      return notice;
    }
    case "found": {
      const held = found.value?.toString("latin1");
      if (held === text) return undefined;
      const notice = isOlderStorage(held, storage)
        ? fileCompletedNotice(path)
        : await moveAside(path);
      await replaceFileText(path, text);
      return notice;
    }
    default:
      return unreachable(found);
  }
}

/** Whether `held` may be an older `.storage` of the same node, which only lags behind. */
export function isOlderStorage(
  held: string | undefined,
  { term, votedFor }: RaftosStorage,
): boolean {
  if (held === undefined) return false;
  // A crash can leave an empty file while we replace it. So an empty file is not a user's change.
  if (held === "") return true;
  const earlier = readStorageText(held);
  if (earlier === undefined) return false;
  const lacksVote = earlier.votedFor === null && votedFor !== null;
  return earlier.term < term || (earlier.term === term && lacksVote);
}
