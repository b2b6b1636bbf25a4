import { commands, l10n } from "vscode";
import { refusalText } from "../../../views/wording/sentences/index.ts";
import { isPanelArgument, isSelectedArgument, justReturned } from "../ui/arguments.ts";
import { refuse } from "../ui/notifications.ts";
import { selectedNode } from "../ui/selected.ts";
import { refuseBusy } from "../window/busy.ts";
import type { Command, Commands } from "../window/command.ts";
import { isGuest, refuseOverGuest, returnToLive, shownBy } from "../window/live-first.ts";
import type { Parts } from "../window/parts.ts";
import { isPlayed, setPlaybackSpeed } from "../window/playback-speed.ts";
import type { RunningCluster } from "../window/running-cluster.ts";
import { checkCluster } from "./check-command.ts";
import { pauseCluster, resumeCluster, setSpeed } from "./clock-commands.ts";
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
  transferLeadership,
} from "./node-commands.ts";
import { openNodeAccount, openReplicatedLog, openStoredFile } from "./open-node-file.ts";
import { readValue } from "./read-command.ts";
import { submitEntry, submitEntryToNode } from "./submit-command.ts";
import { startCluster } from "./start-command.ts";

export const clusterCommands = {
  "raftLab.startCluster": startCluster,
  "raftLab.stopCluster": whileRunning(stopCluster),
  "raftLab.setSpeed": setSpeedOfShown,
  "raftLab.openNodeAccount": onFiles(openNodeAccount, "account"),
  "raftLab.openReplicatedLog": onFiles(openReplicatedLog, "log"),
  "raftLab.crashNode": onCluster(crashNode),
  "raftLab.restartNode": onCluster(restartNode),
  "raftLab.transferLeadership": onOurNodes(transferLeadership),
  "raftLab.takeSnapshot": onOurNodes(takeSnapshot),
  "raftLab.submitEntry": asClient("submit", submitEntry),
  "raftLab.submitEntryToNode": asClient("submit", submitEntryToNode),
  "raftLab.pauseCluster": onOurNodes(pauseCluster),
  "raftLab.resumeCluster": onOurNodes(resumeCluster),
  "raftLab.checkCluster": onOurNodes(checkCluster),
  "raftLab.readValue": asClient("read", readValue),
  "raftLab.addNode": onOurNodes(addNode),
  "raftLab.removeNode": onOurNodes(removeNode),
  "raftLab.partition": onCluster(partition),
  "raftLab.isolateNode": onCluster(isolateNode),
  "raftLab.healEverything": onCluster(healEverything),
  "raftLab.cutLink": onCluster(cutLink),
  "raftLab.healLink": onCluster(healLink),
  "raftLab.disturbNetwork": onCluster(disturbNetwork),
  "raftLab.dropMessage": onCluster(dropMessage),
  "raftLab.duplicateMessage": onOurNodes(duplicateMessage),
  "raftLab.holdMessage": onCluster(holdMessage),
  "raftLab.timeOutNode": onOurNodes(timeOutNode),
  "raftLab.crashMidWrite": onOurNodes(crashMidWrite),
} satisfies Commands;

type ClusterCommand = (raw: unknown, running: RunningCluster, parts: Parts) => unknown;

/** Makes a command that needs a running cluster. Without one, it tells the user to start one. */
function whileRunning(
  command: (raw: unknown, running: RunningCluster, parts: Parts, isByHand: boolean) => unknown,
): Command {
  return (raw, parts, isByHand) => {
    const { running } = parts.lab;
    if (running !== undefined) return command(raw, running, parts, isByHand);
    if (parts.lab.state.kind !== "idle") return refuseBusy(parts);
    return refuse(l10n.t("No cluster is running. Start one first."), {
      label: l10n.t("Start Raft Cluster"),
      command: "raftLab.startCluster",
    });
  };
}

/**
 * Makes a command that changes the cluster or tells its present state. If the panel shows the cluster's
 * past, it first returns to the present. If the panel shows another run, such as a scenario, the command is
 * refused.
 */
