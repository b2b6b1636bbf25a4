import { majorityOf, type Millis } from "../../../../raft/index.ts";
import type { CallOf } from "./calls.ts";
import type { Call, ClusterFact, NodeNumber, Request } from "./facts.ts";

/** A call with the times of its steps. A time is undefined until the step happens. */
export interface ObservedExchange<OwnCall = Call> {
  readonly call: OwnCall;
  /** How often the tester had changed the network or the nodes when the call was sent. */
  readonly era: number;
  /** False if the link was cut or the receiver was down. */
  readonly isReachable: boolean;
  readonly sent: Millis;
  arrived: Millis | undefined;
  answered: Millis | undefined;
  /** When the caller got the reply. */
  heard: Millis | undefined;
  /** When the call returned, with or without a reply. */
  ended: Millis | undefined;
}

/** The last part of a test, in which the tester changed nothing and a majority was connected. */
export interface CalmPeriod {
  readonly from: Millis;
  readonly until: Millis;
  /** The nodes of that majority. */
  readonly nodes: readonly NodeNumber[];
  /** The calls that these nodes sent in this time, oldest first. */
  readonly exchanges: readonly ObservedExchange[];
}

/** A correct cluster may need this long to elect a leader and to commit an entry. */
export const progressTimeoutMillis: Millis = 1000;

/** We keep at most so many calls, and so many entries in them. */
const limits = { exchanges: 10_000, entries: 2_000_000 };

/** The last calls of a test, and which nodes were connected. A test often fails long after its cause. */
export class RecentCalls {
  readonly #exchanges: ObservedExchange[] = [];
  #entries = 0;
  /** Calls from before this time are forgotten. */
  #known: Millis = 0;
  readonly #open = new Map<Call, ObservedExchange>();
  readonly #running = new Set<NodeNumber>();
  readonly #cut = new Set<string>();
  #members = 0;
  #era = 0;
  #changed: Millis = 0;
  #calm: Omit<CalmPeriod, "exchanges"> | undefined;

  /** Oldest first. */
  get exchanges(): readonly ObservedExchange[] {
    return this.#exchanges;
  }

  /** Undefined until the test has ended, and also if it has not ended with such a time. */
  get calm(): CalmPeriod | undefined {
    if (this.#calm === undefined) return undefined;
    const { until, nodes } = this.#calm;
    const from = Math.max(this.#calm.from, this.#known);
    const exchanges = this.#exchanges.filter(({ call, sent }) => {
      return sent >= from && sent <= until && nodes.includes(call.from);
    });
    return { from, until, nodes, exchanges };
  }

  note(fact: ClusterFact): void {
    const { time } = fact;
    switch (fact.kind) {
      case "appeared":
        this.#change(time, true);
        this.#members = Math.max(this.#members, fact.members);
        this.#running.add(fact.node);
        return;
      case "crashed":
        this.#change(time, false);
        this.#running.delete(fact.node);
        return;
      case "linkChanged":
        this.#change(time, fact.isWhole);
        if (fact.isWhole) this.#cut.delete(`${fact.from} ${fact.to}`);
        else this.#cut.add(`${fact.from} ${fact.to}`);
        return;
      case "testEnded":
        return this.#change(time, false);
      case "called":
        return this.#send(fact.call, time);
      case "arrived":
      case "answered":
      case "returned": {
        const exchange = this.#open.get(fact.call);
        if (exchange === undefined) return;
        if (fact.kind === "arrived") exchange.arrived = time;
        else if (fact.kind === "answered") exchange.answered = time;
        else exchange.ended = time;
        if (fact.kind === "returned" && fact.call.returned?.isOk === true) exchange.heard = time;
        return;
      }
      default:
    }
  }

  /**
   * Some testers cut all links and stop all nodes before a failed test ends. So the last calm time stays
   * the last one until the tester heals or starts something.
   */
  #change(time: Millis, isRepair: boolean): void {
    if (isRepair) this.#calm = undefined;
    else if (time - this.#changed >= progressTimeoutMillis) {
      const nodes = this.#majority();
      this.#calm = nodes && { from: this.#changed, until: time, nodes };
    }
    this.#changed = time;
    this.#era++;
  }

  #majority(): readonly NodeNumber[] | undefined {
    const running = [...this.#running].toSorted((one, other) => one - other);
    const isLinked = (one: NodeNumber, other: NodeNumber) => {
      return !this.#cut.has(`${one} ${other}`) && !this.#cut.has(`${other} ${one}`);
    };
    return running
      .map((node) => running.filter((other) => isLinked(node, other)))
      .filter((nodes) => nodes.length >= majorityOf(this.#members))
      .find((nodes) => nodes.every((one) => nodes.every((other) => isLinked(one, other))));
  }

  #send(call: Call, sent: Millis): void {
    const isReachable = this.#running.has(call.to) && !this.#cut.has(`${call.from} ${call.to}`);
    const exchange: ObservedExchange = {
      call,
      era: this.#era,
      isReachable,
      sent,
      arrived: undefined,
      answered: undefined,
      heard: undefined,
      ended: undefined,
    };
    this.#open.set(call, exchange);
    this.#exchanges.push(exchange);
    this.#entries += entriesIn(exchange);
    if (this.#exchanges.length <= limits.exchanges && this.#entries <= limits.entries) return;
    for (const old of this.#exchanges.splice(0, Math.ceil(this.#exchanges.length / 4))) {
      this.#open.delete(old.call);
      this.#entries -= entriesIn(old);
    }
    this.#known = this.#exchanges[0]?.sent ?? sent;
  }
}

function entriesIn({ call: { request } }: ObservedExchange): number {
  return request.kind === "AppendEntries" ? (request.entries?.length ?? 0) : 0;
}

export type ExchangeOf<K extends Request["kind"]> = ObservedExchange<CallOf<K>>;

export function exchangesOf<K extends Request["kind"]>(
  exchanges: readonly ObservedExchange[],
  ...kinds: readonly K[]
): readonly ExchangeOf<K>[] {
  const wanted: readonly string[] = kinds;
  return exchanges.filter((each): each is ExchangeOf<K> => wanted.includes(each.call.request.kind));
}
