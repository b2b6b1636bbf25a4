import { stat } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import { oneLine } from "../../../sources/file-text/index.ts";
import {
  answersCsvText,
  classroom50Text,
  csvText,
  defaultTask,
  exampleTask,
  formatMarksTable,
  formatSubmissionMarks,
  gradescopeText,
  hasAllPoints,
  jsonText,
  markdownText,
  missingForClassroom50,
  type MarkedClass,
  type MarkedSubmission,
  type Task,
} from "../marking/index.ts";
import {
  findTask,
  markClass,
  markSubmission,
  peopleInZip,
  writeResults,
} from "../marking/node/index.ts";
import { errorName } from "../../../cluster/index.ts";
import { errorExitCode, formatReadError, UsageError } from "../../../hosts/cli/failure.ts";
import { refuseUnwritable } from "../../../hosts/cli/out-file.ts";
import { requireSinglePath, subcommand } from "../../../hosts/cli/subcommand.ts";
import { loadTaskFile, parseTaskFile } from "./task-file.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";

const help = `Usage: raft-lab mark FOLDER [--task FILE] [--answers FILE] [--out FILE] ...
       raft-lab mark --single SUBMISSION [--task FILE] [--out FILE] ...
       raft-lab mark --example > lab.jsonc

mark checks each submission of a class against a task, and prints a table. A submission is
what one person has in FOLDER: an HTML lab report, a saved run, or a folder or zip with the
files of the nodes. It is marked by hand if an unread file could change its points.
A file in place of FOLDER is marked as one submission, with the lab.jsonc beside it.
If the task has practice, mark plays the moves and answers in raft-practice.json again.

  --task FILE  the task: what students must show, and the points for it. The default is
               lab.jsonc in FOLDER, or else the default lab: a leader commits an entry and
               crashes, and another node takes over
  --example    print a task that you can edit
  --out FILE   also write the marks to FILE, which ends in .csv, .json or .md. If FILE
               exists and differs, it is kept under another name. You can repeat --out
  --answers FILE
               also write the answers in the reports to FILE, which ends in .csv
  --single     mark one submission, as an autograder does. --out can then be
               results.json, for Gradescope, or result.json, for Classroom 50

The exit code is 0 if everybody has full marks, and 1 if not. It is 2 if the command is
wrong, a file cannot be written, or no submission can be marked. It is 3 if FOLDER has no
submissions, or if all have full marks but a file belongs to nobody. With results.json or
result.json it is 0 once that file is written.
`;

const nothingToMark = 3;

interface MarkArguments {
  readonly path: string;
  readonly task: string | undefined;
  /** All files to write. `answers` is one of them. */
  readonly out: readonly string[];
  readonly answers: string | undefined;
}

export const markSubcommand = subcommand({
  name: "mark",
  options: {
    task: { type: "string" },
    out: { type: "string", multiple: true },
    answers: { type: "string" },
    single: { type: "boolean", default: false },
    example: { type: "boolean", default: false },
  },
  help,
  async run({ values, positionals }, terminal) {
    if (values.example) {
      terminal.out(exampleTask);
      return 0;
    }
    const { single: isSingle, out: marks = [], answers } = values;
    const what = isSingle
      ? "SUBMISSION: a folder, a zip or a report"
      : "FOLDER that contains the submissions";
    const path = requireSinglePath(positionals, `name the ${what}`, "name one folder only");
    for (const file of marks) checkForm(file, isSingle);
    if (answers !== undefined) checkAnswersFile(answers, marks);
    const out = answers === undefined ? marks : [...marks, answers];
    for (const file of out) await refuseUnwritable(file);
    const asked = { path, task: values.task, out, answers };
    const isClass = !isSingle && (await statOf(path)).isDirectory();
    if (!isSingle && !isClass) await refuseZippedClass(path);
    // With --single, the folder around the submission may be the student's.
    const nearby = isSingle ? undefined : isClass ? path : dirname(path);
    const { task, folder } = await taskFor(values.task, nearby, terminal);
    return (isClass ? markAll : markOne)(asked, task, folder, terminal);
  },
});

function checkForm(file: string, isSingle: boolean): void {
  const name = basename(file);
  if (isForAutograder(name)) {
    if (!isSingle) throw new UsageError(`${name} is about one submission: add --single`);
  } else if (!/\.(?:csv|json|md)$/.test(name)) {
    throw new UsageError(`${file} must end in .csv, .json or .md`);
  }
  const missing = name === "result.json" ? missingForClassroom50(process.env) : [];
  if (missing.length > 0) {
    const names = missing.join(", ");
    throw new UsageError(
      `result.json is for Classroom 50, whose runner sets ${names}. They are not set here`,
    );
  }
}

function checkAnswersFile(file: string, marks: readonly string[]): void {
  if (!file.endsWith(".csv")) throw new UsageError(`${file} must end in .csv`);
  if (marks.some((each) => resolve(each) === resolve(file))) {
    throw new UsageError("--answers and --out must name different files");
  }
}

