import { refusalText } from "../../views/wording/sentences/index.ts";
import { isSelectedArgument } from "../host/arguments.ts";
import type { CallContext, CommandContext, CommandHandler, CommandTable } from "../lab/command.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import { selectedNode } from "../lab/selected.ts";
import { closeSimulation } from "../lab/close-run.ts";
import { goOnFromHere, showBranchPoint } from "../simulation/branch-run.ts";
import { refuseBusy } from "./busy.ts";
import { checkCluster } from "./check-command.ts";
import { pauseCluster, resumeCluster, setSpeed } from "./clock-commands.ts";
import { clusterCall, type ClusterCall } from "./cluster-call.ts";
import {
  chooseBranchOrPresent,
  contentSeenBy,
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
  "raftLab.crashNode": atShownMoment(crashNode),
  "raftLab.restartNode": atShownMoment(restartNode),
  "raftLab.transferLeadership": requireBuiltInNodes(atShownMoment(transferLeadershipCommand)),
  "raftLab.takeSnapshot": requireBuiltInNodes(atShownMoment(takeSnapshot)),
  "raftLab.submitEntry": requireClientProtocol("submit", submitEntry),
  "raftLab.submitEntryToNode": requireClientProtocol("submit", submitEntryToNode),
  "raftLab.pauseCluster": requireBuiltInNodes(requireLiveView(pauseCluster)),
  "raftLab.resumeCluster": requireBuiltInNodes(requireLiveView(resumeCluster)),
  "raftLab.checkCluster": requireBuiltInNodes(requireLiveView(checkCluster)),
  "raftLab.readValue": requireClientProtocol("read", readValue),
  "raftLab.addNode": requireBuiltInNodes(atShownMoment(addNode)),
  "raftLab.removeNode": requireBuiltInNodes(atShownMoment(removeNode)),
  "raftLab.partition": atShownMoment(partition),
  "raftLab.isolateNode": atShownMoment(isolateNode),
  "raftLab.healEverything": atShownMoment(healEverything),
  "raftLab.cutLink": atShownMoment(cutLink),
  "raftLab.healLink": atShownMoment(healLink),
  "raftLab.disturbNetwork": atShownMoment(disturbNetwork),
  "raftLab.dropMessage": atShownMoment(dropMessage),
  "raftLab.duplicateMessage": requireBuiltInNodes(atShownMoment(duplicateMessage)),
  "raftLab.holdMessage": atShownMoment(holdMessage),
  "raftLab.timeOutNode": requireBuiltInNodes(atShownMoment(timeOutNode)),
  "raftLab.crashMidWrite": requireBuiltInNodes(atShownMoment(crashMidWrite)),
} satisfies CommandTable;

type ClusterCommand = (raw: unknown, call: ClusterCall) => unknown;

/** Makes a command that needs a running cluster. Without one, it tells the user to start one. */
export function requireRunningCluster(
  command: (raw: unknown, running: RunningCluster, context: CallContext) => unknown,
): CommandHandler {
  return (raw, context) => {
    const { host, lab } = context;
    const { running } = lab;
    if (running !== undefined) return command(raw, running, context);
    if (lab.state.kind !== "idle") return refuseBusy(context);
    return host.refuse(
      "No cluster is running. Start one first.",
      host.has("raftLab.startCluster")
        ? { label: "Start Raft Cluster", command: "raftLab.startCluster" }
        : { label: "Start Simulation", command: "raftLab.startSimulation" },
    );
  };
}

/**
 * Makes a command that changes the cluster or tells its present state. If the panel shows the cluster's
 * past, it first returns to the present. If the panel shows another run, such as a scenario, the command is
 * refused.
 */
function requireLiveView(command: ClusterCommand): CommandHandler {
  return requireRunningCluster((raw, running, context) => {
    const { panel } = context;
    const shown = contentSeenBy(context);
    if (isOtherRun(shown)) return refuseWhileOtherRunShown(shown, context);
    const resolved = resolveSelectionArgument(raw, context);
    if (shown === "past") returnToLive(panel);
    return command(resolved, clusterCall(running, context));
  });
}

