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
  /** Without this, the tool is always in the menu. */
  readonly button?: {
    readonly words: string;
    /** The widths of the page from which the tool has a button, and from which this shows its words. */
    readonly from: readonly [icon: number, words: number];
  };
}

/** The tools in groups, none of them empty. Each tool is either a button or an item of the menu. */
export interface Toolbar {
  readonly buttons: readonly (readonly (Tool & { readonly words: string })[])[];
  readonly menu: readonly (readonly Tool[])[];
}

/**
 * The tools that can do something now. Those of the usual lab are buttons, as far as a page of this width has
 * room for them. `node` is the selected node.
 */
export function toolbarOf(
  picture: Picture,
  node: NodePicture | undefined,
  width: number,
  say: Say,
): Toolbar {
  // Nobody can act on the nodes of a scenario, a recording or a saved run.
  const hasCluster = !isOnlyWatched(picture.source);
  const isButton = ({ button }: Tool) => button !== undefined && width >= button.from[0];
  // A button that is pressed again and again keeps its place at the end of the run, or the next click would hit another.
  const fits = (each: Tool) =>
    each.isEnabled || (isButton(each) && (!hasCluster || each.command === "previousEvent"));
  const groups = [
    timeTools(picture, say),
    canBeDebugged(picture.source) ? [debug(picture, say)] : [],
    bookmarkTools(picture, say),
    hasCluster ? clusterTools(picture, node, say) : [],
    [
      ...(isPlayedLog(picture.source) ? [] : [nodeOutput(say)]),
      ...(hasCluster ? fileTools(picture, node, say) : []),
      report(picture, say),
    ],
    [
      tool("saveRun", "save", say("Save Run…")),
      tool("exportPicture", "file-media", say("Export Picture…")),
      tool("stopCluster", "debug-stop", say("Stop the Cluster"), {
        isEnabled: isLive(picture.source),
      }),
    ],
  ].map((tools) => offeredBy(picture.source, tools.filter(fits)));
  const wordsOf = ({ button }: Tool) => (button && width >= button.from[1] ? button.words : "");
  return {
    buttons: groups
      .map((tools) => tools.filter(isButton).map((each) => ({ ...each, words: wordsOf(each) })))
      .filter((tools) => tools.length > 0),
    menu: groups
      .map((tools) => tools.filter((each) => !isButton(each)))
      .filter((tools) => tools.length > 0),
  };
}

function timeTools({ clock, source }: Picture, say: Say): readonly Tool[] {
  const isPast = clock.position === "past";
  const isPlayed = isOnlyWatched(source);
  const hasPast = clock.seq > 0;
  const { icon, title, words } = playing({ clock, source }, say);
  // A run that the user only watches is read step by step, and its toolbar has room for that.
  const step = (text: string): Pick<Tool, "button"> =>
    isPlayed ? { button: { words: text, from: [520, 1100] } } : {};
  // The clocks of another program cannot be stopped or slowed down. Only its past is played.
  const hasClock = isPast || isPlayed || !source.isObserved;
  const tools: readonly Tool[] = [
    tool("previousEvent", "debug-reverse-continue", say("Go to the Previous Major Event"), {
      key: "Shift+E",
      isEnabled: hasPast,
      button: { words: say("Previous"), from: [0, 1100] },
    }),
    tool("stepBack", "debug-step-back", say("Step Back"), {
      key: ",",
      isEnabled: hasPast,
      ...step(say("Step Back")),
    }),
    tool("playOrPause", icon, title, {
      key: "Space",
      isEnabled: isPast || isPlayed || isLive(source),
      button: { words, from: [0, 740] },
    }),
    tool("stepForward", "debug-step-over", say("Step Forward"), {
      key: ".",
      isEnabled: isPast,
      ...step(say("Step")),
    }),
    tool("nextEvent", "debug-continue", say("Go to the Next Major Event"), {
      key: "E",
      isEnabled: isPast,
      button: { words: say("Next"), from: [0, 1100] },
    }),
    tool("setSpeed", "dashboard", say("Set Speed…"), {
      key: "S",
      isEnabled: isLive(source) || isPlayed || source.isObserved,
      button: { words: `${Number(clock.speed.toPrecision(2))}×`, from: [560, 560] },
    }),
    tool("goLive", "broadcast", isGoingOn(source) ? say("Return to Live") : say("Go to the End"), {
      key: "L",
      isEnabled: isPast,
    }),
    tool("runUntil", "target", say("Run Until…"), { key: "U" }),
    // We cannot run the nodes of a recording, so a recording has no branches.
    tool("goOnFromHere", "git-branch", say("Branch From Here"), {
      key: "H",
      isEnabled: !source.isObserved,
      ...(isPast &&
        !source.isObserved && { button: { words: say("Branch From Here"), from: [480, 980] } }),
    }),
  ];
  return tools.filter(({ command }) => hasClock || !["playOrPause", "setSpeed"].includes(command));
}

