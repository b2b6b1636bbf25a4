import type { Translate } from "../../wording/index.ts";
import { hostSupports, type HostLimits, type PanelCommand } from "../protocol/commands.ts";
import type { SourceInfo } from "../protocol/source-info.ts";

/** These commands need the clock, the disk or the inner state of a node. Another program gives us none. */
export const builtInNodeCommands: readonly PanelCommand[] = [
  "pauseCluster",
  "resumeCluster",
  "transferLeadership",
  "timeOutNode",
  "crashMidWrite",
  "addNode",
  "removeNode",
  "duplicateMessage",
  "openNodeAccount",
  "openReplicatedLog",
  "checkCluster",
];

/** With raftos, the student's script writes and reads. */
const ofClients: readonly PanelCommand[] = ["submitEntry", "submitEntryToNode", "readValue"];

/** Leaves out the buttons that can never work with these nodes, or in this host. */
export function filterAvailableButtons<Button extends { readonly command: PanelCommand }>(
  source: SourceInfo,
  buttons: readonly Button[],
): readonly Button[] {
  const { about, isObserved } = source;
  const isRaftos = about?.kind === "ownNodes" && about.wire === "raftos";
  const useless = [...(isObserved ? builtInNodeCommands : []), ...(isRaftos ? ofClients : [])];
  return buttons.filter(
    ({ command }) => hostSupports(source, command) && !useless.includes(command),
  );
}

/** How the user starts a cluster. A host without sockets and files starts a simulated one. */
export function startClusterCommand(limits: HostLimits, t: Translate) {
  return hostSupports(limits, "startCluster")
    ? ({ command: "startCluster", title: t("Start Raft Cluster") } as const)
    : ({ command: "startSimulation", title: t("Start Simulation") } as const);
}
