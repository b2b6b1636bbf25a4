import { formatNodeCount } from "../../../commands/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { FolderContents, FoundCluster } from "../../../sources/live/index.ts";

/** An answer to the question whether to continue or to start over. */
export interface ContinueOrResetChoice {
  readonly label: string;
  readonly description: string;
  readonly detail?: string;
  /** The size of the cluster to continue; null to start over. */
  readonly size: number | null;
  /** The cluster to continue, if it is not in the lab's folder. */
  readonly elsewhere?: FoundCluster;
  /** True if the crashed nodes start, too. */
  readonly startsAll?: true;
}

/**
 * The ways to continue, and then Start Over; empty if there is nothing to continue. The clusters `elsewhere`
 * are offered only if the lab's folder holds no files of nodes. `isHeld` says that another window runs the cluster,
 * and `down` names its crashed nodes.
 */
export function continueOrResetChoices(
  contents: FolderContents,
  folder: string,
  {
    elsewhere = [],
    isHeld = false,
    down = [],
  }: { elsewhere?: readonly FoundCluster[]; isHeld?: boolean; down?: readonly string[] } = {},
): readonly ContinueOrResetChoice[] {
  const hasFiles = contents.kind !== "nothing";
  const present = hasFiles
    ? existingFilesChoices(contents, folder, isHeld)
    : elsewhere.map((found) => ({ ...continueChoice(found.size, found.name), elsewhere: found }));
  if (present.length === 0) return [];
  const description = hasFiles
    ? `moves the current files to ${folder}/earlier/`
    : `a new cluster in ${folder}`;
  const detail = "This cluster's ticks in Your Lab are cleared. Answers and any saved report stay.";
  return [
    ...present.flatMap((each) => withCrashedNodes(each, down)),
    { label: "Start Over…", description, detail, size: null },
  ];
}

/**
 * True if a cluster of this size must start anew, because the files in the folder are of another size. This
 * is for programs, which are not asked.
 */
export function requiresFreshStart(contents: FolderContents, size: number): boolean {
  switch (contents.kind) {
    case "nothing":
      return false;
    case "cluster":
    case "raftosFiles":
      return contents.size !== size;
    case "unusable":
      // Files that cannot be read are not moved away here. The user is told and decides.
      return false;
    default:
      return unreachable(contents);
  }
}

function existingFilesChoices(
  contents: FolderContents,
  folder: string,
  isHeld: boolean,
): readonly ContinueOrResetChoice[] {
  switch (contents.kind) {
    case "nothing":
    case "unusable":
      return [];
    case "cluster":
      return [isHeld ? takeOverChoice(contents.size) : continueChoice(contents.size, folder)];
    case "raftosFiles": {
      const { size } = contents;
      const label = `Import ${formatNodeCount(size)}`;
      const description = `the raftos files in ${folder}`;
      return [{ label, description, size }];
    }
    default:
      return unreachable(contents);
  }
}

function withCrashedNodes(
  choice: ContinueOrResetChoice,
  down: readonly string[],
): readonly ContinueOrResetChoice[] {
  if (down.length === 0) return [choice];
  const names = down.join(", ");
  const all = { label: "Start Every Node", description: `restarts ${names}` };
  return [
    { ...choice, description: `${choice.description}; still down: ${names}` },
    { ...choice, ...all, startsAll: true },
  ];
}

function takeOverChoice(size: number): ContinueOrResetChoice {
  const description = `continue with ${formatNodeCount(size)}; nothing is lost`;
  return { label: "Stop It and Start Here", description, size };
}

function continueChoice(size: number, folder: string): ContinueOrResetChoice {
  const label = `Continue with ${formatNodeCount(size)}`;
  return { label, description: `the cluster in ${folder}`, size };
}
