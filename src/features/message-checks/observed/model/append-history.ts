import type { Entry, LogIndex } from "../../../../raft/index.ts";
import type { Call } from "./facts.ts";
import { lastIndexOfSlice, type LogSlice, type RebuiltLog } from "./rebuilt-log.ts";

/** A request that a follower has handled, and the index at which it mattered. */
export interface HandledAppend {
  readonly call: Call;
  readonly index: LogIndex;
}

/**
 * The last time that a follower met each case of AppendEntries, since it last showed that its log is right.
 * If its log turns out to be wrong, these say which case its handler gets wrong.
 */
export class AppendHistory {
  /** The request brought new entries, from `first` to `index`. */
  extended: (HandledAppend & { readonly first: LogIndex }) | undefined;
  /**
   * The log had the entry at `index` already. `count` sums up such entries over all requests, and the log
   * ended at `since` after the first of these requests.
   */
  repeated: (HandledAppend & { readonly count: number; readonly since: LogIndex }) | undefined;
  /** The request ended at `index`, before the end of the log. */
  short: HandledAppend | undefined;
  /** The last accepted request named no entry. A handler that always cuts the log has emptied it then. */
  mayBeEmptied = false;
  /** The request conflicted with the log at `index`. `removed` are the entries from there on. */
  replaced: (HandledAppend & { readonly removed: readonly (Entry | undefined)[] }) | undefined;
  /** The node refused entries up to `index`. */
  refused: HandledAppend | undefined;
  /** The node accepted a request that carried the leader's placeholder. */
  withPlaceholder: Call | undefined;
  /** The last index that the node has accepted as prevLogIndex. So it has really stored that entry. */
  shown: LogIndex = 0;
  hasRestarted = false;

  /** `log` is the log before the request. */
  accept(call: Call, slice: LogSlice, log: RebuiltLog): void {
    const [first, end] = [slice.prevLogIndex + 1, lastIndexOfSlice(slice)];
    const conflict = log.conflictIn(slice);
    if ("hasPlaceholder" in call.request) this.withPlaceholder ??= call;
    this.mayBeEmptied = end === 0;
    if (conflict === undefined && end < log.minLastIndex) {
      // A heartbeat that names no entry is no late request.
      if (end > 0 && end <= (this.short?.index ?? end)) this.short = { call, index: end };
    } else if (first <= (this.short?.index ?? 0) + 1 || end > log.minLastIndex)
      this.short = undefined;
    this.shown = Math.max(Math.min(this.shown, (conflict ?? Infinity) - 1), first - 1);
    if (end < first) return;
    if (conflict !== undefined) {
      const removed = [];
      for (let index = conflict; log.termAt(index) !== undefined; index++) {
        removed.push(log.entryAt(index));
      }
      this.replaced = { call, index: conflict, removed };
    }
    const count = Math.min(end, log.minLastIndex, (conflict ?? Infinity) - 1) - first + 1;
    if (count > 0) {
      const { count: before = 0, since = Math.max(end, log.minLastIndex) } = this.repeated ?? {};
      this.repeated = { call, index: first, count: before + count, since };
    }
    if (conflict !== undefined || end > log.minLastIndex) {
      this.extended = {
        call,
        first: conflict ?? Math.max(first, log.minLastIndex + 1),
        index: end,
      };
      [this.refused, this.hasRestarted] = [undefined, false];
    }
  }

  refuse(call: Call, slice: LogSlice): void {
    if (slice.entries.length > 0) this.refused = { call, index: lastIndexOfSlice(slice) };
  }

  crash(): void {
    [this.hasRestarted, this.shown] = [true, 0];
  }

  /** The node has named the last entry of its log. */
  confirm(): void {
    this.extended = this.repeated = this.short = this.replaced = this.refused = undefined;
    [this.withPlaceholder, this.hasRestarted, this.mayBeEmptied] = [undefined, false, false];
  }
}
