import { l10n, Uri, window, workspace } from "vscode";
import {
  answersCsvText,
  csvText,
  jsonText,
  markdownText,
  type MarkedClass,
} from "../../marking/index.ts";
import { writeResults } from "../../marking/node/index.ts";
import { notify, refuse } from "../../../../hosts/vscode/ui/notifications.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";

const writers = [
  { ending: ".csv", write: csvText },
  { ending: ".json", write: jsonText },
  { ending: ".md", write: markdownText },
] as const;

export async function exportMarks(marked: MarkedClass, folder: Uri): Promise<void> {
  const uri = await window.showSaveDialog({
    title: l10n.t("Export Marks"),
    filters: { CSV: ["csv"], JSON: ["json"], Markdown: ["md"] },
    defaultUri: Uri.joinPath(folder, "marks.csv"),
  });
  if (uri === undefined) return;
  const write = writers.find(({ ending }) => uri.path.endsWith(ending))?.write;
  if (write === undefined) refuse(l10n.t("Give the file a name that ends in .csv, .json or .md."));
  else await save(write(marked), uri, folder, l10n.t("The marks are in {0}.", fileNameOf(uri)));
}

export async function exportAnswers(marked: MarkedClass, folder: Uri): Promise<void> {
  const uri = await window.showSaveDialog({
    title: l10n.t("Export Answers"),
    filters: { CSV: ["csv"] },
    defaultUri: Uri.joinPath(folder, "answers.csv"),
  });
  if (uri === undefined) return;
  const success = l10n.t("The answers are in {0}.", fileNameOf(uri));
  if (uri.path.endsWith(".csv")) await save(answersCsvText(marked), uri, folder, success);
  else refuse(l10n.t("Give the file a name that ends in .csv."));
}

async function save(content: string, uri: Uri, folder: Uri, success: string): Promise<void> {
  // In a remote window, the user can also save to the local computer.
  if (uri.scheme !== "file") {
    await workspace.fs.writeFile(uri, new TextEncoder().encode(content));
    notify("information", success, []);
    return;
  }
  const result = await writeResults(uri.fsPath, content, folder.fsPath);
  if (result.kind === "notWritten") {
    refuse(l10n.t("{0} cannot be written: {1}.", fileNameOf(uri), result.why));
    return;
  }
  const text =
    result.backup === null
      ? success
      : l10n.t("{0} The old file is kept as {1}.", success, fileNameOf(Uri.file(result.backup)));
  notify("information", text, []);
}
