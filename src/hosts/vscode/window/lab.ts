import { EventEmitter, l10n, type Disposable } from "vscode";
import type { Listener } from "../../../cluster/index.ts";
import type { Finding } from "../../../rules/index.ts";
import type { Source } from "../../../views/panel/index.ts";
import { invariant } from "../../../raft/index.ts";
import type { ClusterView, TraceEvent } from "../../../trace/index.ts";
import type { ClusterBundle } from "./cluster-bundle.ts";
import { OpenRuns } from "./open-runs.ts";
import type { Explored } from "./panel.ts";
import {
  runningCluster,
  type ClusterFiles,
  type HostedCluster,
  type RunningCluster,
  type RunningOptions,
} from "./running-cluster.ts";

export type LabState =
  | { readonly kind: "idle" }
  | { readonly kind: "starting" }
  | { readonly kind: "running"; readonly running: RunningCluster }
  | { readonly kind: "stopping" };

/** A cluster that was opened, with its files if it has any. */
export interface Opened {
  readonly cluster: HostedCluster;
  readonly files: ClusterFiles | null;
}

export interface StartOptions {
  readonly bundle: ClusterBundle;
  /** Opens the cluster. The listener gets all its events. Rejects if opening fails or is aborted. */
  readonly open: (listener: Listener, signal: AbortSignal) => Promise<Opened>;
  readonly signal: AbortSignal;
}

/** An event or a finding, with the cluster that it belongs to. */
export interface Happened<What> {
  readonly running: RunningCluster;
  readonly what: What;
}

/**
 * The clusters of this window: the one that the user started, and perhaps a simulated one in front of it.
 * Views listen to the lab. Commands go through the lab, which passes them to the cluster in front.
 */
export class Lab implements Disposable {
  readonly #changed = new EventEmitter<void>();
  readonly #happened = new EventEmitter<Happened<TraceEvent>>();
  readonly #found = new EventEmitter<Happened<Finding>>();
  readonly #closing = new AbortController();
  /** The state of the cluster that the user started, also while a simulated one is in front. */
  #started: LabState = { kind: "idle" };
  /** Settles when the current start or stop is over. */
  #work: Promise<unknown> = Promise.resolve();
  #latest: RunningCluster | undefined;
  #front: RunningCluster | undefined;

  /** The runs that the panel can show in turn. */
  readonly runs = new OpenRuns();
  /** Fires when the state of the lab changes, or when another cluster comes to the front. */
  readonly onDidChange = this.#changed.event;
  /** Fires for every event of every cluster, in order. */
  readonly onDidHappen = this.#happened.event;
  readonly onDidFind = this.#found.event;

  /** The state of the cluster in front. */
  get state(): LabState {
    const running = this.#front;
    return running?.watch.isEnded === false ? { kind: "running", running } : this.#started;
  }

  /** The state of the cluster that the user started. */
  get started(): LabState {
    return this.#started;
  }

  /** The cluster in front, if it runs. */
  get running(): RunningCluster | undefined {
    return this.state.kind === "running" ? this.state.running : undefined;
  }

  /** The simulated cluster in front of the one that was started. It may have ended. */
  get front(): RunningCluster | undefined {
    return this.#front;
  }

  /** The cluster in front, or the one that ran last: its files are still there. */
  get latest(): RunningCluster | undefined {
    return this.#front ?? this.#latest;
  }

  /** The cluster that the user started; the last one if none runs. Never a simulated one. */
  get latestStarted(): RunningCluster | undefined {
    return this.#latest;
  }

  /** The run that the panel can show: that of the cluster in front, or else of the last one. */
  get explored(): Explored | undefined {
    return this.latest?.explored;
  }

  get view(): ClusterView | undefined {
    return this.running?.watch.view;
  }

