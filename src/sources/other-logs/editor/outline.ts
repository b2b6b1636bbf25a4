import { counted } from "../../../cluster/index.ts";
import { formatLimitedList, sanitizeForDisplay, type OutlineItem } from "../../file-text/index.ts";
import { clustersIn, type LoggedCluster } from "../runs/clusters.ts";
import { lineRange, type LabLog } from "../runs/lab-log.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { visitLines } from "../runs/node-term-tracker.ts";
import type { LeaderAnalysis } from "../result/leader-analysis.ts";
import { countGaps } from "../leaders/gaps.ts";
import { historyGapText } from "../result/gap-text.ts";
import { isGuessedRun } from "../leaders/guessed-leaders.ts";
import type { Leadership } from "../leaders/leaderships.ts";
import { logTimeText } from "../lines/format-time.ts";
import { cachedLeaderAnalyses } from "./cached-leader-analyses.ts";
import type { LabLogs } from "./messages.ts";

const itemLimit = 5_000;

/** The outline of a log: its tests, and in each test the doubts, and the terms with their leaders. */
export function outlineOfLabLog(document: LabLog, folder: LabLogs): readonly OutlineItem[] {
  const isHere = ({ file }: { readonly file: string }) => file === document.file;
  const clusters = folder.logs.some(isHere) ? folder.clusters : clustersIn([document]);
  const analyses = cachedLeaderAnalyses(clusters);
  return clusters
    .flatMap((cluster) => {
      // If a file has the logs of its nodes one after the other, a cluster's statements are in another order.
      const statements = cluster.statements
        .filter(({ log }) => isHere(log))
        .toSorted((one, other) => one.line - other.line);
      const test = cluster.test !== null && isHere(cluster.test.log) ? cluster.test : null;
      const first = statements[0] ?? test;
      if (first === null) return [];
      const own = { ...cluster, test, statements };
      const analysis = analyses.get(cluster);
      const leaderships = analysis?.history.leaderships ?? [];
      const offset = analysis?.history.offset ?? 0;
      const terms = isGuessedRun(cluster)
        ? leaderships.filter(isHere).map((row) => guessedItemOf(document, row, offset))
        : termsOf(document, own, leaderships, offset);
      const doubts = analysis === undefined ? [] : doubtItemsOf(document, analysis, first.line);
      return itemsOf(document, own, [...doubts, ...terms]);
    })
    .slice(-itemLimit);
}

/** The doubts are listed at the first line of their run. One item stands for all gaps. */
function doubtItemsOf(
  document: LabLog,
  { doubts, history }: LeaderAnalysis,
  line: number,
): readonly OutlineItem[] {
  const items = doubts.map(({ summary, detail }) =>
    lineItemOf(document, line, `? ${summary}`, detail),
  );
  const [gap] = history.gaps;
  if (gap === undefined) return items;
  const name = `? ${counted(countGaps(history.gaps), "gap")}`;
  return [...items, lineItemOf(document, line, name, historyGapText(gap))];
}

/** The item covers only its line, because guessed lines do not show where a term begins and ends. */
function guessedItemOf(document: LabLog, row: Leadership, offset: number): OutlineItem {
  return lineItemOf(document, row.line, termText(row.term, [row], offset), "");
}

function lineItemOf(document: LabLog, line: number, name: string, detail: string): OutlineItem {
  return { name, detail, kind: "term", range: lineRange(document, line), children: [] };
}

function itemsOf(
  document: LabLog,
  cluster: LoggedCluster,
  terms: readonly OutlineItem[],
): readonly OutlineItem[] {
  const { test, group, statements } = cluster;
  if (test === null && group === "") return terms;
  const ends = [test, statements.at(-1), test?.complaints.at(-1)];
  const last = Math.max(...ends.map((each) => each?.line ?? 0));
  const detail = test?.hasPassed === false ? "failed" : test?.hasPassed === true ? "passed" : "";
  const first = test?.line ?? statements[0]?.line ?? 0;
  return [
    {
      name: sanitizeForDisplay(test?.name ?? group),
      detail,
      kind: "role",
      range: { start: lineRange(document, first).start, end: lineRange(document, last).end },
      children: terms,
    },
  ];
}

/**
 * Lists the terms of a cluster. Each begins at the first line that names it. Lines of older terms may follow.
 * A leader whose term is unknown has an item of its own.
 */
function termsOf(
  document: LabLog,
  cluster: LoggedCluster,
  all: readonly Leadership[],
  offset: number,
): readonly OutlineItem[] {
  const terms = new Map<number, { readonly first: NodeStatement; last: NodeStatement }>();
  let newest = 0;
  visitLines(cluster, (statement, term) => {
    newest = Math.max(newest, term);
    const known = terms.get(newest);
    if (known !== undefined) known.last = statement;
    else if (newest > 0) terms.set(newest, { first: statement, last: statement });
  });
  const itemOf = (
    term: number | null,
    leaderships: readonly Leadership[],
    from: number,
    to: number,
  ) => ({
    name: termText(term, leaderships, offset),
    detail: "",
    kind: "term" as const,
    range: { start: lineRange(document, from).start, end: lineRange(document, to).end },
    children: [],
  });
  const byTerm = Map.groupBy(all, ({ term }) => term);
  return [
    ...[...terms].map(([term, { first, last }]) => {
      return itemOf(term, byTerm.get(term) ?? [], first.line, last.line);
    }),
    ...all
      .filter(({ file, term }) => file === document.file && (term === null || !terms.has(term)))
      .map((leadership) => itemOf(leadership.term, [leadership], leadership.line, leadership.line)),
  ].toSorted((one, other) => one.range.start.line - other.range.start.line);
}

/** The breadcrumbs and Go to Symbol show only the name of an item. */
function termText(term: number | null, leaderships: readonly Leadership[], offset: number): string {
  return `term ${term ?? "unknown"}: ${leadersText(leaderships)}${sinceText(leaderships, offset)}`;
}

/** Only the line of a win shows when a leadership began. */
function sinceText([first]: readonly Leadership[], offset: number): string {
  if (first?.from == null) return "";
  return `${first.basis === "win" ? " from" : ", seen at"} ${logTimeText(first.from, offset)}`;
}

function leadersText(leaderships: readonly Leadership[]): string {
  const leaders = [...new Set(leaderships.map(({ leader }) => sanitizeForDisplay(leader)))];
  if (leaders.length === 0) return "no leader seen";
  const guessed = leaderships.some(({ isGuess }) => isGuess) ? " (guessed)" : "";
  return `${formatLimitedList(leaders)} ${leaders.length === 1 ? "leads" : "lead"}${guessed}`;
}
