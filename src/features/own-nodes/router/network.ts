import { draw, type Millis, type NodeId } from "../../../raft/index.ts";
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
} from "../../../trace/index.ts";
import type { WireMessage } from "../wire.ts";
import type { ObservationBacklog } from "./backlog.ts";
import { HangingCalls } from "./hanging-calls.ts";
import { formatMegabytes, type RouterLimits } from "./limits.ts";

export interface RouterNetworkOptions {
  readonly nodes: readonly NodeId[];
  readonly seed: number;
  readonly limits: RouterLimits;
  readonly backlog: ObservationBacklog;
  readonly now: () => Millis;
  readonly isUp: (node: number) => boolean;
  /** A limit has cost a message. */
  readonly onLimit: (node: number | null, topic: string, sentence: string) => void;
}

/** A message whose fate is open. */
interface Flight {
  readonly id: MessageId;
  readonly message: WireMessage;
  /** False if the backlog had no room for the message. Then it hears nothing of its fate, either. */
  readonly isRead: boolean;
  arrival: Millis;
  timer?: NodeJS.Timeout;
}

/** So many of the last messages can be repeated, unless they are large. */
const recent = { messages: 256, bytes: 64 * 1024 };

/** Decides the fate of each message between the nodes: it arrives at once, later, or never. */
export class RouterNetwork {
  readonly #options: RouterNetworkOptions;
  readonly #flights = new Map<MessageId, Flight>();
  readonly #hanging: HangingCalls;
  readonly #recent: (Flight | undefined)[] = [];
  /** The last request that was repeated. Its sender has not sent it, so it must not get a reply. */
  #repeated: MessageId | undefined;
  #flightBytes = 0;
  #links: NetworkLinks = healthyLinks;
  #generator: number;
  #count = 0;

  constructor(options: RouterNetworkOptions) {
    this.#options = options;
    this.#generator = options.seed;
    this.#hanging = new HangingCalls(options.limits.flights);
  }

  /** How many messages the nodes have sent. */
  get count(): number {
    return this.#count;
  }

  /** Whether any message takes long enough for a user to point at it. */
  get hasDelay(): boolean {
    return this.#links.disturbances.some(({ delay }) => delay.max >= 500);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    const { cutLinks } = this.#links;
    return cutLinks.size > 0 && cutLinks.has(linkName(from, to));
  }