/** Makes a command that acts on the moment that the user sees. In the past or in a lesson, it acts on a new branch. */
function atShownMoment(command: ClusterCommand): CommandHandler {
  const inPresent = requireLiveView(command);
  return async (raw, context) => {
    const { lab, panel } = context;
    const shown = contentSeenBy(context);
    const isPast = shown === "past" && lab.running !== undefined;
    if (!isPast && shown !== "scenario") return await inPresent(raw, context);
    // A past that is played moves on during the question.
    const event = showBranchPoint(context.caller, panel);
    const selection = panel.session?.selection;
    const question = new AbortController();
    const where = isPast
      ? await chooseBranchOrPresent(lab.running, context, question.signal)
      : "branch";
    if (where !== "branch") {
      question.abort();
      return where && (await inPresent(raw, context));
    }
    const branched = await goOnFromHere({ event }, context).finally(() => question.abort());
    const branch = lab.front;
    if (branched === undefined || "refused" in branched || branch === undefined) return branched;
    if (selection != null) panel.session?.select(selection);
    const { count } = branch.history;
    const result = await inPresent(raw, context);
    // The user has cancelled, or the command was refused at once.
    if (lab.front === branch && branch.history.count === count) closeSimulation(context);
    return result;
  };
}

/** Makes a command that a student's own nodes cannot obey. It is refused before it asks anything. */
function requireBuiltInNodes(command: CommandHandler): CommandHandler {
  return (raw, context) => {
    const { host, lab } = context;
    const { running } = lab;
    if (running?.isOwnProgram === true) return host.refuse(refusalText(notOffered, running.format));
    return command(raw, context);
  };
}

const notOffered = { kind: "notOffered" } as const;

/** Makes a command of a client. If the client's protocol is unknown, it is refused before it asks anything. */
function requireClientProtocol(kind: "submit" | "read", command: ClusterCommand): CommandHandler {
  return atShownMoment((raw, call) => {
    const { running, host } = call;
    const isKnown = !running.isOwnProgram || running.run.description.offered?.includes(kind);
    if (isKnown === true) return command(raw, call);
    const { about } = running.run.description;
    if (about?.kind === "ownNodes" && about.wire === "raftos")
      return host.refuse("raftos has no clients. Your script writes and reads the values.");
    return host.refuse(refusalText({ kind: "noClient" }, running.format), {
      label: "Open raft-nodes.jsonc",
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
 * Stops the user's own cluster, also if the panel shows something else: nothing is lost by that. The panel then
 * returns to the cluster, so that the user sees it end. The panel's own menu and a program stop the simulation in
 * front of it.
 */
function stopCluster(_raw: unknown, _running: RunningCluster, context: CallContext): Promise<void> {
  const { lab, panel, caller } = context;
  const meansOwnCluster = caller !== "panel" && caller !== "program";
  if (meansOwnCluster && lab.started.kind === "running") lab.bringToFront(undefined);
  if (contentSeenBy(context) !== "live") returnToLive(panel);
  return lab.stop();
}

/**
 * Sets the speed of the run that the user looks at. That may be a scenario or a saved run, while the
 * cluster goes on behind it.
 */
function setSpeedOfShown(raw: unknown, context: CallContext): unknown {
  const { panel, lab } = context;
  const isOfRecording =
    showsPlaybackOnlyRun(panel) && (panel.hasFocus || lab.running === undefined);
  const isOfOwnPast = lab.latest?.isOwnProgram === true && panelContentKind(panel) === "past";
  if (isOfRecording || isOfOwnPast) return setPlaybackSpeed(raw, context);
  return requireBuiltInNodes(requireLiveView(setSpeed))(raw, context);
}
