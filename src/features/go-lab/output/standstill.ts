import { parseStackFrames, type StackFrame } from "./goroutines.ts";

/** Why virtual time has ended a test that could not go on. `go/runtime/standstill.go` prints it. */
export interface StandstillReport {
  readonly kind: "deadlock" | "endless loop" | "too many goroutines";
  /** Such as `deadlock: the test has waited for 35 s`. */
  readonly words: string;
  /** The stack of the test that waits, or of the goroutine that loops; empty if Go could not get it. */
  readonly frames: readonly StackFrame[];
}

const kinds = ["deadlock", "endless loop", "too many goroutines"] as const;
const speaker = "Raft Lab: ";

/** Finds the report in the last lines of a program's output; undefined if the program has ended otherwise. */
export function parseStandstillReport(lines: readonly string[]): StandstillReport | undefined {
  const kindOf = (line: string) => kinds.find((kind) => line.startsWith(`${speaker}${kind}: `));
  const at = lines.findLastIndex((line) => kindOf(line) !== undefined);
  const line = lines[at]?.trimEnd() ?? "";
  const kind = kindOf(line);
  if (kind === undefined) return undefined;
  const words = line.slice(speaker.length).replace(/\.$/, "");
  return { kind, words, frames: parseStackFrames(lines.slice(at + 1)) };
}

/** The line of a loop that locks but never sleeps, if this output reports one. Its test goes on, but slowly. */
export function parseBusyLoopReport(output: string): Pick<StackFrame, "file" | "line"> | undefined {
  const opening = `${speaker}the loop at `;
  const begin = output.indexOf(opening);
  const end = begin === -1 ? -1 : output.indexOf(" never sleeps or waits", begin);
  if (end === -1) return undefined;
  const colon = output.lastIndexOf(":", end);
  return {
    file: output.slice(begin + opening.length, colon),
    line: Number(output.slice(colon + 1, end)),
  };
}
