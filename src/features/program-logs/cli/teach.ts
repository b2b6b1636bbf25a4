import { readFile, stat, writeFile } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { counted, errorName } from "../../../cluster/index.ts";
import { writeAtomically } from "../../../platform/node/index.ts";
import {
  learnLineForms,
  previewWithForms,
  appendToLinesFile,
  logsToLearnFrom,
  newLinesFile,
  sampledLogs,
  type LearnedLineForm,
  type LogSample,
} from "../index.ts";
import {
  findProjectLinesFile,
  isWithin,
  linesFileName,
  readLinesFile,
  type FoundLinesFile,
} from "../../../sources/node-files/disk/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";
import {
  runInTimeSlices,
  encodingOf,
  notUtf8,
  strictTextOfBytes,
} from "../../../platform/index.ts";
import { errorExitCode, fail, formatReadError, UsageError } from "../../../hosts/cli/failure.ts";
import { refuseUnwritable } from "../../../hosts/cli/out-file.ts";
import { subcommand, type ParsedArguments } from "../../../hosts/cli/subcommand.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";

const help = `Usage: raft-lab teach FILE_OR_FOLDER… [--yes] [--out FILE]

teach learns how your own Raft prints who leads, in any language and wording. It groups the
lines of your logs by their form, guesses what the forms mean, and tests each guess against the
logs. Then it shows you each guess with an example. Press Enter if it is right.

The lines that you confirm are added to ${linesFileName}, beside the logs. What the file already
holds stays as it is. check, leaders, report, mark and the editor then read your logs with it.

  --yes       ask nothing: add the guesses that the logs confirm, and the others as comments
  --out FILE  add the lines to this file instead

Without a terminal and without --yes, teach shows its guesses and writes nothing.

The exit code is 0 on success, 2 if the command is wrong or a file cannot be read or written,
and 3 if the logs show no leader, even with the new lines.
`;

const options = {
  yes: { type: "boolean", short: "y", default: false },
  out: { type: "string" },
} as const;

export const teachSubcommand = subcommand({ name: "teach", options, help, run: teach });

async function teach(
  { values: asked, positionals: paths }: ParsedArguments<typeof options>,
  terminal: Terminal,
): Promise<number> {
  if (paths.length === 0) throw new UsageError("name a FILE or FOLDER");
  if (paths.includes("-")) {
    throw new UsageError("teach cannot read the standard input: save the log as a file");
  }
  if (asked.out === "") throw new UsageError("--out needs a FILE");
  await refuseUnwritable(asked.out);
  const found = await logsAt(paths);
  if (typeof found === "string") return fail(terminal, found);
  const { logs, folder } = found;
  const existing = await (asked.out === undefined
    ? findProjectLinesFile(folder)
    : readLinesFile(asked.out));
  const path =
    asked.out ?? (existing === null ? join(folder, linesFileName) : shown(existing.path));
  const [problem] = existing?.problems ?? [];
  if (problem !== undefined) {
    const location = `${path}:${problem.range.start.line + 1}`;
    return fail(terminal, `${location}: ${problem.message} Nothing was added to this file.`);
  }
  const { sample, unread } = await sampledLogs(logs, { forms: existing?.forms ?? [], folder });
  for (const name of unread) fail(terminal, `${name} cannot be read to its end`);
  if (unread.length > 0 && sample.count === 0) return errorExitCode;
  const offered = await runInTimeSlices(learnLineForms(sample));
  const before = await runInTimeSlices(previewWithForms(sample, []));
  terminal.out(`So far, Raft Lab finds ${before.text}.\n`);
  const ask = asked.yes ? undefined : terminal.ask;
  // The answers would be lost.
  if (ask !== undefined && offered.length > 0) await refuseUnwritable(path);
  const lines = await confirmedAmong(offered, sample, { out: terminal.out, ask });
  if (lines === null) {
    terminal.out("\nStopped. Nothing was written.\n");
    return 0;
  }
  const forms = lines.filter(({ isSure }) => isSure).map(({ form }) => form);
  const after = await runInTimeSlices(previewWithForms(sample, forms));
  // A second run must not add the same comments again.
  const added = lines.filter(
    ({ line, isSure }) => isSure || existing?.text.includes(JSON.stringify(line)) !== true,
  );
  if (added.length === 0) terminal.out(after.leaderships > 0 ? nothingToAdd : nothingFound);
  else if (!asked.yes && ask === undefined) {
    terminal.out(`\nNothing was written. To add these lines to ${oneLine(path)}, use --yes.\n`);
  } else {
    try {
      const obstacle = await write(path, existing, added);
      if (obstacle !== null) return fail(terminal, `${path} ${obstacle}. Nothing was added to it.`);
    } catch (error) {
      return fail(terminal, `${path} cannot be written (${errorName(error)})`);
    }
    terminal.out(writtenText(path, added, after.text, folder));
  }
  return after.leaderships > 0 ? 0 : 3;
}

const nothingToAdd = "There is nothing to add.\n";
const nothingFound = `No line was added. If your program prints nothing when a node wins, add such a line with the
node and its term, such as "S1 becomes leader in term 3", and run it again.
`;

