import { beatDetails, sketchLayers } from "../../run/index.ts";
import type { LineScanner } from "./line-scanner.ts";
import type { KnownNodeNames } from "./read-nodes.ts";
import { readKeywords, readQuoted } from "./read-values.ts";
import type { NarrationStep, ScenarioProblem, ScenarioStep } from "./scenario.ts";

type Read = (line: LineScanner, names: KnownNodeNames) => NarrationStep | undefined;

/** The greatest lengths in characters. These texts stand beside the picture, which needs the room. */
const maxLengths = { caption: 200, chapter: 30, label: 16 };
/** The simple picture has room for this many nodes. */
const maxDrawnNodes = 5;

/** Read the lines that say what a reader sees. Each key is the first word of the line. */
export const narrationStepReaders = {
  caption: withText("caption"),
  invite: withText("invite"),
  chapter(line) {
    const title = readQuoted(line, "a title", maxLengths.chapter);
    return title === undefined ? undefined : { kind: "chapter", title };
  },
  draw: (line) => ({ kind: "draw", parts: readKeywords(line, sketchLayers) }),
  detail: (line) => ({ kind: "detail", parts: readKeywords(line, beatDetails) }),
  // A set such as `any followers` would draw from the seed, and so change the run.
  mark(line, names) {
    const nodes = readKeywords(line, [...names].filter(isNodeId), () => line.peek() === undefined);
    const label = line.isAtEnd ? "" : readQuoted(line, "a label", maxLengths.label);
    return label === undefined ? undefined : { kind: "mark", nodes, label };
  },
} as const satisfies Record<string, Read>;

function withText(kind: "caption" | "invite"): Read {
  return (line) => {
    const text = readQuoted(line, "a caption", maxLengths.caption);
    return text === undefined ? undefined : { kind, text };
  };
}

function isNodeId(name: string): boolean {
  return /^n\d+$/.test(name);
}

/** `nodes` counts the first members and those that a step adds. */
export function findDrawStepProblems(
  steps: readonly ScenarioStep[],
  nodes: number,
): readonly ScenarioProblem[] {
  const draw = steps.find(({ kind }) => kind === "draw");
  if (draw === undefined || nodes <= maxDrawnNodes) return [];
  const text = `draw has room for ${maxDrawnNodes} nodes, and this scenario has ${nodes}`;
  return [{ line: draw.line, column: 1, text }];
}
