import {
  ClientSessions,
  type ClientActionOutcome,
  type ClientSession,
} from "../../cluster/index.ts";
import { unreachable, type Millis, type NodeId } from "../../raft/index.ts";
import type { Finding } from "../../rules/index.ts";
import { playManualStep } from "./play-manual-step.ts";
import { createExpectationCheck } from "./expectation-check.ts";
import { formatLogTail } from "./format-state.ts";
import type {
  NodeSelection,
  Scenario,
  ScenarioCommands,
  ScenarioCondition,
  ScenarioStep,
} from "./scenario.ts";
import { eventLimit, type ScenarioCluster } from "./scenario-cluster.ts";

/** The result of a scenario. It has passed if there are no failures and no findings. */
export interface ScenarioOutcome {
  readonly failures: readonly FailedLine[];
  /** What the checks found, if the scenario expects no finding. */
  readonly findings: readonly Finding[];
  /**
   * What the checks found, if the scenario expects a finding. One finding often leads to others, so
   * all of them are here.
   */
  readonly expected: readonly Finding[];
  readonly events: number;
  /** How much time passed in the cluster. */
  readonly millis: Millis;
}

/** A line whose step was impossible or whose expectation was false. */
export interface FailedLine {
  readonly line: number;
  readonly text: string;
  /** The number of events up to the failure. */
  readonly events: number;
}

/** The limits for a whole scenario. Repeated blocks could otherwise run without an end in sight. */
const limits = { steps: 100_000, millis: 600_000 };

/** How long a client waits for a response before it submits its command again. */
const timeoutMillis = 2000;
/** The client looks for a response this often, and for a leader if there is none. */
const turnMillis = 20;

