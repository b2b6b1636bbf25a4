import type { Change, Log, LogIndex } from "../../raft/index.ts";

/** Writes other files from the wal, and must keep up with it. */
export interface WalSubscriber {
  /** Called when these changes are durable. None of them is a snapshot. */
  saved(changes: readonly Change[]): void;
  /**
   * Called before the wal loses entries. Resolves when the files that should keep these entries hold them
   * durably, or when that has failed. Never rejects.
   */
  beforeCut(): Promise<void>;
  /** Called when a snapshot has replaced the whole log. The new log begins after this entry. */
  restarted(after: LogIndex): void;
}

/** The part of a wal that a `WalSubscriber` uses. */
export interface SubscribedWal {
  /** The log, as far as it is durable. */
  readonly log: Log;
  /** The lines that the `.log` must hold for the entries that are gone from the wal. */
  readonly logFile: LogFileBeginning;
  /**
   * Call this when the `.log` has lost those lines, and begins where the wal begins. Resolves when the
   * wal has noted that. Do not wait for this in `beforeCut`: the wal waits for that method, so both would
   * wait for ever.
   */
  logFileLost(): Promise<void>;
}

/**
 * Describes the lines of the `.log` whose entries are gone from the wal. We cannot write these lines again.
 */
export interface LogFileBeginning {
  /** The first line of the file holds the entry after this index. The node never had the earlier ones. */
  readonly after: LogIndex;
  /** The length of the lines up to the entry where the wal begins, and their CRC-32. */
  readonly bytes: number;
  readonly crc: number;
}
