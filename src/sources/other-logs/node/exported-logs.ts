import { emptyLineCounts, type StatementAtLine } from "../index.ts";
import type { ExportedLog } from "./exports/export-row-buffer.ts";
import { joinedNotices, type FileNotice } from "../../file-text/index.ts";
import type { LogReadResult } from "./log-read-result.ts";

/** Gives the lines of a node's log the numbers that they have in the export. */
export function withExportLineNumbers(
  { document, notice }: LogReadResult,
  { writer, lacksLabel, unknownLabels, rows }: ExportedLog,
): LogReadResult {
  const lineOf = (line: number) => rows[line]?.line ?? line;
  const moved = <Placed extends { readonly line: number }>(each: Placed) => ({
    ...each,
    line: lineOf(each.line),
  });
  const { statements, healthWarnings, silences = [], quotes = [], counts } = document;
  const { unread, ...numbers } = counts ?? emptyLineCounts();
  const forms = new Map([...unread.forms].map(([key, form]) => [key, moved(form)]));
  // Without labels, a line that names no node may be of any of the nodes.
  const ofPrograms = statements.filter(
    ({ statement }) => !statement.isOfStudent && statement.node !== null,
  );
  const nameSeveralNodes =
    writer === null &&
    [...Map.groupBy(ofPrograms, ({ statement }) => statement.group).values()].some((own) =>
      own.some(({ statement }) => statement.node !== own[0]?.statement.node),
    );
  const areMixed = lacksLabel || nameSeveralNodes;
  const isPlaced = ({ statement }: StatementAtLine) => !areMixed || statement.node !== null;
  const kept = statements.filter(isPlaced);
  const lost = statements.length - kept.length;
  return {
    document: {
      ...document,
      ...(writer !== null && { ownFile: `${writer}.log` }),
      statements: kept.map(moved),
      healthWarnings: healthWarnings.filter(isPlaced).map(moved),
      silences: areMixed ? [] : silences.map(moved),
      quotes: new Map([...quotes].map(([line, text]) => [lineOf(line), text])),
      counts: {
        ...numbers,
        ...(numbers.unreadDate !== undefined && { unreadDate: lineOf(numbers.unreadDate) }),
        understood: numbers.understood - lost,
        missed: numbers.missed + lost,
        unread: { forms, wins: unread.wins.map(lineOf) },
      },
    },
    notice: areMixed
      ? { kind: "unlabelled", names: lacksLabel ? [] : unknownLabels }
      : notice && "line" in notice
        ? moved(notice)
        : notice,
  };
}

/** One log with all lines of the export, which has the logs of the nodes as its parts. */
export function mergeExportedLogs(
  read: readonly LogReadResult[],
  notice: FileNotice | null,
): LogReadResult | null {
  const logs = read.map(({ document }) => document);
  const [first] = logs;
  if (first === undefined) return null;
  const sumOf = (name: "understood" | "guesses" | "missed") =>
    logs.reduce((sum, log) => sum + (log.counts?.[name] ?? 0), 0);
  const counts = {
    ...emptyLineCounts(),
    understood: sumOf("understood"),
    guesses: sumOf("guesses"),
    missed: sumOf("missed"),
  };
  const { ownFile: _, ...common } = first;
  const ofPart = read.find((each) => each.notice !== null)?.notice ?? null;
  return {
    document: {
      ...common,
      statements: logs
        .flatMap((log) => log.statements)
        .toSorted((one, other) => one.line - other.line),
      healthWarnings: logs.flatMap((log) => log.healthWarnings),
      quotes: new Map(logs.flatMap((log) => [...(log.quotes ?? [])])),
      counts,
      parts: logs.map(({ ownFile, statements, healthWarnings, silences = [], counts: own }) => ({
        ...(ownFile && { ownFile }),
        counts: own,
        statements,
        healthWarnings,
        silences,
      })),
    },
    notice: joinedNotices([notice, ofPart]),
  };
}
