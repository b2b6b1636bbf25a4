import { Checker, checks, type Check } from "../../rules/checks/index.ts";
import {
  startEntry,
  type Action,
  type ClientActionOutcome,
  type ClientSession,
} from "../../cluster/index.ts";
import {
  logOf,
  type Millis,
  type NodeId,
  type Persistent,
  type RaftState,
} from "../../raft/index.ts";
import type { Finding } from "../../rules/index.ts";
import {
  RandomGenerator,
  Simulator,
  type DiskState,
  type ManualScheduler,
  type MessageDelayRule,
} from "../simulator/index.ts";
import type { ActionId, TraceEvent } from "../../trace/index.ts";
import { CutLinks } from "./links.ts";
import type {
  InitialNodeState,
  NodeSelection,
  NodeSelector,
  NodeSet,
  Scenario,
  WeatherName,
} from "./scenario.ts";
import { namedWeatherOf } from "./weathers.ts";
import { ScenarioFacts } from "./scenario-facts.ts";

/** The greatest number of events in a scenario. Nodes with a bug could send more and more messages. */
export const eventLimit = 2_000_000;

/** So many deliveries and timeouts take a few milliseconds. */
const turnsInStep = 50;

export interface ScenarioClusterOptions {
  /** If missing, all checks run. */
  readonly checks?: readonly Check[];
  /** If true, `wake` ends an election timeout at once, so that no time passes for the other nodes. */
  readonly wakesAtOnce?: boolean;
}

/** The simulated cluster of a scenario. Its methods do what the steps of the scenario say. */
export class ScenarioCluster {
  readonly random: RandomGenerator;
  readonly links: CutLinks;
  readonly facts: ScenarioFacts;
  readonly #simulator: Simulator;
  readonly #checker: Checker | undefined;
  readonly #wakesAtOnce: boolean;
  readonly #names = new Map<string, readonly NodeId[]>();
  readonly #reads = new Map<NodeId, { readonly id: ActionId; readonly name: string }>();
  #slowness: readonly MessageDelayRule[] = [];
  #actions = 0;
  #commands = 0;

