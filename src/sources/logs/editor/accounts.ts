import { resultOf } from "../../../cluster/index.ts";
import { accountsInSteps, type ClusterAccount } from "../result/account.ts";
import type { LoggedCluster } from "../runs/clusters.ts";

type Accounts = ReadonlyMap<LoggedCluster, ClusterAccount>;

const cache = new WeakMap<readonly LoggedCluster[], Accounts>();

/** The result that `raft-lab leaders` prints. Each hover needs it, so it is computed once. */
export function cachedAccountsOf(clusters: readonly LoggedCluster[]): Accounts {
  const accounts = cache.get(clusters) ?? resultOf(accountsInSteps(clusters));
  cache.set(clusters, accounts);
  return accounts;
}
