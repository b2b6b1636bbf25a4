import type { Translate } from "../../wording/index.ts";
import { hostHas, type HostLimits, type PanelCommand } from "../protocol/commands.ts";
import type { Source } from "../protocol/source.ts";

/** These commands need the clock, the disk or the inner state of a node. Another program gives us none. */
export const onlyForOurNodes: readonly PanelCommand[] = [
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
export function offeredBy<Button extends { readonly command: PanelCommand }>(
  source: Source,
  buttons: readonly Button[],
): readonly Button[] {
  const { about, isObserved } = source;
  const isRaftos = about?.kind === "ownNodes" && about.wire === "raftos";
  const useless = [...(isObserved ? onlyForOurNodes : []), ...(isRaftos ? ofClients : [])];
  return buttons.filter(({ command }) => hostHas(source, command) && !useless.includes(command));
}

/** How the user starts a cluster. A host without sockets and files starts a simulated one. */
export function startClusterCommand(limits: HostLimits, t: Translate) {
  return hostHas(limits, "startCluster")
    ? ({ command: "startCluster", title: t("Start Raft Cluster") } as const)
    : ({ command: "startSimulation", title: t("Start Simulation") } as const);
}
