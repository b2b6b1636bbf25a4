import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Millis } from "../../../raft/index.ts";
import type { Violation, ViolationKind } from "../../../rules/index.ts";
import { violationKinds } from "../../../trace/index.ts";
import { actVerbs, joinedSteps, type RoutineAct } from "./joined-steps.ts";

/** The name of the file into which `virtual/go/short` writes what happens. */
export const storyName = "story";

/** What has happened in one round of the short test. */
export interface RoundStory {
  /**
   * `stalled`: the nodes made no progress, long after the last fault. `unfit`: the test cannot use this Raft.
   * `open`: the program has ended in the middle of the round.
   */
  readonly end: Exclude<ViolationKind, "panic"> | "passed" | "stalled" | "unfit" | "open";
  readonly lines: readonly StoryLine[];
  readonly faults: number;
  readonly requests: number;
}

export interface StoryLine {
  readonly kind: string;
  readonly time: Millis;
  /** How many steps of the script had begun. */
  readonly steps: number;
  /** Empty for an act, and for a line that only marks a moment. */
  readonly text: string;
  readonly act?: RoutineAct;
}

const ends = [
  ...violationKinds.filter((kind) => kind !== "panic"),
  "passed",
  "stalled",
  "unfit",
] as const;

/** The rounds that a program has written into this folder. If it has ended before the first, that one is `open`. */
export async function storiesIn(folder: string): Promise<readonly RoundStory[]> {
  const text = await readFile(join(folder, storyName), "utf8").catch(() => "");
  return text.split(/^(?=round\t)/m).map(storyOf);
}

/** Undefined if the round shows no violation. `lastWords` are those of a program that has ended by itself. */
export function findViolation(story: RoundStory, lastWords: string): Violation | undefined {
  const steps = sentencesOf(story);
  if (story.end === "open")
    return {
      kind: "panic",
      steps: [...steps, lastWords === "" ? "The program ends." : `The program ends: ${lastWords}`],
    };
  const kind = violationKinds.find((each) => each === story.end);
  return kind && { kind, steps };
}

/** The steps of a round. How it has ended is a step of its own. */
export function sentencesOf(story: RoundStory): readonly string[] {
  const before = linesBeforeEnd(story);
  return [...joinedSteps(before), ...joinedSteps(story.lines.slice(before.length))];
}

export function linesBeforeEnd({ end, lines }: RoundStory): readonly StoryLine[] {
  return end === "open" ? lines : lines.slice(0, -1);
}

function actIn([name, node, number, command = ""]: readonly string[]): RoutineAct | undefined {
  const verb = actVerbs.find((each) => each === name);
  return verb && { verb, node: Number(node), number: Number(number), command };
}

function storyOf(text: string): RoundStory {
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
