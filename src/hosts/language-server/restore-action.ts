import {
  CodeActionKind,
  type CodeAction,
  type Diagnostic,
  type TextEdit,
} from "vscode-languageserver";
import { TextDocument } from "vscode-languageserver-textdocument";
import { saveRestoredFileCommand } from "../../sources/files/index.ts";
import { originalTextFromWal } from "../../sources/live/written/index.ts";
import { folderPathOnDisk, splitDocumentUri } from "./document-path.ts";
import { problemSource } from "./to-lsp.ts";

/**
 * The quick fix for a problem in a file that differs from its node's wal. What the other nodes have is no proof of
 * what this one wrote, so the files of raftos get none.
 */
export async function restoreFromWalActions(
  document: TextDocument,
  atCursor: readonly Diagnostic[],
): Promise<CodeAction[]> {
  const { uri, version } = document;
  const { folder, file } = splitDocumentUri(uri);
  const path = folderPathOnDisk(folder);
  const diagnostics = atCursor.filter(({ source }) => source === problemSource);
  if (path === null || diagnostics.length === 0) return [];
  const text = document.getText().replaceAll("\r\n", "\n");
  const written = await originalTextFromWal(path, file, text);
  if (written === undefined || written === text) return [];
  const change = { textDocument: { uri, version }, edits: [smallestEdit(text, written)] };
  return [
    {
      title: "Restore what the node wrote",
      kind: CodeActionKind.QuickFix,
      isPreferred: true,
      diagnostics,
      edit: { documentChanges: [change] },
      command: { title: "Save", command: saveRestoredFileCommand, arguments: [uri, version + 1] },
    },
  ];
}

/** Leaves the common start and end alone, so that the cursor stays where it is. */
function smallestEdit(before: string, after: string): TextEdit {
  const maxCommon = Math.min(before.length, after.length);
  let head = 0;
  while (head < maxCommon && before[head] === after[head]) head++;
  let tail = 0;
  while (head + tail < maxCommon && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const lines = TextDocument.create("", "", 0, before);
  return {
    range: { start: lines.positionAt(head), end: lines.positionAt(before.length - tail) },
    newText: after.slice(head, after.length - tail),
  };
}
