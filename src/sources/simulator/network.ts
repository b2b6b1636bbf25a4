import type { Appointment } from "../../driver/index.ts";
import type { Message, Millis, NodeId } from "../../raft/index.ts";
import type { Scheduler } from "./scheduler.ts";
import {
  findLinkFault,
  healthyLinks,
  linkName,
  linksAfter,
  type ActionId,
  type ClusterHappening,
  type MessageId,
  type Moment,
  type NetworkLinks,
  type Recorder,
} from "../../trace/index.ts";
import type { RandomGenerator, TimeRange } from "./random-generator.ts";
import { messageDelay, sampleDelay, type Weather } from "./weather.ts";

export interface SimulatedNetworkOptions {
  readonly weather: Weather;
  readonly random: RandomGenerator;
  readonly scheduler: Scheduler;
  readonly recorder: Recorder;
  readonly now: () => Millis;
  /** When the node can receive messages again. If it is not frozen, that is now. */
  readonly awakeAt: (node: NodeId) => Millis;
  /** Gives a message to its receiver. False if the receiver is down. */
  readonly deliver: (id: MessageId, message: Message) => boolean;
}

/** Makes messages of these kinds, between these nodes, take longer than others. */
export interface MessageDelayRule {
  readonly kinds: readonly Message["kind"][];
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  /** The probability that one of these messages takes longer. */
  readonly probability: number;
  readonly more: TimeRange;
}

/** A message that is under way. */
interface InFlightMessage {
  readonly message: Message;
  readonly arrival: Millis;
  appointment?: Appointment;
}

/** The network remembers this many messages, so that it can send a copy of an old one. */
const replayBufferSize = 60;

/** The network between the nodes. It delays, loses and copies messages, as the weather says. */
export class SimulatedNetwork {
  weather: Weather;
  slowness: readonly MessageDelayRule[] = [];
  readonly #options: SimulatedNetworkOptions;
  readonly #inFlight = new Map<MessageId, InFlightMessage>();
  #links: NetworkLinks = healthyLinks;
  readonly #replayBuffer: { readonly id: MessageId; readonly message: Message }[] = [];
  #nextMessageId = 0;

  constructor(options: SimulatedNetworkOptions) {
    this.#options = options;
    this.weather = options.weather;
  }

  /** Continues another run from a moment: with the same links, and with the messages that were under way. */
  takeOver({ seq, view, inFlight }: Pick<Moment, "seq" | "view" | "inFlight">): void {
    const { now, recorder } = this.#options;
    this.#links = { cutLinks: view.cutLinks, disturbances: view.disturbances };
    // Each message had an event of its own. So a number above the count of events is free.
    this.#nextMessageId = seq === 0 ? 0 : Math.max(seq, ...inFlight.keys()) + 1;
    for (const [id, { message, arrival }] of inFlight) {
      if (arrival === null) recorder.cluster({ kind: "dropped", id, reason: "lost" });
      else this.#scheduleDelivery(id, message, Math.max(arrival, now()));
    }
  }

