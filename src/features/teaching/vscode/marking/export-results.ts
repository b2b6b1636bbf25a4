import { Uri, window, workspace } from "vscode";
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
    title: "Export Marks",
    filters: { CSV: ["csv"], JSON: ["json"], Markdown: ["md"] },
    defaultUri: Uri.joinPath(folder, "marks.csv"),
  });
  if (uri === undefined) return;
  const write = writers.find(({ ending }) => uri.path.endsWith(ending))?.write;
  if (write === undefined) refuse("Give the file a name that ends in .csv, .json or .md.");
  else await save(write(marked), uri, folder, `The marks are in ${fileNameOf(uri)}.`);
}

export async function exportAnswers(marked: MarkedClass, folder: Uri): Promise<void> {
  const uri = await window.showSaveDialog({
    title: "Export Answers",
    filters: { CSV: ["csv"] },
    defaultUri: Uri.joinPath(folder, "answers.csv"),
  });
  if (uri === undefined) return;
  const success = `The answers are in ${fileNameOf(uri)}.`;
  if (uri.path.endsWith(".csv")) await save(answersCsvText(marked), uri, folder, success);
  else refuse("Give the file a name that ends in .csv.");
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
    refuse(`${fileNameOf(uri)} cannot be written: ${result.why}.`);
    return;
  }
  const text =
    result.backup === null
      ? success
      : `${success} The old file is kept as ${fileNameOf(Uri.file(result.backup))}.`;
  notify("information", text, []);
}
