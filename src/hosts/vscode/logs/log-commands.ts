import { commands, FileType, Location, Uri, window, workspace } from "vscode";
import type { LogReadStatistics } from "../../../sources/other-logs/index.ts";
import { formatLimitedList, isArchive } from "../../../sources/file-text/index.ts";
import type { LogsChecked, SameEntry } from "../ui/api.ts";
import { uriArgument } from "../ui/arguments.ts";
import { notify, refuse, type Refused } from "../ui/notifications.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { askForFolder } from "./ask-for-folder.ts";
import { folderAt } from "./folder-at.ts";
import type { LanguageClient } from "./language-client.ts";
import type { LogDetection } from "./log-detection.ts";
import { formatSkippedFiles } from "./skipped-files-message.ts";

/** Checks the files of nodes in the given folder, or in one that the user chooses. */
export async function checkLogs(
  raw: unknown,
  language: LanguageClient,
): Promise<LogsChecked | Refused | undefined> {
  const folder = await folderOf(raw);
  if (folder === undefined) return undefined;
  if (folder.scheme !== "file") return refuse("Only a folder on disk can be checked.");
  const name = workspace.asRelativePath(folder);
  const title = `Checking the node files in ${name}`;
  const checked = await withProgressIfLong(title, () => language.checkFolder(folder.toString()));
  const { files, errors, warnings, read, skipped = [], skipsOnlySupported = false } = checked;
  const teach = { label: "Describe My Log Format", command: "raftLab.teachForm" } as const;
  const readSummary = [
    ...(read === undefined ? [] : readSummarySentences(read)),
    ...formatSkippedFiles(skipped),
    ...(await archivesSentence(folder)),
  ];
  if (files === 0) {
    const text = `Nothing was checked: ${name} has no node files, and no log with node output that Raft Lab understands.`;
    return refuse([text, ...readSummary].join(" "), ...(skipsOnlySupported ? [] : [teach]));
  }
  const counts = `Checked ${name}. Files: ${files}, errors: ${errors}, warnings: ${warnings}.`;
  const hasProblems = errors + warnings > 0;
  if (hasProblems) await commands.executeCommand("workbench.actions.view.problems");
  const unknownFiles = skipsOnlySupported ? 0 : skipped.length;
  const offers = read !== undefined && mayTeachingHelp(read, unknownFiles) ? [teach] : [];
  const hasFailed = read !== undefined && read.failedTests.count + read.complaints.count > 0;
  notify(
    hasProblems || hasFailed ? "warning" : "information",
    [counts, ...readSummary].join(" "),
    offers,
  );
  return { folder: folder.fsPath, files, errors, warnings };
}

/** A problem is shown at its line in an editor, and a file in an archive has no editor. */
async function archivesSentence(folder: Uri): Promise<readonly string[]> {
  const entries = await workspace.fs.readDirectory(folder).then(undefined, () => []);
  const names = entries.flatMap(([name, type]) =>
    type === FileType.File && isArchive(name) ? name : [],
  );
  if (names.length === 0) return [];
  return [
    `Not checked, because they are archives: ${formatLimitedList(names, 4)}. Unpack them, choose "Play These Logs" under "Raft Lab: More…", or run raft-lab check on them in a terminal.`,
  ];
}

/** Only an unread line can close a gap. If no leader was found at all, a guess may also have misread the wins. */
function mayTeachingHelp(read: LogReadStatistics, skippedFiles: number): boolean {
  if (read.isGuessed) return true;
  const hasUnread = (read.isTeachable && read.missed > 0) || skippedFiles > 0;
  if (read.leaderships === 0) return hasUnread || read.guesses > 0;
  return hasUnread && read.gaps > 0 && !read.isTaught;
}

function readSummarySentences(read: LogReadStatistics): readonly string[] {
  const { logs, runs, nodes, leaderships, understood, guesses, missed, failedTests, complaints } =
    read;
  const sentences = [
    logs > 0 &&
      !read.isGuessed &&
      (read.mayLackLeaders && leaderships > 0
        ? `Runs: ${runs}, nodes: ${nodes}, leaderships: at least ${leaderships}.`
        : `Runs: ${runs}, nodes: ${nodes}, leaderships: ${leaderships}.`),
    logs > 0 &&
      `Lines about Raft: ${understood + missed}, understood: ${understood}, of these guessed: ${guesses}.`,
    logs > 0 && leaderships === 0 && "No leader was found.",
    failedTests.count + complaints.count > 0 &&
      `Failed tests: ${failedTests.count}, complaints of the tester: ${complaints.count}.`,
  ];
  return sentences.filter((sentence) => sentence !== false);
}

/** Takes the entry at the cursor, and shows the same entry in the log of the next node. */
export async function goToSameEntry(language: LanguageClient): Promise<SameEntry | Refused> {
  const editor = window.activeTextEditor;
  if (editor === undefined) return refuse("Open the log of a node first.");
  await language.ensureStarted();
  const { document, selection } = editor;
  const found: unknown = await commands.executeCommand(
    "vscode.executeDefinitionProvider",
    document.uri,
    selection.active,
  );
  const location = Array.isArray(found)
    ? found.find((each) => each instanceof Location)
    : undefined;
  if (location === undefined) return refuse("No other node has this entry in its log.");
  const { uri, range } = location;
  await window.showTextDocument(uri, { selection: range });
  return { file: uri.fsPath, line: range.start.line + 1 };
}

/** Treats the given document, or the one in front, as the log of a node, whatever its name. */
export async function treatAsRaftLog(
  raw: unknown,
  detection: LogDetection,
): Promise<void | Refused> {
  const uri = uriArgument(raw);
  const document =
    uri === null
      ? window.activeTextEditor?.document
      : await workspace.openTextDocument(Uri.parse(uri));
  if (document === undefined) return refuse("Open the log of a node first.");
  await detection.treatAsLog(document);
}

/** The given folder, the folder of the given file, or a folder that the user chooses. */
async function folderOf(raw: unknown): Promise<Uri | undefined> {
  const given = uriArgument(raw);
  if (given === null) return await askForFolder("Check");
  return await folderAt(Uri.parse(given));
}