/** Carries out the steps of a scenario on its cluster, and keeps the lines that fail. */
export class ScenarioRun {
  readonly #scenario: Scenario;
  readonly #cluster: ScenarioCluster;
  /** The first failure of each line. */
  readonly #failures = new Map<number, FailedLine>();
  #cutLinks: ReadonlySet<string> = new Set();
  #steps = 0;
  #clients = 0;
  readonly #sessions = new ClientSessions(
    () => `client ${++this.#clients}`,
    () => 0,
  );
  readonly #wentWrong: (events: number) => void;
  #reported = 0;

  /** `wentWrong` is called at every failure, with the number of events up to it. */
  constructor(scenario: Scenario, cluster: ScenarioCluster, wentWrong: (events: number) => void) {
    this.#scenario = scenario;
    this.#wentWrong = wentWrong;
    this.#cluster = cluster;
    cluster.run(0);
  }

  /** The first failure of each line, in the order of the lines. */
  get failures(): readonly FailedLine[] {
    return [...this.#failures.values()].toSorted((one, other) => one.line - other.line);
  }

  outcome(): ScenarioOutcome {
    const { breaks, breaksLine } = this.#scenario;
    const { findings } = this.#cluster;
    for (const check of breaks) {
      if (findings.some((finding) => finding.rule === check)) continue;
      this.#fail(breaksLine, `${check} did not break`);
    }
    return {
      failures: this.failures,
      findings: breaks.length > 0 ? [] : findings,
      expected: breaks.length > 0 ? findings : [],
      events: this.#cluster.eventCount,
      millis: this.#cluster.now,
    };
  }

  /** Carries out the steps, and yields every few milliseconds. False if the run must end. */
  *playAll(steps: readonly ScenarioStep[]): Generator<void, boolean> {
    for (const step of steps) {
      const goesOn = yield* this.#play(step);
      this.#reportFailedNodes(step.line);
      if (!goesOn || !this.#isWithinLimits(step.line)) return false;
      yield;
    }
    return true;
  }

  *#play(step: ScenarioStep): Generator<void, boolean> {
    const cluster = this.#cluster;
    switch (step.kind) {
      case "run":
        yield* cluster.runInSteps(cluster.random.within(step.millis));
        return true;
      case "let": {
        const nodes = cluster.choose(step.nodes);
        cluster.name(step.name, nodes);
        return (
          nodes.length > 0 || this.#fail(step.line, `no node was chosen for the name ${step.name}`)
        );
      }
      case "submit":
        return this.#submit(step);
      case "agree":
        return yield* this.#agree(step);
      case "crash":
      case "restart":
        return this.#change(step, step.nodes);
      case "transfer":
        return this.#transfer(step);
      case "add":
        return this.#add(step);
      case "remove":
        return this.#remove(step);
      case "snapshot":
        return this.#snapshot(step);
      case "isolate":
      case "rejoin":
      case "partition":
        cluster.links[step.kind](cluster.choose(step.nodes));
        return this.#relink();
      case "cut":
        cluster.links.cut(cluster.choose(step.from), cluster.choose(step.to));
        return this.#relink();
      case "heal":
        cluster.links.heal();
        return this.#relink();
      case "weather":
        cluster.setWeather(step.weather);
        return true;
      case "slow":
        return this.#slow(step);
      case "count":
        cluster.facts.countAnew();
        return true;
      case "read":
        return this.#read(step);
      case "expect":
        yield* this.#expect(step);
        return true;
      case "caption":
      case "invite":
      case "chapter":
      case "draw":
      case "detail":
      case "mark":
      case "ask":
      case "answer":
        return true;
      case "repeat":
        for (let i = 0; i < step.times; i++) if (!(yield* this.playAll(step.steps))) return false;
        return true;
      case "when":
        return !this.#isSo(step.condition) || (yield* this.playAll(step.steps));
      case "wake":
      case "sync":
      case "deliver":
      case "lose":
      case "talk":
      case "elect": {
        const obstacle = playManualStep(step, cluster);
        return obstacle === undefined || this.#fail(step.line, obstacle);
      }
      default:
        return unreachable(step);
    }
  }

  #submit({ commands, to, by, line }: StepOf<"submit">): boolean {
    const cluster = this.#cluster;
    const receivers = to === null ? cluster.of("leader") : cluster.choose(to);
    if (receivers.length === 0) {
      const why = to === null ? "there is no leader" : "no node was chosen";
      return this.#fail(line, `there is no node to submit to: ${why}`);
    }
    const texts = this.#textsOf(commands);
    const fates = receivers.flatMap((node) =>
      texts.map((text, at) => {
        const session = by && { client: by.name, sequence: by.sequence + at, opened: 0 };
        return cluster.submit(node, text, session);
      }),
    );
    cluster.run(0);
    const refused = fates.map((fateOf) => fateOf()).find((fate) => fate?.kind === "refused");
    return refused === undefined || this.#fail(line, refusalText(refused));
  }

  /** Submits each command again and again until enough nodes have applied it, like a patient client. */
  *#agree({ commands, on, within, line }: StepOf<"agree">): Generator<void, boolean> {
    const cluster = this.#cluster;
    const wanted = on === "all" ? cluster.members.length : on;
    const isDone = (text: string): boolean =>
      cluster.members.filter((id) => cluster.facts.hasApplied(id, text)).length >= wanted;
    let open = this.#textsOf(commands).map((text): Attempt => {
      return { text, session: this.#sessions.begin(), since: 0, fate: null };
    });
    const end = cluster.now + within;
    while (open.length > 0 && cluster.now < end && !cluster.isExhausted) {
      open = open.map((attempt) => this.#tried(attempt));
      const pause = Math.min(turnMillis, end - cluster.now);
      yield* cluster.runInSteps(pause, () => open.every(({ text }) => isDone(text)));
      for (const { text, session } of open) if (isDone(text)) this.#sessions.end(session);
      open = open.filter(({ text }) => !isDone(text));
      yield;
    }
    if (open.length > 0) {
      const missing = formatLogTail(open.map(({ text }) => text.trim()));
      this.#fail(
        line,
        `after ${within} ms these commands had not reached ${wanted} of the nodes: ${missing}`,
      );
    }
    return true;
  }

  #tried(attempt: Attempt): Attempt {
    const cluster = this.#cluster;
    const fate = attempt.fate?.();
    const isUnderWay = attempt.fate !== null && (fate === undefined || fate.kind === "committed");
    if (isUnderWay && cluster.now - attempt.since < timeoutMillis) return attempt;
    const leader = cluster.leader();
    if (leader === undefined) return attempt;
    const { text, session } = attempt;
    return { text, session, since: cluster.now, fate: cluster.submit(leader, text, session) };
  }

  #textsOf(commands: ScenarioCommands): readonly string[] {
    if (commands.kind === "these") return commands.commands;
    return Array.from({ length: commands.count }, () => this.#cluster.newCommand(commands.bytes));
  }

  #change({ kind, line }: StepOf<"crash" | "restart">, nodes: NodeSelection): boolean {
    return this.#cluster.choose(nodes).every((node) => {
      const fate = this.#cluster.act({ kind, node });
      return fate?.kind !== "refused" || this.#fail(line, `${kind} ${refusalText(fate)}`);
    });
  }

  #transfer({ to, line }: StepOf<"transfer">): boolean {
    return this.#cluster.choose(to).every((node) => {
      const fate = this.#cluster.act({ kind: "transfer", to: node });
      return fate?.kind !== "refused" || this.#fail(line, `transfer ${refusalText(fate)}`);
    });
  }

  #add({ as, line }: StepOf<"add">): boolean {
    const fate = this.#cluster.act({ kind: "addNode", as });
    return fate?.kind !== "refused" || this.#fail(line, `add ${refusalText(fate)}`);
  }

  #remove({ nodes, line }: StepOf<"remove">): boolean {
    return this.#cluster.choose(nodes).every((node) => {
      const fate = this.#cluster.act({ kind: "removeNode", node });
      return fate?.kind !== "refused" || this.#fail(line, `remove ${refusalText(fate)}`);
    });
  }

  #read({ name, from, line }: StepOf<"read">): boolean {
    const cluster = this.#cluster;
    const readers = from === null ? cluster.of("leader") : cluster.choose(from);
    if (readers.length === 0) return this.#fail(line, "there is no node to read from");
    for (const node of readers) cluster.read(node, name);
    cluster.run(0);
    const refused = readers
      .map((node) => cluster.readAt(node)?.fate)
      .find((fate) => fate?.kind === "refused");
    return refused === undefined || this.#fail(line, `read ${refusalText(refused)}`);
  }

  #snapshot({ nodes, line }: StepOf<"snapshot">): boolean {
    return this.#cluster.choose(nodes).every((node) => {
      const fate = this.#cluster.act({ kind: "compact", node });
      return fate?.kind !== "refused" || this.#fail(line, `snapshot ${refusalText(fate)}`);
    });
  }

  #slow({ messages, side, nodes, more }: StepOf<"slow">): boolean {
    const { members } = this.#cluster;
    const chosen = this.#cluster.choose(nodes);
    const [from, to] = side === "from" ? [chosen, members] : [members, chosen];
    this.#cluster.slow({ kinds: [messages], from, to, probability: 1, more });
    return true;
  }

  #relink(): boolean {
    this.#cutLinks = this.#cluster.relink(this.#cutLinks);
    return true;
  }

  *#expect({ expectation, time, line }: StepOf<"expect">): Generator<void, void> {
    const cluster = this.#cluster;
    const claim = createExpectationCheck(expectation, cluster);
    if (time.kind === "within") yield* cluster.runInSteps(time.millis, () => claim.holds());
    if (time.kind === "for" && claim.holds()) {
      yield* cluster.runInSteps(time.millis, () => !claim.holds());
    }
    if (claim.holds()) return;
    this.#fail(line, `after ${cluster.now} ms this is not true: ${claim.instead()}`);
  }

  #isSo(condition: ScenarioCondition): boolean {
    switch (condition.kind) {
      case "leader":
        return this.#cluster.leader() !== undefined;
      case "fewer":
        return this.#cluster.of(condition.set).length < condition.than;
      case "chance":
        return this.#cluster.random.happens(condition.percent / 100);
      default:
        return unreachable(condition);
    }
  }

  #isWithinLimits(line: number): boolean {
    this.#steps++;
    if (this.#steps > limits.steps) return this.#fail(line, `more than ${limits.steps} steps`);
    if (this.#cluster.now > limits.millis) return this.#fail(line, `more than ${limits.millis} ms`);
    return !this.#cluster.isExhausted || this.#fail(line, `more than ${eventLimit} events`);
  }

  /** Reports nodes that stopped because of a bug, even if the line says nothing about them. */
  #reportFailedNodes(line: number): void {
    if (this.#scenario.breaks.length > 0) return;
    for (const { node, why } of this.#cluster.facts.failed.slice(this.#reported)) {
      this.#fail(line, `${node} violated an invariant: ${why}`);
      this.#reported++;
    }
  }

  #fail(line: number, text: string): false {
    const events = this.#cluster.eventCount;
    if (!this.#failures.has(line)) this.#failures.set(line, { line, text, events });
    this.#wentWrong(events);
    return false;
  }
}

type StepOf<K extends ScenarioStep["kind"]> = Extract<ScenarioStep, { kind: K }>;

/** A command that a client still waits for. */
interface Attempt {
  readonly text: string;
  readonly session: ClientSession;
  readonly since: Millis;
  /** Null before it was first submitted. */
  readonly fate: (() => ClientActionOutcome | undefined) | null;
}

function refusalText(fate: Extract<ClientActionOutcome, { kind: "refused" }>): string {
  const { reason } = fate;
  const node: NodeId = "node" in reason ? `: ${reason.node}` : "";
  return `is refused, ${reason.kind}${node}`;
}
