import type { Clue } from "../../../../rules/index.ts";
import type { NodeNumber } from "../model/facts.ts";
import type { ProgramLine } from "../model/program-faults.ts";

export interface BlamedLine extends ProgramLine {
  /** True if no stack shows the line. */
  readonly isGuess?: boolean;
}

export function blameOnLines(node: NodeNumber | undefined, lines: readonly BlamedLine[]) {
  const clues = lines.map(({ file, line, isGuess = false }): Clue => ({
    kind: "line",
    file,
    line,
    isGuess,
  }));
  return { call: null, clues, ...(node !== undefined && { node }) };
}

export function faultyNodeText(node: NodeNumber | undefined): string {
  return node === undefined ? "a node" : `node ${node}`;
}

export function functionText(line: ProgramLine): string {
  return `${line.name} (${fileLineText(line)})`;
}

export function fileLineText({ file, line }: ProgramLine): string {
  return `${file.split(/[\\/]/).at(-1)}:${line}`;
}
