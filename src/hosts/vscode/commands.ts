import { commands, l10n, type Disposable } from "vscode";
import {
  isAskedByHand,
  isPanelArgument,
  isSelectedArgument,
  justReturned,
} from "./ui/arguments.ts";
import { refuseBusy } from "./window/busy.ts";
import { loadClusterBundle } from "./window/cluster-bundle.ts";
import type { ClusterCommand } from "./cluster/cluster-commands.ts";
import { followAccounts } from "./node-output/follow-accounts.ts";
import type { RunningCluster } from "./window/running-cluster.ts";
import { isGuest, refuseOverGuest, returnToLive, shownBy } from "./window/live-first.ts";
import { commandIds, type CommandId } from "./ui/manifest.ts";
import type * as momentsEntry from "./timeline/moments-entry.ts";
import { refuse, refuseFailed } from "./ui/notifications.ts";
import {
  goLive,
  nextEvent,
  playOrPause,
  previousEvent,
  showPanel,
  stepBack,
  stepForward,
} from "./timeline/panel-commands.ts";
import type { Parts } from "./window/parts.ts";
import {
  closeRun,
  closeScenario,
  playScenario,
  playsRecording,
  setScenarioSpeed,
} from "./scenarios/scenario-commands.ts";
import { selectedNode } from "./ui/selected.ts";
import { loadTourBundle } from "./tour/tour-bundle.ts";
import { endTour, startTour, tourBack, tourNext } from "./tour/tour-commands.ts";
import { closeSimulation } from "./window/show-run.ts";
import { openWalkthrough } from "./tour/walkthrough-contexts.ts";

/**
 * Carries out a command. `raw` is its argument, which can be anything; api.ts tells the answers. `isByHand`
 * is true if a user called the command and may be looking at the panel.
 */
type Command = (raw: unknown, parts: Parts, isByHand: boolean) => unknown;

/**
 * These commands only need to be passed on to the running cluster. A list is shorter than a function for
 * each.
 */
const toCluster = [
  "crashNode",
  "restartNode",
  "transferLeadership",
  "takeSnapshot",
  "submitEntry",
  "submitEntryToNode",
  "pauseCluster",
  "resumeCluster",
  "checkCluster",
  "readValue",
  "addNode",
  "removeNode",
  "partition",
  "isolateNode",
  "healEverything",
  "cutLink",
  "healLink",
  "disturbNetwork",
  "dropMessage",
  "duplicateMessage",
  "holdMessage",
  "timeOutNode",
  "crashMidWrite",
] as const satisfies readonly ClusterCommand[];

type Other = Exclude<CommandId, `raftLab.${(typeof toCluster)[number]}`>;

const others: Readonly<Record<Other, Command>> = {
  "raftLab.startCluster": async (raw, parts) => {
    const bundle = await loadClusterBundle();
    return await bundle.startCluster(raw, bundle, parts);
  },
  "raftLab.stopCluster": whileRunning(stopCluster),
  "raftLab.startSimulation": async (raw, parts) => {
    const [{ startSimulation }, bundle] = await Promise.all([
      import("./simulation/simulation-entry.ts"),
      loadClusterBundle(),
    ]);
    return await startSimulation(raw, bundle, parts);
  },
  "raftLab.closeSimulation": (_raw, parts) => closeSimulation(parts),
  "raftLab.goOnFromHere": async (raw, parts) => {
    const [{ goOnFromHere }, bundle] = await Promise.all([
      import("./simulation/simulation-entry.ts"),
      loadClusterBundle(),
    ]);
    return await goOnFromHere(raw, bundle, parts);
  },
  "raftLab.showRun": onMoment("showOtherRun"),
  "raftLab.setSpeed": setSpeed,
  "raftLab.openNodeAccount": onFiles("openNodeAccount", "account"),
  "raftLab.openReplicatedLog": onFiles("openReplicatedLog", "log"),
  "raftLab.checkLogs": onLogs("checkLogs"),
  "raftLab.playLogs": onLogs("playLogs"),
  "raftLab.teachForm": onLogs("teachForm"),
  "raftLab.goToSameEntry": onLogs("goToSameEntry"),
  "raftLab.treatAsRaftLog": onLogs("treatAsRaftLog"),
  "raftLab.showPanel": showPanel,
  "raftLab.followAccounts": followAccounts,
  "raftLab.playOrPause": playOrPause,
  "raftLab.stepForward": stepForward,
  "raftLab.stepBack": stepBack,
  "raftLab.nextEvent": nextEvent,
  "raftLab.previousEvent": previousEvent,
  "raftLab.goLive": goLive,
  "raftLab.addBookmark": onMoment("addBookmark"),
  "raftLab.removeBookmark": onMoment("removeBookmark"),
  "raftLab.nextBookmark": onMoment("nextBookmark"),
  "raftLab.previousBookmark": onMoment("previousBookmark"),
  "raftLab.goToBookmark": onMoment("goToBookmark"),
  "raftLab.runUntil": onMoment("runUntil"),
  "raftLab.copyNodeState": onMoment("copyNodeState"),
  "raftLab.copyEntry": onMoment("copyEntry"),
  "raftLab.startTour": startTour,
  "raftLab.tourNext": tourNext,
  "raftLab.tourBack": tourBack,
  "raftLab.endTour": endTour,
  "raftLab.openWalkthrough": openWalkthrough,
  "raftLab.breakFile": async (raw, parts) => (await loadTourBundle()).breakFile(raw, parts),
  "raftLab.playScenario": playScenario,
  "raftLab.closeScenario": closeScenario,
  "raftLab.restartLanguageServer": (_raw, { language }) => language.restart(),
  "raftLab.saveRun": async (raw, parts) => (await loadClusterBundle()).saveRun(raw, parts),
  "raftLab.writeReport": async (raw, parts) => (await loadClusterBundle()).writeReport(raw, parts),
  "raftLab.openRun": async (raw, parts) => (await loadClusterBundle()).openRun(raw, parts),
  "raftLab.openLastRun": async (raw, parts) => (await loadClusterBundle()).openLastRun(raw, parts),
  "raftLab.closeRun": closeRun,
  "raftLab.exportPicture": onMoment("exportPicture"),
  "raftLab.recordTest": onRecordings("record"),
  "raftLab.goToCode": onRecordings("goToCode"),
  "raftLab.showFinding": onRecordings("showFinding"),
  "raftLab.explainRun": onRecordings("explainRun"),
  "raftLab.markClass": async (raw, parts) =>
    (await import("./marking/marking-entry.ts")).markClass(raw, parts),
  "raftLab.showOutput": (_raw, { channel }) => channel.show(true),
};

