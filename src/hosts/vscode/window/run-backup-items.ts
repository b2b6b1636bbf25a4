import { env, Uri } from "vscode";
import type { PickItem } from "../../../commands/index.ts";
import { listRunBackups } from "../../../sources/saved/index.ts";
import { savedRunUris } from "./autosave-run.ts";
import type { WindowContext } from "./window-context.ts";

export interface RunItem extends PickItem {
  readonly uri: Uri;
}

/** The parts of long runs that the panel has forgotten, as items of a list, newest first. */
export async function runBackupItems({
  extension,
  lastRun,
}: Pick<WindowContext, "extension" | "lastRun">): Promise<readonly RunItem[]> {
  await lastRun.saveForgotten();
  // A broken folder must not prevent a report on another run. The storage warns when it cannot use the folder.
  const copies = await listRunBackups(savedRunUris(extension).folder.fsPath).catch(() => []);
  return copies.map(({ path, until }) => ({
    label: `Work until ${dayAndTimeText(until)}`,
    detail: "An earlier part of a long run",
    uri: Uri.file(path),
  }));
}

function dayAndTimeText(time: number): string {
  return new Date(time).toLocaleString(env.language, {
    month: "short",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
  });
}
