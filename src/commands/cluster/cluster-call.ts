import type { Caller } from "../host/caller.ts";
import type { Host } from "../host/host.ts";
import type { CallContext } from "../lab/command.ts";
import { hostFor } from "../lab/host-for.ts";
import type { Panel } from "../lab/panel.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";

/** One call of a command that acts on a running cluster. */
export interface ClusterCall {
  readonly running: RunningCluster;
  readonly host: Host;
  readonly panel: Panel;
  readonly caller: Caller;
}

export function clusterCall(running: RunningCluster, context: CallContext): ClusterCall {
  const { panel, caller } = context;
  return { running, panel, caller, host: hostFor(running, context) };
}
