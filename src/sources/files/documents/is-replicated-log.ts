import { LogLineReader } from "./log-line.ts";

/**
 * True if at least half of the lines in the start of a file are entries as raftos writes them. Another program may
 * also log a "term" and a "command". If its log were read as a replicated log, each line would get an error.
 */
export function isReplicatedLog(start: string): boolean {
  const reader = new LogLineReader();
  const kinds = start
    .split("\n")
    .map((line) => reader.read(line, 0, line.length).kind)
    .filter((kind) => kind !== "blank");
  const entries = kinds.filter((kind) => kind === "entry" || kind === "messagePack").length;
  return entries > 0 && 2 * entries >= kinds.length;
}
