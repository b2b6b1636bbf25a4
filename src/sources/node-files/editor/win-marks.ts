import { getOrInsert } from "../../../platform/index.ts";
import { termNamedIn, showsWin, type LabLog } from "../../other-logs/index.ts";
import type { Document, NodeOutputDocument } from "../documents/documents.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { leaderLinesOf } from "./leader-captions.ts";

/** A mark in the scroll bar, at a line that shows a new leader. */
export interface WinMark {
  readonly line: number;
  /** Null if the line does not show it. */
  readonly term: number | null;
  /** The number of the winner, in a line of the lab's scripts. */
  readonly leader?: number;
}

/** A scroll bar has no room for more. Of more wins, those are left out that another mark would cover. */
const maxMarks = 500;

/** The editor asks whenever it scrolls. */
const knownMarks = new WeakMap<Document, readonly WinMark[]>();

export function winMarksOf(file: string, { files }: FolderAnalysis): readonly WinMark[] {
  const document = files.find((each) => each.file === file);
  return document === undefined
    ? []
    : getOrInsert(knownMarks, document, () => thinned(winsIn(document)));
}

function winsIn(document: Document): readonly WinMark[] {
  const printed = document.kind === "log" ? document.events : document;
  const ofScripts = leaderLinesOf(document)
    .flatMap(({ lines }) => lines)
    .flatMap(({ line, said }) =>
      said.kind === "leads" ? { line, term: null, leader: said.number } : [],
    );
  const ofEvents = printed?.kind === "labLog" ? winsOfProgram(printed) : [];
  const ofNode = printed?.kind === "nodeOutput" ? winsOfNode(printed) : [];
  const byLine = new Map([...ofScripts, ...ofEvents, ...ofNode].map((win) => [win.line, win]));
  return [...byLine.values()].toSorted((one, other) => one.line - other.line);
}

/** The lines of one win are at most this far apart. */
const maxLinesOfWin = 5;

/** The log of a follower shows a win only as the name of its new leader. */
function winsOfProgram({ statements }: LabLog): readonly WinMark[] {
  const wins: WinMark[] = [];
  for (const { line, statement } of statements) {
    const { said, isGuess } = statement;
    const isWin = showsWin(statement);
    if (!isWin && (isGuess || said.kind !== "knowsLeader" || said.leader === null)) continue;
    const [last, term] = [wins.at(-1), termNamedIn(statement)];
    const isNear = line - (last?.line ?? -Infinity) <= maxLinesOfWin;
    const isRepeat = term === null ? isNear && last?.term !== null : !isWin && term === last?.term;
    if (!isRepeat) wins.push({ line, term });
  }
  return wins;
}

function winsOfNode({ lines }: NodeOutputDocument): readonly WinMark[] {
  const wins: WinMark[] = [];
  for (const [line, { term, said }] of lines.lines.entries()) {
    const namesLeader = said.kind === "leads" || (said.kind === "leader" && said.address !== null);
    if (namesLeader && term !== null && term !== wins.at(-1)?.term) wins.push({ line, term });
  }
  return wins;
}

function thinned(wins: readonly WinMark[]): readonly WinMark[] {
  if (wins.length <= maxMarks) return wins;
  const rowOf = (at: number) =>
    Math.floor(((wins[at]?.line ?? NaN) * maxMarks) / ((wins.at(-1)?.line ?? 0) + 1));
  return wins.filter((_, at) => rowOf(at) !== rowOf(at - 1));
}