function onCluster(command: ClusterCommand): Command {
  return whileRunning((raw, running, parts, isByHand) => {
    const { panel } = parts;
    const shown = isByHand ? shownBy(panel) : "live";
    if (isGuest(shown)) return refuseOverGuest(shown);
    const meant = meantBy(raw, parts);
    if (shown === "past") returnToLive(panel);
    const given = shown === "past" ? justReturned(meant) : meant;
    return command(given, running, parts);
  });
}

/** Makes a command that a student's own nodes cannot obey. It is refused before it asks anything. */
function onOurNodes(command: ClusterCommand): Command {
  return (raw, parts, isByHand) => {
    const { running } = parts.lab;
    if (running?.isOwnProgram === true) return refuse(refusalText(notOffered, running.words));
    return onCluster(command)(raw, parts, isByHand);
  };
}

const notOffered = { kind: "notOffered" } as const;

/** Makes a command of a client. If the client's protocol is unknown, it is refused before it asks anything. */
function asClient(kind: "submit" | "read", command: ClusterCommand): Command {
  return onCluster((raw, running, parts) => {
    const isKnown = !running.isOwnProgram || running.run.description.offered?.includes(kind);
    if (isKnown === true) return command(raw, running, parts);
    return refuse(refusalText({ kind: "noClient" }, running.words), {
      label: l10n.t("Open raft-nodes.jsonc"),
      command: "raftLab.openNodesFile",
    });
  });
}

/**
 * Makes a command that opens files of a node. They tell of the past, too, so the panel need not return to
 * the present. They also exist after the cluster was stopped, and the next day. A simulation has no files.
 */
function onFiles(command: ClusterCommand, which: "account" | "log"): Command {
  const open = (raw: unknown, cluster: RunningCluster, parts: Parts) => {
    const shown = isPanelArgument(raw) ? shownBy(parts.panel) : "live";
    if (isGuest(shown)) return refuseOverGuest(shown);
    if (!cluster.isOwnProgram) return command(meantBy(raw, parts), cluster, parts);
    return which === "account"
      ? commands.executeCommand("raftLab.followAccounts")
      : refuse(
          l10n.t(
            "Raft Lab knows the logs of your own nodes only from their messages. The panel shows them.",
          ),
        );
  };
  const whileThere = whileRunning(open);
  return async (raw, parts, isByHand) => {
    const { latest, state } = parts.lab;
    if (latest !== undefined) return await open(raw, latest, parts);
    // Without a cluster, the panel can only show another run, whose nodes have no files.
    if (state.kind === "idle" && !isPanelArgument(raw)) {
      const opened = await openStoredFile(raw, which, parts);
      if (opened !== "noCluster") return opened;
    }
    return await whileThere(raw, parts, isByHand);
  };
}

/**
 * If a key of the panel called the command, the argument is the node that is selected in the panel, if
 * there is one.
 */
function meantBy(raw: unknown, { panel }: Parts): unknown {
  return isSelectedArgument(raw) ? (selectedNode(panel.session) ?? undefined) : raw;
}

/**
 * Stops the cluster, also if the panel shows something else: nothing is lost by that. The panel then
 * returns to the cluster, so that the user sees it end.
 */
function stopCluster(
  _raw: unknown,
  _running: RunningCluster,
  { lab, panel }: Parts,
  isByHand: boolean,
): Promise<void> {
  if (isByHand && shownBy(panel) !== "live") returnToLive(panel);
  return lab.stop();
}

/**
 * Sets the speed of the run that the user looks at. That may be a scenario or a saved run, while the
 * cluster goes on behind it.
 */
function setSpeedOfShown(raw: unknown, parts: Parts, isByHand: boolean): unknown {
  const { panel, lab } = parts;
  const isOfRecording = isPlayed(panel) && (panel.hasFocus || lab.running === undefined);
  const isOfOwnPast = lab.latest?.isOwnProgram === true && shownBy(panel) === "past";
  if (isOfRecording || isOfOwnPast) return setPlaybackSpeed(raw, parts);
  return onOurNodes(setSpeed)(raw, parts, isByHand);
}