const functions = new Map<string, Command>([
  ...Object.entries(others),
  ...toCluster.map((name) => [`raftLab.${name}`, onCluster(name)] as const),
]);

export function registerCommands(parts: Parts): readonly Disposable[] {
  return commandIds.map((id) =>
    commands.registerCommand(id, (...given: readonly unknown[]) =>
      performed(async () => {
        // The palette passes no argument.
        if (given.length === 0) await parts.panel.focusReturned();
        return await functions.get(id)?.(given[0], parts, isAskedByHand(given));
      }, parts),
    ),
  );
}

async function performed(command: () => unknown, { channel }: Parts): Promise<unknown> {
  try {
    return await command();
  } catch (error) {
    return refuseFailed(error, channel);
  }
}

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
function onCluster(name: ClusterCommand): Command {
  return whileRunning((raw, running, parts, isByHand) => {
    const { panel } = parts;
    const shown = isByHand ? shownBy(panel) : "live";
    if (isGuest(shown)) return refuseOverGuest(shown);
    const meant = meantBy(raw, parts);
    if (shown === "past") returnToLive(panel);
    const given = shown === "past" ? justReturned(meant) : meant;
    return running.bundle.clusterCommands[name](given, running, parts);
  });
}

/**
 * Makes a command that opens files of a node. They tell of the past, too, so the panel need not return to
 * the present. They also exist after the cluster was stopped, and the next day. A simulation has no files.
 */
function onFiles(name: ClusterCommand, which: "account" | "log"): Command {
  const open = (raw: unknown, cluster: RunningCluster, parts: Parts) => {
    const shown = isPanelArgument(raw) ? shownBy(parts.panel) : "live";
    if (isGuest(shown)) return refuseOverGuest(shown);
    return cluster.bundle.clusterCommands[name](meantBy(raw, parts), cluster, parts);
  };
  const whileThere = whileRunning(open);
  return async (raw, parts, isByHand) => {
    const { latest, state } = parts.lab;
    if (latest !== undefined) return await open(raw, latest, parts);
    // Without a cluster, the panel can only show another run, whose nodes have no files.
    if (state.kind === "idle" && !isPanelArgument(raw)) {
      const opened = await (await loadClusterBundle()).openStoredFile(raw, which, parts);
      if (opened !== "noCluster") return opened;
    }
    return await whileThere(raw, parts, isByHand);
  };
}

/** Makes a command about logs. Their bundle is loaded on first use. */
function onLogs(
  name: "checkLogs" | "playLogs" | "teachForm" | "goToSameEntry" | "treatAsRaftLog",
): Command {
  return async (raw, parts) => (await import("./logs/logs-entry.ts"))[name](raw, parts);
}

/** Makes a command about the moment that the panel shows, in whichever run. */
function onMoment(name: keyof typeof momentsEntry): Command {
  return async (raw, parts) => (await import("./timeline/moments-entry.ts"))[name](raw, parts);
}

/** Makes a command for the tests of a student's own Raft. Their bundle is loaded on first use. */
function onRecordings(name: "record" | "goToCode" | "showFinding" | "explainRun"): Command {
  return async (raw, { studentLabs }) => (await studentLabs.load())[name](raw);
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
function setSpeed(raw: unknown, parts: Parts, isByHand: boolean): unknown {
  const { panel, lab } = parts;
  const isOfRecording = playsRecording(panel) && (panel.hasFocus || lab.running === undefined);
  return isOfRecording ? setScenarioSpeed(raw, parts) : onCluster("setSpeed")(raw, parts, isByHand);
}
