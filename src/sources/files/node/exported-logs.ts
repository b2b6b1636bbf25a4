import { grouped } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { clockAt, noLineCounts, timeInLine, type PlacedStatement } from "../../logs/index.ts";
import type { ExportRow, ReadExport } from "../../text/index.ts";
import type { FileNotice, ReadLog } from "./notice.ts";
import { Slices } from "./slices.ts";

/** The lines that one node has printed, the oldest first. `line` is the place of each in the export. */
export interface ExportedLog {
  /** Null if the export does not say which node has printed them. */
  readonly writer: string | null;
  readonly rows: readonly { readonly line: number; readonly text: string }[];
}

interface Row {
  readonly line: number;
  readonly time: Millis;
  readonly text: string;
  /** The value of each of `writerLabels`. */
  readonly labels: readonly (string | undefined)[];
}

/** Sorts the rows of an export into the logs of its nodes. */
export async function exportedLogs(
  reading: ReturnType<ReadExport>,
): Promise<{ readonly logs: readonly ExportedLog[]; readonly isWhole: boolean }> {
  const [rows, slices] = [[] as Row[], new Slices()];
  let step = reading.next();
  for (; step.done !== true; step = reading.next()) {
    if (rows.push(rowOf(step.value, rows.at(-1))) % 100 === 0) await slices.rest();
  }
  const writerOf = writersIn(rows);
  const logs = [...grouped(rows, writerOf)].map(([writer, own]): ExportedLog => {
    // Rows with the same time keep their order, so it matters in which direction they run.
    const isNewestFirst = (directionOf(own) || directionOf(rows)) < 0;
    const sorted = (isNewestFirst ? own.toReversed() : own).toSorted(
      (one, other) => one.time - other.time,
    );
    const first = sorted.slice(0, 200);
    const haveTimes = first.some(({ text }) => text.startsWith("{") || timeInLine(text) !== null);
    return { writer, rows: haveTimes ? sorted : sorted.map(withTime) };
  });
  const byName = logs.toSorted((one, other) =>
    (one.writer ?? "") < (other.writer ?? "") ? -1 : 1,
  );
  return { logs: byName, isWhole: step.value === "whole" };
}

function rowOf({ line, fields: named }: ExportRow, before: Row | undefined): Row {
  const fields = Object.fromEntries(
    Object.entries(named).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const message = fields["line"] ?? fields["@message"] ?? fields["message"] ?? "";
  // Logs Insights turns a line in JSON into an object. An entry with several lines is read as one.
  const text = (typeof message === "string" ? message : JSON.stringify(message))
    .trim()
    .replaceAll("\n", " ");
  const [stored] = timeNames.flatMap((name) => clockAt(textOf(fields[name]) ?? "", 0) ?? []);
  const { labels } = fields;
  const pairs = (
    typeof labels === "object" ? JSON.stringify(labels) : (textOf(labels) ?? "")
  ).matchAll(/[{," ]([\w.@]{1,80})"?[=:] ?"([^"\\]{1,255})"/g);
  const all = {
    ...fields,
    ...Object.fromEntries([...pairs].map(([, name, value]) => [name, value])),
  };
  return {
    // If several rows share a line of the file, they are numbered instead.
    line: Math.max(line, (before?.line ?? -1) + 1),
    time: (stored ?? timeInLine(text))?.time ?? before?.time ?? 0,
    text,
    labels: writerLabels.map((name) => textOf(all[name])),
  };
}

function textOf(value: unknown): string | undefined {
  return (typeof value === "string" && value !== "") || typeof value === "number"
    ? String(value)
    : undefined;
}

/** The most exact time is first. */
const timeNames = ["tsns", "timestamp", "@timestamp", "date", "time"];
/** A pod is one node, on whichever host it runs. */
const podLabels = ["pod", "pod_name", "k8s_pod_name", "kubernetes.pod_name"];
const writerLabels = [
  ...podLabels,
  ..."@logstream logstreamname instance host hostname host_name node_name nodename container container_name".split(
    " ",
  ),
  ..."compose_service unit service_name job filename namespace".split(" "),
];

/** The pod names the node, or else the first label that differs between the rows. */
function writersIn(rows: readonly Row[]): (row: Row) => string | null {
  const firsts = writerLabels.map(
    (_, at) => rows.find(({ labels }) => labels[at] !== undefined)?.labels[at],
  );
  const differs = (at: number) =>
    rows.some(({ labels }) => (labels[at] ?? firsts[at]) !== firsts[at]);
  const pod = firsts.slice(0, podLabels.length).findIndex((value) => value !== undefined);
  const chosen = pod === -1 ? firsts.findIndex((_, at) => differs(at)) : pod;
  const stream = writerLabels.indexOf("@logstream");
  // The same host or job on all rows does not show that they are of one node. A stream is of one process.
  if (chosen === -1) return ({ labels }) => labels[stream] ?? labels[stream + 1] ?? null;
  const hasNamespaces = pod !== -1 && differs(writerLabels.length - 1);
  return ({ labels }) =>
    hasNamespaces ? `${labels.at(-1)}/${labels[chosen]}` : (labels[chosen] ?? null);
}

/** Positive if the times mostly rise, and negative if they mostly fall. */
function directionOf(rows: readonly Row[]): number {
  return rows.reduce(
    (sum, { time }, at) => sum + Math.sign(time - (rows[at - 1]?.time ?? time)),
    0,
  );
}

/** A program may leave the time to the store. It then stands in front, as `kubectl logs --timestamps` puts it. */
function withTime({ line, time, text }: Row): ExportedLog["rows"][number] {
  return {
    line,
    text: time === 0 ? text : `${new Date(time).toISOString().slice(0, -1)}000000Z ${text}`,
  };
}

export async function* piecesOfRows({ rows }: ExportedLog): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < rows.length; at += rowsInPiece) {
    yield Buffer.from(
      rows
        .slice(at, at + rowsInPiece)
        .map(({ text }) => `${text}\n`)
        .join(""),
    );
  }
}

