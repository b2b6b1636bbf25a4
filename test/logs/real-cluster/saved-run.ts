import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Millis } from "../../../src/raft/index.ts";
import { realNodeNames } from "./real-nodes.ts";

/** The folder of a run. It is read without the product, which must not check itself. */
export interface SavedRealRun {
  /** The lines of truth.txt, without their times. */
  readonly truth: readonly TimedText[];
  /** The lines of each node. A line that prints no time has the time at which a collector would get it. */
  readonly logs: ReadonlyMap<string, readonly TimedText[]>;
}

export interface TimedText {
  readonly time: Millis;
  readonly text: string;
}

export function readSavedRealRun(folder: string): SavedRealRun {
  const linesOf = (file: string) =>
    readFileSync(join(folder, file), "utf8").replace(/\n$/, "").split("\n");
  const truth = linesOf("truth.txt").map((line) => ({
    time: Date.parse(line.slice(0, line.indexOf(" "))),
    text: line.slice(line.indexOf(" ") + 1),
  }));
  const logs = realNodeNames.map((node) => [node, timed(linesOf(`${node}.log`))] as const);
  return { truth, logs: new Map(logs) };
}

const printedTime =
  /(\d{4})([-/])(\d\d)[-/](\d\d)([T ])(\d\d:\d\d:\d\d\.\d{3})(?=(Z|[+-]\d\d:?\d\d)?)/;

/** A time without a zone, as NATS prints it, is taken as UTC. `zone` overrules the printed one. */
function ownTimeOf(text: string, zone?: string): Millis | undefined {
  const [, year, , month, day, , time, printedZone = "Z"] =
    printedTime.exec(text.slice(0, 60)) ?? [];
  return time === undefined
    ? undefined
    : Date.parse(`${year}-${month}-${day}T${time}${zone ?? printedZone}`);
}

/** The line as it would be with a clock that is ahead by `millis`. */
export function withClockAhead(text: string, millis: Millis): string {
  const time = ownTimeOf(text, "Z");
  if (time === undefined) return text;
  const [date = "", clock = ""] = new Date(time + millis).toISOString().slice(0, -1).split("T");
  return text.replace(
    printedTime,
    (_all, _year, dash: string, _month, _day, between: string) =>
      `${date.replaceAll("-", dash)}${between}${clock}`,
  );
}

/** Nomad and Vault print lines without a time when they start or get a signal. A line with a time follows at once. */
function timed(lines: readonly string[]): readonly TimedText[] {
  let time = ownTimeOf(lines.findLast((text) => ownTimeOf(text) !== undefined) ?? "") ?? 0;
  return lines
    .toReversed()
    .map((text) => ({ text, time: (time = ownTimeOf(text) ?? time) }))
    .toReversed();
}
