import { Uri, workspace, type Disposable, type ExtensionContext, type Memento } from "vscode";
import type { Lab } from "../../../commands/index.ts";
import { errorText } from "../../../platform/node/index.ts";
import {
  readClusterId,
  type ClusterHistoryStorage,
  type HistoryPartId,
} from "../../../sources/saved/index.ts";
import {
  autosaveClusterHistory,
  autosaveRun,
  savedRunUris,
  type AutosaveContext,
  type AutosavedRun,
} from "./autosave-run.ts";
import { updateProgress } from "./node/progress-files.ts";

const hasLastRunKey = "raftLab.hasLastRun";
const isOwnProgramKey = "raftLab.isLastRunOfOwnProgram";
const lastRunFolderKey = "raftLab.lastRunFolder";
const lastRunClusterKey = "raftLab.lastRunCluster";
const lastRunFileKey = "raftLab.lastRunFile";

/** Saves the run of each cluster that is started, until the cluster is stopped: as the last run, and in its history. */
export class LastRunSaver implements Disposable {
  #saved: AutosavedRun | undefined;
  #clusterHistory: ClusterHistoryStorage | undefined;
  #closing = Promise.resolve();

  constructor({ lab, ...context }: AutosaveContext & { readonly lab: Lab }) {
    lab.onDidChange(() => this.#onLabChanged(lab, context));
  }

  #onLabChanged({ started }: Lab, context: AutosaveContext): void {
    if (started.kind === "idle") this.dispose();
    if (started.kind !== "running" || this.#saved !== undefined) return;
    const { running } = started;
    this.#saved = autosaveRun(running, context, this.#closing, () =>
      lastRunFolder(context.extension),
    );
    this.#clusterHistory = autosaveClusterHistory(running, context);
    void updateProgress(mementoOf(context.extension), hasLastRunKey, true);
    void updateProgress(mementoOf(context.extension), isOwnProgramKey, running.isOwnProgram);
    void rememberRunFile(context.extension);
    void rememberCluster(context.extension, running.files?.folder);
  }

  dispose(): void {
    const [saved, clusterHistory] = [this.#saved, this.#clusterHistory];
    this.#saved = undefined;
    this.#clusterHistory = undefined;
    if (saved !== undefined)
      this.#closing = Promise.all([saved.close(), clusterHistory?.close()]).then(() => {});
  }

  /** Where the running cluster's run is in the history of its folder; undefined if it is not saved there. */
  get newestPart(): HistoryPartId | undefined {
    return this.#clusterHistory?.newestPart;
  }

  /**
   * Resolves when the file of the last run holds all its events. If another cluster has been started since,
   * it resolves when that file has made room for the new run.
   */
  async settled(): Promise<void> {
    await this.#closing;
    await Promise.all([this.#saved?.settled(), this.#clusterHistory?.save()]);
  }

  /** Resolves when the history in the cluster's folder ends with the newest work. */
  async saveClusterHistory(): Promise<void> {
    await this.#closing;
    await this.#clusterHistory?.saveNewest();
  }

  /** Resolves as `settled` does, after the newest events were written, too. */
  async save(): Promise<void> {
    await this.#closing;
    await this.#saved?.save();
  }

  /** Resolves as `settled` does, after the work that the panel has forgotten was copied to a file. */
  async saveForgotten(): Promise<void> {
    await this.#closing;
    await this.#saved?.saveForgotten();
  }

  close(): Promise<void> {
    this.dispose();
    return this.#closing;
  }
}

/** True if a run was saved here, by this window or an earlier one. */
export function hasLastRun(extension: ExtensionContext): boolean {
  return mementoOf(extension).get(hasLastRunKey) === true;
}

/** In a browser, VS Code gives a workspace another storage on each port. This brings the last run along. Never rejects. */
export async function fetchLastRun({ extension, channel }: AutosaveContext): Promise<void> {
  const saved = mementoOf(extension).get(lastRunFileKey);
  const { last } = savedRunUris(extension);
  if (!hasLastRun(extension) || saved === last.fsPath) return;
  try {
    if (typeof saved === "string")
      await workspace.fs.copy(Uri.file(saved), last, { overwrite: true });
  } catch (error) {
    channel.warn(errorText(error));
  }
  await rememberRunFile(extension);
}

function rememberRunFile(extension: ExtensionContext): Promise<void> {
  return updateProgress(mementoOf(extension), lastRunFileKey, savedRunUris(extension).last.fsPath);
}

/** True if the last run here was one of a student's own nodes. The files of our nodes say nothing about it. */
export function isLastRunOfOwnProgram(extension: ExtensionContext): boolean {
  return mementoOf(extension).get(isOwnProgramKey) === true;
}

/** The folder that keeps what the student's own nodes wrote in the last run, if they wrote something. */
export function lastRunFolder(extension: ExtensionContext): string | undefined {
  const folder = mementoOf(extension).get(lastRunFolderKey);
  return isLastRunOfOwnProgram(extension) && typeof folder === "string" ? folder : undefined;
}

export function rememberRunFolder(extension: ExtensionContext, folder: string | undefined): void {
  void updateProgress(mementoOf(extension), lastRunFolderKey, folder);
}

/** True if the folder holds a newer cluster than the last run. A start that was cancelled or has failed leaves it so. */
export async function isLastRunOfOtherCluster(
  extension: ExtensionContext,
  folder: string,
): Promise<boolean> {
  const ofRun = mementoOf(extension).get(lastRunClusterKey);
  return typeof ofRun === "string" && ofRun !== ((await clusterIn(folder)) ?? ofRun);
}

async function rememberCluster(extension: ExtensionContext, folder?: string): Promise<void> {
  await updateProgress(
    mementoOf(extension),
    lastRunClusterKey,
    folder && (await clusterIn(folder)),
  );
}

/** Whoever reads the nodes' files reports a folder that cannot be read. */
function clusterIn(folder: string): Promise<string | undefined> {
  return readClusterId(folder).catch(() => undefined);
}

/** The memento that lives as long as the files in the extension's storage. */
function mementoOf({ storageUri, workspaceState, globalState }: ExtensionContext): Memento {
  return storageUri === undefined ? globalState : workspaceState;
}
