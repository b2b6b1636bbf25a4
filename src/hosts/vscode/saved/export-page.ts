import { Uri, window, workspace } from "vscode";
import {
  proposedFileName,
  refuseNothingToSave,
  saveWithProgress,
} from "../../../commands/index.ts";
import type { Run } from "../../../run/index.ts";
import {
  isNamedAsPage,
  runMetadataOf,
  serializeWholeRun,
  TooLargeForPage,
  withWriteProgress,
  writePage,
} from "../../../sources/saved/index.ts";
import { exportPrivacyNotice } from "../../../views/wording/index.ts";
import type { RunSaved } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { notify, refuse, type Refused } from "../ui/notifications.ts";
import { fileNameOf, parseUriOrPath } from "../ui/parse-uri-or-path.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";
import type { WindowContext } from "../window/window-context.ts";

/** Writes the run on the panel into a web page: the given file, or one that the user chooses. */
export async function exportPage(
  raw: unknown,
  { extension, host, panel: { run, session } }: WindowContext,
): Promise<RunSaved | Refused | undefined> {
  if (run === undefined) return refuseNothingToSave(host);
  // The run may go on. The page gets only the events that the question is about.
  const { history, description } = run;
  const written = serializeWholeRun(history, runMetadataOf(run), session?.bookmarks.items);
  const events = history.events(history.start.seq, history.count);
  const detail = exportPrivacyNotice({ ...description, events });
  const [question, yes] = ["Export this run as a web page?", "Export"];
  if (detail !== undefined && !(await host.confirmed({ question, detail, yes }))) return undefined;

  const given = fileArgument(raw);
  const uri = given === null ? await chosenFile(run) : parseUriOrPath(given);
  if (uri === undefined) return undefined;
  if (uri.scheme !== "file") return refuse("A run can only be saved in a folder on disk.");
  if (!isNamedAsPage(uri.path)) {
    return refuse(`The name of the file must end with .html.`);
  }
  const file = workspace.asRelativePath(uri);
  const name = description.file?.name ?? fileNameOf(uri);
  try {
    const page = await saveWithProgress(host, file, (options) => {
      const content = { run: { name, text: withWriteProgress(written, options) } };
      return writePage(extension.asAbsolutePath("dist"), content, uri.fsPath);
    });
    if (page === undefined) return undefined;
    notify("information", writtenText(file, page.keptAs), []);
    return { file: uri.fsPath, events: events.length };
  } catch (error) {
    if (!(error instanceof TooLargeForPage)) throw error;
    return refuse(error.message, { label: "Save Run…", command: "raftLab.saveRun" });
  }
}

function writtenText(file: string, keptAs: string | null): string {
  const text = `${file} is written. It opens in any browser, with nothing to install.`;
  if (keptAs === null) return text;
  return `${text} The lab report is kept as ${workspace.asRelativePath(keptAs)}.`;
}

async function chosenFile(run: Run): Promise<Uri | undefined> {
  const folder = workspaceOnDisk();
  return await window.showSaveDialog({
    title: "Export as Web Page",
    filters: { ["Web pages"]: ["html"] },
    // The run may come from a report, which must not be proposed as the file to replace.
    ...(folder && { defaultUri: Uri.joinPath(folder, `${proposedFileName(run)}-page.html`) }),
  });
}
