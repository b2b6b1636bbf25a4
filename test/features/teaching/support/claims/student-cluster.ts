import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Action } from "../../../../../src/cluster/index.ts";
import type { RunInMemory } from "../../../../../src/features/teaching/checklist/node/index.ts";
import type { Persistent } from "../../../../../src/raft/index.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { ClusterHistoryStorage, saveRun } from "../../../../../src/sources/saved/index.ts";
import {
  Simulator,
  type Script,
  type SimulatorOptions,
  type TimedAction,
} from "../../../../../src/sources/simulator/index.ts";
import { scriptEndAction, type TraceEvent } from "../../../../../src/trace/index.ts";
import { WrittenCluster } from "../../../../logs/written-cluster.ts";
import { leaderAt, nameOfId, TrueCluster, type Fault } from "./true-cluster.ts";

/** Whose nodes the student runs. Of `raftos` we get the messages and the files, and of `own` only the messages. */
export type Program = "ours" | "raftos" | "own";

/** The events that the messages of another program show. */
const observable = new Set<TraceEvent["kind"]>([
  "appended",
  "truncated",
  "termChanged",
  "voted",
  "roleChanged",
  "leaderKnown",
  "sent",
  "received",
  "dropped",
  "partitioned",
  "allHealed",
]);

export type Network = Pick<SimulatorOptions, "timing" | "weather">;

interface ClusterOptions {
  readonly network: Network;
  readonly program: Program;
  readonly size: number;
  readonly seed: number;
  /** The folder of the nodes. */
  readonly folder: string;
  /** The saved run of another program. */
  readonly run: string;
  /** Is called when the history has taken an event. */
  readonly onEvent: () => void;
}

/** A simulated cluster that leaves on the disk what a real one would, and keeps the truth about itself. */
export class StudentCluster {
  readonly truth: TrueCluster;
  /** As in `cluster.json`. */
  readonly id: string;
  history = new History();
  readonly #options: ClusterOptions;
  readonly #written = new WrittenCluster();
  #simulator: Simulator | undefined;
  #storage: ClusterHistoryStorage | undefined;
  #isRunning = false;
  #runs = 0;
  #cutOff: readonly string[] = [];
  readonly #actions: TimedAction[] = [];
  /** The writes that each node has begun and not finished. */
  readonly #writes = new Map<string, number>();

