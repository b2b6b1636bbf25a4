import { unreachable, type NodeId } from "../../raft/index.ts";
import { nodeAtFault, shownDiagnosis } from "./cluster/shown-diagnosis.ts";
import {
  hasDiagnosis,
  maxEventLines,
  opensWithDetails,
  traitsOf,
  virtualSeedOf,
  type EventLine,
  type FlightPicture,
  type HostLimits,
  type NodeEntry,
  type PanelClosedReason,
  type PanelPicture,
  type PanelUpdate,
  type PictureChange,
  type Selection,
  type TimelineChange,
  type TimelinePicture,
} from "./protocol/protocol.ts";

/** All that the page knows. A part that an update does not change stays the same object. */
export interface PanelModel extends HostLimits {
  readonly phase: "loading" | "closed" | "open";
  readonly closedBecause: PanelClosedReason | null;
  /** In phase `closed`: true if the user can open the last run. */
  readonly hasLastRun: boolean;
  /** In phase `closed`: true if the last run was one of the student's own nodes. */
  readonly hadOwnNodes: boolean;
  /** True if the folder has the files of a cluster that can be continued. */
  readonly hasStoredCluster: boolean;
  /** The run that all of this belongs to; null if there was none yet. */
  readonly run: string | null;
  /** Null unless `open`. */
  readonly picture: PanelPicture | null;
  /** What the user has selected. The host sends its details as `picture.detail`. */
  readonly selection: Selection | null;
  /** Nothing was done since the selection, so the story shows its text. */
  readonly isSelectionNew: boolean;
  readonly isStoryRaised: boolean;
  /** The last text from the box that was not submitted after all. */
  readonly withdrawn: { readonly text: string } | null;
  /** The keys of the futures that have a plan. */
  readonly playable: readonly string[];
  /** The entry on whose line the cursor is, in a node's log file. */
  readonly cursor: NodeEntry | null;
  /** The nodes that the user chooses to cut off from the others. */
  readonly group: readonly NodeId[];
  /** The parts of the page draw their further layers, such as lanes, legends and section numbers. */
  readonly showsDetails: boolean;
  /** What could not be done last, and why; null after a success. */
  readonly refusal: string | null;
}

export const loadingPanelModel: PanelModel = {
  phase: "loading",
  closedBecause: null,
  hasLastRun: false,
  hadOwnNodes: false,
  hasStoredCluster: false,
  run: null,
  picture: null,
  selection: null,
  isSelectionNew: true,
  isStoryRaised: false,
  withdrawn: null,
  playable: [],
  cursor: null,
  group: [],
  showsDetails: false,
  refusal: null,
};

/** The page keeps only this many messages and marks of the timeline. Older ones are not shown. */
const maxMessages = 500;
const maxMarks = 3000;
/**
 * A message that has arrived is still drawn for this long, because the page draws a little behind
 * the host.
 */
const landedShownMillis = 1500;

export function applyPanelUpdate(before: PanelModel, update: PanelUpdate): PanelModel {
  const model = updated(before, update);
  const given = update.kind === "opened" ? update.selection : undefined;
  const selection = given ?? newlyStopped(before, model) ?? newlyAtFault(before, model);
  if (selection !== undefined) return withSelection(model, selection);
  const isOver = model.isSelectionNew && yieldsToAction(before) && hasActed(before, model);
  return isOver ? { ...model, isSelectionNew: false } : model;
}

function yieldsToAction({ selection, picture }: PanelModel): boolean {
  // A step shows what the selected message does to its receiver.
  if (selection?.kind !== "node") return selection?.kind !== "message";
  // Until the host has described the node, an update shows what the user did before the click.
  return picture?.detail?.kind === "node" && picture.detail.node === selection.node;
}

/** A finding and the rules are asked for to be read, which takes more than two lines. */
export function withSelection(model: PanelModel, selection: Selection | null): PanelModel {
  const isLong = selection?.kind === "finding" || selection?.kind === "rules";
  return {
    ...model,
    selection,
    isSelectionNew: true,
    isStoryRaised: model.isStoryRaised || isLong,
  };
}