  /** Starts a cluster. If that fails or is aborted, it rejects, and the lab is idle again. */
  async start(options: StartOptions): Promise<RunningCluster> {
    invariant(this.#started.kind === "idle", "one cluster at a time");
    this.#forgetLatest();
    this.#front?.cluster.standStill?.();
    this.#front = undefined;
    this.#become({ kind: "starting" });
    const opening = this.#open(options);
    this.#work = opening.catch(() => {});
    try {
      return await opening;
    } catch (error) {
      this.#become({ kind: "idle" });
      throw error;
    }
  }

  /** Makes a cluster one of the lab's. Its events must be passed to `take`. */
  host(options: Pick<RunningOptions, "before" | "bundle" | "cluster" | "files" | "source">) {
    return runningCluster({
      ...options,
      found: (running, what) => this.#found.fire({ running, what }),
    });
  }

  /** Takes in an event of one of the lab's clusters. */
  take(running: RunningCluster, what: TraceEvent): void {
    running.exploration.take(what);
    running.watch.take(what, running.exploration.view);
    this.#happened.fire({ running, what });
  }

  /**
   * Puts a simulated cluster in front of the one that the user started; undefined takes it away. A
   * simulated cluster stands still while it is not in front.
   */
  toFront(running: RunningCluster | undefined): void {
    if (running === this.#front) return;
    this.#front?.cluster.standStill?.();
    running?.cluster.goOn?.();
    this.#front = running;
    this.#changed.fire();
  }

  /** Stops the cluster in front. Its files and its run are kept. */
  async stop(): Promise<void> {
    const front = this.#front;
    if (front?.watch.isEnded !== false) return this.stopStarted();
    await front.cluster.close();
    front.watch.end();
    if (this.#started.kind === "running") this.toFront(undefined);
    else this.#changed.fire();
  }

  /** Ends the simulated cluster in front, and shows what was behind it. */
  closeFront(): void {
    const front = this.#front;
    if (front === undefined) return;
    void front.cluster.close();
    front.watch.end();
    const run = this.runs.of(front.exploration);
    if (run !== undefined) this.runs.remove(run);
    this.toFront(undefined);
  }

  /**
   * Forgets the last run. If branches began in it, it stays in the list of runs, so that the user can
   * return to it.
   */
  #forgetLatest(): void {
    const run = this.#latest && this.runs.of(this.#latest.exploration);
    if (run !== undefined && !this.runs.hasBranches(run)) this.runs.remove(run);
    this.#latest = undefined;
  }

  /** Stops the cluster that the user started, also while a simulated one is in front. */
  async stopStarted(): Promise<void> {
    if (this.#started.kind !== "running") return;
    const { running } = this.#started;
    this.#become({ kind: "stopping" });
    const closing = Promise.resolve(running.cluster.close());
    this.#work = closing.catch(() => {});
    try {
      await closing;
    } finally {
      // The nodes send no more events. This tells commands that still wait for one that the cluster was
      // stopped.
      running.watch.end();
      this.#become({ kind: "idle" });
    }
  }

  /** Ends all clusters. Afterwards there is no socket, timer or open file. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#work;
    this.#front = undefined;
    for (const { running } of this.runs.all)
      if (running?.files === null) void running.cluster.close();
    await this.stop();
    this.dispose();
  }

  dispose(): void {
    for (const emitter of [this.#changed, this.#happened, this.#found]) emitter.dispose();
  }

  async #open({ bundle, open, signal }: StartOptions): Promise<RunningCluster> {
    // The first events come before the cluster is known to the lab. They are kept until then.
    const early: TraceEvent[] = [];
    let listener: Listener = (event) => void early.push(event);
    const opened = await open(
      (event) => listener(event),
      AbortSignal.any([signal, this.#closing.signal]),
    );
    const running = this.host({ ...opened, bundle, source: (one) => this.#sourceOf(one) });
    listener = (event) => this.take(running, event);
    this.#latest = running;
    const name = l10n.t("Your Cluster");
    this.runs.add({ name, explored: running.explored, running, origin: null });
    this.#become({ kind: "running", running });
    for (const event of early) listener(event);
    return running;
  }

  #sourceOf(running: RunningCluster): Source {
    const isRunning = this.#started.kind === "running" && this.#started.running === running;
    return isRunning ? { kind: "live", paused: running.watch.view.paused } : { kind: "stopped" };
  }

  #become(state: LabState): void {
    this.#started = state;
    this.#changed.fire();
  }
}
