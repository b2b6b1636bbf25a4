import type { Refused } from "../host/command-results.ts";
import type { CommandContext } from "../lab/command.ts";

export function refuseBusy({ host, lab }: Pick<CommandContext, "host" | "lab">): Refused {
  if (lab.started.kind !== "running") {
    return host.refuse("A cluster is still starting or stopping. Try again in a moment.");
  }
  return host.refuse(
    "A cluster is already running. Stop it first.",
    { label: "Show Cluster Panel", command: "raftLab.showPanel" },
    { label: "Stop Raft Cluster", command: "raftLab.stopCluster" },
  );
}
