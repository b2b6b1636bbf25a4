import { l10n, Range, Uri, window, workspace } from "vscode";
import {
  addLines,
  linesFileName,
  newLinesFile,
  printsBelow,
  suggestLines,
  type SuggestedLine,
} from "../../../sources/files/node/index.ts";
import type { FormTaught } from "../ui/api.ts";
import { uriArgument } from "../ui/arguments.ts";
import { folderAt } from "./folder-at.ts";
import { refuse, sayDone, type Refused } from "../ui/notifications.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { uriInFront } from "../ui/uri-in-front.ts";
import { uriOf } from "../ui/uri-of.ts";
import { linesFor } from "./taught-forms.ts";

/**
 * Finds out from the source of the user's Raft how it prints its lines, and opens a file with the forms of
 * these lines. The forms apply when the user saves the file. If this is called with a folder, it saves the
 * file itself.
 */
export async function teachForm(raw: unknown): Promise<FormTaught | Refused | undefined> {
  const given = uriArgument(raw);
  const at = given === null ? placeInFront() : uriOf(given);
  if (at?.scheme !== "file") {
    return refuse(
      l10n.t(
        "Open the folder with your Raft code first. Raft Lab finds the log format in its print calls.",
      ),
    );
  }
  const folder = workspace.getWorkspaceFolder(at)?.uri ?? (await folderAt(at));
  const existing = await linesFor(at);
  const [problem] = existing?.problems ?? [];
  if (existing !== null && problem !== undefined) {
    await window.showTextDocument(Uri.file(existing.path), { selection: rangeOf(problem.range) });
    return refuse(l10n.t("Correct this file first: {0}", problem.message));
  }
  const prints = await withProgressIfLong(
    l10n.t("Reading the print calls in {0}", workspace.asRelativePath(folder)),
    (signal) =>
      printsBelow(folder.fsPath, signal).catch((error: unknown) => {
        if (signal.aborted) return null;
        throw error;
      }),
  );
  if (prints === null) return undefined;
  const suggested = suggestLines(prints, existing?.forms ?? []);
  const file = existing === null ? Uri.joinPath(folder, linesFileName) : Uri.file(existing.path);
  if (existing === null) await openNew(file, newLinesFile(suggested), given !== null);
  else await addTo(file, suggested, given !== null);
  const lines = suggested.filter(({ says }) => says !== null).length;
  if (given === null && existing !== null && lines === 0) {
    sayDone(
      l10n.t(
        "There is nothing to add: Raft Lab can already read the lines that your program prints.",
      ),
    );
  }
  return { file: file.fsPath, lines };
}

/**
 * The file in front if it lies in an open folder; else the first open folder. If no folder is open, the
 * file in front.
 */
function placeInFront(): Uri | undefined {
  const inFront = uriInFront();
  const isInside = inFront !== undefined && workspace.getWorkspaceFolder(inFront) !== undefined;
  return isInside ? inFront : (workspace.workspaceFolders?.[0]?.uri ?? inFront);
}

/** Opens a new file with this text. */
async function openNew(file: Uri, text: string, isSaved: boolean): Promise<void> {
  if (isSaved) {
    await workspace.fs.writeFile(file, new TextEncoder().encode(text));
    await window.showTextDocument(file);
  } else await showWith(file.with({ scheme: "untitled" }), text);
}

async function addTo(
  file: Uri,
  suggested: readonly SuggestedLine[],
  isSaved: boolean,
): Promise<void> {
  const document = await workspace.openTextDocument(file);
  const text = suggested.length === 0 ? null : addLines(document.getText(), suggested);
  await showWith(file, text);
  if (isSaved) await document.save();
}

/** Shows a file with another text, which the user may undo or save. */
async function showWith(file: Uri, text: string | null): Promise<void> {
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
