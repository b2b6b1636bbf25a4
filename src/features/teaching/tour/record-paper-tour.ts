import type { Action, Member } from "../../../cluster/index.ts";
import {
  invariant,
  type LogIndex,
  type NodeId,
  type Term,
  type Timing,
} from "../../../raft/index.ts";
import { fairWeather, Simulator } from "../../../sources/simulator/index.ts";
import {
  emptyView,
  viewAfter,
  type ClusterView,
  type NodeEvent,
  type NodeView,
  type TraceEvent,
} from "../../../trace/index.ts";

/** The run of the lesson in the paper's words, and the moments in it at which the lesson stops. */
export interface RecordedTour {
  readonly seed: number;
  readonly members: readonly Member[];
  readonly timing: Timing;
  readonly events: readonly TraceEvent[];
  /** For each stop, the number of events before it. */
  readonly seqs: Readonly<Record<TourStopId, number>>;
  readonly participants: TourParticipants;
}

/** The stops, in order. */
export const tourStopIds = [
  "start",
  "candidate",
  "votes",
  "leader",
  "heartbeats",
  "copies",
  "committed",
  "known",
  "crash",
  "secondCandidate",
  "secondLeader",
  "goesOn",
  "returns",
  "end",
] as const;

export type TourStopId = (typeof tourStopIds)[number];

/** The nodes and entries of the run that the texts of the tour name. */
export interface TourParticipants {
  /** The first leader. It crashes and returns. */
  readonly first: NodeId;
  readonly firstTerm: Term;
  /** The first node that received the first leader's request for a vote. */
  readonly firstAsked: NodeId;
  /** The node whose vote was the first to arrive at the first leader. */
  readonly firstVoter: NodeId;
  /** The first follower that had the client's entry in its log. */
  readonly firstCopy: NodeId;
  /** The indices of the client's two entries. */
  readonly entry: LogIndex;
  readonly secondEntry: LogIndex;
  readonly second: NodeId;
  readonly secondTerm: Term;
}

/**
 * With this seed, only one node becomes a candidate in each of the two elections. This keeps the tour
 * simple.
 */
const tourSeed = 51;
const size = 5;
/** As in the preset `watch`: slow enough to follow a message with the eye. */
const timing: Timing = { electionTimeoutMillis: { min: 1000, max: 4500 }, heartbeatMillis: 500 };
const weather = { ...fairWeather, delay: { min: 250, max: 450 }, disk: { min: 10, max: 30 } };
/** Everything that the script waits for must happen within this time. */
const timeoutMillis = 20_000;
/**
 * Before a crash or a restart, the script lets the run go on quietly for this time. So users can see the
 * change coming.
 */
const breathMillis = 1500;

/**
 * Records the tour. The same seed always gives the same run. It yields often, so that the caller can let
 * other work run: each step takes a few milliseconds at most.
 */
export function* recordTour(seed = tourSeed): Generator<void, RecordedTour> {
  const simulator = new Simulator({ seed, size, timing, weather });
  const recording = new Recording(simulator);
  const played = yield* play(recording);
  return { seed, members: simulator.members, timing, events: recording.events, ...played };
}

/** What happens in the tour, in order. */
function* play(run: Recording): Generator<void, Pick<RecordedTour, "seqs" | "participants">> {
  const start = run.until(({ nodes }) => nodes.size === size);
  yield;

  const { node: first, term: firstTerm } = run.untilStands();
  const firstAsked = run.untilVotes(first, firstTerm);
  const candidate = run.count;
  const firstVoter = run.untilHeard(first);
  const votes = run.count;
  const leader = run.until(() => run.node(first).role === "leader");
  yield;
  // We wait for a heartbeat without entries. The first AppendEntries of a new leader are no good example,
  // because they carry an entry.
  run.until(() => run.everyUp(({ commitIndex }) => commitIndex >= 1));
  const heartbeats = run.untilHeartbeat(first);
  yield;

  const entry = run.submit(first, '{"x": 1}');
  const firstCopy = run.untilCopied(first, entry);
  const copies = run.count;
  const committed = run.until(() => run.node(first).commitIndex >= entry);
  const known = run.until(() => run.everyUp(({ lastApplied }) => lastApplied >= entry));
  yield;

  run.breathe();
  const crash = run.act({ kind: "crash", node: first });
  const { node: second, term: secondTerm } = run.untilStands();
  run.untilVotes(second, secondTerm);
  const secondCandidate = run.count;
  const secondLeader = run.until(() => run.node(second).role === "leader");
  yield;
  run.until(() => run.everyUp(({ commitIndex }) => commitIndex > entry));
  yield;
  const secondEntry = run.submit(second, '{"x": 2}');
  const goesOn = run.until(() => run.everyUp(({ lastApplied }) => lastApplied >= secondEntry));
  yield;

  run.breathe();
  const returns = run.act({ kind: "restart", node: first });
  const end = run.until(() => run.everyUp(({ lastApplied }) => lastApplied >= secondEntry));
  // The run must go on a little after the last stop, as it does after the others.
  run.breathe();
  return {
    seqs: {
      start,
      candidate,
      votes,
      leader,
      heartbeats,
      copies,
      committed,
      known,
      crash,
      secondCandidate,
      secondLeader,
      goesOn,
      returns,
      end,
    },
    participants: {
      first,
      firstTerm,
      firstAsked,
      firstVoter,
      firstCopy,
      entry,
      secondEntry,
      second,
      secondTerm,
    },
  };
}

