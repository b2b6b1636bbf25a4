import type { Member } from "../../cluster/index.ts";
import type { LogIndex } from "../../raft/index.ts";
import { readClusterFile } from "./cluster-file.ts";
import { openRegular, readAt, toFileResult } from "../../platform/node/index.ts";
import { pathsOf, type NodePaths } from "./node-paths.ts";
import { decodeLine } from "./wal/wal-record.ts";

/** A node of a cluster that does not run, and where its files are. */
export interface StoredNode {
  readonly member: Member;
  readonly files: NodePaths;
}

/** The nodes of the cluster in this folder. Empty if the folder holds none. */
export async function storedNodes(folder: string): Promise<readonly StoredNode[]> {
  const found = await readClusterFile(folder);
  if (found.kind !== "cluster") return [];
  return found.file.members.map((member) => ({ member, files: pathsOf(folder, member) }));
}

/** The first two lines of a wal are shorter than this. */
const beginningBytes = 1024;

/** The first line of the node's `.log` holds the entry after this one. Its wal says so in the second line. */
export async function logFileBeginsAfter({ wal }: NodePaths): Promise<LogIndex> {
  const found = await toFileResult(openRegular(wal, "read"));
  if (found.kind !== "found") return 0;
  const file = found.value;
  try {
    const beginning = Buffer.alloc(beginningBytes);
    await readAt(file, 0, beginning);
    const decoded = decodeLine(beginning.toString("latin1").split("\n")[1] ?? "");
    const record = decoded.kind === "record" ? decoded.record : undefined;
    return record?.kind === "start" ? record.logFile.after : 0;
  } finally {
    await file.close();
  }
}
