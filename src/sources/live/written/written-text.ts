import { basename } from "node:path";
import { crc32 } from "node:zlib";
import { slice } from "../../../raft/index.ts";
import { readClusterFile } from "../cluster-file.ts";
import { pathsOf } from "../node-paths.ts";
import { logLine, storageText } from "../raftos/raftos-format.ts";
import { Roster } from "../roster.ts";
import { readWal } from "../wal/read-wal.ts";
import type { RecoveredWal } from "../wal/wal.ts";

/**
 * The text that a node wrote into its `.log` or `.storage`, as its wal proves it; undefined without such a proof.
 * The wal does not record how many entries were applied, so it proves no `.state_machine`.
 *
 * `current` is the file's present text, with LF line ends.
 */
export async function originalTextFromWal(
  folder: string,
  file: string,
  current: string,
): Promise<string | undefined> {
  const found = await readClusterFile(folder);
  if (found.kind !== "cluster") return undefined;
  const { members, addressOf } = new Roster(folder, found.file);
  for (const member of members) {
    const paths = pathsOf(folder, member);
    const isLog = file === basename(paths.log);
    if (!isLog && file !== basename(paths.storage)) continue;
    const wal = await readWal(
      paths.wal,
      { node: member.id, cluster: found.file.cluster },
      () => {},
    );
    // A damaged last record may have held an entry that the file rightly has.
    if (wal?.kind !== "recovered" || wal.tornBytes > 0) return undefined;
    if (isLog) return writtenLog(wal, current);
    const { currentTerm: term, votedFor } = wal.saved;
    return storageText({ term, votedFor: votedFor === null ? null : addressOf(votedFor) });
  }
  return undefined;
}

/** After a snapshot, the wal has only a checksum of the first lines. They are ASCII, so a byte is a character. */
function writtenLog(
  { saved: { log }, logFile }: RecoveredWal,
  current: string,
): string | undefined {
  const beginning = current.slice(0, logFile.bytes);
  if (crc32(beginning) !== logFile.crc) return undefined;
  return (
    beginning +
    slice(log, log.start + 1)
      .map(logLine)
      .join("")
  );
}
