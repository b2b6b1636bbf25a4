import {
  findLinkFault,
  healthyLinks,
  linkName,
  linksAfter,
  type ActionId,
  type ClusterHappening,
  type DropReason,
  type MessageId,
  type NetworkLinks,
  type Recorder,
} from "../../trace/index.ts";
import type { Message, Millis, NodeId } from "../../raft/index.ts";
import type { ClusterClock } from "./cluster-clock.ts";
import type { MessageFrame } from "./sockets/frames.ts";
import type { Preset } from "../../cluster/index.ts";

export interface LiveNetworkOptions {
  readonly clock: ClusterClock;
  readonly recorder: Recorder;
  readonly delayMillis: Preset["delayMillis"];
  /** Gives a message to its receiver; false if the receiver is down. */
  readonly deliver: (id: MessageId, message: Message) => boolean;
}

interface InFlightMessage {
  readonly message: Message;
  /** The text in the socket. */
  text: string;
  /** When the message arrives. If it comes out of the socket earlier, we hold it back until then. */
  arrival: Millis;
  /**
   * True once the message has come out of the socket and waits for its arrival. Its sender may be
   * down by now.
   */
  held: boolean;
}

/**
 * Controls the messages between the nodes; the sockets carry them. It knows which messages are in flight,
 * holds back a message that comes out of its socket too early, and stops messages where a link is cut.
 */
export class LiveNetwork {
  readonly #options: LiveNetworkOptions;
  readonly #inFlight = new Map<MessageId, InFlightMessage>();
  /** The messages that are in a socket, by their texts. */
  readonly #texts = new Map<string, MessageFrame>();
  #links: NetworkLinks = healthyLinks;
  /** For each link: when its newest message arrives. The next message does not overtake it, as over TCP. */
  readonly #lastArrivalByLink = new Map<string, Millis>();
  /** When the last heartbeats or replies were sent, and how long they take. */
  #beat: { readonly sent: Millis; readonly delay: Millis } = { sent: -1, delay: 0 };
  #lastMessageId = 0;

  constructor(options: LiveNetworkOptions) {
    this.#options = options;
  }

