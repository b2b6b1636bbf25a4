import { commandOf } from "../../cluster/index.ts";
import { unreachable, type Millis, type Term } from "../../raft/index.ts";
import type { TimeRange } from "../simulator/index.ts";
import type { LineScanner } from "./line-scanner.ts";
import { parseWholeNumber } from "./line-scanner.ts";
import { maxScenarioNodes } from "./read-nodes.ts";
import type { ExpectationWindow, NodeCount, ScenarioCommands } from "./scenario.ts";

/** The longest time that one line may take, in milliseconds. */
const maxMillis = 60_000;
/** The greatest number of commands in one line, and of entries in the log of a node. */
const maxCount = 1000;
const units = ["ms", "s"] as const;

/** `500 ms`, `5 s`. */
export function readDuration(line: LineScanner): Millis | undefined {
  const range = readDurationRange(line);
  if (range === undefined) return undefined;
  return range.min === range.max
    ? range.min
    : line.wrong("a single duration is expected here, not a range");
}

/** `500 ms`, or `0..13 ms` for any time from 0 to 13 ms. */
export function readDurationRange(line: LineScanner): TimeRange | undefined {
  const { column } = line;
  const range = line.range("a length of time", { min: 0, max: maxMillis });
  const unit = range && line.oneOf(units);
  if (range === undefined || unit === undefined) return undefined;
  const factor = unit === "s" ? 1000 : 1;
  if (range.max * factor <= maxMillis) return { min: range.min * factor, max: range.max * factor };
  return line.wrong(`a line can take at most ${maxMillis / 1000} s`, column);
}

/** `within 5 s`, `for 2 s`, or nothing, which means now. */
export function readTimeWindow(line: LineScanner): ExpectationWindow | undefined {
  for (const kind of ["within", "for"] as const) {
    if (!line.has(kind)) continue;
    const millis = readDuration(line);
    return millis === undefined ? undefined : { kind, millis };
  }
  if (line.isAtEnd) return { kind: "now" };
  return line.expected("within, for or the end of the line");
}

/** Terms of a log: `1 1 2*300 5`. */
export function readTerms(line: LineScanner): readonly Term[] | undefined {
  const terms: Term[] = [];
  for (let word = line.peek(); word !== undefined; word = line.peek()) {
    const [term = "", times = "1", ...more] = word.split("*");
    const [value, count] = [parseWholeNumber(term), parseWholeNumber(times)];
    if (value === undefined || count === undefined || more.length > 0) break;
    if (value < 1) return line.expected("a term, 1 or more,");
    if (value < (terms.at(-1) ?? 0)) return line.wrong("terms must not decrease along a log");
    if (terms.length + count > maxCount)
      return line.wrong(`a log can have at most ${maxCount} entries here`);
    for (let i = 0; i < count; i++) terms.push(value);
    line.has(word);
  }
  return terms.length > 0 ? terms : line.expected("the terms of a log, like 1 1 2 or 1 2*300,");
}

/** `"x=1" "y=2"`, `1 command`, `50 commands of 5000 bytes`. */
export function readCommands(line: LineScanner): ScenarioCommands | undefined {
  const texts = readQuotedCommands(line);
  if (texts === undefined) return undefined;
  if (texts.length > 0) return { kind: "these", commands: texts };
  if (parseWholeNumber(line.peek() ?? "") === undefined) {
    return line.expected('commands, like "x=1" or 3 commands,');
  }
  const count = line.whole("a number of commands", { min: 1, max: maxCount });
  const noun = count && line.oneOf([count === 1 ? "command" : "commands"]);
  if (count === undefined || noun === undefined) return undefined;
  if (!line.has("of")) return { kind: "new", count, bytes: 0 };
  const bytes = line.whole("a size in bytes", { min: 1, max: 60_000 });
  return bytes !== undefined && line.oneOf(["bytes"]) ? { kind: "new", count, bytes } : undefined;
}

/** Reads texts in quotes as commands. There may be none. */
export function readQuotedCommands(line: LineScanner): readonly string[] | undefined {
  const commands: string[] = [];
  for (;;) {
    const { column } = line;
    const text = line.quoted();
    if (text === undefined) return commands;
    const read = commandOf(text);
    switch (read.kind) {
      case "command":
        commands.push(read.command);
        break;
      case "empty":
        return line.wrong("a command must set a value, like x=1", column);
      case "tooLong":
      case "tooDeep":
        return line.wrong("this command is too long", column);
      default:
        return unreachable(read);
    }
  }
}

/** `all`, or a number of nodes. */
export function readCount(line: LineScanner): NodeCount | undefined {
  if (line.has("all")) return "all";
  return line.whole("all, or a number of nodes", { min: 1, max: maxScenarioNodes });
}

/** A text in quotes, of 1 to `maxLength` characters. */
export function readQuoted(line: LineScanner, what: string, maxLength: number): string | undefined {
  const { column } = line;
  const text = line.quoted()?.trim();
  if (text === undefined) return line.expected(`${what} in quotes`);
  if (text.length > 0 && text.length <= maxLength) return text;
  return line.wrong(`this text must have 1 to ${maxLength} characters`, column);
}

/** Reads one or more of these words. */
export function readKeywords<T extends string>(
  line: LineScanner,
  words: readonly T[],
  isAtEnd = () => line.isAtEnd,
): readonly T[] {
  const chosen: T[] = [];
  do {
    const word = line.oneOf(words);
    if (word === undefined) return chosen;
    chosen.push(word);
  } while (!isAtEnd());
  return chosen;
}
