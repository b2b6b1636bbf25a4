import {
  panelCommandProperties,
  panelCommands,
  type ButtonGroup,
  type PanelPicture,
} from "../protocol/protocol.ts";
import type { Tool, Tools } from "./toolbar-tools.ts";
import {
  bandPadding,
  breakpoints,
  buttonPadding,
  clientGap,
  iconButtonWidth,
  maxClientWidth,
  minClientWidth,
  playButtonWidth,
  playerEndWidth,
  tightBackWidth,
  tightButtonPadding,
  tightToolGap,
  tinyPlayerEndWidth,
  toolGap,
  unitless,
} from "../drawing/sizes.ts";

/** Where the tools are. A button keeps its place while it is disabled; the menu has only enabled tools. */
export interface ToolbarLayout {
  /** Submit, or the button that starts a cluster, and Log Files. */
  readonly client: readonly ToolButton[];
  /** What can be done to the selection, or else to the cluster. */
  readonly actions: readonly ToolButton[];
  /** Not all actions of the selection have found room, so More… opens the menu. */
  readonly hasMoreActions: boolean;
  /** The cluster's Restart, which stays beside the actions of a selection while a node is down. */
  readonly restart: readonly ToolButton[];
  readonly player: readonly ToolButton[];
  /** In groups, none of them empty. */
  readonly menu: readonly (readonly Tool[])[];
}

export interface ToolButton extends Tool {
  /** Empty if the button shows only its icon. */
  readonly label: string;
}

export interface ToolbarSpace {
  /** The width of the panel. */
  readonly width: number;
  /** The width that other things take in the row of the actions. */
  readonly takenWidth: number;
  /** A run that the user only watches has its few buttons in the player. */
  readonly hasActionsBand: boolean;
  readonly showsDetails: boolean;
  /** Only for the player of a branch. `wayBack` is the label of that button, if it has one. */
  readonly branch?: { readonly wayBack: string | undefined } | undefined;
  readonly textWidth: (text: string) => number;
}

const pagePadding = 2 * bandPadding;
/** The fixed widths, each with its gap. */
const iconWidth = iconButtonWidth + tightToolGap;
const playWidth = playButtonWidth + tightToolGap;
const liveWidth = playerEndWidth + tightToolGap;
/** The room around a label: the padding, the two borders, and the gap after the button. */
const labelRoom = 2 * buttonPadding + 2 + toolGap;
const tightLabelRoom = 2 * tightButtonPadding + 2 + tightToolGap;
/** In a tiny panel, the word "paused" needs this width. */
const stateWidth = tinyPlayerEndWidth + tightToolGap;
/** The timeline keeps this much of the player's row. The clock takes the place of a timeline that stands above. */
const minTimelineWidth = 220;
/** Below these widths, the way back from a branch has two lines, the steps are icons, and the way back is an icon. */
export const branchBreakpoints = { tight: 520, stepIcons: 368, backIcon: 320 };
/** Enough for "simulated" with the way to the end. */
const branchStateWidth = 72;

/** Whether the user could take the run for another one: it is a branch, or is shown in place of their cluster. */
export function isBranchShown({ runs, source }: PanelPicture): boolean {
  return source.wayBack !== undefined || runs.some(({ isShown, from }) => isShown && from !== null);
}

/** VS Code's notifications cover the end of the player, so the way back stands at the top wherever it has room. */
export function hasWayBackInPlayer(width: number): boolean {
  return width < breakpoints.oneRow;
}

