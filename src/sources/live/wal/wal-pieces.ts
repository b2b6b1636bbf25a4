import { lastIndex, slice, type Persistent } from "../../../raft/index.ts";
import type { LogFileBeginning } from "./wal-record.ts";
import { encodeBeginning, encodeChanges, type EncodedRecords, type WalOwner } from "./wal.ts";

const pieceBytes = 64 * 1024;

/** Makes the whole text of a wal for what a node has saved, in pieces. Each piece is quick to make. */
export function* walPieces(
  owner: WalOwner,
  { currentTerm, votedFor, log }: Persistent,
  logFile: LogFileBeginning,
  written: Written,
): Iterable<string> {
  let piece = "";
  const take = ({ text, nextNumber }: EncodedRecords): void => {
    piece += text;
    // The text is ASCII, so each character is one byte.
    written.length += text.length;
    written.nextNumber = nextNumber;
  };
  take(encodeBeginning(owner, log, logFile));
  const vote = { currentTerm, votedFor };
  take(encodeChanges([{ vote, log: null }], written.nextNumber));
  for (let from = log.start + 1; from <= lastIndex(log); from++) {
    const change = { vote: null, log: { from, entries: slice(log, from, from) } };
    take(encodeChanges([change], written.nextNumber));
    if (piece.length < pieceBytes) continue;
    yield piece;
    piece = "";
  }
  yield piece;
}

/** The length of the text so far, and the number of the next record. Both are final after the last piece. */
export interface Written {
  length: number;
  nextNumber: number;
}
