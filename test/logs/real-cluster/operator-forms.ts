import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Millis } from "../../../src/raft/index.ts";
import { RandomGenerator } from "../../../src/sources/simulator/index.ts";
import { realNodeNames } from "./real-nodes.ts";
import { withClockAhead, type SavedRealRun, type TimedText } from "./saved-run.ts";
import type { TimeWindow } from "./true-run.ts";

/** One way in which the logs of a run reach an operator. */
export interface OperatorForm {
  readonly name: string;
  /** By how much the clock of a node is ahead in this form. */
  readonly clocks?: Readonly<Record<string, Millis>>;
  /** Set if the form lacks lines, labels or a right clock. The result may then say less, but nothing false. */
  readonly isLossy?: true;
  /** The time that the form covers, if that is not the whole run. */
  readonly windowOf?: (run: SavedRealRun) => TimeWindow;
  /** Writes the files into an existing folder, and returns the path that the operator would name. */
  write(run: SavedRealRun, folder: string): string;
}

const hour = 3_600_000;

export const operatorForms: readonly OperatorForm[] = [
  withClocks("files", {}),
  withClocks("clocks-millis", { n1: 7, n3: -5 }),
  withClocks("clock-hours-ahead", { n2: 3 * hour }),
  withClocks("clock-hours-behind", { n1: -5 * hour }),
  oneFile("cat", "all.log", ({ logs }) => [...logs.values()].map((log) => textOf(log)).join("")),
  archive("tar-gz", "bundle.tar.gz", "tar", "-czf"),
  archive("zip", "bundle.zip", "zip", "-qr"),
  ...inBothOrders("loki-jsonl", "export.jsonl", logcliJsonLines),
  ...inBothOrders("loki-text", "export.txt", logcliText),
  ...inBothOrders("loki-api", "export.json", lokiResponse),
  ...inBothOrders("loki-csv", "export.csv", grafanaCsv),
  ...inBothOrders("cloudwatch-json", "export.json", cloudWatchEvents),
  ...inBothOrders("cloudwatch-csv", "export.csv", insightsCsv),
  ...lossyForms().map((form) => ({ ...form, isLossy: true as const })),
];

function lossyForms(): readonly OperatorForm[] {
  const files = withClocks("files", {});
  const sorted = oneFile("sort", "all.log", ({ logs }) =>
    asLines([...logs.values()].flatMap((log) => log.map(({ text }) => text)).toSorted()),
  );
  const isWarning = ({ text }: TimedText) =>
    /\[(?:WARN|ERROR|WRN|ERR)\]|"(?:warn|error)"|"s":"[WE]"/.test(text);
  const seeds = Array.from({ length: 20 }, (_, at) => at + 1);
  return [
    sorted,
    withLines("warn", files, () => isWarning),
    withLines("sort-warn", sorted, () => isWarning),
    ...seeds.map((seed) => excerpt("excerpt", files, seed)),
    ...seeds.map((seed) => excerpt("sort-excerpt", sorted, seed)),
    ...realNodeNames.flatMap((node) => [
      withClocks(`clock-seconds-ahead-${node}`, { [node]: 37_000 }),
      withClocks(`clock-seconds-behind-${node}`, { [node]: -37_000 }),
    ]),
  ];
}

type LineFilter = (line: TimedText) => boolean;

function withLines(
  name: string,
  form: OperatorForm,
  filterFor: (run: SavedRealRun) => LineFilter,
): OperatorForm {
  return {
    name,
    write(run, folder) {
      const logs = [...run.logs].map(([node, log]) => [node, log.filter(filterFor(run))] as const);
      return form.write({ ...run, logs: new Map(logs) }, folder);
    },
  };
}

/** Keeps between a tenth and six tenths of the run's time. */
function excerpt(name: string, form: OperatorForm, seed: number): OperatorForm {
  const windowOf = ({ truth }: SavedRealRun) => {
    const random = new RandomGenerator(seed);
    const [start, end] = [truth[0]?.time ?? 0, truth.at(-1)?.time ?? 0];
    const length = (end - start) * (0.1 + random.next() / 2);
    const from = start + (end - start - length) * random.next();
    return { from, to: from + length };
  };
  const cut = withLines(`${name}-${seed}`, form, (run) => {
    const { from, to } = windowOf(run);
    return ({ time }) => from <= time && time <= to;
  });
  return { ...cut, windowOf };
}

