import { Range, Uri, window, workspace } from "vscode";
import {
  learnLineForms,
  previewWithForms,
  appendToLinesFile,
  findGoPrintsInFolder,
  logsToLearnFrom,
  newLinesFile,
  sampledLogs,
  suggestLineForms,
  type LearnedLineForm,
  type SuggestedLineForm,
} from "../index.ts";
import type { LineForm } from "../../../sources/other-logs/index.ts";
import { mayBeLog } from "../../../sources/file-text/index.ts";
import { linesFileName, type FoundLinesFile } from "../../../sources/node-files/disk/index.ts";
import { runInTimeSlices } from "../../../platform/index.ts";
import type { FormTaught } from "../../../hosts/vscode/ui/api.ts";
import { uriArgument } from "../../../hosts/vscode/ui/arguments.ts";
import { folderAt } from "../../../hosts/vscode/logs/folder-at.ts";
import {
  notify,
  refuse,
  showDoneStatus,
  type Refused,
} from "../../../hosts/vscode/ui/notifications.ts";
import { withProgressIfLong } from "../../../hosts/vscode/ui/progress.ts";
import { activeFileUri } from "../../../hosts/vscode/ui/active-file-uri.ts";
import { fileNameOf, parseUriOrPath } from "../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { findLinesFileForUri } from "../../../hosts/vscode/logs/taught-forms.ts";

/**
 * Learns from the logs of the user's Raft, and from its Go source if there is any, how it prints its lines.
 * Then it opens a file with the forms of these lines.
 * The forms apply when the user saves the file. If this is called with a folder, it saves the
 * file itself.
 */
export async function teachForm(raw: unknown): Promise<FormTaught | Refused | undefined> {
  const given = uriArgument(raw);
  const at = given === null ? defaultLocation() : parseUriOrPath(given);
  if (at?.scheme !== "file") {
    return refuse(
      "Open a log, or the folder with your logs, first. Raft Lab learns the format from them.",
    );
  }
  const folder = workspace.getWorkspaceFolder(at)?.uri ?? (await folderAt(at));
  const existing = await findLinesFileForUri(at);
  const [problem] = existing?.problems ?? [];
  if (existing !== null && problem !== undefined) {
    await window.showTextDocument(Uri.file(existing.path), { selection: rangeOf(problem.range) });
    return refuse(`Correct this file first: ${problem.message}`);
  }
  if (existing !== null && (await hasEncodingMismatch(existing))) {
    return refuse(
      `Nothing was added: ${linesFileName} is not in UTF-8. Run Change File Encoding on it, reopen it with its encoding, and save it as UTF-8.`,
    );
  }
  const forms = existing?.forms ?? [];
  const found = await withProgressIfLong("Learning your log format", (signal, report) =>
    suggestionsFor(at, folder, { forms, signal, report }).catch((error: unknown) => {
      if (signal.aborted) return null;
      throw error;
    }),
  );
  if (found === null) return undefined;
  // A second call must not add the same comments again.
  const suggested = found.lines.filter(
    ({ line, isSure }) => isSure || existing?.text.includes(JSON.stringify(line)) !== true,
  );
  const file = existing === null ? Uri.joinPath(folder, linesFileName) : Uri.file(existing.path);
  if (existing === null) await openNew(file, suggested, given !== null);
  else await appendSuggestions(file, suggested, given !== null);
  const lines = suggested.filter(({ isSure }) => isSure).length;
  if (given === null) showResult(suggested, found.result);
  return { file: file.fsPath, lines };
}

/** Whether the editor cannot decode some characters of the file. They would be lost when it is saved. */
async function hasEncodingMismatch({ path, text }: FoundLinesFile): Promise<boolean> {
  const document = await workspace.openTextDocument(Uri.file(path));
  return document.getText().includes("\ufffd") && !text.includes("\ufffd");
}

function showResult(suggested: readonly SuggestedLineForm[], result: string | null): void {
  if (suggested.length === 0) {
    if (result === null)
      notify(
        "information",
        "Raft Lab found no line that says who leads. Describe one in this file, and save it.",
        [],
      );
    else showDoneStatus(`There is nothing to add: Raft Lab already finds ${result}.`);
  } else if (result !== null) {
    notify(
      "information",
      `Check these guesses, and save the file. With them, Raft Lab finds ${result}.`,
      [],
    );
  }
}

interface LearnOptions {
  /** The forms that the user has described before. */
  readonly forms: readonly LineForm[];
  readonly signal: AbortSignal;
  readonly report: (message: string) => void;
}

