import type { Entry } from "./log.ts";
import type { Term } from "./units.ts";

/**
 * Limits for what a leader sends and keeps. Where they count characters, these are the characters of
 * commands, because the rest of an entry is short.
 */
export interface Limits {
  /** The most that one AppendEntries carries. It may always carry one entry, however long that is. */
  readonly message: Amount;
  /**
   * When this much is on its way to a peer, the leader sends no more entries until the peer acknowledges
   * some.
   */
  readonly window: Amount;
  /**
   * At most this many characters of commands may wait in a leader's log to be committed. One proposal is
   * always accepted. Without this limit, a leader that cannot reach a majority would accept commands until
   * its memory is full.
   */
  readonly uncommittedCharacters: number;
  /** One InstallSnapshot carries at most this many characters of a snapshot. */
  readonly chunkCharacters: number;
}

export interface Amount {
  readonly entries: number;
  readonly characters: number;
}

export const usualLimits: Limits = {
  message: { entries: 256, characters: 256 * 1024 },
  window: { entries: 1024, characters: 2 * 1024 * 1024 },
  uncommittedCharacters: 16 * 1024 * 1024,
  chunkCharacters: 64 * 1024,
};

/** The characters of all commands, or of those from term `since` on. */
export function charactersOf(entries: readonly Entry[], since: Term = 0): number {
  let characters = 0;
  for (const entry of entries) {
    if (entry.kind === "command" && entry.term >= since) characters += entry.command.length;
  }
  return characters;
}

/** Returns entries from the start of the list, as many as fit into one message, but at least one. */
export function fitting(
  entries: readonly Entry[],
  { characters: maxCharacters }: Amount,
): readonly Entry[] {
  let characters = 0;
  const tooMany = entries.findIndex((entry, i) => {
    characters += entry.kind === "command" ? entry.command.length : 0;
    return i > 0 && characters > maxCharacters;
  });
  return tooMany === -1 ? entries : entries.slice(0, tooMany);
}
