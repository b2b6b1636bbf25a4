import { Uri, window, workspace } from "vscode";
import {
  proposedFileName,
  refuseNothingToSave,
  saveWithProgress,
} from "../../../commands/index.ts";
import type { Run } from "../../../run/index.ts";
import { runMetadataOf, saveRun as write } from "../../../sources/saved/index.ts";
import type { RunSaved } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { notify, refuse, type Refused } from "../ui/notifications.ts";
import type { WindowContext } from "../window/window-context.ts";
import { runFileExtension } from "../ui/manifest.ts";
import { parseUriOrPath } from "../ui/parse-uri-or-path.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";

/**
 * Saves the run on the panel to the given file, or to one that the user chooses. Events that are no longer
 * kept are missing.
 */
export async function saveRunCommand(
  raw: unknown,
  { host, panel }: WindowContext,
): Promise<RunSaved | Refused | undefined> {
  const { run, session } = panel;
  if (run === undefined) return refuseNothingToSave(host);
  const given = fileArgument(raw);
  const uri = given === null ? await chosenFile(run) : parseUriOrPath(given);
  if (uri === undefined) return undefined;
  if (uri.scheme !== "file") return refuse("A run can only be saved in a folder on disk.");
  // VS Code recognises a run by the ending of its name. This check also protects other files from being
  // replaced by mistake.
  if (!uri.path.endsWith(runFileExtension)) {
    return refuse(`The name of the file must end with ${runFileExtension}.`);
  }
  const name = workspace.asRelativePath(uri);
  const { history } = run;
  const events = history.count - history.start.seq;
  const isSaved = await saveWithProgress(host, name, async (options) => {
    const bookmarks = session?.bookmarks.items ?? [];
    await write(history, uri.fsPath, runMetadataOf(run), { ...options, bookmarks });
    return true;
  });
  if (isSaved === undefined) return undefined;
  const open = { label: "Open", command: "raftLab.openRun", argument: uri } as const;
  notify("information", `The run is saved in ${name}.`, [open]);
  return { file: uri.fsPath, events };
}

async function chosenFile(run: Run): Promise<Uri | undefined> {
  const folder = workspaceOnDisk();
  const file = `${proposedFileName(run)}${runFileExtension}`;
  return await window.showSaveDialog({
    title: "Save Run",
    filters: { ["Raft runs"]: [runFileExtension.slice(1)] },
    ...(folder && { defaultUri: Uri.joinPath(folder, file) }),
  });
}