interface Suggestions<Line = SuggestedLineForm> {
  readonly lines: readonly Line[];
  /** What the logs show with these lines; null if they show no leader. */
  readonly result: string | null;
}

/** The logs come first, because a guess can be tested against them. The Go source adds the other lines. */
async function suggestionsFor(at: Uri, folder: Uri, search: LearnOptions): Promise<Suggestions> {
  const isLog = mayBeLog(fileNameOf(at));
  const own = await folderAt(at);
  const near = isLog || own.fsPath === at.fsPath ? own : folder;
  let learned =
    isLog && near.fsPath !== at.fsPath ? await learnFromLogs([at.fsPath], near, search) : null;
  // The node of the open log may never have led.
  if (learned?.result == null)
    learned = await learnFromLogs(await logsToLearnFrom(near.fsPath), near, search);
  const sure = learned.lines.filter(({ isSure }) => isSure).map(({ form }) => form);
  const prints = await findGoPrintsInFolder(folder.fsPath, search.signal);
  const ofSource = suggestLineForms(prints, [...search.forms, ...sure]);
  const ofLogs = learned.lines.filter(({ line }) => ofSource.every((each) => each.line !== line));
  return { lines: [...ofLogs, ...ofSource], result: learned.result };
}

async function learnFromLogs(
  paths: readonly string[],
  folder: Uri,
  { forms, signal, report }: LearnOptions,
): Promise<Suggestions<LearnedLineForm>> {
  const { sample } = await sampledLogs(paths, {
    forms,
    folder: folder.fsPath,
    signal,
    progress: report,
  });
  const all = await runInTimeSlices(learnLineForms(sample));
  const sure = all.filter(({ isSure }) => isSure);
  const { leaderships, text } = await runInTimeSlices(
    previewWithForms(
      sample,
      sure.map(({ form }) => form),
    ),
  );
  signal.throwIfAborted();
  const hasWin = sure.some(({ says }) => says === "leads");
  const lines = all.filter(({ isSecondChoice }) => !hasWin || !isSecondChoice);
  return { lines, result: leaderships === 0 ? null : text };
}

/**
 * The file in front if it lies in an open folder; else the first open folder. If no folder is open, the
 * file in front.
 */
function defaultLocation(): Uri | undefined {
  const inFront = activeFileUri();
  const isInside = inFront !== undefined && workspace.getWorkspaceFolder(inFront) !== undefined;
  return isInside ? inFront : (workspace.workspaceFolders?.[0]?.uri ?? inFront);
}

/** Opens a new file with these lines. If an earlier call has opened it, the user's edits in it are kept. */
async function openNew(
  file: Uri,
  suggested: readonly SuggestedLineForm[],
  shouldSave: boolean,
): Promise<void> {
  const text = newLinesFile(suggested);
  if (shouldSave) {
    await workspace.fs.writeFile(file, new TextEncoder().encode(text));
    await window.showTextDocument(file);
    return;
  }
  const draft = file.with({ scheme: "untitled" });
  const isEmpty = (await workspace.openTextDocument(draft)).getText().trim() === "";
  await (isEmpty ? showWithText(draft, text) : appendSuggestions(draft, suggested, false));
}

async function appendSuggestions(
  file: Uri,
  suggested: readonly SuggestedLineForm[],
  shouldSave: boolean,
): Promise<void> {
  const document = await workspace.openTextDocument(file);
  const old = document.getText();
  // An earlier call may have added lines that are not saved yet.
  const added = suggested.filter(
    ({ line }) => !document.isDirty || !old.includes(JSON.stringify(line)),
  );
  const text = added.length === 0 ? null : appendToLinesFile(old, added);
  await showWithText(file, text);
  if (shouldSave) await document.save();
}

/** Shows a file with another text, which the user may undo or save. */
async function showWithText(file: Uri, text: string | null): Promise<void> {
  const editor = await window.showTextDocument(await workspace.openTextDocument(file));
  if (text === null) return;
  const { end } = editor.document.lineAt(editor.document.lineCount - 1).range;
  await editor.edit((edit) => edit.replace(new Range(0, 0, end.line, end.character), text));
}

function rangeOf({
  start,
  end,
}: {
  readonly start: { readonly line: number; readonly character: number };
  readonly end: { readonly line: number; readonly character: number };
}): Range {
  return new Range(start.line, start.character, end.line, end.character);
}
