import { hasNodeFiles } from "../inspector/model.ts";
import { filterAvailableButtons, startClusterCommand } from "../cluster/available-commands.ts";
import {
  canBeDebugged,
  hasDiagnosis,
  hidesOwnCluster,
  isLive,
  isRunInProgress,
  isWatchOnly,
  traitsOf,
  type CommandTarget,
  type NodePicture,
  type PanelCommand,
  type PanelPicture,
  type Selection,
} from "../protocol/protocol.ts";
import { nodeNameLookup } from "../cluster/node-status.ts";
import { shownDiagnosis } from "../cluster/shown-diagnosis.ts";
import type { SelectionTools } from "./selection-tools.ts";

/** A button of the toolbar, or an item of its menu. */
export interface Tool {
  readonly command: PanelCommand;
  readonly icon: string;
  readonly title: string;
  readonly key: string;
  readonly isEnabled: boolean;
  readonly target?: CommandTarget;
  /** The text of its button. Without this, the tool is always in the menu. */
  readonly label?: string;
}

/** All tools of a run, in groups. */
export interface Tools {
  readonly selection: readonly Tool[];
  /** The selection has a menu of its own, with all of its actions. */
  readonly hasOwnMenu: boolean;
  /** Only while the network has a fault at the moment shown. */
  readonly heal?: Tool;
  readonly cluster: readonly Tool[];
  readonly time: readonly Tool[];
  readonly bookmarks: readonly Tool[];
  readonly files: readonly Tool[];
  readonly run: readonly Tool[];
}

/** Whether Details and the menu stand in the headline. A diagnosis or a lesson may take the headline away. */
export function hasToolsInHeadline(picture: PanelPicture): boolean {
  return picture.beat === null && shownDiagnosis(picture) === undefined;
}

export function toolsOf(
  picture: PanelPicture,
  selection: Selection | null,
  selected: SelectionTools | undefined,
): Tools {
  const { source, nodes, cutLinks, disturbances } = picture;
  const node = nodes.find(({ id }) => selection?.kind === "node" && id === selection.node);
  // Nobody can act on the nodes of a scenario, a recording or a saved run.
  const hasCluster = !isWatchOnly(source);
  const hasFault =
    cutLinks.length > 0 || disturbances.some(({ delay, loss }) => delay.max > 0 || loss > 0);
  const stop = hidesOwnCluster(source) ? "Stop the Simulation" : "Stop the Cluster";
  return {
    selection: (selected?.actions ?? []).map(({ text, key = "", ...action }) => ({
      ...action,
      key,
      title: text,
      label: text,
    })),
    hasOwnMenu: selected?.node !== undefined,
    ...(hasFault &&
      isLive(source) && { heal: tool("healEverything", "link", "Heal", { key: "Shift+H" }) }),
    cluster: filterAvailableButtons(source, hasCluster ? clusterTools(picture, node) : []),
    time: filterAvailableButtons(source, timeTools(picture)),
    bookmarks: filterAvailableButtons(source, bookmarkTools(picture)),
    files: filterAvailableButtons(source, [
      ...(canBeDebugged(source) ? [debug(picture)] : []),
      ...(hasNodeFiles(source) && !hidesOwnCluster(source) ? fileTools(node) : []),
      ...(traitsOf(source).hasNodeOutput ? [nodeOutput()] : []),
      report(picture),
    ]),
    run: filterAvailableButtons(source, [
      tool("checkCluster", "checklist", "Check Cluster Now", {
        key: "K",
        isEnabled: isLive(source),
      }),
      tool("saveRun", "save", "Save Run…"),
      tool("exportPicture", "file-media", "Export Picture…"),
      ...(hasNodeFiles(source) && isLive(source)
        ? [tool("startCluster", "discard", "Start Over…", { target: { isAgain: true } })]
        : []),
      tool("stopCluster", "debug-stop", stop, { isEnabled: isLive(source) }),
    ]),
  };
}

function timeTools({ clock, source }: PanelPicture): readonly Tool[] {
  const isPast = clock.position === "past";
  const isPlayed = isWatchOnly(source);
  const isPaused = isLive(source) && (source.state === "paused" || source.isStepping === true);
  const hasPast = clock.seq > 0;
  const { icon, title, label, target } = playing({ clock, source });
  // The clocks of another program cannot be stopped or slowed down. Only its past is played.
  const hasClock = isPlayed || (source.isObserved ? isPast : isLive(source));
  return [
    tool("previousEvent", "debug-reverse-continue", "Go to the Previous Major Event", {
      key: "Shift+E",
      isEnabled: hasPast,
      label: "Previous",
    }),
    tool("stepBack", "debug-step-back", "Step Back", {
      key: ",",
      isEnabled: hasPast,
      label: "Step Back",
    }),
    tool("stepForward", "debug-step-over", "Step Forward", {
      key: ".",
      isEnabled: isPast || isPaused,
      label: "Step",
    }),
    tool("nextEvent", "debug-continue", "Go to the Next Major Event", {
      key: "E",
      isEnabled: isPast,
      label: "Next",
    }),
    // We cannot run the nodes of a recording, so a recording has no branches.
    tool("goOnFromHere", "git-branch", "Branch From Here", {
      key: "H",
      isEnabled: !source.isObserved,
      ...(!source.isObserved && { label: "Branch" }),
    }),
    tool("playOrPause", icon, title, {
      key: "Space",
      isEnabled: isPast || hasClock,
      label,
      target,
    }),
    tool("setSpeed", "dashboard", "Set Speed…", {
      key: "S",
      isEnabled: hasClock,
      label: `${Number(clock.speed.toPrecision(2))}×`,
    }),
    tool("goLive", "broadcast", isRunInProgress(source) ? "Return to Live" : "Go to the End", {
      key: "L",
      isEnabled: isPast,
    }),
    tool("runUntil", "target", "Run Until…", { key: "U" }),
  ];
}

