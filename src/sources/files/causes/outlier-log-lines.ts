import { counted } from "../../../cluster/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { citeRule } from "../../../rules/index.ts";
import { explainedFact, type Problem, type TextLocation } from "../../text/index.ts";
import { readDocument, type Document, type LogDocument } from "../documents/documents.ts";
import type { FolderView } from "../documents/folder-view.ts";
import { withLogStartAfter } from "../documents/log-start-indexes.ts";
import { isSameStoredEntry } from "../documents/log-line.ts";
import { analyseFolder, type FolderAnalysis } from "../rules/folder-analysis.ts";
import { wholeLineRange } from "../rules/log-lines-rule.ts";
import { alignLogs, entryAfter, type LogDeviation } from "./align-logs.ts";
import {
  editedOrFaultyHint,
  isError,
  problemKey,
  problemLocations,
  startLineOf,
  withConsequences,
  withNodeNamePrefix,
} from "./cause.ts";
import {
  describeEntryDifference,
  formatEntryHolders,
  indexOfLine,
  relatedEntryLocation,
  type RangeDescription,
} from "./entry-difference.ts";

type Condense = (
  problems: readonly Problem[],
  view: FolderView,
) => Generator<void, readonly Problem[]>;

/**
 * Gives one error to each line in which a log stands alone. To find its consequences, it corrects these lines in a
 * copy and checks the copy. A problem that remains has another cause, and goes to `condenseRest`.
 */
export function* blameOutlierLogLines(
  found: readonly Problem[],
  analysis: FolderAnalysis,
  condenseRest: Condense,
): Generator<void, readonly Problem[]> {
  const { view } = analysis;
  const { deviations, corrected } = yield* applyCorrections(analysis, findDoubtfulLogs(analysis));
  if (deviations.length === 0) return yield* condenseRest(found, view);

  const left = [...corrected.problems.values()].flat().filter((each) => !isFormatProblem(each));
  const inOriginal = (problem: Problem): Problem => ({
    ...problem,
    at: originalLocation(problem.at, deviations),
    because: problem.because.map((location) => originalLocation(location, deviations)),
  });
  const remaining = new Set(left.map(inOriginal).map(problemKey));
  const gone = found.filter((each) => !isFormatProblem(each) && !remaining.has(problemKey(each)));
  const causes: Problem[] = [];
  for (const deviation of deviations) {
    const consequences = gone.filter((each) => followsFrom(each, deviation, deviations, view));
    causes.push(withConsequences(problemOf(deviation, view), consequences));
    yield;
  }
  const rest = yield* condenseRest(left, corrected.view);
  return [...causes, ...found.filter(isFormatProblem), ...rest.map(inOriginal)];
}

interface Corrected {
  readonly deviations: readonly LogDeviation[];
  readonly corrected: FolderAnalysis;
}

/**
 * Against only one other log, a deviation counts if it is the log's only one, and if its correction ends the doubt.
 * Otherwise the doubt may come from a second mistake, and says nothing about this line.
 */
function* applyCorrections(
  analysis: FolderAnalysis,
  doubtful: ReadonlySet<string>,
): Generator<void, Corrected> {
  const deviations = yield* alignLogs(analysis.comparison.logs, doubtful);
  if (deviations.length === 0) return { deviations, corrected: analysis };
  const corrected = yield* analyseFolder(
    yield* correctedFiles(analysis.view, deviations),
    analysis,
  );
  const stillDoubtful = findDoubtfulLogs(corrected);
  const isUnfounded = ({ log, others }: LogDeviation) => {
    const hasSeveral = deviations.filter((each) => each.log === log).length > 1;
    return others.length === 1 && (hasSeveral || stillDoubtful.has(log.file));
  };
  return deviations.some(isUnfounded)
    ? yield* applyCorrections(analysis, new Set())
    : { deviations, corrected };
}

function findDoubtfulLogs({ view, problems }: FolderAnalysis): ReadonlySet<string> {
  const all = [...problems.values()].flat();
  const logs = view.logs.filter((log) => all.some((each) => isSelfContradiction(each, log, view)));
  return new Set(logs.map(({ file }) => file));
}

/** True if the problem shows that the log contradicts itself, or another file of its node. */
function isSelfContradiction(
  problem: Problem,
  { file, node }: LogDocument,
  view: FolderView,
): boolean {
  const { rule, at } = problem;
  if (rule === "terms-in-order") return at.file === file;
  if (rule === "storage-behind-log") return at.file === view.storageOf.get(node)?.file;
  return (
    rule === "state-not-from-log" && isError(problem) && at.file === view.stateOf.get(node)?.file
  );
}

