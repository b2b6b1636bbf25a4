import { l10n } from "vscode";
import { crashesText, nodesText, sizes } from "../../../commands/index.ts";
import { say } from "./say.ts";
import { unreachable } from "../../../raft/index.ts";
import type { FolderContents, FoundCluster } from "../../../sources/live/index.ts";

/** An answer to the question how many nodes a cluster has. */
export interface SizeChoice {
  readonly label: string;
  readonly description: string;
  readonly size: number;
  /** True if the present files in the folder are moved away first. */
  readonly startAnew: boolean;
  /** The cluster to continue, if it is not in the lab's folder. */
  readonly elsewhere?: FoundCluster;
}

/**
 * The answers to choose from. If the folder holds files of nodes, the first answer goes on with them. If it
 * holds none, the first answers go on with the clusters `elsewhere`. They must stay the first when the user
 * types a size: then VS Code sorts the answers by their labels.
 */
export function sizeChoices(
  contents: FolderContents,
  folder: string,
  startAnew: boolean,
  elsewhere: readonly FoundCluster[] = [],
): readonly SizeChoice[] {
  const hasFiles = contents.kind !== "nothing";
  const present = startAnew
    ? []
    : hasFiles
      ? presentChoice(contents, folder)
      : elsewhere.map((found) => ({ ...continued(found.size, found.name), elsewhere: found }));
  const others = sizes.map((size) => ({
    label:
      hasFiles || present.length > 0
        ? l10n.t("Start over with {0}", nodesText(size, say))
        : nodesText(size, say),
    description: hasFiles
      ? l10n.t("moves the current files to {0}", `${folder}/earlier/`)
      : crashesText(size, say),
    size,
    startAnew: hasFiles,
  }));
  return [...present, ...others];
}

/**
 * True if a cluster of this size must start anew, because the files in the folder are of another size. This
 * is for programs, which are not asked.
 */
export function startsAnew(contents: FolderContents, size: number): boolean {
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

function presentChoice(contents: FolderContents, folder: string): readonly SizeChoice[] {
  switch (contents.kind) {
    case "nothing":
    case "unusable":
      return [];
    case "cluster":
      return [continued(contents.size, folder)];
    case "raftosFiles": {
      const { size } = contents;
      const label = l10n.t("Import {0}", nodesText(size, say));
      const description = l10n.t("the raftos files in {0}", folder);
      return [{ label, description, size, startAnew: false }];
    }
    default:
      return unreachable(contents);
  }
}

function continued(size: number, folder: string): SizeChoice {
  const label = l10n.t("Continue with {0}", nodesText(size, say));
  return { label, description: l10n.t("the cluster in {0}", folder), size, startAnew: false };
}
