import { ConfigurationTarget, env, window, workspace } from "vscode";
import { findGoInFolder, type GoInstallation } from "../index.ts";
import type { GoChosen } from "../../../hosts/vscode/ui/api.ts";
import {
  notify,
  refuse,
  type NotificationButton,
  type Refused,
} from "../../../hosts/vscode/ui/notifications.ts";
import { refuseUntrusted } from "../../../hosts/vscode/ui/trust.ts";

/** Only the user's own settings can hold it, so no workspace can name a program with it. */
const setting = "raftLab.goFolder";

/** `raftLab.chooseGoFolder`. Asks for the folder of a Go, and stores it in the user's settings. */
export async function chooseGoFolder(): Promise<GoChosen | Refused | undefined> {
  // The check runs a program of the folder, and the dialog opens in the workspace.
  if (!workspace.isTrusted) {
    return refuseUntrusted(
      "Raft Lab runs Go only in a trusted workspace. Trust the workspace first.",
    );
  }
  const [chosen] =
    (await window.showOpenDialog({
      title: "Choose the Folder in Which Go Is Installed",
      openLabel: "Use This Go",
      canSelectFiles: false,
      canSelectFolders: true,
    })) ?? [];
  if (chosen === undefined) return undefined;
  const folder = chosen.fsPath;
  const go = await findGoInFolder(folder);
  if (go === undefined) {
    return refuse(
      `${folder} contains no working Go installation. Choose the folder that contains bin/go, or bin\\go.exe on Windows.`,
      offerGoFolder(),
    );
  }
  await workspace.getConfiguration().update(setting, folder, ConfigurationTarget.Global);
  const text = `Your tests now run with Go ${go.version}. Start your test again.`;
  notify("information", text, [offerSetting()]);
  return { folder, version: go.version };
}

/** The Go in the folder that the user has chosen; undefined if they have chosen none. */
export async function findConfiguredGo(): Promise<GoInstallation | Refused | undefined> {
  const folder: unknown = workspace.getConfiguration().get(setting);
  if (typeof folder !== "string" || folder === "") return undefined;
  const go = await findGoInFolder(folder);
  if (go !== undefined) return go;
  // Another Go would give every seed another run, so we do not take one unasked.
  return refuse(
    `${folder} contains no working Go installation. Choose another folder, or clear the setting raftLab.goFolder.`,
    offerGoFolder(),
    offerSetting(),
  );
}

export function offerGoFolder(): NotificationButton {
  return { label: "Choose Go's Folder", command: "raftLab.chooseGoFolder" };
}

function offerSetting(): NotificationButton {
  const label = "Open Settings";
  // In a remote window, such as one in WSL, only the tab of that computer shows this setting.
  return env.remoteName === undefined
    ? { label, command: "workbench.action.openSettings", argument: setting }
    : { label, command: "workbench.action.openRemoteSettings", argument: { query: setting } };
}