/** These problems do not depend on other lines, and their texts have the line numbers of the real file. */
function isFormatProblem({ rule }: Problem): boolean {
  return formatRules.includes(rule);
}

const formatRules: readonly Problem["rule"][] = [
  "malformed-line",
  "torn-line",
  "blank-last-line",
  "missing-final-newline",
  "long-line",
  "odd-number",
  "index-gap",
];

function* correctedFiles(
  { logs, storages, states, nodeOutputs, members }: FolderView,
  deviations: readonly LogDeviation[],
): Generator<void, readonly Document[]> {
  const documents: Document[] = [...storages, ...states, ...nodeOutputs];
  if (members !== undefined) documents.push(members);
  for (const log of logs) {
    const own = deviations.filter((each) => each.log === log);
    const read =
      own.length === 0
        ? log
        : yield* readDocument({ ...log, text: correctedText(log, own) }, log, []);
    if (read.kind === "log") documents.push(withLogStartAfter(read, log.shape.firstIndex - 1));
  }
  return documents;
}

function correctedText(log: LogDocument, deviations: readonly LogDeviation[]): string {
  let text = "";
  let done = 0;
  for (const { line, own, theirs, model } of deviations) {
    text += linesText(log, done, line);
    if (theirs > 0) text += `${linesText(model.log, model.line, model.line + theirs).trim()}\n`;
    done = line + own;
  }
  return text + linesText(log, done, log.lines.lines.length);
}

function linesText({ text, lines }: LogDocument, from: number, to: number): string {
  return text.slice(lines.starts[from], lines.starts[to]);
}

/** Moves a location in a corrected log to its line in the real file. */
function originalLocation<Location extends TextLocation>(
  location: Location,
  deviations: readonly LogDeviation[],
): Location {
  let line = startLineOf(location);
  for (const each of deviations) {
    if (each.log.file !== location.file || line < each.line) continue;
    line = Math.max(each.line, line + each.own - each.theirs);
  }
  if (line === startLineOf(location)) return location;
  const { start, end } = location.range;
  return { ...location, range: { start: { ...start, line }, end: { ...end, line } } };
}

/** A problem in a log belongs to the last deviation before it. */
function followsFrom(
  problem: Problem,
  { log, line }: LogDeviation,
  all: readonly LogDeviation[],
  view: FolderView,
): boolean {
  if (problem.rule === "state-not-from-log") return isSelfContradiction(problem, log, view);
  const location = problemLocations(problem).find(({ file }) => file === log.file);
  if (location === undefined) return false;
  return (
    all.findLast((each) => each.log === log && each.line <= startLineOf(location))?.line === line
  );
}

function problemOf(deviation: LogDeviation, view: FolderView): Problem {
  const { log, others } = deviation;
  const { range, fact } = describeDeviation(deviation, view);
  return {
    ...citeRule("files", "log-matching"),
    severity: "error",
    certainty: "proved",
    ...explainedFact(withNodeNamePrefix(fact, log, view), editedOrFaultyHint),
    at: { file: log.file, range },
    because: others.map((other) => relatedEntryLocation(other, view)),
  };
}

function describeDeviation(deviation: LogDeviation, view: FolderView): RangeDescription {
  const { kind, log, line, own, theirs, others } = deviation;
  const range = wholeLineRange(log, line);
  const nodes = formatEntryHolders(others, view);
  const index = indexOfLine(others[0]);
  switch (kind) {
    case "changed":
      return describeEntryDifference(deviation, others, view);
    case "swapped":
      return { range, fact: `This line and the next one are in the opposite order on ${nodes}.` };
    case "missing": {
      const fact =
        theirs === 1
          ? `Entry ${index} is missing before this line. It is stored on ${nodes}.`
          : `Entries ${index} to ${index + theirs - 1} are missing before this line. They are stored on ${nodes}.`;
      return { range, fact };
    }
    case "extra": {
      const isCopy =
        own === 1 && isSameStoredEntry(entryAfter(deviation, -1), entryAfter(deviation, 0));
      const fact = isCopy
        ? `This line repeats the line above it, but not on ${nodes}.`
        : `This log has ${counted(own, "extra line", "extra lines")} here, compared with ${nodes}.`;
      return { range, fact };
    }
    default:
      return unreachable(kind);
  }
}
