import type * as clusterEntry from "../cluster/cluster-entry.ts";

/** The code that runs a cluster. It is a bundle of its own. */
export type ClusterBundle = typeof clusterEntry;

/**
 * Loads the bundle at the first call. This import separates it from the bundle that calls it; see build.ts.
 */
export function loadClusterBundle(): Promise<ClusterBundle> {
  return import("../cluster/cluster-entry.ts");
}
