import type { LogIndex, NodeId, Term } from "../../raft/index.ts";

/** The part of the logs that the panel asked for. */
export interface LedgerPicture {
  /** The first index of the window. */
  readonly first: LogIndex;
  /** The last index of the longest log. */
  readonly last: LogIndex;
  /**
   * The terms of each node's entries from `first` on, up to the end of its log or the window. Null is an
   * entry that only snapshots have, so that its term is unknown (§7).
   */
  readonly rows: Readonly<Record<NodeId, readonly (Term | null)[]>>;
  /** The command at each index from `first` on, as in the entry that counts; at most 40 characters. */
  readonly commands: readonly string[];
  /** The commands of nodes whose entry differs from the one that counts. */
  readonly others: readonly OtherCommand[];
}

/** The command in one node's entry, with at most 40 characters. */
export interface OtherCommand {
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly command: string;
}

/** Replaces the whole ledger. The window may have moved. */
export type LedgerChange = LedgerPicture;