/** A running simulation and its events so far. Each method that waits returns what it has waited for. */
class Recording {
  readonly events: TraceEvent[] = [];
  readonly #simulator: Simulator;
  #view: ClusterView = emptyView;
  #actions = 0;

  constructor(simulator: Simulator) {
    this.#simulator = simulator;
    simulator.subscribe((event) => {
      this.events.push(event);
      this.#view = viewAfter(this.#view, event);
    });
  }

  /** The number of events so far. */
  get count(): number {
    return this.events.length;
  }

  node(id: NodeId): NodeView {
    const node = this.#view.nodes.get(id);
    invariant(node !== undefined, `${id} was started`);
    return node;
  }

  /** True if `isSo` is true for every node that is up. */
  everyUp(isSo: (node: NodeView) => boolean): boolean {
    return [...this.#view.nodes.values()].every(
      (node) => node.life.kind !== "running" || isSo(node),
    );
  }

  until(isSo: (view: ClusterView) => boolean): number {
    const { now } = this.#simulator;
    this.#simulator.runUntil(now + timeoutMillis, () => isSo(this.#view));
    invariant(isSo(this.#view), "the tour goes as its script says");
    return this.count;
  }

  breathe(): void {
    this.#simulator.runUntil(this.#simulator.now + breathMillis);
  }

  act(action: Action): number {
    this.#simulator.act(`tour ${++this.#actions}`, action);
    this.#simulator.runUntil(this.#simulator.now);
    return this.count;
  }

  /** Submits a command to the leader, and returns the index of its entry. */
  submit(node: NodeId, command: string): LogIndex {
    this.act({ kind: "submit", node, command });
    return this.node(node).log.length;
  }

  /** Waits until a node becomes a candidate. */
  untilStands(): { readonly node: NodeId; readonly term: Term } {
    return this.#untilEvent((event) =>
      event.kind === "roleChanged" && event.role === "candidate"
        ? { node: event.node, term: event.term }
        : undefined,
    );
  }

  /**
   * Waits until the first other node votes for the candidate, and returns that node. The other requests
   * are still under way.
   */
  untilVotes(candidate: NodeId, term: Term): NodeId {
    return this.#untilEvent((event) =>
      event.kind === "voted" &&
      event.candidate === candidate &&
      event.node !== candidate &&
      event.term === term
        ? event.node
        : undefined,
    );
  }

  /** Waits until the first vote of another node arrives at the candidate, and returns that node. */
  untilHeard(candidate: NodeId): NodeId {
    const votes = (): readonly NodeId[] => {
      const role = this.#simulator.stateOf(candidate)?.role;
      return role?.kind === "candidate" ? [...role.votes].filter((id) => id !== candidate) : [];
    };
    this.until(() => votes().length > 0);
    return votes()[0] ?? candidate;
  }

  /** Waits until the first heartbeat without entries arrives, while others are still under way. */
  untilHeartbeat(leader: NodeId): number {
    const beats = new Set<number>();
    this.#untilEvent((event) => {
      if (event.kind === "sent" && event.node === leader) {
        const { message } = event;
        if (message.kind === "AppendEntries" && message.entries.length === 0) beats.add(event.id);
      }
      return event.kind === "received" && beats.has(event.id) ? true : undefined;
    });
    return this.count;
  }

  /** Waits until another node has the leader's entry at `index`, and returns that node. */
  untilCopied(leader: NodeId, index: LogIndex): NodeId {
    const copy = (): NodeView | undefined =>
      [...this.#view.nodes.values()].find(({ id, log }) => id !== leader && log.length >= index);
    this.until(() => copy() !== undefined);
    return copy()?.id ?? leader;
  }

  /** Waits for the first new event for which `look` returns something, and returns that. */
  #untilEvent<Found>(look: (event: NodeEvent) => Found | undefined): Found {
    let looked = this.count;
    let found: Found | undefined;
    this.until(() => {
      for (; looked < this.count && found === undefined; looked++) {
        const event = this.events[looked];
        if (event !== undefined && event.node !== null) found = look(event);
      }
      return found !== undefined;
    });
    invariant(found !== undefined, "the tour goes as its script says");
    return found;
  }
}
