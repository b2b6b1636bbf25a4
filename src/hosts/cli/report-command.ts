import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { visible } from "../../sources/files/node/index.ts";
import { unreachable } from "../../raft/index.ts";
import { reportExtensions, writeReport, type ReportOutcome } from "../../teaching/report/index.ts";
import { labFoldersBelow } from "./folders.ts";
import type { Terminal } from "./terminal.ts";
import { unreadText } from "./unread.ts";

const reportHelp = `Usage: raft-lab report FOLDER_OR_RUN --out FILE.html|FILE.md
                       [--title TEXT] [--name TEXT] [--force]

report writes a lab report: pictures of the elections and of the logs, the accounts of the
nodes, what they have stored, which rules of Raft are broken, and questions to answer.

FOLDER_OR_RUN is a saved run (a .rafttrace file), or a folder with the files of nodes, of Raft
Lab or of raftos. A run tells more: such files do not hold the messages between the nodes.

  --out FILE    .html for one file with everything in it, to read and to print;
                .md for Markdown to go on with, and a folder of pictures beside it
  --title TEXT  the title
  --name TEXT   who hands the report in
  --force       replace FILE, and the pictures beside it, if they are there already

Ends with 0 if the report is written, with 3 if the folder holds no file of a node, and else
with 2.
`;

const wrong = 2;
const nothingFound = 3;

interface Asked {
  readonly source: string;
  readonly out: string;
  readonly title: string | undefined;
  readonly name: string | undefined;
  readonly isForced: boolean;
}

/** Runs `raft-lab report` with the arguments after it. Returns the exit code. */
export async function report(words: readonly string[], terminal: Terminal): Promise<number> {
  const asked = read(words);
  if (asked === null) {
    terminal.out(reportHelp);
    return 0;
  }
  if (typeof asked === "string") {
    terminal.err(`raft-lab: ${visible(asked)}\nSee raft-lab report --help.\n`);
    return wrong;
  }
  const { source, out, title, name, isForced } = asked;
  const outcome = await writeReport({
    source: resolve(source),
    folder: null,
    out: resolve(out),
    ...(title !== undefined && { title }),
    ...(name !== undefined && { name }),
    replaces: isForced,
    strings: {},
  });
  if (outcome.kind === "written") {
    const figures = `${outcome.figures} ${outcome.figures === 1 ? "figure" : "figures"}`;
    terminal.out(`${visible(out)} is written, with ${figures}.\n`);
    return 0;
  }
  const below = outcome.kind === "noFiles" ? await labFoldersBelow(source) : [];
  terminal.err(`raft-lab: ${visible(problemOf(outcome, asked, below))}\n`);
  return outcome.kind === "noFiles" ? nothingFound : wrong;
}

function problemOf(
  outcome: Exclude<ReportOutcome, { readonly kind: "written" }>,
  { source, out }: Asked,
  below: readonly string[],
): string {
  switch (outcome.kind) {
    case "exists": {
      const what =
        outcome.path === resolve(out) ? out : `${outcome.path}, the folder for its pictures,`;
      return `${what} exists already. Take another name, or replace it with --force`;
    }
    case "noFiles": {
      const [[run], [folder]] = [outcome.runs, below];
      const empty = `${source} holds no file of a node`;
      if (run !== undefined) return `${empty}, but a saved run: name ${join(source, run)}`;
      return folder === undefined ? empty : `${empty}. There are some in ${join(source, folder)}`;
    }
    case "unreadable":
      return unreadText(source, outcome.reason);
    case "notWritten":
      return `${out} cannot be written (${outcome.reason})`;
    default:
      return unreachable(outcome);
  }
}

/** Reads the arguments. Returns a sentence if they are wrong, and null if they ask for help. */
function read(words: readonly string[]): Asked | string | null {
  let parsed;
  try {
    parsed = parseArgs({
      args: [...words],
      allowPositionals: true,
      options: {
        out: { type: "string", short: "o" },
        title: { type: "string" },
        name: { type: "string" },
        force: { type: "boolean", default: false },
        help: { type: "boolean", short: "h", default: false },
      },
    });
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
  const { values, positionals } = parsed;
  if (values.help) return null;
  const [source, ...more] = positionals;
  if (source === undefined || source === "") return "name a FOLDER or a saved run";
  if (more.length > 0) return "name one FOLDER or one saved run only";
  const { out, title, name, force: isForced } = values;
  if (out === undefined) return "name the file to write: --out report.html";
  if (!reportExtensions.some((each) => out.toLowerCase().endsWith(each))) {
    return "the name after --out must end with .html or .md";
  }
  return { source, out, title, name, isForced };
}