  /**
   * Records that the message was sent, and gives it to `put`, which puts it into a socket. If that is not
   * possible, `put` returns the reason, and the message is dropped.
   */
  send(message: Message, put: (frame: MessageFrame) => DropReason | null): void {
    const { recorder } = this.#options;
    const { from, to } = message;
    const id = ++this.#lastMessageId;
    const isLost = Math.random() < (findLinkFault(this.#links, from, to)?.loss ?? 0);
    const arrival = isLost ? null : this.#arrival(message);
    recorder.node(from, { kind: "sent", id, message, arrival });
    if (arrival === null) return this.#drop(id, "lost");
    this.#inFlight.set(id, { message, text: "", arrival, held: false });
    const failure = put({ kind: "message", id, message });
    if (failure !== null) this.#drop(id, failure);
  }

  /** Call this when a message has gone into a socket as this text. */
  readonly sent = (frame: MessageFrame, text: string): void => {
    const inFlight = this.#inFlight.get(frame.id);
    if (inFlight === undefined) return;
    inFlight.text = text;
    this.#texts.set(text, frame);
  };

  /**
   * The message that is in a socket as this text. All nodes live in this process, so the receiver gets the
   * sender's own message. Decoding the text again would take time, and each node would hold a copy of
   * every entry.
   */
  readonly sentAs = (text: string): MessageFrame | undefined => this.#texts.get(text);

  /** Takes a message that has come out of a socket. Ignores a message that we have not sent. */
  arrive({ id, message }: MessageFrame): void {
    const inFlight = this.#inFlight.get(id);
    if (inFlight?.message !== message || inFlight.held) return;
    inFlight.held = true;
    this.#texts.delete(inFlight.text);
    this.#awaitArrival(id, inFlight);
  }

  #awaitArrival(id: MessageId, inFlight: InFlightMessage): void {
    const { clock, deliver } = this.#options;
    const { message } = inFlight;
    clock.at(Math.max(inFlight.arrival, clock.now), () => {
      // The message may be gone by now, because its receiver has crashed or a user has dropped it.
      if (this.#inFlight.get(id) !== inFlight) return;
      if (inFlight.arrival > clock.now) return this.#awaitArrival(id, inFlight);
      if (this.isCut(message.from, message.to)) return this.#drop(id, "cut");
      this.#inFlight.delete(id);
      if (!deliver(id, message)) this.#drop(id, "down");
    });
  }

  isInFlight(id: MessageId): boolean {
    return this.#inFlight.has(id);
  }

  /** Drops a message in flight, as a user has asked. */
  drop(id: MessageId, action: ActionId): void {
    this.#drop(id, "lost", action);
  }

  /** Makes a message in flight arrive twice, as a user has asked. */
  duplicate(id: MessageId, action: ActionId): void {
    const message = this.#inFlight.get(id)?.message;
    if (message === undefined) return;
    const copy = ++this.#lastMessageId;
    const arrival = this.#arrival(message);
    const { recorder } = this.#options;
    recorder.cluster({ kind: "duplicated", id, copy, arrival, replay: false, action });
    // We make the copy here, so it goes through no socket.
    const inFlight = { message, text: "", arrival, held: true };
    this.#inFlight.set(copy, inFlight);
    this.#awaitArrival(copy, inFlight);
  }

  /** Delays a message in flight, as a user has asked. */
  hold(id: MessageId, millis: Millis, action: ActionId): void {
    const inFlight = this.#inFlight.get(id);
    if (inFlight === undefined) return;
    const { recorder, clock } = this.#options;
    inFlight.arrival = Math.max(inFlight.arrival, clock.now) + millis;
    recorder.cluster({ kind: "delayed", id, arrival: inFlight.arrival, action });
  }

  /**
   * Called when a node goes down. Drops all messages to the node, and its own messages that are still
   * in a socket.
   */
  nodeDown(node: NodeId): void {
    for (const [id, { message, held }] of this.#inFlight) {
      const { from, to } = message;
      if (to === node) this.#drop(id, "down");
      else if (from === node && !held) this.#drop(id, "disconnected");
    }
  }

  /** Called when the socket of a link breaks. Drops the messages that were in it. */
  disconnected(from: NodeId, to: NodeId): void {
    for (const [id, { message, held }] of this.#inFlight) {
      if (message.from === from && message.to === to && !held) this.#drop(id, "disconnected");
    }
  }

  /**
   * Calls `callback` when the receiver can notice that the socket of a link has broken: after the last message
   * that has come out of it. If the link is cut by then, the receiver notices nothing.
   */
  afterLast(from: NodeId, to: NodeId, callback: () => void): void {
    const { clock, delayMillis } = this.#options;
    const delay = delayMillis === null ? 0 : randomInRange(delayMillis);
    clock.at(
      Math.max(clock.now + delay, this.#lastArrivalByLink.get(linkName(from, to)) ?? 0),
      () => {
        if (!this.isCut(from, to)) callback();
      },
    );
  }

  isCut(from: NodeId, to: NodeId): boolean {
    const { cutLinks } = this.#links;
    return cutLinks.size > 0 && cutLinks.has(linkName(from, to));
  }

  /** Updates the links, if the event changes any. */
  updateLinks(happening: ClusterHappening): void {
    this.#links = linksAfter(this.#links, happening);
  }

  #drop(id: MessageId, reason: DropReason, action?: ActionId): void {
    this.#texts.delete(this.#inFlight.get(id)?.text ?? "");
    this.#inFlight.delete(id);
    const byUser = action === undefined ? {} : { action };
    this.#options.recorder.cluster({ kind: "dropped", id, reason, ...byUser });
  }

  #arrival(message: Message): Millis {
    const { from, to } = message;
    const { delayMillis } = this.#options;
    const linkFault = findLinkFault(this.#links, from, to);
    const baseArrival =
      delayMillis === null ? this.#options.clock.now : this.#fifoArrival(message, delayMillis);
    // Later messages may overtake a message that a user's link fault delays. Otherwise they would still
    // wait behind it after the link fault has ended.
    return linkFault === undefined ? baseArrival : baseArrival + randomInRange(linkFault.delay);
  }

  #fifoArrival(message: Message, delayMillis: Range): Millis {
    const link = linkName(message.from, message.to);
    const drawn = this.#options.clock.now + this.#delay(message, delayMillis);
    const arrival = Math.max(drawn, this.#lastArrivalByLink.get(link) ?? 0);
    this.#lastArrivalByLink.set(link, arrival);
    return arrival;
  }

  /**
   * The heartbeats that leave together also arrive together, and so do the replies to them. Then a cluster
   * at rest wakes the CPU a few times a second, and not for each message.
   */
  #delay(message: Message, delayMillis: Range): Millis {
    const drawn = randomInRange(delayMillis);
    const isBeat = message.kind === "AppendEntries" && message.entries.length === 0;
    if (!isBeat && message.kind !== "AppendEntriesReply") return drawn;
    const { now } = this.#options.clock;
    if (this.#beat.sent !== now) this.#beat = { sent: now, delay: drawn };
    return this.#beat.delay;
  }
}

type Range = NonNullable<Preset["delayMillis"]>;

function randomInRange({ min, max }: Range): Millis {
  return min + Math.floor(Math.random() * (max - min));
}
