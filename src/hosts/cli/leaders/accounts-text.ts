import { counted } from "../../../cluster/index.ts";
import { oneLine } from "../../../sources/files/node/index.ts";
import {
  byImportance,
  clustersText,
  leadershipsText,
  type ClusterAccount,
} from "../../../sources/logs/index.ts";
import { listed } from "../../../sources/text/index.ts";
import { guessedRunText } from "./guessed-run-text.ts";
import { leaderHistoryText } from "./leader-history-text.ts";

/** The runs and Raft groups of logs that are checked together. */
export interface AccountsOfLogs {
  /** Empty if there are no other logs, so that these need no heading. */
  readonly files: readonly string[];
  readonly accounts: readonly ClusterAccount[];
}

/** Tables of about this many lines are printed whole. */
const screen = 50;
/** In a longer text, so many runs or groups have a table, and so many more have a line. */
const [maxTables, maxBriefs] = [3, 8];
/** A folded table has at most so many rows if it is the only one, and if there are more. */
const [rowsOfOne, rowsOfSeveral] = [16, 8];

/** The tables of all runs and groups. Unless `isAll`, they are folded to about a screen. */
export function accountsText(told: readonly AccountsOfLogs[], isAll: boolean): string {
  const all = told.flatMap(({ accounts }) => accounts).filter(isWorthTable);
  const isFolded = !isAll && all.reduce((sum, each) => sum + sizeOf(each), 0) > screen;
  const ranked = isFolded ? all.toSorted(byImportance) : all;
  const tables = new Set(isFolded ? ranked.slice(0, maxTables) : ranked);
  const foldedRows = tables.size === 1 ? rowsOfOne : rowsOfSeveral;
  const maxRows = isFolded ? foldedRows : Infinity;
  const texts = told.flatMap(({ files, accounts }) => {
    const shown = accounts.filter((each) => tables.has(each));
    if (shown.length === 0) return [];
    const heading =
      files.length === 0
        ? ""
        : `${listed(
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
function isWorthTable({ history, guess }: ClusterAccount): boolean {
  return guess?.quotes.length !== 0 || history.name !== "";
}

function rowCountOf({ history, guess }: ClusterAccount): number {
  return (guess?.quotes ?? history.leaderships).length;
}

/** About how many lines the whole table has. */
function sizeOf(account: ClusterAccount): number {
  const { history, signs } = account;
  return signs.reduce(
    (sum, { length }) => sum + length,
    rowCountOf(account) + history.gaps.length + 3,
  );
}

function tableText(account: ClusterAccount, maxRows: number): string {
  if (account.guess !== undefined) return guessedRunText(account.history, account.guess, maxRows);
  const { name, leaderships, elections, refusals, gaps } = account.history;
  const isEmpty = leaderships.length + elections + refusals.size + gaps.length === 0;
  if (!isEmpty || account.intervals.some(({ isListed }) => isListed)) {
    return leaderHistoryText(account.history, account, maxRows);
  }
  return `${name === "" ? "" : `${oneLine(name)}\n`}A node asked whether it would get votes. No recognised line shows a candidate or a leader.\n`;
}

/** `others` has the most important one first. Their lines are printed in the order of `all`. */
function othersText(others: readonly ClusterAccount[], all: readonly ClusterAccount[]): string {
  const briefs = new Set(others.slice(0, others.length > maxBriefs + 1 ? maxBriefs : undefined));
  const lines = all
    .filter((each) => briefs.has(each))
    .map((each) => {
      const leaders = new Set(each.history.leaderships.map(({ leader }) => oneLine(leader)));
      const names = leaders.size === 0 ? "" : ` (${listed([...leaders], 5)})`;
      return `${oneLine(each.title)}: ${leadershipsText([each])}${names}${doubtsText([each])}\n`;
    });
  const rest = others.slice(briefs.size);
  if (rest.length > 0) {
    lines.push(`… ${clustersText(rest, "more ")}: ${leadershipsText(rest)}${doubtsText(rest)}\n`);
  }
  return lines.join("");
}

function doubtsText(accounts: readonly ClusterAccount[]): string {
  const gaps = accounts.reduce((sum, { history }) => sum + history.gaps.length, 0);
  const unsure = accounts.filter(({ history }) => history.runDoubt !== undefined).length;
  const doubts = [
    ...(gaps === 0 ? [] : [counted(gaps, "gap")]),
    ...(unsure === 0
      ? []
      : [counted(unsure, "uncertain run boundary", "uncertain run boundaries")]),
  ];
  return doubts.length === 0 ? "" : `, with ${listed(doubts)}`;
}
