import {
  hostSupports,
  panelCommandProperties,
  type HostLimits,
  type PanelCommand,
} from "../protocol/commands.ts";
import { traitsOf } from "../protocol/run-traits.ts";
import type { SourceInfo } from "../protocol/source-info.ts";

/** Leaves out the buttons that can never work with these nodes, or in this host. */
export function filterAvailableButtons<Button extends { readonly command: PanelCommand }>(
  source: SourceInfo,
  buttons: readonly Button[],
): readonly Button[] {
  const { isObserved } = source;
  const { hasClients } = traitsOf(source);
  return buttons.filter(({ command }) => {
    const { needs } = panelCommandProperties[command];
    const isUseless =
      (needs === "builtInNodes" && isObserved) || (needs === "clients" && !hasClients);
    return hostSupports(source, command) && !isUseless;
  });
}

/** How the user starts a cluster. A host without sockets and files starts a simulated one. */
export function startClusterCommand(limits: HostLimits) {
  return hostSupports(limits, "startCluster")
    ? ({ command: "startCluster", title: "Start Raft Cluster" } as const)
    : ({ command: "startSimulation", title: "Start Simulation" } as const);
}