function withClocks(name: string, clocks: Readonly<Record<string, Millis>>): OperatorForm {
  return {
    name,
    clocks,
    write({ logs }, folder) {
      for (const [node, log] of logs) {
        writeFileSync(join(folder, `${node}.log`), textOf(log, clocks[node]));
      }
      return folder;
    },
  };
}

function textOf(log: readonly TimedText[], ahead: Millis = 0): string {
  return log.map(({ text }) => `${withClockAhead(text, ahead)}\n`).join("");
}

function oneFile(
  name: string,
  file: string,
  contentOf: (run: SavedRealRun) => string,
): OperatorForm {
  return {
    name,
    write(run, folder) {
      writeFileSync(join(folder, file), contentOf(run));
      return join(folder, file);
    },
  };
}

/** A support bundle, which the usual program packs. */
function archive(name: string, file: string, packer: string, flags: string): OperatorForm {
  return {
    name,
    write({ logs }, folder) {
      mkdirSync(join(folder, "bundle", "logs"), { recursive: true });
      for (const [node, log] of logs) {
        writeFileSync(join(folder, "bundle", "logs", `${node}.log`), textOf(log));
      }
      execFileSync(packer, [flags, file, "bundle"], { cwd: folder });
      rmSync(join(folder, "bundle"), { recursive: true });
      return join(folder, file);
    },
  };
}

interface Collected extends TimedText {
  readonly node: string;
}

/** A collector drops empty lines, and keeps the order of each node's lines. */
function inBothOrders(
  name: string,
  file: string,
  exported: (lines: readonly Collected[]) => string,
): readonly OperatorForm[] {
  const collected = ({ logs }: SavedRealRun) =>
    [...logs]
      .flatMap(([node, log]) => {
        let latest = 0;
        return log.map(({ text, time }) => ({
          node,
          text,
          time: (latest = Math.max(latest, time)),
        }));
      })
      .filter(({ text }) => text !== "")
      .toSorted((one, other) => one.time - other.time);
  return [
    oneFile(`${name}-oldest`, file, (run) => exported(collected(run))),
    oneFile(`${name}-newest`, file, (run) => exported(collected(run).toReversed())),
  ];
}

const isoTime = (time: Millis) => new Date(time).toISOString();
const tableTime = (time: Millis) => isoTime(time).slice(0, -1).replace("T", " ");
const asLines = (lines: readonly string[]) => `${lines.join("\n")}\n`;
const csvCell = (text: string) => (/[",]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

/** `logcli query --output=jsonl` */
function logcliJsonLines(lines: readonly Collected[]): string {
  return asLines(
    lines.map(({ node, text, time }) =>
      JSON.stringify({ labels: { pod: node }, line: text, timestamp: isoTime(time) }),
    ),
  );
}

/** `logcli query`, which prints its own times in whole seconds. */
function logcliText(lines: readonly Collected[]): string {
  return asLines(
    lines.map(({ node, text, time }) => `${isoTime(time).slice(0, 19)}Z {pod="${node}"} ${text}`),
  );
}

/** The response to `/loki/api/v1/query_range`: one stream for each set of labels, with times in nanoseconds. */
function lokiResponse(lines: readonly Collected[]): string {
  const result = [...new Set(lines.map(({ node }) => node))].map((pod) => ({
    stream: { namespace: "default", pod },
    values: lines.flatMap(({ node, text, time }) =>
      node === pod ? [[`${time}000000`, text]] : [],
    ),
  }));
  return `${JSON.stringify({ status: "success", data: { resultType: "streams", result } })}\n`;
}

/** The table that Grafana's inspector saves for a query to Loki. */
function grafanaCsv(lines: readonly Collected[]): string {
  const rows = lines.map(({ node, text, time }) =>
    [JSON.stringify({ pod: node }), tableTime(time), text].map(csvCell).join(","),
  );
  return asLines(["labels,Time,Line", ...rows]);
}

/** `aws logs filter-log-events` */
function cloudWatchEvents(lines: readonly Collected[]): string {
  const events = lines.map(({ node, text, time }, index) => ({
    logStreamName: node,
    timestamp: time,
    message: text,
    ingestionTime: time - (time % 5000) + 5000,
    eventId: String(index).padStart(56, "3"),
  }));
  return `${JSON.stringify({ events, searchedLogStreams: [] }, null, 4)}\n`;
}

/** The table that CloudWatch Logs Insights saves for `fields @timestamp, @message, @logStream`. */
function insightsCsv(lines: readonly Collected[]): string {
  const rows = lines.map(({ node, text, time }) =>
    [tableTime(time), text, node].map(csvCell).join(","),
  );
  return asLines(["@timestamp,@message,@logStream", ...rows]);
}
