import { CodeActionKind, type CodeAction, type Diagnostic } from "vscode-languageserver";
import type { TextDocument } from "vscode-languageserver-textdocument";
import { runInTimeSlices } from "../../platform/index.ts";
import {
  captionsOf,
  compareFolderCommand,
  compareFolderTitle,
  quickFixesAt,
} from "../../sources/node-files/index.ts";
import type { DocumentInLab } from "./lab-registry.ts";
import { hasChangedBelowEdits } from "./open-document.ts";
import { restoreFromWalActions } from "./restore-action.ts";
import { problemSource } from "./to-lsp.ts";

/** A selection may cover a thousand problems, and each fix compares the logs again. */
const maxFixedLines = 5;

/** The quick fixes for our problems at the cursor. What the node wrote goes before any other repair. */
export async function codeActionsOf(
  found: DocumentInLab,
  document: TextDocument,
  atCursor: readonly Diagnostic[],
): Promise<CodeAction[]> {
  const diagnostics = atCursor.filter(({ source }) => source === problemSource);
  if (diagnostics.length === 0) return [];
  const restoring = await restoreFromWalActions(found, document, diagnostics);
  const state = found.lab.freshnessOf(found.file);
  if (hasChangedBelowEdits(state)) {
    const title = "Revert File: drop your edits, and load the new text";
    const command = { title, command: "workbench.action.files.revert" };
    return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }];
  }
  return restoring.length > 0 || state !== "current"
    ? restoring
    : [...(await lineActions(found, document, diagnostics)), ...compareActions(found, diagnostics)];
}

/** These fixes may be wrong, so none saves the file. */
async function lineActions(
  { lab, file }: DocumentInLab,
  document: TextDocument,
  all: readonly Diagnostic[],
): Promise<CodeAction[]> {
  await lab.ready();
  const textDocument = { uri: document.uri, version: document.version };
  const analysis = lab.folder.analysis();
  const byLine = [...Map.groupBy(all, ({ range }) => range.start.line)];
  const actions: CodeAction[] = [];
  for (const [line, diagnostics] of byLine.slice(0, maxFixedLines)) {
    // An array may have all its entries in one line.
    const position = diagnostics.at(-1)?.range.start ?? { line, character: 0 };
    for (const { title, edits } of await runInTimeSlices(quickFixesAt(file, position, analysis))) {
      actions.push({
        title: byLine.length > 1 ? `Line ${line + 1}: ${title}` : title,
        kind: CodeActionKind.QuickFix,
        diagnostics: [...diagnostics],
        edit: { documentChanges: [{ textDocument, edits: [...edits] }] },
      });
    }
  }
  return actions;
}

/** The note on a log that is alone or left out offers what its caption offers. */
function compareActions(
  { lab, file, folder }: DocumentInLab,
  all: readonly Diagnostic[],
): CodeAction[] {
  const notes = lab.folder
    .problems(file)
    .filter(({ rule, isUndecided }) => rule === "several-clusters" || isUndecided);
  const diagnostics = all.filter(({ code, range }) =>
    notes.some((note) => note.code === code && note.at.range.start.line === range.start.line),
  );
  const title = compareFolderTitle;
  if (
    diagnostics.length === 0 ||
    !captionsOf(file, lab.folder.analysis()).some(({ text }) => text === title)
  )
    return [];
  const command = { title, command: compareFolderCommand, arguments: [folder, true] };
  return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }];
}
