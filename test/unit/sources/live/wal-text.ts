import assert from "node:assert/strict";
import type { Change, Persistent } from "../../../../src/raft/index.ts";
import {
  encodeChanges,
  encodeHeader,
  WalReader,
  type RecoveredWal,
  type WalOwner,
  type WalRecoveryResult,
} from "../../../../src/sources/live/wal/wal.ts";
import { Disk } from "../../../../src/sources/simulator/disk.ts";

export const owner = { node: "n1", cluster: "cluster-1" };

/** A wal to which these batches were written, one after the other. */
export function wal(...batches: readonly (readonly Change[])[]): string {
  let text = encodeHeader(owner);
  let nextNumber = 1;
  for (const batch of batches) {
    const encoded = encodeChanges(batch, nextNumber);
    text += encoded.text;
    ({ nextNumber } = encoded);
  }
  return text;
}

export function recovered(text: string): RecoveredWal {
  const recovery = recoverWal(text, owner);
  assert(recovery.kind === "recovered", JSON.stringify(recovery));
  return recovery;
}

/** The state of a disk after the first `records` records of these changes. */
export function stateAfter(
  before: Persistent,
  changes: readonly Change[],
  records: number,
): Persistent {
  const disk = new Disk(before);
  disk.write(changes);
  disk.crash(() => records);
  return disk.saved;
}

/** Reads a whole wal. Never throws. */
export function recoverWal(text: string, opener: WalOwner): WalRecoveryResult {
  const reader = new WalReader(opener);
  reader.feed(text);
  return reader.end();
}
