import { invariant } from "../../raft/index.ts";
import type { Finding } from "../../rules/index.ts";
import type { Run } from "../../run/index.ts";
import type { ClusterView, TraceEvent } from "../../trace/index.ts";
import { Emitter } from "./emitter.ts";
import { OpenRuns } from "./open-runs.ts";
import type { RunningCluster } from "./running-cluster.ts";

export type LabState =
  | { readonly kind: "idle" }
  | { readonly kind: "starting" }
  | { readonly kind: "running"; readonly running: RunningCluster }
  | { readonly kind: "stopping" };

export interface StartOptions {
  /** Opens the cluster. Rejects if opening fails or is aborted. */
  readonly open: (signal: AbortSignal) => Promise<RunningCluster>;
  readonly signal: AbortSignal;
}

/** An event or a finding, with the cluster that it belongs to. */
export interface WithRunningCluster<What> {
  readonly running: RunningCluster;
  readonly what: What;
}

/**
 * The clusters of one window or page: the one that the user started, and perhaps a simulated one in front of it.
 * Views listen to the lab. Commands go through the lab, which passes them to the cluster in front.
 */
export class Lab {
  readonly #changeEmitter = new Emitter<void>();
  readonly #eventEmitter = new Emitter<WithRunningCluster<TraceEvent>>();
  readonly #findingEmitter = new Emitter<WithRunningCluster<Finding>>();
  readonly #closing = new AbortController();
  /** The state of the cluster that the user started, also while a simulated one is in front. */
  #started: LabState = { kind: "idle" };
  /** Settles when the current start or stop is over. */
  #pendingTransition: Promise<unknown> = Promise.resolve();
  #latest: RunningCluster | undefined;
  #front: RunningCluster | undefined;

  /** The runs that the panel can show in turn. */
  readonly runs = new OpenRuns();
  /** Fires when the state of the lab changes, or when another cluster comes to the front. */
  readonly onDidChange = this.#changeEmitter.event;
  /** Fires for every event of every cluster, in order. */
  readonly onDidHappen = this.#eventEmitter.event;
  readonly onDidFind = this.#findingEmitter.event;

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

  /** The cluster that the user started; the last one if none runs. Only in the web page is it simulated. */
  get latestStarted(): RunningCluster | undefined {
    return this.#latest;
  }

  /** The run that the panel can show: that of the cluster in front, or else of the last one. */
  get run(): Run | undefined {
    return this.latest?.run;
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
    this.#setState({ kind: "starting" });
    const opening = this.#open(options);
    this.#pendingTransition = opening.catch(() => {});
    try {
      return await opening;
    } catch (error) {
      this.#setState({ kind: "idle" });
      throw error;
    }
  }

  /** Starts the run of a cluster, and tells the lab's listeners of its events and findings. */
  follow(running: RunningCluster): void {
    running.start({
      onEvent: (what) => this.#eventEmitter.fire({ running, what }),
      onFinding: (what) => this.#findingEmitter.fire({ running, what }),
    });
  }

  /**
   * Puts a simulated cluster in front of the one that the user started; undefined takes it away. A
   * simulated cluster stands still while it is not in front.
   */
  bringToFront(running: RunningCluster | undefined): void {
    if (running === this.#front) return;
    this.#front?.cluster.standStill?.();
    running?.cluster.goOn?.();
    this.#front = running;
    this.#changeEmitter.fire();
  }

  /** Stops the cluster in front. Its files and its run are kept. */
  async stop(): Promise<void> {
    const front = this.#front;
    if (front?.watch.isEnded !== false) return this.stopStarted();
    await front.stop();
    if (this.#started.kind === "running") this.bringToFront(undefined);
    else this.#changeEmitter.fire();
  }

  /** Ends the simulated cluster in front, and shows what was behind it. */
  closeFront(): void {
    const front = this.#front;
    if (front === undefined) return;
    void front.stop();
    this.runs.remove(this.runs.of(front.run));
    this.bringToFront(undefined);
  }

  /**
   * Forgets the last run. If branches began in it, it stays in the list as an earlier run, so that the user can
   * return to it.
   */
  #forgetLatest(): void {
    const latest = this.#latest;
    const shown = this.runs.of(latest?.run);
    this.#latest = undefined;
    if (latest === undefined || shown === undefined) return;
    if (!this.runs.hasBranches(shown)) return this.runs.remove(shown);
    shown.name = this.runs.unusedName((number) => `Earlier Run ${number}`);
  }

  /** Stops the cluster that the user started, also while a simulated one is in front. */
  async stopStarted(): Promise<void> {
    if (this.#started.kind !== "running") return;
    const { running } = this.#started;
    this.#setState({ kind: "stopping" });
    const closing = running.stop();
    this.#pendingTransition = closing.catch(() => {});
    try {
      await closing;
    } finally {
      this.#setState({ kind: "idle" });
    }
  }

  /** Ends all clusters. Afterwards there is no socket, timer or open file. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#pendingTransition;
    this.#front = undefined;
    for (const { running } of this.runs.all) if (running?.isSimulated === true) void running.stop();
    await this.stop();
    this.dispose();
  }

  dispose(): void {
    for (const emitter of [this.#changeEmitter, this.#eventEmitter, this.#findingEmitter])
      emitter.dispose();
  }

  async #open({ open, signal }: StartOptions): Promise<RunningCluster> {
    const running = await open(AbortSignal.any([signal, this.#closing.signal]));
    this.#latest = running;
    const kind = running.isSimulated && { isOwnSimulation: true as const };
    this.runs.add({ name: "Your Cluster", run: running.run, running, origin: null, ...kind });
    this.#setState({ kind: "running", running });
    this.follow(running);
    return running;
  }

  #setState(state: LabState): void {
    this.#started = state;
    this.#changeEmitter.fire();
  }
}
