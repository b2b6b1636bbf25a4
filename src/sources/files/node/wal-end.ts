import { join } from "node:path";
import { openRegular, readAt } from "../../../platform/node/index.ts";
import { fileKindOfName } from "../../text/index.ts";
import type { WalEnd } from "../documents/documents.ts";
import { endIndexOf } from "../documents/log-shape.ts";
import type { LabFolder } from "../lab-folder.ts";
import { isOnlyHolder } from "../rules/added-entry-rule.ts";

/** Only this much is read, because a wal may be long. */
const tailBytes = 64 * 1024;

/**
 * The last entry in the wal beside a `.log`. Undefined if there is no wal, or if its end cannot be read now. Call this
 * after reading the log, because the node may be running.
 */
export async function readWalEnd(folder: string, log: string): Promise<WalEnd | undefined> {
  if (fileKindOfName(log) !== "log" || !log.endsWith(".log")) return undefined;
  try {
    const tail = await readTail(join(folder, `${log.slice(0, -".log".length)}.wal`));
    // A command cannot imitate this, because its quotes are escaped.
    const start = tail.lastIndexOf('{"kind":"entry",');
    if (start === -1 || !tail.endsWith("\n")) return undefined;
    const { index, term }: Record<string, unknown> = JSON.parse(
      tail.slice(start, tail.indexOf("\n", start)),
    );
    return typeof index === "number" && typeof term === "number" ? { index, term } : undefined;
  } catch {
    return undefined;
  }
}

/** Reads the wal of each log whose last entry no other log has. A cluster at rest usually has no such log. */
export async function updateWalEnds(lab: LabFolder, folder: string): Promise<void> {
  const view = lab.view();
  for (const log of view.logs) {
    if (!isOnlyHolder(log, endIndexOf(log.shape) - 1, view)) continue;
    lab.setWalEnd(log.file, log.text, await readWalEnd(folder, log.file));
  }
}

async function readTail(path: string): Promise<string> {
  const file = await openRegular(path, "read", 0);
  try {
    const { size } = await file.stat();
    const tail = Buffer.alloc(Math.min(size, tailBytes));
    return tail.toString("latin1", 0, await readAt(file, size - tail.length, tail));
  } finally {
    await file.close();
  }
}
