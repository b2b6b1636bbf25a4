import { stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { listFolder } from "../../platform/node/index.ts";
import { readClusterFile } from "./cluster-file.ts";

/** A folder that holds a cluster, and the number of its nodes. */
export interface FoundCluster {
  readonly path: string;
  /** The last part of the path. */
  readonly name: string;
  readonly size: number;
}

/**
 * Finds the clusters in a folder itself and in the folders directly below it. Does not follow links. The
 * cluster that ran last comes first: a folder changes when its cluster stops.
 */
export async function findClusters(root: string): Promise<readonly FoundCluster[]> {
  const below = await listFolder(root).catch(() => []);
  const folders = below.filter((entry) => entry.isDirectory()).map(({ name }) => join(root, name));
  const clusters: (FoundCluster & { readonly changed: number })[] = [];
  for (const path of [root, ...folders]) {
    // A folder that cannot be read holds no cluster that could be continued.
    const found = await readClusterFile(path).catch(() => undefined);
    if (found?.kind !== "cluster") continue;
    const changed = await stat(path).then(
      ({ mtimeMs }) => mtimeMs,
      () => 0,
    );
    clusters.push({ path, name: basename(path), size: found.file.members.length, changed });
  }
  return clusters.toSorted((one, other) => other.changed - one.changed);
}
