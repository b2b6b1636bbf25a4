import type { NodeId } from "../../../raft/index.ts";
import type { Say } from "../../wording/index.ts";
import { isWithFiles } from "../inspector/model.ts";
import { offeredBy, wayToStart } from "../cluster/offered.ts";
import {
  canBeDebugged,
  hasDiagnosis,
  isGoingOn,
  isLive,
  isOfOwnNodes,
  isOnlyWatched,
  isPlayedLog,
  type NodePicture,
  type PanelCommand,
  type Picture,
} from "../protocol/protocol.ts";

/** A button of the toolbar, or an item of its menu. */
export interface Tool {
  readonly command: PanelCommand;
  readonly icon: string;
  readonly title: string;
  readonly key: string;
  readonly isEnabled: boolean;
  /** The node on which the command acts. */
  readonly node?: NodeId;
  readonly isAgain?: true;
  /** The text of its button. Without this, the tool is always in the menu. */
  readonly label?: string;
}

/** All tools of a run, in groups. Which of them have a label depends on the run, but not on its moment. */
export interface Tools {
  readonly cluster: readonly Tool[];
  readonly time: readonly Tool[];
  readonly bookmarks: readonly Tool[];
  readonly files: readonly Tool[];
  readonly run: readonly Tool[];
}

/** `node` is the selected node. */
export function toolsOf(picture: Picture, node: NodePicture | undefined, say: Say): Tools {
  const { source } = picture;
  // Nobody can act on the nodes of a scenario, a recording or a saved run.
  const hasCluster = !isOnlyWatched(source);
  return {
    cluster: offeredBy(source, hasCluster ? clusterTools(picture, node, say) : []),
    time: offeredBy(source, timeTools(picture, say)),
    bookmarks: offeredBy(source, bookmarkTools(picture, say)),
    files: offeredBy(source, [
      ...(canBeDebugged(source) ? [debug(picture, say)] : []),
      ...(isWithFiles(source) ? fileTools(node, say) : []),
      ...(isPlayedLog(source) ? [] : [nodeOutput(say)]),
      report(picture, say),
    ]),
    run: offeredBy(source, [
      tool("checkCluster", "checklist", say("Check Cluster Now"), {
        key: "K",
        isEnabled: isLive(source),
      }),
      tool("saveRun", "save", say("Save Run…")),
      tool("exportPicture", "file-media", say("Export Picture…")),
      tool("stopCluster", "debug-stop", say("Stop the Cluster"), { isEnabled: isLive(source) }),
    ]),
  };
}

function timeTools({ clock, source }: Picture, say: Say): readonly Tool[] {
  const isPast = clock.position === "past";
  const isPlayed = isOnlyWatched(source);
  const hasPast = clock.seq > 0;
  const { icon, title, label } = playing({ clock, source }, say);
  // The clocks of another program cannot be stopped or slowed down. Only its past is played.
  const hasClock = isPlayed || (source.isObserved ? isPast : isLive(source));
  return [
    tool("previousEvent", "debug-reverse-continue", say("Go to the Previous Major Event"), {
      key: "Shift+E",
      isEnabled: hasPast,
      label: say("Previous"),
    }),
    // A run that the user only watches is read step by step, and its toolbar has room for that.
    tool("stepBack", "debug-step-back", say("Step Back"), {
      key: ",",
      isEnabled: hasPast,
      ...(isPlayed && { label: say("Step Back") }),
    }),
    tool("stepForward", "debug-step-over", say("Step Forward"), {
      key: ".",
      isEnabled: isPast,
      ...(isPlayed && { label: say("Step") }),
    }),
    tool("nextEvent", "debug-continue", say("Go to the Next Major Event"), {
      key: "E",
      isEnabled: isPast,
      label: say("Next"),
    }),
    // We cannot run the nodes of a recording, so a recording has no branches.
    tool("goOnFromHere", "git-branch", say("Branch From Here"), {
      key: "H",
      isEnabled: !source.isObserved,
      ...(!source.isObserved && { label: say("Branch") }),
    }),
    tool("playOrPause", icon, title, { key: "Space", isEnabled: isPast || hasClock, label }),
    tool("setSpeed", "dashboard", say("Set Speed…"), {
      key: "S",
      isEnabled: hasClock,
      label: `${Number(clock.speed.toPrecision(2))}×`,
    }),
    tool("goLive", "broadcast", isGoingOn(source) ? say("Return to Live") : say("Go to the End"), {
      key: "L",
      isEnabled: isPast,
    }),
    tool("runUntil", "target", say("Run Until…"), { key: "U" }),
  ];
}