function playing({ clock, source }: Pick<PanelPicture, "clock" | "source">) {
  const play = { icon: "play", label: "Play", title: "Play", target: { plays: true } };
  const pause = { icon: "debug-pause", label: "Pause", title: "Pause", target: { plays: false } };
  if (clock.position === "past" || isWatchOnly(source)) return clock.runs ? pause : play;
  if (source.isObserved || !isRunInProgress(source)) return play;
  return source.state === "paused"
    ? { ...play, label: "Resume", title: "Resume the Cluster" }
    : { ...pause, title: "Pause the Cluster" };
}

function bookmarkTools({ bookmarks }: PanelPicture): readonly Tool[] {
  const add = tool("addBookmark", "bookmark", "Set Bookmark…", { key: "M" });
  if (bookmarks.length === 0) return [add];
  return [
    add,
    tool("nextBookmark", "arrow-right", "Go to the Next Bookmark", { key: "J" }),
    tool("previousBookmark", "arrow-left", "Go to the Previous Bookmark", { key: "Shift+J" }),
    tool("goToBookmark", "list-unordered", "Go to Bookmark…"),
  ];
}

function clusterTools(picture: PanelPicture, node: NodePicture | undefined): readonly Tool[] {
  const { source, nodes } = picture;
  const nameOf = nodeNameLookup(picture);
  // A button asks for its node, unless there is no choice. Then it names the node.
  const only = (among: readonly NodePicture[]) => (among.length === 1 ? among[0] : undefined);
  const up = only(nodes.filter(({ life }) => life === "running"));
  const down = only(nodes.filter(({ life }) => life !== "running"));
  const canAct = isLive(source);
  const hasUp = canAct && nodes.some(({ life }) => life === "running");
  const submit = tool("submitEntry", "add", "Submit Entry", {
    key: "C",
    isEnabled: hasUp,
    label: "Submit",
  });
  return [
    ...(canAct ? [submit] : hidesOwnCluster(source) ? [] : [start(source)]),
    tool("crashNode", "zap", "Crash Node", {
      key: "X",
      isEnabled: hasUp,
      ...of(up),
      label: up === undefined ? "Crash…" : `Crash ${nameOf(up.id)}`,
    }),
    tool("restartNode", "debug-restart", "Restart Node", {
      key: "X",
      isEnabled: canAct && nodes.some(({ life }) => life !== "running"),
      ...of(down),
      label: down === undefined ? "Restart…" : `Restart ${nameOf(down.id)}`,
    }),
    tool("partition", "split-horizontal", "Partition Network…", {
      key: "P",
      isEnabled: canAct && nodes.length > 1,
      label: "Partition…",
    }),
    ...(traitsOf(source).isOwnProject ? [faultSeries(canAct)] : []),
    tool("timeOutNode", "bell", "Force Election Timeout", {
      key: "T",
      isEnabled: hasUp,
      ...of(node),
    }),
    tool("readValue", "eye", "Read Value…", { isEnabled: hasUp, ...of(node) }),
    tool("addNode", "server-environment", "Add Node", { isEnabled: hasUp }),
  ];
}

function faultSeries(isEnabled: boolean): Tool {
  const label = "Test with Faults";
  return tool("runFaultSeries", "beaker", label, { isEnabled, label });
}

function nodeOutput(): Tool {
  return tool("followAccounts", "output", "Show Node Output", { key: "F", label: "Node Output" });
}

function debug({ clock }: PanelPicture): Tool {
  return tool("debugMoment", "debug-alt", "Debug the Moment That Is Shown", {
    isEnabled: clock.seq > 0,
    label: "Debug",
  });
}

/** Below a diagnosis, the way back to its moment needs the room of this button. */
function report({ source }: PanelPicture): Tool {
  const button = hasDiagnosis(source) ? {} : { label: "Report" };
  return tool("writeReport", "notebook", "Write Lab Report", button);
}

function fileTools(node: NodePicture | undefined): readonly Tool[] {
  return [
    tool("openReplicatedLog", "list-ordered", "Open Replicated Log", {
      key: "G",
      label: "Log Files",
    }),
    tool("openNodeAccount", "note", "Open Node Output as a File", { key: "A", ...of(node) }),
  ];
}

function start(source: PanelPicture["source"]): Tool {
  if (traitsOf(source).isOwnProject) {
    return tool("startOwnNodes", "debug-start", "Start My Own Nodes Again", {
      target: { isAgain: true },
      label: "Start Again",
    });
  }
  const { command, title } = startClusterCommand(source);
  return tool(command, "debug-start", title, { label: title });
}

function tool(command: PanelCommand, icon: string, title: string, more?: Partial<Tool>): Tool {
  return { command, icon, title, key: "", isEnabled: true, ...more };
}

/** Tells the command which node is meant. */
function of(node: NodePicture | undefined): Pick<Tool, "target"> {
  return node === undefined ? {} : { target: { node: node.id } };
}
