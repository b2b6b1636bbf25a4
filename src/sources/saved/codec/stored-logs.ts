import {
  append,
  lastIndex,
  logAfter,
  slice,
  truncateFrom,
  type Log,
  type LogIndex,
} from "../../../raft/index.ts";
import { isIdenticalEntry } from "../../../trace/index.ts";
import type { RecordOf, RecordToStore } from "./schema-records.ts";

/** How many entries are compared, written or read at a time. */
const blockLength = 512;

/** A new log is compared with this many of the newest logs. */
const maxRecentLogs = 4;

/**
 * Writes the logs of a trace and numbers them from 0. The logs of all nodes are nearly equal, so we write
 * only the entries that an earlier log does not have.
 */
export class LogWriter {
  #recentLogs: { readonly number: number; readonly log: Log }[] = [];
  #next = 0;

  /**
   * Yields the records of a log and returns its number. Null means: the next record needs more work, so
   * the caller can let other work run first.
   */
  *records(log: Log): Generator<RecordToStore | null, number> {
    const known = this.#recentLogs.find((each) => each.log === log);
    if (known !== undefined) return known.number;
    let like: { log: number; until: LogIndex } | null = null;
    for (const other of this.#recentLogs) {
      const until = yield* lastCommonIndex(log, other.log);
      if (until > (like?.until ?? log.start)) like = { log: other.number, until };
      if (until === lastIndex(log)) break;
    }
    const { start, startTerm } = log;
    const end = lastIndex(log);
    let index = like?.until ?? start;
    yield {
      record: "log",
      start,
      startTerm,
      like,
      entries: slice(log, index + 1, index + blockLength),
    };
    for (index += blockLength; index < end; index += blockLength) {
      yield { record: "entries", entries: slice(log, index + 1, index + blockLength) };
    }
    const number = this.#next++;
    this.#recentLogs = [{ number, log }, ...this.#recentLogs.slice(0, maxRecentLogs - 1)];
    return number;
  }
}

/** Reads the logs of a trace, and finds each by its number. */
export class LogReader {
  readonly #logs: Log[] = [];

  of(number: number): Log | undefined {
    return this.#logs[number];
  }

  /** False if the record refers to a log that is missing. */
  take(record: RecordOf<"log" | "entries">): boolean {
    const log = record.record === "log" ? this.#baseLog(record) : this.#logs.pop();
    if (log === undefined) return false;
    this.#logs.push(append(log, record.entries));
    return true;
  }

  #baseLog({ start, startTerm, like }: RecordOf<"log">): Log | undefined {
    if (like === null) return logAfter(start, startTerm);
    const { until } = like;
    const other = this.#logs[like.log];
    if (other === undefined || other.start > start || lastIndex(other) < until) return undefined;
    // In this way, both logs share their equal entries in memory.
    if (other.start === start && other.startTerm === startTerm)
      return truncateFrom(other, until + 1);
    return append(logAfter(start, startTerm), slice(other, start + 1, until));
  }
}

/** The last index up to which the two logs have the same entries, or the start of `log` if there is none. */
function* lastCommonIndex(log: Log, other: Log): Generator<null, LogIndex> {
  const end = Math.min(lastIndex(log), lastIndex(other));
  if (other.start > log.start) return log.start;
  for (let first = log.start + 1; first <= end; first += blockLength) {
    const last = Math.min(first + blockLength - 1, end);
    const theirs = slice(other, first, last);
    const difference = slice(log, first, last).findIndex(
      (entry, at) => !isIdenticalEntry(entry, theirs[at]),
    );
    if (difference !== -1) return first + difference - 1;
    yield null;
  }
  return Math.max(end, log.start);
}
