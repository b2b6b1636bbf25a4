import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { exampleNames } from "../../sources/text/index.ts";
import {
  findInFolder,
  findInFolders,
  findNamed,
  standardInput,
  visible,
} from "../../sources/files/node/index.ts";
import { checkFound, checksOnFolder, moved, type PrintedFinding } from "./check/check-folder.ts";
import { checksReport } from "./check/checks-report.ts";
import { errorName } from "../../cluster/index.ts";
import { foldersFrom, labFoldersBelow } from "./folders.ts";
import { leaders } from "./leaders/leaders.ts";
import { mark } from "./mark.ts";
import { runOwnNodes } from "./run/run.ts";
import { noLogsRead, readingText, withLogsRead } from "./check/reading-text.ts";
import { record } from "./record/record.ts";
import { report } from "./report.ts";
import { countOf, jsonReport, textReport, type Report } from "./check/check-report.ts";
import { teach } from "./teach.ts";
import type { Terminal } from "./terminal.ts";
import { unreadText } from "./unread.ts";

const help = `Usage: raft-lab check FOLDER_OR_FILES [--recursive] [--format text|json]
       raft-lab checks FOLDER
       raft-lab leaders FILE_OR_FOLDER…
       raft-lab teach FILE_OR_FOLDER…
       raft-lab record FOLDER --run NAME
       raft-lab run [--faults] [-- COMMAND…]
       raft-lab mark FOLDER
       raft-lab report FOLDER_OR_RUN --out FILE.html|FILE.pdf|FILE.md

check looks for problems in the files that the nodes of one Raft cluster left in FOLDER:
their logs (127.0.0.1_8000.log), their storage, their state machines and their output. It
also checks the logs of etcd, Consul and other programs, whatever their names. You can also
name single files, from any folders, or - for standard input.

  --recursive    also check each folder below FOLDER, separately, unless folders side by
                 side each hold one node; hidden folders and node_modules are skipped
  --format FORM  text (one line for each finding) or json (a list of findings)
  --help         show this help
  --version      show the version

checks lists the Raft properties that are checked on a running cluster. For each, it says
whether the files in FOLDER show that it holds, show that it is broken, or cannot decide.

leaders shows who was leader when, from the logs of other programs such as etcd. See
raft-lab leaders --help.

teach learns how your own program prints its lines, if Raft Lab does not understand them.
See raft-lab teach --help.

record runs the tests of MIT 6.5840 on your own Raft, and reports which rules of Raft
it breaks. See raft-lab record --help.

run starts your own nodes, in any language, and reports which rules of Raft they break.
See raft-lab run --help.

mark marks a class: each submission in FOLDER gets points for what its nodes did.
See raft-lab mark --help.

report writes a lab report from a saved run or from node files. See
raft-lab report --help.

Node files are recognised by name: ${exampleNames.join(", ")}.
A renamed copy such as "127.0.0.1_8000 (1).log" counts as the original.

The exit code is 0 if there is no error, 1 if there is one, and 2 if the command is wrong
or a folder cannot be read. check exits with 3 if it found nothing to check.
`;

/** The exit code of the process. `record` returns that of `go test`, which may be any number. */
export type ExitCode = number;

type Asked =
  | { readonly kind: "wrong"; readonly reason: string }
  | { readonly kind: "help" | "version" }
  | { readonly kind: "checks"; readonly folder: string }
  | { readonly kind: "checkFiles"; readonly paths: readonly string[]; readonly format: Format }
  | {
      readonly kind: "check";
      readonly folder: string;
      readonly recursive: boolean;
      readonly format: Format;
    };

const formats = ["text", "json"] as const;

type Format = (typeof formats)[number];

/** Runs `raft-lab` with the arguments after its name. */
export async function run(words: readonly string[], terminal: Terminal): Promise<ExitCode> {
  if (words[0] === "leaders") return leaders(words.slice(1), terminal);
  if (words[0] === "teach") return teach(words.slice(1), terminal);
  if (words[0] === "record") return record(words.slice(1), terminal);
  if (words[0] === "run") return runOwnNodes(words.slice(1), terminal);
  if (words[0] === "mark") return mark(words.slice(1), terminal);
  if (words[0] === "report") return report(words.slice(1), terminal);
  const asked = await read(words);
  if (asked.kind === "check") return check(asked, terminal);
  if (asked.kind === "checkFiles") return checkNamed(asked, terminal);
  if (asked.kind === "checks") return tellChecks(asked.folder, terminal);
  if (asked.kind === "wrong") {
    terminal.err(`raft-lab: ${visible(asked.reason)}\nSee raft-lab --help.\n`);
    return 2;
  }
  terminal.out(asked.kind === "help" ? help : `${await terminal.version()}\n`);
  return 0;
}

async function read(words: readonly string[]): Promise<Asked> {
  let parsed;
  try {
    parsed = parseArgs({
      args: [...words],
      allowPositionals: true,
      options: {
        recursive: { type: "boolean", short: "r", default: false },
        format: { type: "string", default: "text" },
        help: { type: "boolean", short: "h", default: false },
        version: { type: "boolean", default: false },
      },
    });
  } catch (error) {
    return { kind: "wrong", reason: error instanceof Error ? error.message : String(error) };
  }
  const { values, positionals } = parsed;
  if (values.help) return { kind: "help" };
  if (values.version) return { kind: "version" };
  const [command, folder, ...more] = positionals;
  if (command === undefined) return { kind: "wrong", reason: "name a command" };
  if (command !== "check" && command !== "checks") {
    return { kind: "wrong", reason: `unknown command ${command}` };
  }
  if (folder === undefined || folder === "") return { kind: "wrong", reason: "name a FOLDER" };
  const oneFolder = { kind: "wrong", reason: "name one FOLDER only" } as const;
  if (command === "checks") {
    if (more.length > 0) return oneFolder;
    if (!values.recursive && values.format === "text") return { kind: "checks", folder };
    return { kind: "wrong", reason: "checks takes a FOLDER and no options" };
  }
  const format = formats.find((each) => each === values.format);
  if (format === undefined)
    return { kind: "wrong", reason: `--format must be text or json, not ${values.format}` };
  const paths = [folder, ...more];
  const folders = await Promise.all(paths.map(isFolderAt));
  if (more.length > 0 && folders.includes(true)) return oneFolder;
  if (more.length > 0 || folders[0] === false) {
    if (!values.recursive) return { kind: "checkFiles", paths, format };
    return { kind: "wrong", reason: "--recursive needs a FOLDER" };
  }
  return { kind: "check", folder, recursive: values.recursive, format };
}

