import { Uri, workspace, type ExtensionContext, type LogOutputChannel } from "vscode";
import type { RunningCluster } from "../../../commands/index.ts";
import {
  ClusterHistoryStorage,
  embeddedRunName,
  RunStorage,
} from "../../../sources/saved/index.ts";
import { errorText, pathExists } from "../../../platform/node/index.ts";
import { notify } from "../ui/notifications.ts";

/** The extension in whose storage runs are kept, and the output that is told of failures. */
export interface AutosaveContext {
  readonly extension: ExtensionContext;
  readonly channel: LogOutputChannel;
}

/** A run that is saved while it goes on. */
export type AutosavedRun = Pick<RunStorage, "close" | "save" | "saveForgotten" | "settled">;

/**
 * Saves the run of a live cluster in the storage of the extension while it goes on. If that fails, the
 * cluster runs on, but the run is no longer saved.
 */
export function autosaveRun(
  { cluster, history, run }: RunningCluster,
  { extension, channel }: AutosaveContext,
  before: Promise<void> = Promise.resolve(),
  folderOfFiles: () => string | undefined = () => undefined,
): AutosavedRun {
  const { last, previous } = savedRunUris(extension);
  const { about, date } = run.description;
  const storage = new RunStorage({
    cluster,
    history,
    path: last.fsPath,
    previousPath: previous.fsPath,
    // By its date, a report finds the files of a run of own nodes.
    about: { members: cluster.members, date: date ?? Date.now(), run: about },
    remarks: () => {
      const { diagnoses = [], missing = [] } = run.description;
      return { diagnoses, missing };
    },
    failed: (error) => channel.warn(unsavedText(error)),
  });
  // The file of the run before must be complete before it makes room for this one.
  void before.then(() => storage.save());
  if (about?.kind !== "ownNodes" || about.wire !== "raftos") return storage;
  return {
    save: () => storage.save(),
    saveForgotten: () => storage.saveForgotten(),
    settled: () => storage.settled(),
    // With the run beside them, the files of raftos are all that a report needs.
    async close() {
      const folder = folderOfFiles();
      await storage.close();
      if (folder !== undefined) await copyLastRunTo(folder, { extension, channel });
    },
  };
}

/** Puts the last run beside the files that its nodes wrote, unless it is there. Never rejects. */
export async function copyLastRunTo(
  folder: string,
  { extension, channel }: AutosaveContext,
): Promise<void> {
  const copy = Uri.joinPath(Uri.file(folder), embeddedRunName);
  if (!(await pathExists(folder)) || (await pathExists(copy.fsPath))) return;
  const copied = workspace.fs.copy(savedRunUris(extension).last, copy);
  await copied.then(undefined, (error: unknown) => channel.warn(errorText(error)));
}

/** Adds the run to the history in the cluster's folder. Undefined for a cluster without files. */
export function autosaveClusterHistory(
  { cluster, history, run, files }: RunningCluster,
  { channel }: AutosaveContext,
): ClusterHistoryStorage | undefined {
  if (files === null) return undefined;
  return new ClusterHistoryStorage({
    cluster,
    history,
    folder: files.folder,
    about: { members: cluster.members, date: Date.now(), run: run.description.about },
    failed: (error) => {
      // The report and the marks rest on the cluster history, so the user must know.
      channel.warn(unsavedText(error));
      notify("warning", unsavedText(error), []);
    },
  });
}

function unsavedText(error: unknown): string {
  return `This run is no longer being saved, but the cluster keeps running. ${errorText(error)}`;
}

export interface SavedRunUris {
  readonly folder: Uri;
  /** The run of the cluster that runs now, or of the last one. */
  readonly last: Uri;
  /** The run before it. */
  readonly previous: Uri;
}

export function savedRunUris({ storageUri, globalStorageUri }: ExtensionContext): SavedRunUris {
  const folder = Uri.joinPath(storageUri ?? globalStorageUri, "runs");
  return {
    folder,
    last: Uri.joinPath(folder, "last.rafttrace"),
    previous: Uri.joinPath(folder, "previous.rafttrace"),
  };
}
