import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  leadershipsIn,
  type Leadership,
  type Reign,
  type LabLog,
} from "../../sources/files/index.ts";
import { readOtherLogs, taughtLines, visible } from "../../sources/files/node/index.ts";
import { errorName } from "../../cluster/index.ts";
import { readGivenLog, standardInput } from "./given-logs.ts";
import type { Terminal } from "./terminal.ts";
import { unreadText } from "./unread.ts";

const leadersHelp = `Usage: raft-lab leaders FILE_OR_FOLDER…

leaders reads the logs of etcd, TiKV, CockroachDB, Consul, Nomad, Vault, rqlite, Kafka, NATS,
RabbitMQ, MongoDB, or of your own Raft for MIT 6.5840, and prints who led when, how each
leadership ended, how many elections there were, and why votes were refused. In a folder, it
reads the files that end in .log, .txt or .out. Give it the logs of all nodes of a cluster. Use -
for standard input:

  kubectl logs --prefix -l component=etcd | raft-lab leaders -

The exit code is 0 on success, 2 if the command is wrong or nothing can be read, and 3 if no
log mentions an election.
`;

/** Runs `raft-lab leaders` with the arguments after it. Returns the exit code. */
export async function leaders(words: readonly string[], terminal: Terminal): Promise<number> {
  const [first] = words;
  if (first === "--help" || first === "-h") {
    terminal.out(leadersHelp);
    return 0;
  }
  if (first === undefined || words.some((word) => word !== standardInput && word.startsWith("-"))) {
    terminal.err("raft-lab: name a FILE or FOLDER\nSee raft-lab leaders --help.\n");
    return 2;
  }
  const documents: LabLog[] = [];
  for (const path of words) {
    try {
      documents.push(...(await logsAt(path)));
    } catch (error) {
      terminal.err(`raft-lab: ${unreadText(visible(path), errorName(error))}\n`);
      return 2;
    }
  }
  const told = leadershipsIn(documents);
  if (told.length === 0) {
    const named = words.length === 1 ? visible(first) : "these files";
    const unread = documents.find((document) => document.unread !== null)?.unread;
    terminal.err(
      unread == null
        ? `raft-lab: no log in ${named} mentions an election.\n`
        : `raft-lab: no log in ${named} mentions an election. Raft Lab does not read the logs of ${unread}.\n`,
    );
    return 3;
  }
  terminal.out(told.map((each) => textOf(each)).join("\n"));
  return 0;
}

async function logsAt(path: string): Promise<readonly LabLog[]> {
  const isFolder = path !== standardInput && (await stat(path)).isDirectory();
  const forms = (await taughtLines(isFolder ? path : dirname(path)))?.forms ?? [];
  if (!isFolder) {
    const read = await readGivenLog(path, forms);
    return read === null ? [] : [read.document];
  }
  const documents: LabLog[] = [];
  for await (const { document } of readOtherLogs(path, forms)) {
    documents.push({ ...document, file: join(path, document.file) });
  }
  return documents;
}

function textOf(told: Leadership): string {
  const { name, reigns, elections, refusals, span, offset, clocks } = told;
  const rows = reigns.map((reign) => rowOf(reign, offset));
  const widths = [0, 1, 2].map((at) => Math.max(...rows.map((row) => row[at]?.length ?? 0)));
  const lines = rows.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join("  ")
      .trimEnd(),
  );
  const hours = span === null ? 0 : (span.to - span.from) / 3_600_000;
  const rate = hours >= 1 ? `, ${(elections / hours).toFixed(1)} an hour` : "";
  const why = [...refusals].map(([reason, count]) => {
    return `Votes refused ${reason === "" ? "without a reason" : visible(reason)}: ${count}`;
  });
  const all = [
    ...(name === "" ? [] : [visible(name)]),
    ...lines,
    `Elections: ${elections}${rate}`,
    ...why,
    ...clocks.map((text) => `Times were corrected: ${text}`),
  ];
  return `${all.join("\n")}\n`;
}

function rowOf({ leader, term, from, to, end }: Reign, offset: number): readonly string[] {
  const lasted = from === null || to === null ? "" : ` after ${durationText(to - from)}`;
  const ended = {
    steppedDown: `stepped down${lasted}`,
    lostMajority: `lost the majority${lasted}`,
    replaced: `was replaced${lasted}`,
    none: "leads at the end of the log",
  };
  return [timeText(from, offset), `${visible(leader)} leads`, `term ${term}`, ended[end ?? "none"]];
}

/**
 * Lines in the logs of programs begin with a date. In the logs of labs, they begin with a clock that starts
 * at 0.
 */
function timeText(time: number | null, offset: number): string {
  if (time === null) return "";
  if (time < 1e10) return `${(time / 1000).toFixed(3)} s`;
  const text = new Date(time + offset * 60_000).toISOString();
  // The system's journal names no year, so its times were read as those of the year 2000, and as those of 2001
  // after New Year.
  return /^200[01]-/.test(text)
    ? text.slice(5, 19).replace("T", " ")
    : text.slice(0, 19).replace("T", " ");
}

function durationText(millis: number): string {
  const seconds = millis / 1000;
  if (seconds < 10) return `${seconds.toFixed(2)} s`;
  if (seconds < 600) return `${Math.round(seconds)} s`;
  const minutes = Math.round(seconds / 60);
  return minutes < 600 ? `${minutes} min` : `${Math.round(minutes / 60)} h`;
}
