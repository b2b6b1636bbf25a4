import { unreachable } from "../../../raft/index.ts";
import type { Failure } from "../../../trace/index.ts";
import type { FormatContext } from "./format-context.ts";

/**
 * Why a node stopped by itself or could not start. The text is the end of a sentence that names the
 * node.
 */
export function failureText(failure: Failure, format: FormatContext): string {
  switch (failure.kind) {
    case "invariant":
      return format.t("an internal check failed: {0}. This is a bug.", failure.claim);
    case "disk":
      // A node writes a missing file anew, so what is missing is the folder.
      if (failure.error.startsWith("ENOENT")) {
        return format.t(
          "{0} could not be written, because its folder was moved or deleted. Put the folder back and restart the node, or stop the cluster and start it again.",
          failure.file,
        );
      }
      return format.t("{0} could not be written: {1}", failure.file, failure.error);
    case "damagedWal":
      return format.t(
        "{0} is damaged at line {1}. If the node rejoined, it could vote twice or lose a committed entry.",
        failure.file,
        failure.line,
      );
    case "unsupportedWal":
      return format.t(
        "{0} was written by another version of Raft Lab (line {1}). Update the extension.",
        failure.file,
        failure.line,
      );
    case "foreignWal":
      return format.t("{0} belongs to {1}.", failure.file, ownerText(failure.owner));
    case "missingWal":
      return format.t(
        "{0} is missing. If the node rejoined, it could vote twice or lose a committed entry.",
        failure.file,
      );
    case "socket":
      return format.t("it cannot listen on {0}: {1}", failure.address, failure.error);
    case "missingSnapshot":
      return format.t(
        "{0} is missing, or is an older or newer version than the node's wal expects. Only this file held the entries up to {1}.",
        failure.file,
        failure.index,
      );
    case "damagedSnapshot":
      return format.t(
        "{0} is damaged at line {1}. Only this file held the entries up to {2}.",
        failure.file,
        failure.line,
        failure.index,
      );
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
