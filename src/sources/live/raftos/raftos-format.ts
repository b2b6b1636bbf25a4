import type { Entry, Term } from "../../../raft/index.ts";

// These texts are the same as those of raftos, to the byte: Python's json.dumps with its defaults. See
// storage.py in raftos.

/**
 * A line of a `.log`. The first line holds the entry with index 1. A command is already JSON as Python
 * writes it. For a no-op, which raftos does not have, we write an empty command: it changes nothing.
 */
export function logLine(entry: Entry): string {
  const command = entry.kind === "command" ? entry.command : "{}";
  return `{"term": ${entry.term}, "command": ${command}}\n`;
}

/** The whole text of a `.storage`. */
export function storageText({ term, votedFor }: RaftosStorage): string {
  return `{"term": ${term}, "voted_for": ${votedFor === null ? "null" : JSON.stringify(votedFor)}}`;
}

/** The term, and the address of the node that got the vote. */
export interface RaftosStorage {
  readonly term: Term;
  readonly votedFor: string | null;
}

/** Reads a text that `storageText` has written; undefined for any other text. */
export function readStorageText(text: string): RaftosStorage | undefined {
  const match = /^\{"term": (\d{1,16}), "voted_for": (?:null|"([^"\\]*)")\}$/.exec(text);
  if (match === null) return undefined;
  const storage = { term: Number(match[1]), votedFor: match[2] ?? null };
  return storageText(storage) === text ? storage : undefined;
}