/** The logs, and the nearest folder that holds them all. Returns a sentence if there are none. */
async function logsAt(
  paths: readonly string[],
): Promise<{ readonly logs: readonly string[]; readonly folder: string } | string> {
  const logs = new Set<string>();
  let top: string | null = null;
  for (const path of paths) {
    const found = await stat(path).catch((error: unknown) =>
      formatReadError(path, errorName(error)),
    );
    if (typeof found === "string") return found;
    const own = found.isDirectory() ? await logsToLearnFrom(path) : [path];
    for (const log of own) logs.add(resolve(log));
    const folder = resolve(found.isDirectory() ? path : dirname(path));
    top ??= folder;
    while (!isWithin(folder, top) && dirname(top) !== top) top = dirname(top);
  }
  if (top === null || logs.size === 0) return `there is no log in ${paths.join(", ")}`;
  return { logs: [...logs], folder: shown(top) };
}

function shown(path: string): string {
  return isWithin(path, process.cwd()) ? relative(".", path) || "." : path;
}

interface Dialogue {
  readonly out: Terminal["out"];
  readonly ask: Terminal["ask"] | undefined;
}

/** Shows each line, and asks about it if somebody can answer. Returns null if the user stops. */
async function confirmedAmong(
  offered: readonly LearnedLineForm[],
  sample: LogSample,
  { out, ask }: Dialogue,
): Promise<readonly LearnedLineForm[] | null> {
  const lines: LearnedLineForm[] = [];
  for (const each of offered) {
    const sure = lines.filter(({ isSure }) => isSure);
    if (sure.some(({ line }) => line === each.line)) continue;
    if (each.isSecondChoice && sure.some(({ says }) => says === "leads")) continue;
    const result = await runInTimeSlices(
      previewWithForms(
        sample,
        [...sure, each].map(({ form }) => form),
      ),
    );
    out(`
${oneLine(each.origin)}: ${oneLine(each.example, 200)}
  ${each.isSure ? "seems to mean:" : "may mean:     "} ${oneLine(each.becomes)}
  because:       ${each.why.join(`\n${" ".repeat(17)}`)}
  with this:     ${result.text}
`);
    const isRight = ask === undefined ? each.isSure : await answerTo(ask, each.isSure);
    if (isRight === null) return null;
    if (isRight || ask === undefined) lines.push({ ...each, isSure: isRight });
  }
  return lines;
}

async function answerTo(
  ask: NonNullable<Terminal["ask"]>,
  isSure: boolean,
): Promise<boolean | null> {
  for (let question = `  Is that right?${isSure ? "" : " Look closely."} [Y/n] `; ;) {
    const answer = (await ask(question))?.trim().toLowerCase();
    if (answer === undefined) return null;
    if (["", "y", "yes"].includes(answer)) return true;
    if (["n", "no"].includes(answer)) return false;
    question = "  Press Enter for yes, type n for no, or press Ctrl+C to stop. ";
  }
}

/**
 * The file is read again, because the user may have changed it while the questions were open. Returns the
 * reason if the lines cannot be added to it.
 */
async function write(
  path: string,
  was: FoundLinesFile | null,
  lines: readonly LearnedLineForm[],
): Promise<string | null> {
  if (was === null) {
    await writeFile(path, newLinesFile(lines), { flag: "wx" });
    return null;
  }
  const bytes = await readFile(path);
  const old = strictTextOfBytes(bytes);
  if (old === undefined) return notUtf8;
  const text = appendToLinesFile(old, lines);
  if (text === null) return "has no list of lines any more";
  // If the disk is full, the old file stays whole.
  await writeAtomically(path, savedAs(bytes, text));
  return null;
}

/** A text in the encoding of an old file, with a byte order mark if that has one. */
function savedAs(old: Uint8Array, text: string): Buffer {
  const encoding = encodingOf(old);
  const start = new TextDecoder(encoding, { ignoreBOM: true }).decode(old.subarray(0, 4));
  const marked = start.startsWith("\ufeff") ? `\ufeff${text}` : text;
  const bytes = Buffer.from(marked, encoding === "utf-8" ? "utf8" : "utf16le");
  return encoding === "utf-16be" ? bytes.swap16() : bytes;
}

function writtenText(
  path: string,
  lines: readonly LearnedLineForm[],
  result: string,
  folder: string,
): string {
  const sure = lines.filter(({ isSure }) => isSure).length;
  const isUsed = basename(path) === linesFileName && isWithin(folder, dirname(path));
  const sentences = [
    `Added ${sure === 0 ? "only comments" : counted(sure, "line")} to ${oneLine(path)}. With this file, Raft Lab finds ${result}.`,
    sure < lines.length &&
      "The guesses that the logs do not confirm are comments there. Uncomment those that are right.",
    !isUsed &&
      `Raft Lab uses the file only if it is called ${linesFileName}, and is in the folder of the logs or in a parent folder.`,
  ];
  return `\n${sentences.filter((each) => each !== false).join("\n")}\n`;
}
