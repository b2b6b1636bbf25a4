import { isDeepStrictEqual } from "node:util";
import { Checker, checks } from "../../src/rules/checks/index.ts";
import { History } from "../../src/run/history/index.ts";
import { randomFuzzConfig, runSeed } from "../../tools/fuzz/index.ts";
import type { Member } from "../../src/cluster/index.ts";
import {
  computeBranchPoint,
  fairWeather,
  RandomGenerator,
  recipeFromBranchPoint,
  Simulator,
  type SimulatorOptions,
} from "../../src/sources/simulator/index.ts";
import { Replay, type TraceEvent } from "../../src/trace/index.ts";

/** The result of all branches of one seed. */
export interface BranchResults {
  readonly events: number;
  readonly failures: readonly string[];
}

/** A run, with facts that its trace does not contain. */
export interface Source {
  /** All events of the run. */
  readonly events: readonly TraceEvent[];
  /** The history of the run. Branches start from it, and it may have forgotten the beginning. */
  readonly history: History;
  /** The members of the cluster at its start. */
  readonly members: readonly Member[];
  readonly options: Omit<SimulatorOptions, "size" | "seed">;
}

/**
 * Runs a seed. From some of its moments, branches go on in other ways, and the checks run over each branch
 * together with its past.
 */
export function branchSeed(seed: number, moments: number): BranchResults {
  const history = new History();
  const events: TraceEvent[] = [];
  runSeed(seed, (event) => {
    events.push(event);
    history.take(event);
  });
  const { options } = randomFuzzConfig(seed, "mixed");
  const members = new Simulator(options).members;
  return branchRun({ events, history, members, options }, seed, moments);
}

/** Does the same with any other run. */
export function branchRun(source: Source, seed: number, moments: number): BranchResults {
  const random = new RandomGenerator(seed ^ 0xb4a9c);
  const failures: string[] = [];
  let events = 0;
  for (let i = 0; i < moments; i++) {
    const { start, count } = source.history;
    const at = start.seq + random.below(count - start.seq + 1);
    const branch = new Branch(source, at, random);
    const failure = branch.run();
    events += branch.events;
    if (failure !== undefined) failures.push(`seed ${seed} from event ${at} on: ${failure}`);
  }
  return { events, failures };
}

class Branch {
  readonly #simulator: Simulator;
  readonly #checker = new Checker(checks);
  readonly #replay = new Replay();
  readonly #random: RandomGenerator;
  readonly #at: number;
  readonly #messages = new Set<number>();
  #next: number;
  #actions = 0;
  #hasCommitted = false;
  #failure: string | undefined;

  constructor(
    { events, history, members: first, options }: Source,
    at: number,
    random: RandomGenerator,
  ) {
    this.#random = random;
    this.#at = at;
    const before = events.slice(0, at);
    const members = history.membersAt(at, first);
    const newcomers = before.flatMap((event) => {
      return event.kind === "nodeAdded" ? (history.newcomer(event.member) ?? []) : [];
    });
    const past = computeBranchPoint(history, at, { members, known: [...first, ...newcomers] });
    this.#simulator = new Simulator(
      recipeFromBranchPoint(past, { ...options, seed: random.seed() }).options,
    );
    this.#next = at;
    for (const event of before) this.#check(event);
    this.#simulator.subscribe((event) => this.#take(event));
  }

  get events(): number {
    return this.#next - this.#at;
  }

  /** Runs the branch. Returns what went wrong; undefined if nothing did. */
  run(): string | undefined {
    const simulator = this.#simulator;
    // The run may have been paused at this moment.
    simulator.act("resume", { kind: "resume" });
    for (let turn = 0; turn < 30; turn++) {
      const [node = "n1"] = [this.#random.pick(simulator.members.map(({ id }) => id))];
      if (turn % 5 === 2) simulator.act(`crash ${turn}`, { kind: "crash", node });
      if (turn % 5 === 4) simulator.act(`restart ${turn}`, { kind: "restart", node });
      this.#submit();
      simulator.runUntil(simulator.now + this.#random.below(60));
    }
    simulator.weather = fairWeather;
    simulator.act("heal", { kind: "healAll" });
    for (const { id: node } of simulator.members) {
      simulator.act(`up ${node}`, { kind: "restart", node });
    }
    this.#hasCommitted = false;
    const end = simulator.now + 10_000;
    while (simulator.now < end && !this.#hasCommitted) {
      this.#submit();
      simulator.runUntil(simulator.now + 100);
    }
    if (!this.#hasCommitted) this.#failure ??= "nothing is committed any more";
    for (const [id, { arrival }] of this.#replay.inFlight) {
      if ((arrival ?? 0) < simulator.now) this.#failure ??= `message ${id} never came to an end`;
    }
    for (const { id } of simulator.members) {
      if (isDeepStrictEqual(this.#replay.stateOf(id), simulator.stateOf(id))) continue;
      this.#failure ??= `the trace does not rebuild the state of ${id}`;
    }
    return this.#failure;
  }

  #submit(): void {
    const id = `branch ${this.#actions++}`;
    this.#simulator.act(id, { kind: "submit", node: null, command: `{"x": ${this.#actions}}` });
  }

  #take(event: TraceEvent): void {
    if (event.seq !== this.#next) this.#failure ??= `event ${event.seq} came after ${this.#next}`;
    this.#next = event.seq + 1;
    this.#check(event);
    if (event.kind === "answered" && event.answer.kind === "committed") this.#hasCommitted = true;
    if (event.kind === "failed") {
      const { failure } = event;
      if (failure.kind === "invariant") this.#failure ??= `${event.node}: ${failure.claim}`;
    }
  }

  #check(event: TraceEvent): void {
    const sent = event.kind === "sent" ? event.id : event.kind === "duplicated" ? event.copy : null;
    if (sent !== null) {
      if (this.#messages.has(sent)) this.#failure ??= `there are two messages ${sent}`;
      this.#messages.add(sent);
    }
    this.#replay.take(event);
    const { length } = this.#checker.findings;
    this.#checker.take(event);
    const found = this.#checker.findings[length];
    if (found !== undefined) this.#failure ??= `${found.code}, event ${event.seq}: ${found.text}`;
  }
}
