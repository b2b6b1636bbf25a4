import type { LogIndex, NodeId } from "../../../raft/index.ts";
import type { ActionId, TraceEvent } from "../../../trace/index.ts";
import type { ReportedPart } from "./run-parts.ts";
import type { ReportDetails } from "./report-details.ts";

/** An entry that a client asked for, and the events that brought it to every node. */
export interface ClientWrite {
  readonly index: LogIndex;
  readonly part: ReportedPart;
  /** The numbers (`seq`) of the events about this entry, oldest first. */
  readonly events: readonly number[];
}

type Requested = Extract<TraceEvent, { readonly kind: "requested" }>;

const pieceSize = 1024;
/** At most this many events are searched for the end of the write. */
const maxSearchedEvents = 20_000;

/** Finds the first entry that a client asked for and that was committed; undefined if there is none. */
export function firstWrite({ parts }: ReportDetails): ClientWrite | undefined {
  for (const part of parts) {
    const write = firstWriteIn(part);
    if (write !== undefined) return write;
  }
  return undefined;
}

function firstWriteIn(part: ReportedPart): ClientWrite | undefined {
  const { history, from, to } = part;
  let asked: Requested | undefined;
  for (let at = from; at < to; at += pieceSize) {
    for (const event of history.events(at, Math.min(at + pieceSize, to))) {
      if (event.kind === "requested") asked = event;
      if (event.kind !== "appended" || event.node !== asked?.node) continue;
      const offset = event.entries.findIndex(({ kind }) => kind === "command");
      const index = event.first + offset;
      if (offset < 0 || history.commitOf(index) === undefined) continue;
      const events = history.events(asked.seq, Math.min(to, asked.seq + maxSearchedEvents));
      return { index, part, events: aboutEntry(index, asked, events) };
    }
  }
  return undefined;
}

/**
 * The events about the entry. The last one is the event after which the client has its response, and every node
 * that holds the entry knows that it is committed.
 */
function aboutEntry(
  index: LogIndex,
  { seq, requests }: Requested,
  events: readonly TraceEvent[],
): readonly number[] {
  const found = [seq];
  const [holding, knowing] = [new Set<NodeId>(), new Set<NodeId>()];
  const actions = new Set(requests.map(({ id }) => id));
  for (const event of events) {
    if (!isAbout(event, index, actions, knowing)) continue;
    found.push(event.seq);
    if (event.kind === "appended") holding.add(event.node);
    if (event.kind === "committed") knowing.add(event.node);
    if (event.kind === "answered") actions.delete(event.action);
    if (actions.size === 0 && holding.size === knowing.size) break;
  }
  return found;
}

function isAbout(
  event: TraceEvent,
  index: LogIndex,
  actions: ReadonlySet<ActionId>,
  knowing: ReadonlySet<NodeId>,
): boolean {
  const isWithin = (first: LogIndex, count: number) => first <= index && index < first + count;
  switch (event.kind) {
    case "appended":
      return isWithin(event.first, event.entries.length);
    case "sent": {
      const { message } = event;
      if (message.kind !== "AppendEntries") return false;
      return isWithin(message.prevLogIndex + 1, message.entries.length);
    }
    case "committed":
      return event.index >= index && !knowing.has(event.node);
    case "answered":
    case "unanswered":
      return actions.has(event.action);
    default:
      return false;
  }
}
