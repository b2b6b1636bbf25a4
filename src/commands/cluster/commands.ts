import { refusalText } from "../../views/wording/sentences/index.ts";
import { isSelectedArgument, markReturnedToLive } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import type { CommandContext, CommandHandler, CommandTable } from "../lab/command.ts";
import type { Panel } from "../lab/panel.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import { selectedNode } from "../lab/selected.ts";
import { refuseBusy } from "./busy.ts";
import { checkCluster } from "./check-command.ts";
import { pauseCluster, resumeCluster, setSpeed } from "./clock-commands.ts";
import {
  isOtherRun,
  panelContentKind,
  refuseWhileOtherRunShown,
  returnToLive,
} from "./live-first.ts";
import { addNode, removeNode } from "./membership-commands.ts";
import { dropMessage, duplicateMessage, holdMessage } from "./message-commands.ts";
import {
  cutLink,
  disturbNetwork,
  healEverything,
  healLink,
  isolateNode,
  partition,
} from "./network-commands.ts";
import {
  crashMidWrite,
  crashNode,
  restartNode,
  takeSnapshot,
  timeOutNode,
  transferLeadershipCommand,
} from "./node-commands.ts";
import { setPlaybackSpeed, showsPlaybackOnlyRun } from "./playback-speed.ts";
import { readValue } from "./read-command.ts";
import { submitEntry, submitEntryToNode } from "./submit-command.ts";

export const clusterCommands = {
  "raftLab.stopCluster": requireRunningCluster(stopCluster),
  "raftLab.setSpeed": setSpeedOfShown,
  "raftLab.crashNode": requireLiveView(crashNode),
  "raftLab.restartNode": requireLiveView(restartNode),
  "raftLab.transferLeadership": requireBuiltInNodes(transferLeadershipCommand),
  "raftLab.takeSnapshot": requireBuiltInNodes(takeSnapshot),
  "raftLab.submitEntry": requireClientProtocol("submit", submitEntry),
  "raftLab.submitEntryToNode": requireClientProtocol("submit", submitEntryToNode),
  "raftLab.pauseCluster": requireBuiltInNodes(pauseCluster),
  "raftLab.resumeCluster": requireBuiltInNodes(resumeCluster),
  "raftLab.checkCluster": requireBuiltInNodes(checkCluster),
  "raftLab.readValue": requireClientProtocol("read", readValue),
  "raftLab.addNode": requireBuiltInNodes(addNode),
  "raftLab.removeNode": requireBuiltInNodes(removeNode),
  "raftLab.partition": requireLiveView(partition),
  "raftLab.isolateNode": requireLiveView(isolateNode),
  "raftLab.healEverything": requireLiveView(healEverything),
  "raftLab.cutLink": requireLiveView(cutLink),
  "raftLab.healLink": requireLiveView(healLink),
  "raftLab.disturbNetwork": requireLiveView(disturbNetwork),
  "raftLab.dropMessage": requireLiveView(dropMessage),
  "raftLab.duplicateMessage": requireBuiltInNodes(duplicateMessage),
  "raftLab.holdMessage": requireLiveView(holdMessage),
  "raftLab.timeOutNode": requireBuiltInNodes(timeOutNode),
  "raftLab.crashMidWrite": requireBuiltInNodes(crashMidWrite),
} satisfies CommandTable;

type ClusterCommand = (raw: unknown, running: RunningCluster, host: Host, panel: Panel) => unknown;

/** Makes a command that needs a running cluster. Without one, it tells the user to start one. */
export function requireRunningCluster(
  command: (
    raw: unknown,
    running: RunningCluster,
    context: CommandContext,
    isByHand: boolean,
  ) => unknown,
): CommandHandler {
  return (raw, context, isByHand) => {
    const { host, lab } = context;
    const { running } = lab;
    if (running !== undefined) return command(raw, running, context, isByHand);
    if (lab.state.kind !== "idle") return refuseBusy(context);
    return host.refuse(
      host.t("No cluster is running. Start one first."),
      host.has("raftLab.startCluster")
        ? { label: host.t("Start Raft Cluster"), command: "raftLab.startCluster" }
        : { label: host.t("Start Simulation"), command: "raftLab.startSimulation" },
    );
  };
}

/**
 * Makes a command that changes the cluster or tells its present state. If the panel shows the cluster's
 * past, it first returns to the present. If the panel shows another run, such as a scenario, the command is
 * refused.
 */
function requireLiveView(command: ClusterCommand): CommandHandler {
  return requireRunningCluster((raw, running, context, isByHand) => {
    const { host, panel } = context;
    const shown = isByHand ? panelContentKind(panel) : "live";
    if (isOtherRun(shown)) return refuseWhileOtherRunShown(shown, host);
    const resolved = resolveSelectionArgument(raw, context);
    if (shown === "past") returnToLive(panel);
    const given = shown === "past" ? markReturnedToLive(resolved) : resolved;
    return command(given, running, host, panel);
  });
}

/** Makes a command that a student's own nodes cannot obey. It is refused before it asks anything. */
function requireBuiltInNodes(command: ClusterCommand): CommandHandler {
  return (raw, context, isByHand) => {
    const { host, lab } = context;
    const { running } = lab;
    if (running?.isOwnProgram === true) return host.refuse(refusalText(notOffered, running.format));
    return requireLiveView(command)(raw, context, isByHand);
  };
}

const notOffered = { kind: "notOffered" } as const;

/** Makes a command of a client. If the client's protocol is unknown, it is refused before it asks anything. */
function requireClientProtocol(kind: "submit" | "read", command: ClusterCommand): CommandHandler {
  return requireLiveView((raw, running, host, panel) => {
    const isKnown = !running.isOwnProgram || running.run.description.offered?.includes(kind);
    if (isKnown === true) return command(raw, running, host, panel);
    const { about } = running.run.description;
    if (about?.kind === "ownNodes" && about.wire === "raftos")
      return host.refuse(host.t("raftos has no clients. Your script writes and reads the values."));
    return host.refuse(refusalText({ kind: "noClient" }, running.format), {
      label: host.t("Open raft-nodes.jsonc"),
      command: "raftLab.openNodesFile",
    });
  });
}

/**
 * If a key of the panel called the command, the argument is the node that is selected in the panel, if
 * there is one.
 */
export function resolveSelectionArgument(raw: unknown, { panel }: CommandContext): unknown {
  return isSelectedArgument(raw) ? (selectedNode(panel.session) ?? undefined) : raw;
}

/**
 * Stops the cluster, also if the panel shows something else: nothing is lost by that. The panel then
 * returns to the cluster, so that the user sees it end.
 */
function stopCluster(
  _raw: unknown,
  _running: RunningCluster,
  { lab, panel }: CommandContext,
  isByHand: boolean,
): Promise<void> {
  if (isByHand && panelContentKind(panel) !== "live") returnToLive(panel);
  return lab.stop();
}

/**
 * Sets the speed of the run that the user looks at. That may be a scenario or a saved run, while the
 * cluster goes on behind it.
 */
function setSpeedOfShown(raw: unknown, context: CommandContext, isByHand: boolean): unknown {
  const { panel, lab } = context;
  const isOfRecording =
    showsPlaybackOnlyRun(panel) && (panel.hasFocus || lab.running === undefined);
  const isOfOwnPast = lab.latest?.isOwnProgram === true && panelContentKind(panel) === "past";
  if (isOfRecording || isOfOwnPast) return setPlaybackSpeed(raw, context);
  return requireBuiltInNodes(setSpeed)(raw, context, isByHand);
}