function playing({ clock, source }: Pick<Picture, "clock" | "source">, say: Say) {
  const play = { icon: "play", label: say("Play"), title: say("Play") };
  const pause = { icon: "debug-pause", label: say("Pause"), title: say("Pause") };
  if (clock.position === "past" || isOnlyWatched(source)) return clock.runs ? pause : play;
  if (source.isObserved) return play;
  return source.state === "paused"
    ? { ...play, label: say("Resume"), title: say("Resume the Cluster") }
    : { ...pause, title: say("Pause the Cluster") };
}

function bookmarkTools({ bookmarks }: Picture, say: Say): readonly Tool[] {
  const add = tool("addBookmark", "bookmark", say("Set Bookmark…"), { key: "M" });
  if (bookmarks.length === 0) return [add];
  return [
    add,
    tool("nextBookmark", "arrow-right", say("Go to the Next Bookmark"), { key: "J" }),
    tool("previousBookmark", "arrow-left", say("Go to the Previous Bookmark"), { key: "Shift+J" }),
    tool("goToBookmark", "list-unordered", say("Go to Bookmark…")),
  ];
}

function clusterTools(
  { source, nodes }: Picture,
  node: NodePicture | undefined,
  say: Say,
): readonly Tool[] {
  const canAct = isLive(source);
  const hasUp = canAct && nodes.some(({ life }) => life === "running");
  const isUp = node?.life === "running";
  const submit = tool("submitEntry", "add", say("Submit Entry"), {
    key: "C",
    isEnabled: hasUp,
    label: say("Submit"),
  });
  return [
    canAct ? submit : start(source, say),
    tool("crashNode", "zap", say("Crash Node"), {
      key: "X",
      isEnabled: hasUp,
      ...of(isUp ? node : undefined),
      label: say("Crash"),
    }),
    tool("restartNode", "debug-restart", say("Restart Node"), {
      key: "X",
      isEnabled: canAct && nodes.some(({ life }) => life !== "running"),
      ...of(isUp ? undefined : node),
      label: say("Restart"),
    }),
    tool("partition", "split-horizontal", say("Partition Network…"), {
      key: "P",
      isEnabled: canAct && nodes.length > 1,
      label: say("Partition"),
    }),
    ...(isOfOwnNodes(source) ? [faultSeries(canAct, say)] : []),
    tool("timeOutNode", "bell", say("Force Election Timeout"), {
      key: "T",
      isEnabled: hasUp,
      ...of(node),
    }),
    tool("readValue", "eye", say("Read Value…"), { isEnabled: hasUp, ...of(node) }),
    tool("addNode", "server-environment", say("Add Node"), { isEnabled: hasUp }),
  ];
}

function faultSeries(isEnabled: boolean, say: Say): Tool {
  const label = say("Test with Faults");
  return tool("runFaultSeries", "beaker", label, { isEnabled, label });
}

function nodeOutput(say: Say): Tool {
  return tool("followAccounts", "output", say("Show Node Output"), {
    key: "F",
    label: say("Node Output"),
  });
}

function debug({ clock }: Picture, say: Say): Tool {
  return tool("debugMoment", "debug-alt", say("Debug the Moment That Is Shown"), {
    isEnabled: clock.seq > 0,
    label: say("Debug"),
  });
}

/** Below a diagnosis, the way back to its moment needs the room of this button. */
function report({ source }: Picture, say: Say): Tool {
  const button = hasDiagnosis(source) ? {} : { label: say("Report") };
  return tool("writeReport", "notebook", say("Write Lab Report"), button);
}

function fileTools(node: NodePicture | undefined, say: Say): readonly Tool[] {
  return [
    tool("openReplicatedLog", "list-ordered", say("Open Log Files"), {
      key: "G",
      label: say("Log Files"),
    }),
    tool("openNodeAccount", "note", say("Open Node Output as a File"), { key: "A", ...of(node) }),
  ];
}

function start(source: Picture["source"], say: Say): Tool {
  if (isOfOwnNodes(source)) {
    return tool("startOwnNodes", "debug-start", say("Start My Own Nodes Again"), {
      isAgain: true,
      label: say("Start Again"),
    });
  }
  const { command, title } = wayToStart(source, say);
  return tool(command, "debug-start", title, { label: title });
}

function tool(command: PanelCommand, icon: string, title: string, more?: Partial<Tool>): Tool {
  return { command, icon, title, key: "", isEnabled: true, ...more };
}

/** Tells the command which node is selected. */
function of(node: NodePicture | undefined): Pick<Tool, "node"> {
  return node === undefined ? {} : { node: node.id };
}