function hasActed(before: PanelModel, { run, picture }: PanelModel): boolean {
  if (before.picture === null || picture?.clock.position !== "live") return false;
  if (run !== before.run) return true;
  const isStill = !picture.clock.runs && !before.picture.clock.runs;
  return isStill
    ? picture.clock.count > before.picture.clock.count
    : newestAction(picture) > newestAction(before.picture);
}

/** The moment of the user's last action. */
export function newestAction({ events }: PanelPicture): number {
  return events.findLast(({ isAction }) => isAction)?.seq ?? 0;
}

function updated(model: PanelModel, update: PanelUpdate): PanelModel {
  switch (update.kind) {
    case "closed": {
      const { why, hasLastRun = false, hadOwnNodes = false, lacking } = update;
      const { hasStoredCluster = false } = update;
      const closed = { phase: "closed", closedBecause: why, hasLastRun, hadOwnNodes } as const;
      return {
        ...loadingPanelModel,
        playable: model.playable,
        ...closed,
        ...(lacking && { lacking }),
        hasStoredCluster,
      };
    }
    case "opened": {
      const { run, picture } = update;
      // The selection belongs to one run, because a message of another run may have the same
      // number.
      const isSame = run === model.run;
      const selection = isSame ? model.selection : nodeToFollow(model, picture);
      const group = isSame ? model.group : [];
      const cursor = isSame ? model.cursor : null;
      const showsDetails =
        isSame && model.picture !== null
          ? model.showsDetails
          : (opensWithDetails(picture.source) ?? update.prefersDetails === true);
      const open = {
        // The events of another program are what its author has come for.
        isStoryRaised: isSame
          ? model.isStoryRaised
          : model.isStoryRaised || picture.source.isObserved,
        phase: "open",
        closedBecause: null,
        refusal: null,
      } as const;
      return { ...model, ...open, run, selection, cursor, group, showsDetails, picture };
    }
    case "moved": {
      if (model.picture === null) return model;
      const { picture, timeline } = update;
      const before = model.picture.timeline;
      const known = timeline === undefined ? before : timelineAfter(before, timeline);
      return { ...model, refusal: null, picture: { ...picture, timeline: known } };
    }
    case "changed":
      if (model.picture === null) return model;
      return { ...model, picture: applyPictureChange(model.picture, update.change) };
    case "cursor":
      return { ...model, cursor: update.entry };
    case "withdrawn":
      return { ...model, withdrawn: { text: update.text } };
    case "playable":
      return { ...model, playable: update.futures };
    case "refused":
      return { ...model, refusal: update.text };
    default:
      return unreachable(update);
  }
}

/** The choice of the question that a click on this selection makes; undefined if it makes none. */
export function choiceForSelection(
  selection: Selection | null,
  { picture }: PanelModel,
): number | undefined {
  if (selection?.kind !== "node") return undefined;
  const choice = picture?.beat?.choices.findIndex(({ node }) => node === selection.node) ?? -1;
  return choice === -1 ? undefined : choice;
}

/** The picture with its changed parts in place of the old ones. */
export function applyPictureChange(picture: PanelPicture, change: PictureChange): PanelPicture {
  const { nodes, timeline, events, flights: _, landed: __, ...replaced } = change;
  const { members } = replaced;
  return {
    ...picture,
    ...replaced,
    ...(nodes === undefined && members === undefined
      ? {}
      : { nodes: nodesAfter(picture, members ?? picture.members, nodes ?? []) }),
    ...(timeline === undefined ? {} : { timeline: timelineAfter(picture.timeline, timeline) }),
    ...(events === undefined ? {} : { events: eventsAfter(picture.events, events) }),
    ...flightsAfter(picture, change),
  };
}

/** A node for each member, as it is now. */
function nodesAfter(
  { nodes }: Pick<PanelPicture, "nodes">,
  members: PanelPicture["members"],
  changed: PanelPicture["nodes"],
): PanelPicture["nodes"] {
  const byId = new Map([...nodes, ...changed].map((node) => [node.id, node]));
  return members.flatMap(({ id }) => byId.get(id) ?? []);
}

/**
 * Adds the changed messages. A message that has arrived stays for a while: the page draws a little
 * behind the host, and the user must see the message arrive.
 */
