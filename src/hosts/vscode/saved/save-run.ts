import { l10n, Uri, window, workspace } from "vscode";
import type { Run } from "../../../run/index.ts";
import { aboutOf, saveRun as write } from "../../../sources/saved/index.ts";
import type { RunSaved } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { notify, refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { runExtension } from "../ui/manifest.ts";
import { uriOf } from "../ui/uri-of.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";

/**
 * Saves the run on the panel to the given file, or to one that the user chooses. Events that are no longer
 * kept are missing.
 */
export async function saveRunCommand(
  raw: unknown,
  { panel }: Parts,
): Promise<RunSaved | Refused | undefined> {
  const { run, session } = panel;
  if (run === undefined) {
    return refuse(l10n.t("There is no run to save. Start a cluster or play a lesson first."));
  }
  const given = fileArgument(raw);
  const uri = given === null ? await chosenFile(run) : uriOf(given);
  if (uri === undefined) return undefined;
  if (uri.scheme !== "file") return refuse(l10n.t("A run can only be saved in a folder on disk."));
  // VS Code recognises a run by the ending of its name. This check also protects other files from being
  // replaced by mistake.
  if (!uri.path.endsWith(runExtension)) {
    return refuse(l10n.t("The name of the file must end with {0}.", runExtension));
  }
  const name = workspace.asRelativePath(uri);
  const { history } = run;
  const events = history.count - history.start.seq;
  const isSaved = await withProgressIfLong(l10n.t("Saving {0}", name), async (signal, tell) => {
    try {
      const progress = (share: number): void => tell(`${Math.round(100 * share)} %`);
      await write(history, uri.fsPath, aboutOf(run), {
        signal,
        progress,
        bookmarks: session?.bookmarks.items ?? [],
      });
      return true;
    } catch (error) {
      if (signal.aborted) return false;
      throw error;
    }
  });
  if (!isSaved) return undefined;
  const open = { label: l10n.t("Open"), command: "raftLab.openRun", argument: uri } as const;
  notify("information", l10n.t("The run is saved in {0}.", name), [open]);
  return { file: uri.fsPath, events };
}

async function chosenFile({ description }: Run): Promise<Uri | undefined> {
  const folder = workspaceOnDisk();
  const name = description.file?.name ?? `raft-run-${nowInName()}`;
  const file = name.endsWith(runExtension) ? name : `${name}${runExtension}`;
  return await window.showSaveDialog({
    title: l10n.t("Save Run"),
    filters: { [l10n.t("Raft runs")]: [runExtension.slice(1)] },
    ...(folder && { defaultUri: Uri.joinPath(folder, file) }),
  });
}

/** The local time, as in `2026-12-19-1830`. */
function nowInName(): string {
  const now = new Date();
  const [day = "", time = ""] = new Date(now.getTime() - now.getTimezoneOffset() * 60_000)
    .toISOString()
    .split("T");
  return `${day}-${time.slice(0, 5).replace(":", "")}`;
}