  constructor(
    scenario: Scenario,
    listener: (event: TraceEvent) => void,
    found: (finding: Finding) => void,
    { checks: chosen = checks, wakesAtOnce = false }: ScenarioClusterOptions = {},
  ) {
    this.#checker = chosen.length === 0 ? undefined : new Checker(chosen, found);
    this.#wakesAtOnce = wakesAtOnce;
    const { seed, size, timing, extensions, settings, ignoring, isByHand } = scenario;
    // We change the seed a little, because the simulator uses the seed itself for its own random numbers.
    this.random = new RandomGenerator(seed ^ 0x5ce11a);
    const starts = [...scenario.nodes];
    this.#simulator = new Simulator({
      seed,
      size,
      timing,
      extensions,
      ...settings,
      ignoring,
      isByHand,
      weather: namedWeatherOf("calm", []).weather,
      saved: new Map(starts.map(([id, start]) => [id, firstDisk(start)])),
      timings: new Map(
        starts.flatMap(([id, { electionTimeoutMillis }]) =>
          electionTimeoutMillis === null ? [] : [[id, { ...timing, electionTimeoutMillis }]],
        ),
      ),
    });
    this.links = new CutLinks(() => this.members);
    this.facts = new ScenarioFacts((id) => this.stateOf(id));
    this.setWeather(scenario.weather);
    this.#simulator.subscribe((event) => {
      this.#checker?.take(event);
      this.facts.take(event);
      listener(event);
    });
  }

  /** The nodes that are in the cluster now. */
  get members(): readonly NodeId[] {
    return this.#simulator.members.map(({ id }) => id);
  }

  get now(): Millis {
    return this.#simulator.now;
  }

  get eventCount(): number {
    return this.#simulator.eventCount;
  }

  /** True after too many events. Then nothing happens any more, and no time passes. */
  get isExhausted(): boolean {
    return this.eventCount > eventLimit;
  }

  get findings(): readonly Finding[] {
    return this.#checker?.findings ?? [];
  }

  /** The whole state of a node; undefined while it is down. */
  stateOf(id: NodeId): RaftState | undefined {
    return this.#simulator.stateOf(id);
  }

  diskOf(id: NodeId): DiskState | undefined {
    return this.#simulator.diskOf(id);
  }

  isUp(id: NodeId): boolean {
    return this.stateOf(id) !== undefined;
  }

  run(millis: Millis, enough: () => boolean = () => false): void {
    this.#simulator.runUntil(this.now + millis, () => enough() || this.isExhausted);
  }

  /** Does the same as `run`, but yields every few milliseconds to let other work run. */
  *runInSteps(millis: Millis, enough: () => boolean = () => false): Generator<void, void> {
    const end = this.now + millis;
    for (;;) {
      let turns = 0;
      this.#simulator.runUntil(end, () => enough() || this.isExhausted || ++turns > turnsInStep);
      if (turns <= turnsInStep) return;
      yield;
    }
  }

  /**
   * The leader among the nodes that run and are not isolated. If several nodes say that they lead, it is
   * the one with the newest term.
   */
  leader(): NodeId | undefined {
    let leader: RaftState | undefined;
    for (const id of this.members) {
      const state = this.stateOf(id);
      if (state?.role.kind !== "leader" || this.links.isIsolated(id)) continue;
      if (leader === undefined || state.currentTerm > leader.currentTerm) leader = state;
    }
    return leader?.id;
  }

  name(name: string, nodes: readonly NodeId[]): void {
    this.#names.set(name, nodes);
  }

  /** Chooses the nodes that fit the description at this moment. Each node appears once. */
  choose({ of, except }: NodeSelection): readonly NodeId[] {
    const left = new Set(except.flatMap((choice) => this.#chosen(choice)));
    return [...new Set(of.flatMap((choice) => this.#chosen(choice)))].filter((id) => !left.has(id));
  }

  of(set: NodeSet): readonly NodeId[] {
    const leader = this.leader();
    return this.members.filter((id) => {
      const isConnected = !this.links.isIsolated(id);
      const isIn: Record<NodeSet, boolean> = {
        all: true,
        up: this.isUp(id),
        down: !this.isUp(id),
        connected: isConnected,
        isolated: !isConnected,
        leader: id === leader,
        followers: isConnected && this.isUp(id) && id !== leader,
      };
      return isIn[set];
    });
  }

  /** Carries out an action at once. Returns its result, if it is known by then. */
  act(action: Action): ClientActionOutcome | undefined {
    const id = this.#nextAction();
    this.#simulator.act(id, action);
    this.run(0);
    return this.facts.fateOf(id);
  }

  /** Submits a command to a node. Returns a function that tells the result as soon as it is known. */
  submit(
    node: NodeId,
    command: string,
    session: ClientSession | null,
  ): () => ClientActionOutcome | undefined {
    const id = this.#nextAction();
    this.facts.submitted(id, command);
    const submission = { kind: "submit", node, command } as const;
    this.#simulator.act(id, session === null ? submission : { ...submission, session });
    return () => this.facts.fateOf(id);
  }

  /** Asks a node for the value of a name. */
  read(node: NodeId, name: string): void {
    const id = this.#nextAction();
    this.#reads.set(node, { id, name });
    this.#simulator.act(id, { kind: "read", node, name });
  }

  /** The newest read at a node, and its result if it is known. */
  readAt(
    node: NodeId,
  ): { readonly name: string; readonly fate: ClientActionOutcome | undefined } | undefined {
    const read = this.#reads.get(node);
    return read && { name: read.name, fate: this.facts.fateOf(read.id) };
  }

  /** A command that is new in this scenario and has at least this many bytes. */
  newCommand(bytes: number): string {
    const bare = `{"c": ${++this.#commands}}`;
    return `${bare.slice(0, -1)}${" ".repeat(Math.max(0, bytes - bare.length))}}`;
  }

  /** Moves the cluster of a scenario that is played by hand. Null for all other scenarios. */
  get manualScheduler(): ManualScheduler | null {
    return this.#simulator.manualScheduler;
  }

  /** By hand: the node starts an election, or sends heartbeats if it leads. False if it has no deadline. */
  wake(node: NodeId): boolean {
    const role = this.stateOf(node)?.role.kind;
    if (!this.#wakesAtOnce || role === "leader") return this.manualScheduler?.wake(node) ?? false;
    if (role !== undefined) this.act({ kind: "timeOut", node });
    return role !== undefined;
  }

  setWeather(name: WeatherName): void {
    const { weather, slowness } = namedWeatherOf(name, this.members);
    this.#simulator.weather = weather;
    this.#slowness = slowness;
    this.#simulator.slowness = slowness;
  }

  slow(slowness: MessageDelayRule): void {
    this.#slowness = [...this.#slowness, slowness];
    this.#simulator.slowness = this.#slowness;
  }

  /**
   * Cuts and heals links in the cluster until they match `links`. `isCutNow` names the links that are cut
   * before that; the result names those that are cut after it.
   */
  relink(isCutNow: ReadonlySet<string>): ReadonlySet<string> {
    const cut = new Set<string>();
    for (const { from, to, isCut } of this.links.all()) {
      const name = `${from} ${to}`;
      if (isCut) cut.add(name);
      if (isCut === isCutNow.has(name)) continue;
      this.act({ kind: isCut ? "cutLink" : "healLink", from, to });
    }
    return cut;
  }

  #nextAction(): string {
    return `a${this.#actions++}`;
  }

  #chosen(choice: NodeSelector): readonly NodeId[] {
    switch (choice.kind) {
      case "name":
        return this.#names.get(choice.name) ?? [choice.name];
      case "set":
        return this.of(choice.set);
      default:
        return this.#drawn(choice.count, this.of(choice.set));
    }
  }

  #drawn(count: number, from: readonly NodeId[]): readonly NodeId[] {
    const left = [...from];
    const drawn: NodeId[] = [];
    while (drawn.length < count && left.length > 0) {
      drawn.push(...left.splice(this.random.below(left.length), 1));
    }
    return drawn;
  }
}

/**
 * The disk of a node whose log has these terms. Two entries with the same index and term must be equal on
 * all nodes (Log Matching, §5.3), so the text of an entry has just these two numbers.
 */
function firstDisk({ log: terms, currentTerm, votedFor }: InitialNodeState): Persistent {
  const entries = terms.map((term, at) => startEntry(at + 1, term));
  return { currentTerm, votedFor: votedFor ?? null, log: logOf(entries) };
}