function flightsAfter(
  picture: PanelPicture,
  { flights = [], landed = [], clock }: PictureChange,
): Pick<PanelPicture, "flights" | "messages"> {
  if (flights.length === 0 && landed.length === 0) {
    const { messages } = picture;
    return { flights: withoutOld(picture.flights, clock?.time), messages };
  }
  const time = (clock ?? picture.clock).time;
  const gone = new Set(landed);
  const merged = merge(picture.flights, flights).map((flight) =>
    gone.has(flight.id) ? arrived(flight, time) : flight,
  );
  const messages = merge(picture.messages, flights).map((flight) =>
    gone.has(flight.id) ? arrived(flight, time) : flight,
  );
  return { flights: withoutOld(merged, time), messages: messages.slice(-maxMessages) };
}

function arrived(flight: FlightPicture, time: number): FlightPicture {
  if (flight.end !== null) return flight;
  const end = Math.min(time, flight.arrival ?? time);
  return { ...flight, end: { time: end, how: "received" } };
}

function withoutOld(
  flights: readonly FlightPicture[],
  time: number | undefined,
): readonly FlightPicture[] {
  if (time === undefined) return flights;
  const isOld = ({ end }: FlightPicture) => end !== null && end.time < time - landedShownMillis;
  return flights.some(isOld) ? flights.filter((flight) => !isOld(flight)) : flights;
}

/** Replaces the messages that have changed, then adds the new ones, in the order of sending. */
function merge(
  before: readonly FlightPicture[],
  changed: readonly FlightPicture[],
): readonly FlightPicture[] {
  const byId = new Map(before.map((flight) => [flight.id, flight]));
  for (const flight of changed) byId.set(flight.id, flight);
  return [...byId.values()];
}

function eventsAfter(
  before: readonly EventLine[],
  added: readonly EventLine[],
): readonly EventLine[] {
  const last = before.at(-1)?.seq ?? -1;
  return [...before, ...added.filter(({ seq }) => seq > last)].slice(-maxEventLines);
}

function timelineAfter(before: TimelinePicture, change: TimelineChange): TimelinePicture {
  const { start, forgotten, end, leaders = [], marks = [], lanes = {} } = change;
  const chapters = change.chapters ?? before.chapters;
  const all = { ...before.lanes };
  for (const [id, roleSpans] of Object.entries(lanes)) {
    all[id] = since(start, [...(all[id] ?? []), ...roleSpans]);
  }
  return {
    start,
    forgotten,
    end,
    leaders: leaders.length === 0 ? before.leaders : since(start, [...before.leaders, ...leaders]),
    marks:
      marks.length === 0
        ? before.marks
        : [...before.marks, ...marks].filter(({ time }) => time >= start).slice(-maxMarks),
    lanes: all,
    ...(chapters && { chapters }),
  };
}

/** Drops the items that had ended by `start`. An item ends where the next one begins. */
function since<Item extends { readonly from: number }>(
  start: number,
  items: readonly Item[],
): readonly Item[] {
  const first = items.findLastIndex(({ from }) => from <= start);
  return first > 0 ? items.slice(first) : items;
}

/** When a seed runs again, the user wants to read the variables of the same node. */
function nodeToFollow(
  { picture: before, selection }: PanelModel,
  { source }: PanelPicture,
): Selection | null {
  const seed = virtualSeedOf(source.about);
  const isSameSeed = seed !== undefined && seed === virtualSeedOf(before?.source.about ?? null);
  return isSameSeed && selection?.kind === "node" ? selection : null;
}

/** The node to select if a diagnosis has just come. What was selected before a reload stays, too. */
function newlyAtFault(
  before: PanelModel,
  { run, picture, selection }: PanelModel,
): Selection | undefined {
  if (picture === null) return undefined;
  const wasKnown =
    run === before.run &&
    (before.picture === null ? selection !== null : hasDiagnosis(before.picture.source));
  const isFollowed = selection?.kind === "node" && traitsOf(picture.source).isDebuggable;
  return wasKnown || isFollowed ? undefined : nodeAtFault(shownDiagnosis(picture)?.cause, picture);
}

/** The node to select if the debugger has just stopped in it. */
function newlyStopped(before: PanelModel, { picture }: PanelModel): Selection | undefined {
  const { stop, node = null } = picture?.source.debugging ?? {};
  const isNew = stop !== before.picture?.source.debugging?.stop;
  return isNew && node !== null ? { kind: "node", node } : undefined;
}
