import { Uri, workspace } from "vscode";
import {
  looksLikeRaftLog,
  unsupportedProgramOfLog,
  hasRaftWords,
  type LineForm,
} from "../../../sources/other-logs/index.ts";
import { findLinesFile, type FoundLinesFile } from "../../../sources/node-files/disk/index.ts";
import { notify } from "../ui/notifications.ts";

/**
 * The forms of lines that the user has taught for a log, or for the logs of a folder. If their file has a
 * mistake, the user is told.
 */
export async function loadLineForms(uri: Uri): Promise<readonly LineForm[]> {
  const lines = await findLinesFileForUri(uri);
  const [problem] = lines?.problems ?? [];
  if (lines !== null && problem !== undefined) {
    const name = workspace.asRelativePath(lines.path);
    const line = problem.range.start.line + 1;
    notify("warning", `${name}, line ${line}: ${problem.message}`, []);
  }
  return lines?.forms ?? [];
}

/**
 * Finds the file with the forms that apply to a log or a folder. It looks in the log's folder first, then
 * in the folders above, within the workspace.
 */
export async function findLinesFileForUri(uri: Uri): Promise<FoundLinesFile | null> {
  if (uri.scheme !== "file") return null;
  const top = workspace.getWorkspaceFolder(uri)?.uri ?? Uri.joinPath(uri, "..");
  return findLinesFile(uri.fsPath, top.fsPath);
}

/**
 * Whether the wording of a log about Raft is known or guessed; null for any other file. Taught forms are known.
 * `start` is the file's beginning, and `excerpt` has chosen lines from a longer part.
 */
export async function wordingOfLog(
  uri: Uri,
  start: string,
  excerpt: string,
): Promise<"known" | "guessed" | null> {
  const texts = [start, excerpt];
  if (texts.some((text) => unsupportedProgramOfLog(text) !== null)) return null;
  const forms = (await findLinesFileForUri(uri))?.forms;
  if (!texts.some((text) => looksLikeRaftLog(text, forms))) return null;
  if (texts.some((text) => looksLikeRaftLog(text, forms, false))) return "known";
  return texts.some(hasRaftWords) ? "guessed" : null;
}