/** Undefined if there is nothing with this path. */
async function isFolderAt(path: string): Promise<boolean | undefined> {
  if (path === standardInput) return false;
  return (await stat(path).catch(() => undefined))?.isDirectory();
}

async function checkNamed(
  { paths, format }: Extract<Asked, { kind: "checkFiles" }>,
  terminal: Terminal,
): Promise<ExitCode> {
  const failures: string[] = [];
  for (const path of paths) {
    if (path === standardInput) continue;
    await stat(path).catch((error: unknown) => {
      failures.push(unreadText(path, errorName(error)));
    });
  }
  if (failures.length > 0) return tell(failures, terminal);
  const checked = checkFound(await findNamed(paths), dirname(paths[0] ?? "."));
  print(checked, "", format, terminal);
  return exitCodeOf(checked, [], terminal);
}

async function check(
  { folder, recursive, format }: Extract<Asked, { kind: "check" }>,
  terminal: Terminal,
): Promise<ExitCode> {
  const failures: string[] = [];
  if (!(await isFolder(folder, failures))) return tell(failures, terminal);
  const failed = (below: string, error: string) => {
    failures.push(unreadText(join(folder, below), error));
  };
  const { folders, unreadable } = recursive
    ? await foldersFrom(folder)
    : { folders: [""], unreadable: [] };
  const readable = folders.filter((below) => !unreadable.some((each) => each.folder === below));
  const all = recursive
    ? findInFolders(folder, readable, failed)
    : await findInFolder(folder).then(
        (found) => [found],
        (error: unknown) => {
          failed("", errorName(error));
          return [];
        },
      );
  // Several folders may have the same `raft-lines.json`. Its mistakes are told once.
  const findings = new Map<string, PrintedFinding>();
  let [files, logs] = [0, noLogsRead];
  for await (const found of all) {
    const checked = checkFound(found);
    files += checked.files;
    logs = withLogsRead(logs, checked, (file) => join(folder, found.below, file));
    for (const finding of checked.findings.map((each) => moved(each, found.below))) {
      findings.set(JSON.stringify(finding), finding);
    }
  }
  for (const each of unreadable) failed(each.folder, each.error);
  const judged = { ...logs, findings: [...findings.values()], files, folders: folders.length };
  print(judged, folder, format, terminal);
  if (failures.length > 0) return tell(failures, terminal);
  return exitCodeOf(judged, files > 0 || recursive ? [] : await labFoldersBelow(folder), terminal);
}

/** The JSON is a list of findings, so what was read goes to the standard error. */
function print(judged: Report, folder: string, format: Format, { out, err }: Terminal): void {
  out(format === "json" ? jsonReport(judged) : textReport(judged, folder));
  if (format === "json") err(readingText(judged));
}

function exitCodeOf(judged: Report, below: readonly string[], { err }: Terminal): ExitCode {
  if (judged.files > 0) return countOf(judged.findings, "error") > 0 ? 1 : 0;
  err(`raft-lab: ${nothingJudged(judged, below)}\n`);
  return 3;
}

/** Why nothing was checked, and what to do about it. */
function nothingJudged(judged: Report, below: readonly string[]): string {
  const { findings, skipped } = judged;
  const isTold = readingText(judged) !== "";
  const sentences = [
    isTold || findings.length > 0
      ? "nothing was checked, for the reasons above."
      : `nothing was checked: no log here has Raft lines that Raft Lab recognises, and no file has a name like ${exampleNames.join(", ")}.`,
  ];
  if (!isTold && (skipped.length > 0 || findings.some(({ code }) => code === "unknown-lines"))) {
    sentences.push('To teach Raft Lab the wording of your logs, run "raft-lab teach FILES".');
  }
  const [first] = below;
  if (first !== undefined) {
    const others = below.length === 1 ? "" : ` and ${below.length - 1} more`;
    sentences.push(`There are such files in ${visible(first)}${others}: add --recursive.`);
  }
  return sentences.join(" ");
}

async function tellChecks(folder: string, terminal: Terminal): Promise<ExitCode> {
  const failures: string[] = [];
  if (!(await isFolder(folder, failures))) return tell(failures, terminal);
  try {
    const judged = await checksOnFolder(folder);
    terminal.out(checksReport(judged));
    return judged.some(({ verdict }) => verdict.kind === "broken") ? 1 : 0;
  } catch (error) {
    return tell([unreadText(folder, errorName(error))], terminal);
  }
}

async function isFolder(folder: string, failures: string[]): Promise<boolean> {
  try {
    if ((await stat(folder)).isDirectory()) return true;
    failures.push(`${folder} is not a folder`);
  } catch (error) {
    failures.push(unreadText(folder, errorName(error)));
  }
  return false;
}

function tell(failures: readonly string[], { err }: Terminal): 2 {
  for (const failure of failures) err(`raft-lab: ${visible(failure)}\n`);
  return 2;
}