export function toolbarLayout(tools: Tools, space: ToolbarSpace): ToolbarLayout {
  const { cluster, selection, time, bookmarks, files, run } = tools;
  const { width, takenWidth, showsDetails, hasActionsBand } = space;
  const groups = [selection, cluster, files, time, bookmarks, run];
  const labelled = [cluster, files, time].flat().filter(({ label }) => label !== undefined);
  const pick = (group: ButtonGroup) =>
    panelCommands
      .filter((id) => panelCommandProperties[id].button === group)
      .flatMap((id) => labelled.filter(({ command }) => command === id));
  const hasCluster = cluster.length > 0;
  const hasAll = showsDetails || !hasCluster;
  const client = [...pick("primary"), ...pick("client")];
  const clientWidth =
    Math.max(minClientWidth, Math.min(maxClientWidth, (unitless.clientPercent / 100) * width)) +
    clientGap;
  const besideClient = width >= breakpoints.oneRow && client.length > 0 ? clientWidth : 0;
  const room = width - pagePadding - besideClient - takenWidth;
  const restart = restartBeside(tools, room, space);
  const free = restart.reduce((left, { label = "" }) => left - buttonWidth(label, space), room);
  const ofRun = [...pick("actions"), ...(hasAll ? pick("detailActions") : [])];
  const wanted = selection.length > 0 ? selection : hasActionsBand ? ofRun : [];
  const hasMoreActions =
    selection.length > 0 &&
    !tools.hasOwnMenu &&
    thatFit(wanted, free, space).length < wanted.length;
  const hasMore = hasMoreActions || tools.hasOwnMenu;
  const actions = actionsThatFit(wanted, free - (hasMore ? buttonWidth("More…", space) : 0), space);
  const player = thatFit(
    [...pick("player"), ...(hasAll ? pick("detailPlayer") : []), ...(hasActionsBand ? [] : ofRun)],
    width - pagePadding - widthBesidePlayerTools(space),
    space,
  );
  const shown = new Set([...client, ...actions, ...player]);
  const isOffered = (tool: Tool) =>
    tool.isEnabled &&
    !shown.has(tool) &&
    // The player has the way back, and the menu of a node has its other actions.
    tool.command !== "goLive" &&
    !(selection.includes(tool) && tools.hasOwnMenu) &&
    !(cluster.includes(tool) && selection.some(({ command }) => command === tool.command)) &&
    (showsDetails ||
      panelCommandProperties[tool.command].menu === "always" ||
      (hasAll && tool.label !== undefined));
  return {
    client: client.map((tool) => buttonOf(tool, space)),
    actions: actions.map((tool) => buttonOf(tool, space)),
    hasMoreActions,
    restart: restart.map((tool) => buttonOf(tool, space)),
    player: player.map((tool) => buttonOf(tool, space)),
    menu: groups.map((group) => group.filter(isOffered)).filter((group) => group.length > 0),
  };
}

/**
 * A selection may be long forgotten, and must not hide the way to restart a node. Restart becomes an icon before
 * it takes the room of an action, and the first two actions always stay. The key acts on the selection.
 */
function restartBeside(
  { cluster, selection }: Tools,
  room: number,
  space: ToolbarSpace,
): readonly Tool[] {
  const restart = cluster.find(({ command, isEnabled }) => command === "restartNode" && isEnabled);
  const [first] = selection;
  if (restart === undefined || first === undefined || first.command === restart.command) return [];
  const free = room - buttonWidth("More…", space);
  const title = restart.label ?? restart.title;
  const forms = [title, ""].map((label) => ({ ...restart, label, title, key: "" }));
  return [selection, selection.slice(0, 2)]
    .flatMap((own) => forms.filter((tool) => thatFit([...own, tool], free, space).includes(tool)))
    .slice(0, 1);
}

/** Restart becomes an icon before it leaves the row. */
function actionsThatFit(
  tools: readonly Tool[],
  room: number,
  space: ToolbarSpace,
): readonly Tool[] {
  const fitting = thatFit(tools, room, space);
  const next = tools[fitting.length];
  if (next?.command !== "restartNode" || !next.isEnabled) return fitting;
  return thatFit(
    [...fitting, { ...next, label: "", title: next.label ?? next.title }],
    room,
    space,
  );
}

function widthBesidePlayerTools(space: ToolbarSpace): number {
  const { width, branch } = space;
  if (width >= breakpoints.oneRow) return liveWidth + minTimelineWidth;
  if (branch === undefined) return width < breakpoints.tiny ? stateWidth : liveWidth;
  if (branch.wayBack === undefined) return liveWidth;
  if (width >= branchBreakpoints.tight) return liveWidth + buttonWidth(branch.wayBack, space);
  return branchStateWidth + (width < branchBreakpoints.backIcon ? iconWidth : tightBackWidth);
}

export function isPrimaryTool({ command, label }: Tool): boolean {
  return label !== undefined && panelCommandProperties[command].button === "primary";
}

/** The width of a button with this label, and of the gap after it. */
export function buttonWidth(
  label: string,
  { width, textWidth }: Pick<ToolbarSpace, "width" | "textWidth">,
): number {
  return label === ""
    ? iconWidth
    : Math.ceil(textWidth(label)) + (width < breakpoints.tight ? tightLabelRoom : labelRoom);
}

function thatFit(tools: readonly Tool[], room: number, space: ToolbarSpace): readonly Tool[] {
  let free = room + tightToolGap;
  const count = tools.findIndex((tool) => {
    free -=
      tool.command === "playOrPause" ? playWidth : buttonWidth(buttonOf(tool, space).label, space);
    return free < 0;
  });
  return count === -1 ? tools : tools.slice(0, count);
}

/** In a panel that is zoomed in, the steps are icons, so that they stay in the player. */
function buttonOf(tool: Tool, { width, branch }: ToolbarSpace): ToolButton {
  const isStep = tool.command === "stepBack" || tool.command === "stepForward";
  const isIcon =
    panelCommandProperties[tool.command].button === "detailPlayer" ||
    (isStep && width < (branch?.wayBack === undefined ? 350 : branchBreakpoints.stepIcons));
  return { ...tool, label: isIcon ? "" : (tool.label ?? "") };
}
