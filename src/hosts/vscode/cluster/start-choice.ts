import { pickSize } from "../../../commands/index.ts";
import {
  hasStoppableHolder,
  readCrashedNodes,
  type FolderContents,
  type FoundCluster,
} from "../../../sources/live/index.ts";
import type { StartArgument } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import type { WindowContext } from "../window/window-context.ts";
import type { ClusterFolder } from "../ui/settings.ts";
import { continueOrResetChoices, requiresFreshStart } from "../ui/size-choices.ts";
import { hasSeveralRoots } from "../ui/workspace-on-disk.ts";

/** VS Code keeps the size that was chosen last under this key, for all workspaces. */
export const lastSizeKey = "raftLab.size";

export interface StartChoice {
  readonly size: number;
  readonly startAnew: boolean;
  readonly folder: ClusterFolder;
  /** True if the user has chosen Stop It and Start Here. */
  readonly stopsHolder?: boolean;
  /** True if the user has chosen to continue. */
  readonly keepsCrashes?: boolean;
}

export async function resolveStartChoice(
  { size, sizeIfNew, startAnew }: StartArgument,
  contents: FolderContents,
  elsewhere: readonly FoundCluster[],
  folder: ClusterFolder,
  { extension }: WindowContext,
): Promise<StartChoice | undefined> {
  if (size !== null)
    return { size, startAnew: startAnew || requiresFreshStart(contents, size), folder };
  // Of several workspace folders, none gets files without a question that names it.
  const title = hasSeveralRoots() ? `Start Raft Cluster in ${folder.shown}` : "Start Raft Cluster";
  const isHeld = contents.kind === "cluster" && (await hasStoppableHolder(folder.path));
  const down =
    contents.kind === "cluster"
      ? (await readCrashedNodes(folder.path)).map(({ name }) => name)
      : [];
  const first = startAnew
    ? []
    : continueOrResetChoices(contents, folder.shown, { elsewhere, isHeld, down });
  if (first.length > 0) {
    const placeholder = isHeld
      ? "Another window, or a tab that was closed, is still running this cluster"
      : "Continue, or start over?";
    const choice = await pickOne({ title, placeholder, items: first, active: first[0] });
    if (choice === undefined) return undefined;
    if (choice.size !== null) {
      const { elsewhere: found, startsAll = false } = choice;
      const chosen = found === undefined ? folder : { path: found.path, shown: found.name };
      const how = { startAnew: false, stopsHolder: isHeld, keepsCrashes: !startsAll };
      return { size: choice.size, folder: chosen, ...how };
    }
  }
  const hasFiles = contents.kind !== "nothing";
  if (sizeIfNew !== undefined && !hasFiles && !hasSeveralRoots()) {
    return { size: sizeIfNew, startAnew: false, folder };
  }
  const preferred = sizeIfNew ?? extension.globalState.get<unknown>(lastSizeKey) ?? 3;
  const question = hasFiles ? startOverQuestion(folder) : { title, placeholder: "How many nodes?" };
  const choice = await pickSize({ ...question, preferred }, { pickOne });
  return choice && { size: choice.size, startAnew: hasFiles, folder };
}

/** The warning is in the title, because a placeholder is faint, and goes with the first key. */
export function startOverQuestion({ shown }: ClusterFolder) {
  return {
    title:
      "Start Over: this cluster's ticks in Your Lab are cleared. Answers and any saved report stay.",
    placeholder: `How many nodes? The old files move to ${shown}/earlier/`,
  };
}