  constructor(options: ClusterOptions) {
    this.#options = options;
    this.truth = new TrueCluster(options.size);
    this.id = String(options.seed).padStart(8, "0");
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** What repeats the first run up to now, and pauses it there. */
  get script(): Script & { readonly seed: number } {
    const { eventCount } = this.#simulator ?? assert.fail();
    const actions = [...this.#actions, this.#timed({ kind: "pause" })];
    return { seed: 100 * this.#options.seed, actions, events: eventCount + 1 };
  }

  /** As the extension gives it to the list. */
  get inMemory(): RunInMemory | undefined {
    const [id, { history }] = [this.#storage?.newestPart, this];
    const opened = {
      about: null,
      members: this.#simulator?.members ?? [],
      history,
      verdicts: new Map(),
    };
    return id && { id, opened, hasEnded: () => history !== this.history || !this.#isRunning };
  }

  /** With `keepsDown`, as Continue does it. Otherwise as Start Every Node. */
  async start(keepsDown = false): Promise<void> {
    const { size, seed, folder, program, network } = this.#options;
    const before = this.#simulator;
    const ids = before?.members.map(({ id }) => id) ?? [];
    const down = keepsDown ? ids.filter((id) => before?.stateOf(id) === undefined) : [];
    const saved = new Map<string, Persistent>(
      ids.map((id) => [id, before?.diskOf(id)?.saved ?? assert.fail()]),
    );
    const simulator = new Simulator({
      seed: 100 * seed + this.#runs++,
      size,
      ...network,
      saved,
    });
    [this.#simulator, this.#cutOff, this.history] = [simulator, [], new History()];
    const first: TraceEvent[] = [];
    const unsubscribe = simulator.subscribe((event) => first.push(event));
    simulator.runUntil(0);
    for (const node of down) simulator.act("stays down", { kind: "crash", node, afterWrite: true });
    simulator.runUntil(0);
    unsubscribe();
    // A live cluster records these nodes first, and not as the work of a user.
    const isDown = ({ node }: TraceEvent) => Number(down.includes(node ?? ""));
    for (const event of first.toSorted((one, other) => isDown(other) - isDown(one)))
      this.#take(event.kind === "crashed" ? { ...event, action: null } : event);
    simulator.subscribe((event) => this.#take(event));
    this.#isRunning = true;
    this.wait(0);
    if (program !== "ours") return;
    await this.#writeFiles();
    this.#storage = new ClusterHistoryStorage({
      cluster: simulator,
      history: this.history,
      folder,
      about: { members: simulator.members, date: this.#day, run: { kind: "live" } },
      limits: { loadMillis: 0 },
      failed: (error) => assert.ifError(error),
    });
  }

  /** Ends when no node is writing, so that the files are as new as the nodes. */
  wait(millis: number): void {
    const simulator = this.#simulator ?? assert.fail();
    const look = () => this.truth.look(simulator, this.#runs, this.#cutOff);
    simulator.runUntil(simulator.now + millis, () => (look(), false));
    simulator.runUntil(Infinity, () => (look(), [...this.#writes.values()].every((n) => n === 0)));
  }

  crash(node: string, isScriptEnd = false): void {
    const state = this.truth.now.states.get(node);
    const led = state?.role.kind === "leader" ? state.currentTerm : undefined;
    const action = { kind: "crash", node: idOf(node) } as const;
    this.#cause({ kind: "crash", node, led }, action, isScriptEnd ? scriptEndAction : undefined);
  }

  restart(node: string): void {
    this.#cause({ kind: "restart", node }, { kind: "restart", node: idOf(node) });
  }

  partition(cutOff: readonly string[]): void {
    this.#cutOff = cutOff;
    const others = this.truth.names.filter((name) => !cutOff.includes(name));
    const groups = [cutOff.map(idOf), others.map(idOf)];
    this.#cause({ kind: "partition", node: "" }, { kind: "partition", groups });
  }

  heal(): void {
    this.#cutOff = [];
    this.#cause({ kind: "heal", node: "" }, { kind: "healAll" });
  }

  submit(): void {
    const leader = leaderAt(this.truth.now);
    if (leader === undefined) return;
    const value = this.truth.submitted.size + 1;
    const command = `{"x": ${value}}`;
    this.truth.submitted.set(command, `x=${value}`);
    this.#act({ kind: "submit", node: idOf(leader), command });
  }

  async stop(): Promise<void> {
    await this.save();
    await this.#storage?.close();
    [this.#storage, this.#isRunning] = [undefined, false];
  }

  /** Brings the disk up to date. */
  async save(): Promise<void> {
    const { program, run } = this.#options;
    if (!this.#isRunning) return;
    await this.#storage?.saveNewest();
    if (program !== "own") await this.#writeFiles();
    if (program === "ours") return;
    const members = (this.#simulator?.members ?? []).map((member, at) => {
      return { ...member, address: program === "raftos" ? `127.0.0.1:${8000 + at}` : "" };
    });
    const origin = {
      kind: "ownNodes",
      name: "lab",
      wire: program === "own" ? "udp" : program,
    } as const;
    await saveRun(this.history, run, { members, date: this.#day, run: origin });
  }

  /** The text of each file in the folder of the nodes. */
  files(): ReadonlyMap<string, string> {
    const { program } = this.#options;
    const files = [...this.#written.files()].flatMap(([name, text]) => {
      if (program === "ours") return [[name, text.replace("simulated", this.id)] as const];
      return program === "raftos" && name.startsWith("127.") ? [[name, text] as const] : [];
    });
    return new Map(files);
  }

  get #day(): number {
    return this.#runs * 86_400_000;
  }

  #cause(fault: Omit<Fault, "run" | "time">, action: Action, id?: string): void {
    this.truth.faults.push({ ...fault, run: this.#runs, time: this.#simulator?.now ?? 0 });
    this.#act(action, id);
  }

  #act(action: Action, id = `a${this.#actions.length}`): void {
    this.#actions.push(this.#timed(action));
    this.#simulator?.act(id, action);
    this.wait(0);
  }

  #timed(action: Action): TimedAction {
    const simulator = this.#simulator ?? assert.fail();
    const { time, stepsAtTime } = simulator.positionAt(simulator.now);
    return { time, stepsAtTime, action };
  }

  #take(event: TraceEvent): void {
    if (event.kind === "saving" || event.kind === "saved") {
      const change = event.kind === "saving" ? 1 : -1;
      this.#writes.set(event.node, (this.#writes.get(event.node) ?? 0) + change);
    }
    this.#written.take({ ...event, time: this.#day + event.time });
    const seen = this.#options.program === "ours" ? event : observed(event);
    if (seen !== undefined) this.history.take({ ...seen, seq: this.history.count });
    this.#options.onEvent();
  }

  async #writeFiles(): Promise<void> {
    const { folder } = this.#options;
    await mkdir(folder, { recursive: true });
    await Promise.all(
      Array.from(this.files(), ([name, text]) => writeFile(join(folder, name), text)),
    );
  }
}

function observed(event: TraceEvent): TraceEvent | undefined {
  const { seq, time } = event;
  if (event.kind === "started")
    return { seq, time, node: event.node, kind: "appeared", members: event.members };
  return event.kind === "crashed" || observable.has(event.kind) ? event : undefined;
}

function idOf(name: string): string {
  const id = name.replace("node", "n");
  assert.equal(nameOfId(id), name);
  return id;
}