  /** Whether the link is not cut and has no other fault. */
  isSound(from: NodeId, to: NodeId): boolean {
    return !this.isCut(from, to) && findLinkFault(this.#links, from, to) === undefined;
  }

  isInFlight(id: MessageId): boolean {
    return this.#flights.has(id);
  }

  /** Updates the links, if the event changes them. */
  take(happening: ClusterHappening): void {
    this.#links = linksAfter(this.#links, happening);
    this.#hanging.end(({ from, to }) => !this.#isCutBetween(from, to));
  }

  /** The process of the node has ended, and its connections with it. */
  noteDown(node: number): void {
    this.#hanging.end(({ from, to }) => from === node || to === node);
  }

  /** As `OwnNodesControl.keep`. The run sees the repeated request as one that its sender sends late. */
  keep(id: MessageId): (() => boolean) | undefined {
    const flight = this.#recent[id % recent.messages];
    const repeat = flight?.id === id ? flight.message.repeat : undefined;
    if (flight === undefined || repeat === undefined) return undefined;
    const { from, to, name, values, bytes } = flight.message;
    return () => {
      let hasArrived = false;
      const deliver = (copy: MessageId) => {
        this.#repeated = copy;
        return (hasArrived = repeat(copy));
      };
      this.pass({ from, to, name, values, bytes, deliver, lose() {} });
      return hasArrived;
    };
  }

  pass(message: WireMessage): MessageId {
    const { backlog, now, isUp } = this.#options;
    if (!isUp(message.from)) {
      // A process lives for a moment after its crash. What it still sends is no part of the run.
      message.lose();
      return 0;
    }
    const [id, time] = [++this.#count, now()];
    const fate = this.#fateOf(message);
    const arrival = typeof fate === "number" ? time + fate : null;
    const isRead = backlog.addMessage(id, message, time, arrival);
    const flight = { id, message, isRead, arrival: arrival ?? time };
    if (typeof fate !== "number") this.#lose(flight, fate);
    else if (fate === 0) this.#handOver(flight);
    else this.#carry(flight);
    return id;
  }

  /** A user drops a message that is under way. */
  drop(id: MessageId, action: ActionId): void {
    const flight = this.#takeOut(id);
    if (flight !== undefined) this.#lose(flight, "lost", action);
  }

  /** A user delays a message that is under way. */
  hold(id: MessageId, millis: Millis, action: ActionId): void {
    const { backlog, now } = this.#options;
    const flight = this.#takeOut(id);
    if (flight === undefined) return;
    flight.arrival = Math.max(flight.arrival, now()) + millis;
    backlog.add({ kind: "delayed", id, arrival: flight.arrival, action });
    this.#carry(flight);
  }

  /** Ends the messages that are under way. The run is over, so it does not hear of them. */
  close(): void {
    for (const id of this.#flights.keys()) this.#takeOut(id)?.message.lose();
    this.#hanging.end(() => true);
  }

  /** How long the message takes, or why it is lost at once. */
  #fateOf({ from, to, bytes, replyTo }: WireMessage): Millis | DropReason {
    const { nodes, limits, onLimit } = this.#options;
    if (bytes > limits.messageBytes) {
      const limit = formatMegabytes(limits.messageBytes);
      onLimit(
        from,
        "size",
        `A message of more than ${limit} was not delivered. Send fewer entries at a time.`,
      );
      return "lost";
    }
    if (this.#isCutBetween(from, to)) return "cut";
    if (replyTo !== undefined && replyTo === this.#repeated) return "lost";
    const linkFault = findLinkFault(this.#links, nodes[from] ?? "", nodes[to] ?? "");
    if (linkFault === undefined) return 0;
    if (this.#random() < linkFault.loss) return "lost";
    const { min, max } = linkFault.delay;
    const delay = Math.round(min + this.#random() * (max - min));
    const isFull =
      this.#flights.size >= limits.flights || this.#flightBytes + bytes > limits.flightBytes;
    if (delay === 0 || !isFull) return delay;
    const limit = `${limits.flights.toLocaleString("en")} messages or ${formatMegabytes(limits.flightBytes)}`;
    onLimit(
      null,
      "flights",
      `At most ${limit} can be delayed at a time, so further messages were lost. Choose a shorter delay.`,
    );
    return "lost";
  }

  #carry(flight: Flight): void {
    this.#flights.set(flight.id, flight);
    this.#flightBytes += flight.message.bytes;
    flight.timer = setTimeout(
      () => {
        this.#takeOut(flight.id);
        const { from, to } = flight.message;
        if (this.#isCutBetween(from, to)) this.#lose(flight, "cut");
        else this.#handOver(flight);
      },
      Math.max(0, flight.arrival - this.#options.now()),
    );
  }

  #takeOut(id: MessageId): Flight | undefined {
    const flight = this.#flights.get(id);
    if (flight === undefined) return undefined;
    clearTimeout(flight.timer);
    this.#flights.delete(id);
    this.#flightBytes -= flight.message.bytes;
    return flight;
  }

  #handOver(flight: Flight): void {
    const { backlog, isUp } = this.#options;
    const { id, message, isRead } = flight;
    if (!isUp(message.to)) return this.#lose(flight, "down");
    const hasArrived = message.deliver(id) !== false;
    if (hasArrived && message.bytes <= recent.bytes) this.#recent[id % recent.messages] = flight;
    if (!isRead) return;
    backlog.add(hasArrived ? { kind: "arrived", id } : { kind: "lost", id, reason: "down" });
  }

  #lose({ id, message, isRead }: Flight, reason: DropReason, action?: ActionId): void {
    const hangs = reason === "cut" && message.isOfCall === true && this.#options.isUp(message.to);
    if (hangs) this.#hanging.add(message);
    else message.lose();
    if (isRead)
      this.#options.backlog.add({
        kind: "lost",
        id,
        reason,
        ...(action !== undefined && { action }),
      });
  }

  #isCutBetween(from: number, to: number): boolean {
    const { nodes } = this.#options;
    return this.isCut(nodes[from] ?? "", nodes[to] ?? "");
  }

  #random(): number {
    const { value, next } = draw(this.#generator);
    this.#generator = next;
    return value;
  }
}
