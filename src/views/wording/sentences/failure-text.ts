import { unreachable } from "../../../raft/index.ts";
import type { Failure } from "../../../trace/index.ts";

/**
 * Why a node stopped by itself or could not start. The text is the end of a sentence that names the
 * node.
 */
export function failureText(failure: Failure): string {
  switch (failure.kind) {
    case "invariant":
      return `an internal check failed: ${failure.claim}. This is a bug.`;
    case "disk":
      // A node writes a missing file anew, so what is missing is the folder.
      if (failure.error.startsWith("ENOENT")) {
        return `${failure.file} could not be written, because its folder was moved or deleted. Put the folder back and restart the node, or stop the cluster and start it again.`;
      }
      return `${failure.file} could not be written: ${failure.error}`;
    case "damagedWal":
      return `${failure.file} is damaged at line ${failure.line}. If the node rejoined, it could vote twice or lose a committed entry.`;
    case "unsupportedWal":
      return `${failure.file} was written by another version of Raft Lab (line ${failure.line}). Update the extension.`;
    case "foreignWal":
      return `${failure.file} belongs to ${ownerText(failure.owner)}.`;
    case "missingWal":
      return `${failure.file} is missing. If the node rejoined, it could vote twice or lose a committed entry.`;
    case "socket":
      return `it cannot listen on ${failure.address}: ${failure.error}`;
    case "missingSnapshot":
      return `${failure.file} is missing, or is an older or newer version than the node's wal expects. Only this file held the entries up to ${failure.index}.`;
    case "damagedSnapshot":
      return `${failure.file} is damaged at line ${failure.line}. Only this file held the entries up to ${failure.index}.`;
    default:
      return unreachable(failure);
  }
}

/**
 * The owner that a file names is a node's id, sometimes with a cluster: `n2 of cluster …`. Users
 * know the node as `node2`.
 */
export function ownerText(owner: string): string {
  return owner.replace(/^n(?=\d)/, "node");
}
