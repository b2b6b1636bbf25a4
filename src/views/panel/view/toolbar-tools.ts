import type { Say } from "../../wording/index.ts";
import { isWithFiles } from "../inspector-model.ts";
import { isGoingOn, isLive, isOnlyWatched, type NodePicture, type Picture } from "../protocol.ts";
import { momentTools } from "./moment-tools.ts";
import type { Tool } from "./tool.ts";

/** The buttons of the toolbar, in groups. `node` is the selected node. */
export function toolsOf(
  picture: Picture,
  node: NodePicture | undefined,
  say: Say,
): readonly (readonly Tool[])[] {
  const times = [timeTools(picture, say), momentTools(picture, say)];
  const follow: Tool = {
    command: "followAccounts",
    icon: "library",
    title: say("Follow Accounts"),
    key: "F",
    isEnabled: true,
    isMinor: true,
  };
  // Nobody can act on the nodes of a scenario, a recording or a saved run, so there are no buttons
  // for that.
  if (isOnlyWatched(picture.source)) return [...times, [follow], keepingTools(say)];
  const files = [...fileTools(picture, node, say), ...keepingTools(say), startOrStop(picture, say)];
  return [...times, clusterTools(picture, node, say), [follow], files];
}

function timeTools({ clock, source }: Picture, say: Say): readonly Tool[] {
  const isPast = clock.position === "past";
  const isPlayed = isOnlyWatched(source);
  const hasPast = clock.seq > 0;
  const isEnabled = isPast || isPlayed || isLive(source);
  return [
    {
      command: "previousEvent",
      icon: "debug-reverse-continue",
      title: say("To the Previous Event That Matters"),
      key: "Shift+E",
      isEnabled: hasPast,
    },
    {
      command: "stepBack",
      icon: "debug-step-back",
      title: say("Step Back"),
      key: ",",
      isEnabled: hasPast,
    },
    { command: "playOrPause", key: "Space", isEnabled, ...playing({ clock, source }, say) },
    {
      command: "stepForward",
      icon: "debug-step-over",
      title: say("Step Forward"),
      key: ".",
      isEnabled: isPast,
    },
    {
      command: "nextEvent",
      icon: "debug-continue",
      title: say("To the Next Event That Matters"),
      key: "E",
      isEnabled: isPast,
    },
    {
      command: "goLive",
      icon: "broadcast",
      title: isGoingOn(source) ? say("Return to Live") : say("Go to the End"),
      key: "L",
      isEnabled: isPast,
      isMinor: true,
    },
    // We cannot run the nodes of a recording, so a recording cannot go on.
    ...(source.isObserved ? [] : [goOnFromHere(isPast, say)]),
    {
      command: "setSpeed",
      icon: "dashboard",
      title: say("Set Speed"),
      key: "S",
      isEnabled: isLive(source) || isPlayed,
      words: `${Number(clock.speed.toPrecision(2))}×`,
    },
  ];
}

function playing(
  { clock, source }: Pick<Picture, "clock" | "source">,
  say: Say,
): Pick<Tool, "icon" | "title"> {
  if (clock.position === "past" || isOnlyWatched(source)) {
    return clock.runs
      ? { icon: "debug-pause", title: say("Stop Playing") }
      : { icon: "play", title: say("Play") };
  }
  return source.state === "paused"
    ? { icon: "play", title: say("Resume the Cluster") }
    : { icon: "debug-pause", title: say("Pause the Cluster") };
}

function goOnFromHere(isPast: boolean, say: Say): Tool {
  const title = say("Branch From Here");
  const place = isPast ? { words: title } : { isMinor: true };
  return {
    command: "goOnFromHere",
    icon: "git-branch",
    title,
    key: "H",
    isEnabled: true,
    ...place,
  };
}

function clusterTools(
  { source, nodes }: Picture,
  node: NodePicture | undefined,
  say: Say,
): readonly Tool[] {
  const canAct = isLive(source);
  const hasUp = nodes.some(({ life }) => life === "running");
  const hasDown = nodes.some(({ life }) => life !== "running");
  const isDown = node !== undefined && node.life !== "running";
  const restart: Tool = {
    command: "restartNode",
    icon: "debug-restart",
    title: say("Restart Node"),
    key: "X",
    isEnabled: canAct,
  };
  const crash: Tool = {
    command: "crashNode",
    icon: "zap",
    title: say("Crash Node"),
    key: "X",
    isEnabled: canAct && hasUp,
    ...of(node),
    words: say("Crash"),
  };
  return [
    {
      command: "submitEntry",
      icon: "add",
      title: say("Submit Entry"),
      key: "C",
      isEnabled: canAct && hasUp,
      words: say("Submit"),
    },
    {
      command: "readValue",
      icon: "eye",
      title: say("Read Value"),
      key: "",
      isEnabled: canAct && hasUp,
      ...of(node),
      isMinor: true,
      words: say("Read"),
    },
    isDown ? { ...restart, ...of(node), words: say("Restart") } : crash,
    ...(isDown || !hasDown ? [] : [{ ...restart, key: "" }]),
    {
      command: "partition",
      icon: "split-horizontal",
      title: say("Partition Network"),
      key: "P",
      isEnabled: canAct && nodes.length > 1,
      isMinor: true,
    },
    {
      command: "addNode",
      icon: "server-environment",
      title: say("Add Node"),
      key: "",
      isEnabled: canAct && hasUp,
      isMinor: true,
      words: say("Add Node"),
    },
  ];
}

function fileTools({ source }: Picture, node: NodePicture | undefined, say: Say): readonly Tool[] {
  const hasFiles = isWithFiles(source);
  return [
    {
      command: "openNodeAccount",
      icon: "note",
      title: say("Open Account"),
      key: "A",
      isEnabled: hasFiles,
      ...of(node),
      isMinor: true,
    },
    {
      command: "openReplicatedLog",
      icon: "list-ordered",
      title: say("Open Replicated Log"),
      key: "G",
      isEnabled: hasFiles,
      ...of(node),
      isMinor: true,
    },
    {
      command: "checkCluster",
      icon: "checklist",
      title: say("Check Cluster Now"),
      key: "K",
      isEnabled: isLive(source),
      isMinor: true,
    },
  ];
}

/** The buttons that save the run, or a picture of it. */
function keepingTools(say: Say): readonly Tool[] {
  return [
    {
      command: "saveRun",
      icon: "save",
      title: say("Save Run…"),
      key: "",
      isEnabled: true,
      isMinor: true,
    },
    {
      command: "exportPicture",
      icon: "file-media",
      title: say("Export Picture…"),
      key: "",
      isEnabled: true,
      isRare: true,
    },
  ];
}

function startOrStop({ source }: Picture, say: Say): Tool {
  const always = { key: "", isEnabled: true, isMinor: true };
  return isLive(source)
    ? { command: "stopCluster", icon: "debug-stop", title: say("Stop the Cluster"), ...always }
    : { command: "startCluster", icon: "debug-start", title: say("Start Raft Cluster"), ...always };
}

/** Tells the command which node is selected. */
function of(node: NodePicture | undefined): Pick<Tool, "node"> {
  return node === undefined ? {} : { node: node.id };
}
