import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Millis } from "../../../raft/index.ts";
import type { Violation, ViolationKind } from "../../../rules/index.ts";
import { violationKinds } from "../../../trace/index.ts";
import { routineEventVerbs, summarizeSteps, type RoutineEvent } from "./summarize-steps.ts";

/** The name of the file into which `virtual/go/short` writes what happens. */
export const roundTraceFileName = "story";

/** What has happened in one round of the short test. */
export interface RoundTrace {
  /**
   * `stalled`: the nodes made no progress, long after the last fault. `unfit`: the test cannot use this Raft.
   * `open`: the program has ended in the middle of the round.
   */
  readonly end: Exclude<ViolationKind, "panic"> | "passed" | "stalled" | "unfit" | "open";
  readonly lines: readonly RoundTraceLine[];
  readonly faults: number;
  readonly requests: number;
}

export interface RoundTraceLine {
  readonly kind: string;
  readonly time: Millis;
  /** How many steps of the script had begun. */
  readonly steps: number;
  /** Empty for an act that is no violation, and for a line that only marks a moment. */
  readonly text: string;
  readonly act?: RoutineEvent;
}

const ends = [
  ...violationKinds.filter((kind) => kind !== "panic"),
  "passed",
  "stalled",
  "unfit",
] as const;

/** The rounds that a program has written into this folder. If it has ended before the first, that one is `open`. */
export async function readRoundTraces(folder: string): Promise<readonly RoundTrace[]> {
  const text = await readFile(join(folder, roundTraceFileName), "utf8").catch(() => "");
  return text.split(/^(?=round\t)/m).map(traceOf);
}

/** Undefined if the round shows no violation. `exitOutput` is the last output of a program that has ended by itself. */
export function findViolation(trace: RoundTrace, exitOutput: string): Violation | undefined {
  const steps = formatRoundSteps(trace);
  if (trace.end === "open")
    return {
      kind: "panic",
      steps: [
        ...steps,
        exitOutput === "" ? "The program ends." : `The program ends: ${exitOutput}`,
      ],
    };
  const kind = violationKinds.find((each) => each === trace.end);
  return kind && { kind, steps };
}

/** The steps of a round. How it has ended is a step of its own. */
export function formatRoundSteps(trace: RoundTrace): readonly string[] {
  const before = linesBeforeEnd(trace);
  return [...summarizeSteps(before), ...summarizeSteps(trace.lines.slice(before.length))];
}

/** Adds what only the recording shows, each step at its time. */
export function withAddedSteps(
  trace: RoundTrace,
  steps: readonly Pick<RoundTraceLine, "time" | "text">[],
): RoundTrace {
  const added = steps.map((step) => ({ ...step, kind: "step", steps: 0 }));
  return {
    ...trace,
    lines: [...trace.lines, ...added].toSorted((one, other) => one.time - other.time),
  };
}

export function linesBeforeEnd({ end, lines }: RoundTrace): readonly RoundTraceLine[] {
  return end === "open" ? lines : lines.slice(0, -1);
}

function actIn([name, node, number, command = ""]: readonly string[]): RoutineEvent | undefined {
  const verb = routineEventVerbs.find((each) => each === name);
  return verb && { verb, node: Number(node), number: Number(number), command };
}

function traceOf(text: string): RoundTrace {
  const rows = text
    .split("\n")
    .slice(0, -1)
    .map((line) => line.split("\t"));
  const lines = rows.map(([kind = "", time, , steps, sentence = "", ...ofAct]) => {
    const act = actIn(ofAct);
    return { kind, time: Number(time), steps: Number(steps), text: sentence, ...(act && { act }) };
  });
  return {
    end: ends.find((each) => each === lines.at(-1)?.kind) ?? "open",
    lines,
    faults: lines.filter(({ kind }) => kind === "fault").length,
    requests: Number(rows.at(-1)?.[2] ?? 0),
  };
}
