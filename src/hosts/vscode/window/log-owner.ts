import { Uri, type TextDocument } from "vscode";
import type { RunningCluster } from "../../../commands/index.ts";
import type { LogIndex, NodeId } from "../../../raft/index.ts";

export interface LogOwner {
  readonly node: NodeId;
  /** The entry in the file's first line. After a snapshot, it need not be entry 1. */
  readonly firstIndex: LogIndex;
}

/** The node of this cluster whose replicated log the document is. */
export function logOwner(
  { uri }: TextDocument,
  running: RunningCluster | undefined,
): LogOwner | undefined {
  // The old side of a diff has the same path, and another scheme.
  if (running?.files == null || uri.scheme !== "file") return undefined;
  const { cluster, files, watch } = running;
  const owner = cluster.known.find(
    ({ id }) => Uri.file(files.filesOf(id).log).fsPath === uri.fsPath,
  );
  return owner && { node: owner.id, firstIndex: watch.logFileBeginsAfter(owner.id) + 1 };
}
