import { membersOfCommand } from "../../../../cluster/index.ts";
import {
  emptyLog,
  lastIndex,
  slice,
  termAt,
  type Entry,
  type Message,
  type Millis,
  type NodeId,
} from "../../../../raft/index.ts";
import type { History, MessageJourney, Moment } from "../../../../run/history/index.ts";
import type { Beat, SketchLayer } from "../../../../run/index.ts";
import {
  cutLinksAmong,
  leaderIn,
  linkName,
  type MessageId,
  type NodeView,
  type TraceEvent,
} from "../../../../trace/index.ts";
import type { SketchClient, SketchMessage, SketchPicture } from "../../../panel/index.ts";
import { commandText } from "../../../wording/sentences/index.ts";

/** A simulated client reaches a node at once. The picture lets its messages take as long as those of the nodes. */
const clientTravelMillis = 10;
/** The picture has room for so many clients. */
const maxClients = 2;
const [maxMessages, maxEntries] = [60, 20];

type Position = Pick<Beat, "seq" | "time">;

/** One command of a client, and what the client was told. */
interface Call extends Position {
  readonly client: string;
  readonly node: NodeId;
  readonly command: string;
  end?: Position & { readonly isConfirmed: boolean };
}

/** Computes the simple picture of a run that has ended. It shows commands, and no other entries. */
export class SketchBuilder {
  readonly #beats: readonly Beat[];
  readonly #history: History;
  readonly #calls = new Map<string, Call>();
  /** The replies with which followers first confirm a command. */
  readonly #firstAckIds = new Set<MessageId>();
  /** The names that commands set. If there is only one, the picture leaves it out. */
  readonly #names = new Set<string>();

  constructor(beats: readonly Beat[], history: History) {
    this.#beats = beats;
    this.#history = history;
    // Earlier commands only set the sketch.
    const firstCall = beats.find(({ drawn }) => drawn?.includes("clients"))?.seq ?? Infinity;
    const unconfirmed = new Set<NodeId>();
    for (const event of history.events(history.start.seq, history.count)) {
      if (event.seq >= firstCall) this.#noteCall(event);
      if (event.kind === "appended") {
        const commands = commandsIn(event.entries);
        if (commands.length > 0) unconfirmed.add(event.node);
        for (const each of commands)
          for (const [name] of membersOfCommand(each)) this.#names.add(name);
      }
      if (event.kind === "roleChanged" || event.kind === "started") unconfirmed.delete(event.node);
      if (event.kind !== "sent" || event.message.kind !== "AppendEntriesReply") continue;
      if (event.message.outcome.success && unconfirmed.delete(event.node))
        this.#firstAckIds.add(event.id);
    }
  }

