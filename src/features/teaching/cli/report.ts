import { join, resolve } from "node:path";
import { oneLine } from "../../../sources/file-text/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { reportScorer } from "../checklist/node/index.ts";
import { reportExtensions, writeReport, type ReportOutcome } from "../report/node/index.ts";
import { fail, formatReadError, UsageError } from "../../../hosts/cli/failure.ts";
import { labFoldersBelow } from "../../../hosts/cli/folders.ts";
import { refuseUnwritable } from "../../../hosts/cli/out-file.ts";
import {
  requireSinglePath,
  subcommand,
  type ParsedArguments,
} from "../../../hosts/cli/subcommand.ts";
import { loadTaskFile } from "./task-file.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";

const help = `Usage: raft-lab report FOLDER_OR_RUN --out FILE.html|FILE.pdf|FILE.md
                       [--title TEXT] [--name TEXT] [--task FILE] [--force]

report writes a lab report: pictures of the elections and the logs, each node's output and
files, the rules of Raft that are broken, and questions to answer.

FOLDER_OR_RUN is a saved run (a .rafttrace file), a folder with node files from Raft Lab or
raftos, or an HTML report. A run shows more, because node files do not record messages.
If the folder has kept-runs, the report is about all runs of its cluster.
The name and the answers in an HTML report are kept. A raft-practice.json in the folder adds
the puzzles and practice questions; name that file itself for a report about them alone.

  --out FILE    .html for one file to fill in and hand in, which raft-lab mark can mark;
                .pdf to print it, with Chrome, Edge or Chromium (or RAFT_LAB_CHROMIUM);
                .md for Markdown to edit, with a folder of pictures beside it
  --title TEXT  the title
  --name TEXT   the student's name
  --task FILE   ask the questions in this task (a lab.jsonc)
  --force       replace FILE and its pictures; an HTML report keeps its name and answers

Exits with 0 if the report is written, 3 if the folder has no node files, and 2 otherwise.
`;

const nothingFound = 3;

const options = {
  out: { type: "string", short: "o" },
  title: { type: "string" },
  name: { type: "string" },
  task: { type: "string" },
  force: { type: "boolean", default: false },
} as const;

export const reportSubcommand = subcommand({ name: "report", options, help, run: report });

async function report(
  { values, positionals }: ParsedArguments<typeof options>,
  terminal: Terminal,
): Promise<number> {
  const source = requireSinglePath(
    positionals,
    "name a FOLDER or a saved run",
    "name one FOLDER or one saved run only",
  );
  const { out, title, name, task, force: isForced } = values;
  if (out === undefined) throw new UsageError("name the file to write: --out report.html");
  if (!reportExtensions.some((each) => out.toLowerCase().endsWith(each))) {
    throw new UsageError("the name after --out must end with .html, .pdf or .md");
  }
  await refuseUnwritable(out);
  const set = task === undefined ? undefined : await loadTaskFile(task);
  // If Ctrl+C ended the process at once, the browser would go on, and leave its profile behind.
  const signal = /\.pdf$/i.test(out) ? terminal.interrupted?.() : undefined;
  const request = {
    source: resolve(source),
    folder: null,
    out: resolve(out),
    ...(title !== undefined && { title }),
    ...(name !== undefined && { name }),
    questions: set?.questions ?? [],
    practice: set?.practice,
    replaces: isForced,
  };
  const remarked = (remark: string) => terminal.err(`raft-lab: ${remark}\n`);
  const score = reportScorer(set);
  const outcome = await writeReport(request, { remarked, score, ...(signal && { signal }) }).catch(
    (error: unknown) => {
      if (signal?.aborted !== true) throw error;
      return { kind: "notPrinted", reason: "The command was interrupted." } as const;
    },
  );
  if (outcome.kind === "written") {
    terminal.out(writtenText(outcome, out));
    return 0;
  }
  const below = outcome.kind === "noFiles" ? await labFoldersBelow(source) : [];
  const exitCode = fail(terminal, problemOf(outcome, source, out, below));
  return outcome.kind === "noFiles" ? nothingFound : exitCode;
}

function writtenText(
  { figures, earlierAnswers, keptAs }: Extract<ReportOutcome, { readonly kind: "written" }>,
  out: string,
): string {
  const lines = [`${out} is written, with ${figures} ${figures === 1 ? "figure" : "figures"}.`];
  if (earlierAnswers > 0) {
    lines.push(
      "The questions have changed. Answers to the earlier ones are in a section of their own.",
    );
  }
  if (keptAs !== null) {
    lines.push(`The old file may contain work that the new one lacks, so it is kept as ${keptAs}.`);
  }
  return lines.map((line) => `${oneLine(line)}\n`).join("");
}

function problemOf(
  outcome: Exclude<ReportOutcome, { readonly kind: "written" }>,
  source: string,
  out: string,
  below: readonly string[],
): string {
  switch (outcome.kind) {
    case "exists": {
      const what =
        outcome.path === resolve(out) ? out : `${outcome.path}, the folder for its pictures,`;
      return `${what} already exists. Choose another name, or replace it with --force`;
    }
    case "noFiles": {
      const [[run], [folder]] = [outcome.runs, below];
      const empty = `${source} has no node files`;
      if (run !== undefined) return `${empty}, but a saved run: name ${join(source, run)}`;
      return folder === undefined ? empty : `${empty}. There are some in ${join(source, folder)}`;
    }
    case "unreadable":
      return formatReadError(source, outcome.reason);
    case "notWritten":
      return `${out} cannot be written: ${outcome.reason}`;
    case "noBrowser":
      return "a PDF needs Chrome, Edge or Chromium, and none was found. Name one in RAFT_LAB_CHROMIUM, or write an .html report and print it in your browser";
    case "notPrinted":
      return `${out} was not written. ${outcome.reason}`;
    default:
      return unreachable(outcome);
  }
}
