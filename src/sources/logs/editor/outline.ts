import { grouped } from "../../../platform/index.ts";
import { resultOf } from "../../../cluster/index.ts";
import { type OutlineItem, listed, shownText } from "../../text/index.ts";
import { clustersIn, type LoggedCluster } from "../runs/clusters.ts";
import { lineRange, type LabLog } from "../runs/document.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { follow } from "../runs/nodes.ts";
import { guessedLeadersIn } from "../leaders/guessed-leaders.ts";
import { leadershipsOf, type Leadership } from "../leaders/leaderships.ts";

const itemLimit = 5_000;

/** The outline of a log: its tests, and in each test the terms with their leaders. */
export function outlineOfLabLog(document: LabLog): readonly OutlineItem[] {
  const clusters = clustersIn([document]);
  const guesses = resultOf(guessedLeadersIn(clusters));
  return clusters
    .flatMap((cluster) => {
      // If a file has the logs of its nodes one after the other, a cluster's statements are in another order.
      const statements = cluster.statements.toSorted((one, other) => one.line - other.line);
      const sorted = { ...cluster, statements };
      const guessed = guesses.get(cluster)?.leaderships.map((row) => guessedItemOf(document, row));
      return itemsOf(document, sorted, guessed ?? termsOf(document, sorted));
    })
    .slice(-itemLimit);
}

/** The item covers only its line, because guessed lines do not show where a term begins and ends. */
function guessedItemOf(document: LabLog, { leader, term, line }: Leadership): OutlineItem {
  return {
    name: `term ${term ?? "unknown"}`,
    detail: `${shownText(leader)} leads (guessed)`,
    kind: "term",
    range: lineRange(document, line),
    children: [],
  };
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
      name: shownText(test?.name ?? group),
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
function termsOf(document: LabLog, cluster: LoggedCluster): readonly OutlineItem[] {
  const terms = new Map<number, { readonly first: NodeStatement; last: NodeStatement }>();
  let newest = 0;
  follow(cluster, (statement, term) => {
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
    name: `term ${term ?? "unknown"}`,
    detail: leadersText(leaderships),
    kind: "term" as const,
    range: { start: lineRange(document, from).start, end: lineRange(document, to).end },
    children: [],
  });
  const leaderships = leadershipsOf(cluster.statements);
  const byTerm = grouped(leaderships, ({ term }) => term);
  return [
    ...[...terms].map(([term, { first, last }]) => {
      return itemOf(term, byTerm.get(term) ?? [], first.line, last.line);
    }),
    ...leaderships
      .filter(({ term }) => term === null || !terms.has(term))
      .map((leadership) => itemOf(leadership.term, [leadership], leadership.line, leadership.line)),
  ].toSorted((one, other) => one.range.start.line - other.range.start.line);
}

function leadersText(leaderships: readonly Leadership[]): string {
  const leaders = [...new Set(leaderships.map(({ leader }) => shownText(leader)))];
  if (leaders.length === 0) return "no leader";
  return `${listed(leaders)} ${leaders.length === 1 ? "leads" : "lead"}`;
}