  send(message: Message): void {
    const { random, recorder } = this.#options;
    const { loss, duplication, replay, replayDelay } = this.weather;
    const id = this.#nextMessageId++;
    const linkFault = findLinkFault(this.#links, message.from, message.to);
    const lost = random.happens(loss) || random.happens(linkFault?.loss ?? 0);
    const arrival = lost ? null : this.#arrival(message);
    recorder.node(message.from, { kind: "sent", id, message, arrival });
    if (arrival === null) recorder.cluster({ kind: "dropped", id, reason: "lost" });
    else this.#scheduleDelivery(id, message, arrival);

    if (random.happens(duplication)) {
      this.#copy(id, message, this.#arrival(message), { replay: false });
    }
    if (random.happens(replay)) {
      const old = random.pick(this.#replayBuffer);
      const late = this.#options.now() + random.within(replayDelay);
      if (old !== undefined) this.#copy(old.id, old.message, late, { replay: true });
    }
    this.#replayBuffer[id % replayBufferSize] = { id, message };
  }

  /** Sends a copy of an earlier message. */
  repeat(id: MessageId, message: Message): void {
    this.#copy(id, message, this.#options.now(), { replay: true });
  }

  isCut(from: NodeId, to: NodeId): boolean {
    const { cutLinks } = this.#links;
    return cutLinks.size > 0 && cutLinks.has(linkName(from, to));
  }

  get flightCount(): number {
    return this.#inFlight.size;
  }

  isInFlight(id: MessageId): boolean {
    return this.#inFlight.has(id);
  }

  /** Updates the links, if the event changes them. */
  updateLinks(happening: ClusterHappening): void {
    this.#links = linksAfter(this.#links, happening);
  }

  /** A user drops a message that is under way. */
  drop(id: MessageId, action: ActionId): void {
    if (this.#cancelDelivery(id) === undefined) return;
    this.#options.recorder.cluster({ kind: "dropped", id, reason: "lost", action });
  }

  /** A user makes a message that is under way arrive twice. */
  duplicate(id: MessageId, action: ActionId): void {
    const flight = this.#inFlight.get(id);
    if (flight === undefined) return;
    const { message } = flight;
    this.#copy(id, message, this.#arrival(message), { replay: false, action });
  }

  /** A user delays a message that is under way. */
  hold(id: MessageId, millis: Millis, action: ActionId): void {
    const flight = this.#cancelDelivery(id);
    if (flight === undefined) return;
    // If the receiver is frozen, the message may have arrived already and still be waiting.
    const arrival = Math.max(flight.arrival, this.#options.now()) + millis;
    this.#options.recorder.cluster({ kind: "delayed", id, arrival, action });
    this.#scheduleDelivery(id, flight.message, arrival);
  }

  #cancelDelivery(id: MessageId): InFlightMessage | undefined {
    const flight = this.#inFlight.get(id);
    if (flight?.appointment !== undefined) flight.appointment.cancelled = true;
    this.#inFlight.delete(id);
    return flight;
  }

  #copy(
    id: MessageId,
    message: Message,
    arrival: Millis,
    how: { readonly replay: boolean; readonly action?: ActionId },
  ): void {
    const copy = this.#nextMessageId++;
    this.#options.recorder.cluster({ kind: "duplicated", id, copy, arrival, ...how });
    this.#replayBuffer[copy % replayBufferSize] = { id: copy, message };
    this.#scheduleDelivery(copy, message, arrival);
  }

  #scheduleDelivery(id: MessageId, message: Message, arrival: Millis): void {
    const { scheduler, recorder } = this.#options;
    const flight: InFlightMessage = { message, arrival };
    this.#inFlight.set(id, flight);
    flight.appointment = scheduler.add(arrival, { kind: "message", id, message }, () => {
      if (!this.isCut(message.from, message.to)) return this.#deliverWhenAwake(id, flight);
      this.#inFlight.delete(id);
      recorder.cluster({ kind: "dropped", id, reason: "cut" });
    });
  }

  #deliverWhenAwake(id: MessageId, flight: InFlightMessage): void {
    // While the receiver was frozen, a user may have dropped or delayed the message.
    if (this.#inFlight.get(id) !== flight) return;
    const { scheduler, recorder, deliver, awakeAt, now } = this.#options;
    const { message } = flight;
    const time = awakeAt(message.to);
    if (time > now()) {
      scheduler.add(time, { kind: "other" }, () => this.#deliverWhenAwake(id, flight));
      return;
    }
    this.#inFlight.delete(id);
    if (!deliver(id, message)) recorder.cluster({ kind: "dropped", id, reason: "down" });
  }

  #arrival(message: Message): Millis {
    const { now, random } = this.#options;
    let arrival = now() + sampleDelay(messageDelay(this.weather), random);
    const linkFault = findLinkFault(this.#links, message.from, message.to);
    if (linkFault !== undefined) arrival += random.within(linkFault.delay);
    for (const slow of this.slowness) {
      if (isSlow(slow, message) && random.happens(slow.probability))
        arrival += random.within(slow.more);
    }
    return arrival;
  }
}

function isSlow({ kinds, from, to }: MessageDelayRule, message: Message): boolean {
  return kinds.includes(message.kind) && from.includes(message.from) && to.includes(message.to);
}
