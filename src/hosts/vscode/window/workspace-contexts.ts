import { commands, Uri, workspace, type Disposable, type ExtensionContext } from "vscode";
import { Emitter, type ContextValues, type Lab } from "../../../commands/index.ts";
import { membersFileName } from "../../../sources/node-files/index.ts";
import { goLabFiles, workspaceContextKeys, type WorkspaceContextKey } from "../ui/manifest.ts";
import { readSettings } from "../ui/settings.ts";
import { hasRaftFiles, isRaftDocument } from "./has-raft-files.ts";
import { hasLastRun } from "./last-run.ts";

/** Sets the contexts for what an earlier day or another program has left in the workspace. */
export class WorkspaceContexts implements Disposable {
  readonly #extension: ExtensionContext;
  readonly #lab: Lab;
  readonly #disposables: readonly Disposable[];
  readonly #goLabOpened = new Emitter<void>();
  readonly #storedClusterChanged = new Emitter<void>();
  #hasStoredCluster = false;
  #isGoLabOpened = false;
  #hasRaftFiles = false;
  /** Settles when the last look at the disk is over. An older look must not overwrite a newer one. */
  #pendingScan = Promise.resolve<ContextValues>({});

  readonly onDidOpenGoLab = this.#goLabOpened.event;
  readonly onDidChangeStoredCluster = this.#storedClusterChanged.event;

  constructor(extension: ExtensionContext, lab: Lab) {
    this.#extension = extension;
    this.#lab = lab;
    this.#disposables = [
      workspace.onDidOpenTextDocument((document) => {
        if (!this.#hasRaftFiles && isRaftDocument(document)) this.refresh();
      }),
      lab.onDidChange(() => this.refresh()),
      workspace.onDidChangeWorkspaceFolders(() => this.refresh()),
      workspace.onDidChangeConfiguration((change) => {
        if (change.affectsConfiguration("raftLab")) this.refresh();
      }),
    ];
    this.refresh();
  }

  /** The user has opened a file of a Go lab. The lab may lie anywhere, even outside the workspace. */
  goLabOpened(): void {
    this.#isGoLabOpened = true;
    this.refresh();
    this.#goLabOpened.fire();
  }

  /** Whether the last look at the disk has found the files of a cluster. */
  get hasStoredCluster(): boolean {
    return this.#hasStoredCluster;
  }

  /** The contexts, once the last look at the disk is over. */
  values(): Promise<ContextValues> {
    return this.#pendingScan;
  }

  async hasGoLab(): Promise<boolean> {
    return this.#isGoLabOpened || (await workspaceHasOneOf(goLabFiles));
  }

  dispose(): void {
    for (const each of this.#disposables) each.dispose();
  }

  refresh(): void {
    this.#pendingScan = this.#pendingScan.then(() => this.#scanWorkspace());
  }

  async #scanWorkspace(): Promise<ContextValues> {
    const settings = readSettings(this.#extension);
    const clusters =
      settings.kind === "bad"
        ? []
        : [Uri.joinPath(Uri.file(settings.folder.path), membersFileName)];
    const hasStoredCluster = await existsOneOf(clusters);
    if (hasStoredCluster !== this.#hasStoredCluster) {
      this.#hasStoredCluster = hasStoredCluster;
      this.#storedClusterChanged.fire();
    }
    const hasGoLab = await this.hasGoLab();
    this.#hasRaftFiles ||= hasStoredCluster || hasGoLab || (await hasRaftFiles());
    const contexts: Readonly<Record<WorkspaceContextKey, boolean>> = {
      "raftLab.hasStoredCluster": hasStoredCluster,
      "raftLab.hasGoLab": hasGoLab,
      "raftLab.hasRaftFiles": this.#hasRaftFiles,
      "raftLab.hasLastRun": this.#lab.latestStarted !== undefined || hasLastRun(this.#extension),
    };
    for (const key of workspaceContextKeys)
      void commands.executeCommand("setContext", key, contexts[key]);
    return contexts;
  }
}

/** Whether a folder of the workspace has a file at one of these paths. */
export function workspaceHasOneOf(paths: readonly string[]): Promise<boolean> {
  const folders = workspace.workspaceFolders ?? [];
  return existsOneOf(folders.flatMap(({ uri }) => paths.map((path) => Uri.joinPath(uri, path))));
}

async function existsOneOf(files: readonly Uri[]): Promise<boolean> {
  const stats = await Promise.allSettled(files.map((file) => workspace.fs.stat(file)));
  return stats.some(({ status }) => status === "fulfilled");
}
