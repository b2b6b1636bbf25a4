import { counted } from "../../../cluster/index.ts";
import { oneLine, formatLimitedList } from "../../../sources/file-text/index.ts";
import {
  byImportance,
  countGaps,
  formatClusterCount,
  formatLeadershipCount,
  type LeaderAnalysis,
} from "../../../sources/other-logs/index.ts";
import { formatGuessedLeaders } from "./guessed-run-text.ts";
import { leaderHistoryText } from "./leader-history-text.ts";

/** The runs and Raft groups of logs that are checked together. */
export interface LogGroupAnalyses {
  /** Empty if there are no other logs, so that these need no heading. */
  readonly files: readonly string[];
  readonly analyses: readonly LeaderAnalysis[];
}

/** Tables of about this many lines are printed whole. */
const screen = 50;
/** In a longer text, so many runs or groups have a table, and so many more have a line. */
const [maxTables, maxBriefs] = [3, 8];
/** A folded table has at most so many rows if it is the only one, and if there are more. */
const [rowsOfOne, rowsOfSeveral] = [16, 8];

/** The tables of all runs and groups. Unless `isAll`, they are folded to about a screen. */
export function formatLeaderTables(groups: readonly LogGroupAnalyses[], isAll: boolean): string {
  const all = groups.flatMap(({ analyses }) => analyses).filter(isWorthTable);
  const isFolded = !isAll && all.reduce((sum, each) => sum + sizeOf(each), 0) > screen;
  const ranked = isFolded ? all.toSorted(byImportance) : all;
  const tables = new Set(isFolded ? ranked.slice(0, maxTables) : ranked);
  const foldedRows = tables.size === 1 ? rowsOfOne : rowsOfSeveral;
  const maxRows = isFolded ? foldedRows : Infinity;
  const texts = groups.flatMap(({ files, analyses }) => {
    const shown = analyses.filter((each) => tables.has(each));
    if (shown.length === 0) return [];
    const heading =
      files.length === 0
        ? ""
        : `${formatLimitedList(
            files.map((file) => oneLine(file)),
            3,
          )}:\n`;
    return heading + shown.map((each) => tableText(each, maxRows)).join("\n");
  });
  const others = ranked.slice(tables.size);
  const isCut = others.length > 0 || ranked.some((each) => rowCountOf(each) > maxRows);
  if (isCut) texts.push(`${othersText(others, all)}Add --all for every row.\n`);
  return texts.join("\n");
}

/** For a guessed run without a name and without rows, the first line of the result says all. */
function isWorthTable({ history, guess }: LeaderAnalysis): boolean {
  return guess?.quotes.length !== 0 || history.name !== "";
}

function rowCountOf({ history, guess }: LeaderAnalysis): number {
  return (guess?.quotes ?? history.leaderships).length;
}

/** About how many lines the whole table has. */
function sizeOf(analysis: LeaderAnalysis): number {
  const { history, clues } = analysis;
  return clues.reduce(
    (sum, { length }) => sum + length,
    rowCountOf(analysis) + history.gaps.length + 3,
  );
}

function tableText(analysis: LeaderAnalysis, maxRows: number): string {
  if (analysis.guess !== undefined)
    return formatGuessedLeaders(analysis.history, analysis.guess, maxRows);
  const { name, leaderships, elections, refusals, gaps } = analysis.history;
  const isEmpty = leaderships.length + elections + refusals.size + gaps.length === 0;
  if (
    !isEmpty ||
    analysis.failedCandidacies.length > 0 ||
    analysis.intervals.some(({ isListed }) => isListed)
  ) {
    return leaderHistoryText(analysis.history, analysis, maxRows);
  }
  const fact = analysis.notableFact?.text ?? "A node asked whether it would get votes";
  return `${name === "" ? "" : `${oneLine(name)}\n`}${fact}. No recognised line shows a candidate or a leader.\n`;
}

/** `others` has the most important one first. Their lines are printed in the order of `all`. */
function othersText(others: readonly LeaderAnalysis[], all: readonly LeaderAnalysis[]): string {
  const briefs = new Set(others.slice(0, others.length > maxBriefs + 1 ? maxBriefs : undefined));
  const lines = all
    .filter((each) => briefs.has(each))
    .map((each) => {
      const leaders = new Set(each.history.leaderships.map(({ leader }) => oneLine(leader)));
      const names = leaders.size === 0 ? "" : ` (${formatLimitedList([...leaders], 5)})`;
      return `${oneLine(each.title)}: ${formatLeadershipCount([each])}${names}${doubtsText([each])}\n`;
    });
  const rest = others.slice(briefs.size);
  if (rest.length > 0) {
    lines.push(
      `… ${formatClusterCount(rest, "more ")}: ${formatLeadershipCount(rest)}${doubtsText(rest)}\n`,
    );
  }
  return lines.join("");
}

function doubtsText(analyses: readonly LeaderAnalysis[]): string {
  const gaps = analyses.reduce((sum, { history }) => sum + countGaps(history.gaps), 0);
  const unsure = analyses.filter(({ history }) => history.runDoubt !== undefined).length;
  const doubts = [
    ...(gaps === 0 ? [] : [counted(gaps, "gap")]),
    ...(unsure === 0
      ? []
      : [counted(unsure, "uncertain run boundary", "uncertain run boundaries")]),
  ];
  return doubts.length === 0 ? "" : `, with ${formatLimitedList(doubts)}`;
}
