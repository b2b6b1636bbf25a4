import { Uri, workspace, type ExtensionContext } from "vscode";
import { isTiming } from "../../../commands/index.ts";
import type { Extensions } from "../../../raft/index.ts";
import type { PresetName } from "../../../cluster/index.ts";
import type { SnapshotThreshold } from "../../../sources/live/index.ts";
import { parseFolderSetting } from "./folder-setting.ts";
import { isEntryCount, settingDefaults } from "./manifest.ts";
import { hasSeveralRoots, workspaceOnDisk } from "./workspace-on-disk.ts";

/** The settings for a cluster, or the setting that is wrong and why. */
export type LabSettings =
  | {
      readonly kind: "settings";
      readonly folder: ClusterFolder;
      /** The workspace folder in which the lab's folder lies. Null if the lab is in the extension's storage. */
      readonly workspace: string | null;
      readonly preset: PresetName;
      readonly extensions: Extensions;
      readonly quickElections: boolean;
      readonly snapshotAfter: SnapshotThreshold;
    }
  | { readonly kind: "bad"; readonly setting: string; readonly text: string };

export interface ClusterFolder {
  readonly path: string;
  /** The path that the user sees. In a workspace, it is relative to the workspace folder, and names that if there are several. */
  readonly shown: string;
}

/**
 * Reads the settings for a cluster. The lab's folder lies in the first workspace folder that is on disk.
 * Which file is open does not matter, because the user must find the same cluster again. If no workspace
 * folder is on disk, the lab is in the storage of the extension.
 */
export function readSettings(context: ExtensionContext): LabSettings {
  const root = workspaceOnDisk();
  const settings = workspace.getConfiguration("raftLab", root ?? null);

  const timing: unknown = settings.get("timing");
  if (!isTiming(timing)) {
    const text = "The setting raftLab.timing must be watch, raftos or paper.";
    return { kind: "bad", setting: "raftLab.timing", text };
  }
  const preVote: unknown = settings.get("preVote");
  if (typeof preVote !== "boolean") {
    const text = "The setting raftLab.preVote must be true or false.";
    return { kind: "bad", setting: "raftLab.preVote", text };
  }
  const quickElections: unknown = settings.get("quickElections");
  if (typeof quickElections !== "boolean") {
    const text = "The setting raftLab.quickElections must be true or false.";
    return { kind: "bad", setting: "raftLab.quickElections", text };
  }
  const entries: unknown = settings.get("snapshotAfterEntries");
  if (!isEntryCount(entries)) {
    const text = "The setting raftLab.snapshotAfterEntries must be a whole number; 0 means never.";
    return { kind: "bad", setting: "raftLab.snapshotAfterEntries", text };
  }
  // Either one alone causes problems: see `Extensions`.
  const extensions = { preVote, checkQuorum: preVote };
  const chosen = { preset: timing, extensions, quickElections, snapshotAfter: { entries } };
  if (root === undefined) {
    const storage = context.storageUri ?? context.globalStorageUri;
    const { fsPath } = Uri.joinPath(storage, settingDefaults["raftLab.folder"]);
    return {
      kind: "settings",
      folder: { path: fsPath, shown: fsPath },
      workspace: null,
      ...chosen,
    };
  }
  const folder: unknown = settings.get("folder");
  const path = typeof folder === "string" ? parseFolderSetting(root.fsPath, folder) : undefined;
  if (path === undefined) {
    const text = "The setting raftLab.folder must name a folder inside the workspace.";
    return { kind: "bad", setting: "raftLab.folder", text };
  }
  const { fsPath } = Uri.joinPath(root, ...path);
  const shown = hasSeveralRoots() ? workspace.asRelativePath(fsPath, true) : path.join("/");
  const lab = { path: fsPath, shown };
  return { kind: "settings", folder: lab, workspace: root.fsPath, ...chosen };
}