function playing({ clock, source }: Pick<Picture, "clock" | "source">, say: Say) {
  const [play, pause] = [{ icon: "play" }, { icon: "debug-pause", words: say("Pause") }];
  if (clock.position === "past" || isOnlyWatched(source)) {
    return clock.runs
      ? { ...pause, title: say("Pause") }
      : { ...play, words: say("Play"), title: say("Play") };
  }
  return source.state === "paused"
    ? { ...play, words: say("Resume"), title: say("Resume the Cluster") }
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
  if (!isLive(source)) return [isOfOwnNodes(source) ? startAgain(say) : start(source, say)];
  const hasUp = nodes.some(({ life }) => life === "running");
  const isUp = node?.life === "running";
  return [
    tool("submitEntry", "add", say("Submit Entry…"), {
      key: "C",
      isEnabled: hasUp,
      button: { words: say("Submit"), from: [0, 340] },
    }),
    tool("crashNode", "zap", say("Crash Node"), {
      key: "X",
      isEnabled: hasUp,
      ...of(isUp ? node : undefined),
      button: { words: say("Crash"), from: [0, 340] },
    }),
    tool("restartNode", "debug-restart", say("Restart Node"), {
      key: "X",
      isEnabled: nodes.some(({ life }) => life !== "running"),
      ...of(isUp ? undefined : node),
      button: { words: say("Restart"), from: [0, 480] },
    }),
    tool("partition", "split-horizontal", say("Partition Network…"), {
      key: "P",
      isEnabled: nodes.length > 1,
      button: { words: say("Partition"), from: [840, 840] },
    }),
    ...(isOfOwnNodes(source) ? [faultSeries(say)] : []),
    tool("readValue", "eye", say("Read Value…"), { isEnabled: hasUp, ...of(node) }),
    tool("addNode", "server-environment", say("Add Node"), { isEnabled: hasUp }),
  ];
}

function faultSeries(say: Say): Tool {
  return tool(
    "runFaultSeries",
    "beaker",
    say("Test with Faults: cut, delay and crash while clients write and read"),
    { button: { words: say("Test with Faults"), from: [0, 660] } },
  );
}

function nodeOutput(say: Say): Tool {
  return tool("followAccounts", "output", say("Follow Node Output"), {
    key: "F",
    button: { words: say("Node Output"), from: [400, 650] },
  });
}

function debug({ clock }: Picture, say: Say): Tool {
  return tool("debugMoment", "debug-alt", say("Debug the Moment That Is Shown"), {
    isEnabled: clock.seq > 0,
    button: { words: say("Debug"), from: [0, 1100] },
  });
}

/** Below a diagnosis, the way back to its moment needs the room of this button. */
function report({ source }: Picture, say: Say): Tool {
  const button = { words: say("Report"), from: [0, 380] } as const;
  return tool(
    "writeReport",
    "notebook",
    say("Write Lab Report"),
    hasDiagnosis(source) ? {} : { button },
  );
}

function fileTools({ source }: Picture, node: NodePicture | undefined, say: Say): readonly Tool[] {
  const file = { isEnabled: isWithFiles(source), ...of(node) };
  return [
    tool("openNodeAccount", "note", say("Open Node Output"), { key: "A", ...file }),
    tool("openReplicatedLog", "list-ordered", say("Open Replicated Log"), { key: "G", ...file }),
    tool("checkCluster", "checklist", say("Check Cluster Now"), {
      key: "K",
      isEnabled: isLive(source),
    }),
  ];
}

function start(source: Picture["source"], say: Say): Tool {
  const { command, title } = wayToStart(source, say);
  return tool(command, "debug-start", title, { button: { words: title, from: [0, 340] } });
}

function startAgain(say: Say): Tool {
  return tool("startOwnNodes", "debug-start", say("Start My Own Nodes Again"), {
    isAgain: true,
    button: { words: say("Start Again"), from: [0, 340] },
  });
}

function tool(command: PanelCommand, icon: string, title: string, more?: Partial<Tool>): Tool {
  return { command, icon, title, key: "", isEnabled: true, ...more };
}

/** Tells the command which node is selected. */
function of(node: NodePicture | undefined): Pick<Tool, "node"> {
  return node === undefined ? {} : { node: node.id };
}