function isForAutograder(name: string): boolean {
  return name === "results.json" || name === "result.json";
}

/** As one submission, a whole class would get the marks of its best student. */
async function refuseZippedClass(path: string): Promise<void> {
  const [first, second] = await peopleInZip(path);
  if (second === undefined) return;
  throw new UsageError(
    `${path} may contain several submissions, such as ${first} and ${second}. Unpack it and mark the folder, or add --single if it is one submission`,
  );
}

/** The task in `file`, or else in the folder `nearby`, and the folder of its file; undefined for the default task. */
async function taskFor(
  file: string | undefined,
  nearby: string | undefined,
  { err }: Terminal,
): Promise<{ readonly task: Task; readonly folder: string | undefined }> {
  if (file !== undefined) return { task: await loadTaskFile(file), folder: dirname(file) };
  const found = nearby === undefined ? undefined : await findTask(nearby);
  if (found === undefined) return { task: defaultTask, folder: undefined };
  if (found.problem !== null) throw new UsageError(found.problem);
  const task = await parseTaskFile(found.path, found.text);
  err(`The task is ${oneLine(found.path)}.\n`);
  return { task, folder: dirname(found.path) };
}

async function markAll(
  { path, out, answers, task: taskFile }: MarkArguments,
  task: Task,
  taskFolder: string | undefined,
  terminal: Terminal,
): Promise<number> {
  const begun = performance.now();
  let marked: MarkedClass;
  try {
    const ownFiles = taskFile === undefined ? out : [taskFile, ...out];
    marked = await markClass(path, task, { taskFolder, ownFiles, thread: terminal.markingThread });
  } catch (error) {
    throw new UsageError(formatReadError(path, errorName(error)));
  }
  const { submissions, notes } = marked;
  if (submissions.length === 0) {
    const hint =
      "A submission is a folder, a zip or a report in it. For one submission, add --single.";
    const lines = [`${path} has no submissions. ${hint}`, ...notes];
    terminal.err(`raft-lab: ${lines.map((line) => oneLine(line)).join("\n")}\n`);
    return nothingToMark;
  }
  terminal.out(formatMarksTable(marked));
  const seconds = ((performance.now() - begun) / 1000).toFixed(1);
  terminal.err(`Marked in ${seconds} s.\n`);
  const textFor = (file: string) =>
    file === answers ? answersCsvText(marked) : classFile(file, marked);
  await write(out, path, textFor, terminal);
  if (submissions.every(({ problem }) => problem !== null)) return errorExitCode;
  if (!submissions.every(hasAllPoints)) return 1;
  return marked.strays === undefined ? 0 : nothingToMark;
}

async function markOne(
  { path, out, answers }: MarkArguments,
  task: Task,
  taskFolder: string | undefined,
  terminal: Terminal,
): Promise<number> {
  await statOf(path);
  const submission = await markSubmission(resolve(path), task, {
    taskFolder,
    thread: terminal.markingThread,
  });
  terminal.out(formatSubmissionMarks(submission));
  const textFor = (file: string) =>
    file === answers
      ? answersCsvText({ submissions: [submission], likenesses: [] })
      : singleFile(basename(file), submission, task);
  await write(out, path, textFor, terminal);
  // Autograders read any other code as a failure of the autograder itself.
  if (out.some((file) => isForAutograder(basename(file)))) return 0;
  if (submission.problem !== null) return errorExitCode;
  return hasAllPoints(submission) ? 0 : 1;
}

function singleFile(name: string, submission: MarkedSubmission, task: Task): string {
  if (name === "results.json") return gradescopeText(submission, task);
  if (name === "result.json") return classroom50Text(submission, task, process.env, new Date());
  return classFile(name, { task, submissions: [submission], likenesses: [], notes: [] });
}

function classFile(name: string, marked: MarkedClass): string {
  if (name.endsWith(".csv")) return csvText(marked);
  return name.endsWith(".md") ? markdownText(marked) : jsonText(marked);
}

async function statOf(path: string) {
  try {
    return await stat(path);
  } catch (error) {
    throw new UsageError(formatReadError(path, errorName(error)));
  }
}

/** Writes each file that can be written, and then refuses if some could not. */
async function write(
  files: readonly string[],
  marked: string,
  textFor: (file: string) => string,
  { err }: Terminal,
): Promise<void> {
  const failures: string[] = [];
  for (const file of files) {
    const result = await writeResults(file, textFor(file), marked);
    if (result.kind === "notWritten") failures.push(`${file} cannot be written: ${result.why}`);
    else if (result.backup !== null) {
      const old = result.wasLink ? `${file} was a link. It` : `The old ${file} was different. It`;
      err(`${oneLine(`${old} is kept as ${result.backup}.`)}\n`);
    }
  }
  if (failures.length > 0) throw new UsageError(...failures);
}