const rowsInPiece = 200;

/** Gives the lines of a node's log the numbers that they have in the export. */
export function placedInExport(
  { document, notice }: ReadLog,
  { writer, rows }: ExportedLog,
): ReadLog {
  const lineOf = (line: number) => rows[line]?.line ?? line;
  const moved = <Placed extends { readonly line: number }>(each: Placed) => ({
    ...each,
    line: lineOf(each.line),
  });
  const { statements, troubles, holes = [], quotes = [], counts } = document;
  const { unread, ...numbers } = counts ?? noLineCounts();
  const forms = new Map([...unread.forms].map(([key, form]) => [key, moved(form)]));
  // Without labels, a line that names no node may be of any of the nodes.
  const ofPrograms = statements.filter(
    ({ statement }) => !statement.isOfStudent && statement.node !== null,
  );
  const areMixed =
    writer === null &&
    [...grouped(ofPrograms, ({ statement }) => statement.group).values()].some((own) =>
      own.some(({ statement }) => statement.node !== own[0]?.statement.node),
    );
  const isPlaced = ({ statement }: PlacedStatement) => !areMixed || statement.node !== null;
  const kept = statements.filter(isPlaced);
  const lost = statements.length - kept.length;
  return {
    document: {
      ...document,
      ...(writer !== null && { ownFile: `${writer}.log` }),
      statements: kept.map(moved),
      troubles: troubles.filter(isPlaced).map(moved),
      holes: areMixed ? [] : holes.map(moved),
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
      ? { kind: "export", why: "unlabelled" }
      : notice && "line" in notice
        ? moved(notice)
        : notice,
  };
}

/** One log with all lines of the export, which has the logs of the nodes as its parts. */
export function wholeExport(read: readonly ReadLog[], notice: FileNotice | null): ReadLog | null {
  const logs = read.map(({ document }) => document);
  const [first] = logs;
  if (first === undefined) return null;
  const sumOf = (name: "understood" | "guesses" | "missed") =>
    logs.reduce((sum, log) => sum + (log.counts?.[name] ?? 0), 0);
  const counts = {
    ...noLineCounts(),
    understood: sumOf("understood"),
    guesses: sumOf("guesses"),
    missed: sumOf("missed"),
  };
  const { ownFile: _, ...common } = first;
  return {
    document: {
      ...common,
      statements: logs
        .flatMap((log) => log.statements)
        .toSorted((one, other) => one.line - other.line),
      troubles: logs.flatMap((log) => log.troubles),
      quotes: new Map(logs.flatMap((log) => [...(log.quotes ?? [])])),
      counts,
      parts: logs.map(({ ownFile, statements, troubles, holes = [], counts: own }) => ({
        ...(ownFile && { ownFile }),
        counts: own,
        statements,
        troubles,
        holes,
      })),
    },
    notice: notice ?? read.find((each) => each.notice !== null)?.notice ?? null,
  };
}