  /** The picture at this beat, or on the way to it. */
  at(beat: number, position: Position, isThere: boolean): SketchPicture {
    const { drawn: parts = [], marks = [], isInvitation } = this.#beats[beat] ?? {};
    const moment = this.#history.moment(position.seq);
    const nodes = [...moment.view.nodes.values()];
    const invited = isThere && isInvitation ? this.#invited(beat) : null;
    const hasClients = parts.includes("clients");
    const since = this.#beats[beat]?.chapter === undefined ? this.#beats[beat - 1] : position;
    const textOf = (journey: MessageJourney) => {
      const text = this.#textOf(journey, parts, moment);
      const { from, to } = journey.message;
      // Texts would pile up at a cut that goes both ways. The heartbeats show that nothing gets through.
      const isAtTwoWayCut =
        journey.end?.how === "cut" && moment.view.cutLinks.has(linkName(to, from));
      return isAtTwoWayCut && text !== "" ? undefined : text;
    };
    return {
      parts,
      values: Object.fromEntries(
        hasClients ? nodes.map((node) => [node.id, this.#valueOf(node, moment)]) : [],
      ),
      logs: Object.fromEntries(
        parts.includes("logs") ? nodes.map((node) => [node.id, this.#logOf(node)]) : [],
      ),
      clients: hasClients ? this.#clients(position, leaderIn(moment.view)?.id) : [],
      messages: [
        ...sketchMessages(this.#history, { ...position, since: since?.time ?? 0 }, textOf),
        ...(hasClients ? this.#clientMessages(position) : []),
      ],
      marks: isThere ? marks : [],
      invited,
    };
  }

  #noteCall(event: TraceEvent): void {
    const { seq, time } = event;
    if (event.kind === "requested") {
      for (const { id, command, session } of event.requests) {
        this.#calls.set(id, {
          seq,
          time,
          client: session?.client ?? "",
          node: event.node,
          command,
        });
      }
    }
    const call = event.kind === "answered" ? this.#calls.get(event.action) : undefined;
    if (call === undefined || event.kind !== "answered") return;
    call.end = { seq, time, isConfirmed: event.answer.kind === "committed" };
  }

  /** What a click on the picture causes before the next beat. A cut counts only if nothing else happens. */
  #invited(beat: number): SketchPicture["invited"] {
    const [from = 0, to = from] = [this.#beats[beat]?.seq, this.#beats[beat + 1]?.seq];
    const events = this.#history.events(from, to);
    for (const event of events) {
      if (event.kind === "crashed" || event.kind === "started")
        return { kind: "node", id: event.node };
      if (event.kind === "requested")
        return { kind: "client", id: clientId(event.requests[0]?.session?.client ?? "") };
    }
    const change = events.find(({ kind }) => kind === "linkCut" || kind === "linkHealed");
    if (change === undefined) return null;
    const { view } = this.#history.moment(change.kind === "linkCut" ? to : from);
    return { kind: "cut", links: cutLinksAmong([...view.nodes.values()], view) };
  }

  #clients({ time }: Position, leader: NodeId | undefined): readonly SketchClient[] {
    const all = [...this.#calls.values()];
    const names = [...new Set(all.map(({ client }) => client))].slice(0, maxClients);
    return (names.length === 0 ? [""] : names).map((name) => {
      const own = all.filter(({ client }) => client === name);
      const call = own.findLast((each) => each.time - clientTravelMillis < time);
      const end =
        call?.end !== undefined && call.end.time + clientTravelMillis <= time
          ? call.end
          : undefined;
      const outcome = end?.isConfirmed === true ? "confirmed" : "failed";
      const state = call === undefined ? "idle" : end === undefined ? "waiting" : outcome;
      // A single client that waits for nothing would send its next command to the leader.
      const isFree = names.length < 2 && state !== "waiting";
      const first = name === (names[0] ?? "") ? (own[0]?.node ?? "n1") : null;
      return {
        id: clientId(name),
        name: name === "" ? "client" : `client ${name}`,
        node: (isFree ? leader : undefined) ?? call?.node ?? first,
        state,
      };
    });
  }

  #clientMessages({ time }: Position): readonly SketchMessage[] {
    const messages = [...this.#calls].flatMap(([id, call]): readonly SketchMessage[] => {
      const [client, { node, end }] = [clientId(call.client), call];
      const trip = (key: string, sent: Millis) => ({
        key,
        term: 0,
        sent,
        arrival: sent + clientTravelMillis,
        end: null,
      });
      const text = this.#commandsText([call.command]);
      const asked = {
        ...trip(`to ${id}`, call.time - clientTravelMillis),
        from: client,
        to: node,
        text,
      };
      if (end === undefined) return [asked];
      const response = end.isConfirmed ? "OK" : "failed";
      return [asked, { ...trip(`from ${id}`, end.time), from: node, to: client, text: response }];
    });
    return messages.filter(({ sent }) => sent < time && time < sent + 2 * clientTravelMillis);
  }

  #textOf(
    { id, message, end }: MessageJourney,
    parts: readonly SketchLayer[],
    { seq, view }: Moment,
  ): string | undefined {
    if (message.kind === "AppendEntries" && parts.includes("clients")) {
      const { to, prevLogIndex, entries } = message;
      const commands = commandsIn(entries);
      const log = view.nodes.get(to)?.log ?? emptyLog;
      // A leader repeats entries until they are confirmed. A copy that brings nothing new is left out.
      const isNeedless =
        termAt(log, prevLogIndex + entries.length) === entries.at(-1)?.term &&
        (end?.seq ?? Infinity) > seq;
      if (commands.length > 0) return isNeedless ? undefined : this.#commandsText(commands);
    }
    if (this.#firstAckIds.has(id) && parts.includes("logs")) return "stored";
    return sketchMessageText(message, parts);
  }

  #logOf({ log, commitIndex }: NodeView): SketchPicture["logs"][NodeId] {
    const entries = slice(log, lastIndex(log) - maxEntries + 1);
    const first = lastIndex(log) - entries.length + 1;
    return entries.flatMap((entry, at) => {
      if (entry.kind !== "command") return [];
      const text = this.#commandsText([entry.command]);
      return { text, term: entry.term, isCommitted: first + at <= commitIndex };
    });
  }

  #valueOf(node: NodeView, moment: Moment): string {
    if (node.life.kind !== "running") return "";
    const values = [...this.#history.stateMachine(node.id, moment, { limit: 3 })];
    return values
      .map(([name, value]) => (this.#names.size > 1 ? `${name}=${value}` : value))
      .join(" ");
  }

  #commandsText([first = "", ...more]: readonly string[]): string {
    if (more.length > 0) return `${more.length + 1} entries`;
    const [value = ""] = membersOfCommand(first).values();
    return this.#names.size > 1 ? commandText(first) : `set ${value}`;
  }
}

/**
 * The messages of the nodes that have a text, and are on their way or were lost after the time `since`. Nothing
 * is drawn towards a node that is down.
 */
export function sketchMessages(
  history: History,
  { seq, time, since }: Position & { readonly since: Millis },
  textOf: (journey: MessageJourney) => string | undefined,
): readonly SketchMessage[] {
  const { nodes } = history.moment(seq).view;
  const journeys = history.messages({ from: since, time, to: time, limit: maxMessages });
  return journeys.flatMap((journey): readonly SketchMessage[] => {
    const { id, message, sent, sentSeq, arrival, end } = journey;
    const { kind, from, to, term } = message;
    const text = textOf(journey);
    const isOver = end !== null && end.time <= since && end.seq <= seq;
    if (
      text === undefined ||
      sentSeq > seq ||
      sent >= time ||
      isOver ||
      nodes.get(to)?.life.kind !== "running"
    )
      return [];
    return [
      {
        key: String(id),
        kind,
        from,
        to,
        term,
        text,
        sent,
        arrival,
        end: end && { time: end.time, how: end.how },
      },
    ];
  });
}

/** The text of a vote or of a request for one. It is empty for a heartbeat, and undefined for what is not drawn. */
export function sketchMessageText(
  message: Message,
  parts: readonly SketchLayer[],
): string | undefined {
  if (message.kind === "AppendEntries") return parts.includes("heartbeats") ? "" : undefined;
  if (!parts.includes("roles")) return undefined;
  if (message.kind === "RequestVote") return "vote?";
  if (message.kind !== "RequestVoteReply") return undefined;
  return message.voteGranted ? "yes" : "no";
}

function commandsIn(entries: readonly Entry[]): readonly string[] {
  return entries.flatMap((entry) => (entry.kind === "command" ? entry.command : []));
}

/** No node has such an id. */
function clientId(name: string): string {
  return `client ${name}`;
}
