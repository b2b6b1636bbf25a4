import type { LogIndex } from "../../raft/index.ts";
import { maxRememberedMessages, type TraceEvent } from "../../trace/index.ts";
import { firstIndexAfter } from "./sliding-list.ts";

/** How much of its past a history keeps. The limit that is reached first decides. */
export interface Retention {
  /** This many of the newest events are kept. Older ones are forgotten, many at a time. */
  readonly keep: number;
  /** At most this many entries are committed within the events that are kept. */
  readonly keepEntries: number;
  /** The commands, snapshots, read values and prints in the kept events have at most this many characters. */
  readonly keepCharacters: number;
  /** This many messages from before the kept events stay, because a network may deliver an old one again. */
  readonly keepLanded: number;
}

export const defaultRetention: Retention = {
  keep: 200_000,
  keepEntries: Infinity,
  keepCharacters: Infinity,
  keepLanded: 2 * maxRememberedMessages,
};

/**
 * For a cluster that runs in the editor, perhaps all day. Under load one event brings many entries, and one
 * entry may have 64 KB. So the number of events alone does not limit the memory.
 */
export const liveRetention: Retention = {
  keep: 150_000,
  keepEntries: 50_000,
  keepCharacters: 16_000_000,
  // Here, only a message that is under way can be copied.
  keepLanded: 0,
};

/** How much a run had produced when a chunk of its trace began. */
export interface RetentionTotals {
  readonly from: { readonly seq: number };
  readonly committed: LogIndex;
  readonly characters: number;
}

/** One large snapshot can exceed `keepCharacters`. The user still sees this many full chunks then. */
const minChunks = 4;

/** How many of the oldest chunks are beyond a limit. The last chunk has just begun. */
export function countExpiredChunks(
  chunks: readonly RetentionTotals[],
  retention: Retention,
): number {
  const now = chunks.at(-1);
  if (now === undefined) return 0;
  const { keep, keepEntries, keepCharacters } = retention;
  const byEvents = firstIndexAfter(chunks, ({ from }) => now.from.seq - from.seq < keep) - 1;
  const byEntries = firstIndexAfter(
    chunks,
    ({ committed }) => now.committed - committed <= keepEntries,
  );
  const byText = firstIndexAfter(
    chunks,
    ({ characters }) => now.characters - characters <= keepCharacters,
  );
  return Math.max(byEvents, byEntries, Math.min(byText, chunks.length - 1 - minChunks));
}

/**
 * The length of the texts that an event brings into memory. A command counts when it is requested; the
 * messages and logs that carry it later share its text.
 */
export function eventTextLength(event: TraceEvent): number {
  switch (event.kind) {
    case "requested":
      return event.requests.reduce((sum, { command }) => sum + command.length, 0);
    case "printed":
      return event.text.length;
    case "snapshotTaken":
      return event.data.length;
    case "started":
      return event.saved.snapshot?.data.length ?? 0;
    case "answered":
      return event.answer.kind === "read" ? (event.answer.value?.length ?? 0) : 0;
    default:
      return 0;
  }
}
