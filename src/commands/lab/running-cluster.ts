import { ClientSessions, type Action, type Cluster, type Member } from "../../cluster/index.ts";
import type { Millis } from "../../raft/index.ts";
import { liveRetention, type History } from "../../run/history/index.ts";
import {
  Run,
  type ActionOutcome,
  type RunControl,
  type RunListener,
  type RunOptions,
  type RunSource,
  type RunWatcher,
} from "../../run/index.ts";
import type { LiveCluster } from "../../sources/live/index.ts";
import type {
  Plan,
  PlanOptions,
  ReplayRecipe,
  RunPosition,
} from "../../sources/simulator/index.ts";
import { createNameLookup, type FormatContext } from "../../views/wording/sentences/index.ts";
import { WaitingEntries } from "./waiting-entries.ts";

/** A cluster that runs in step with real time until it is closed. */
export interface HostedCluster extends Cluster, RunControl {
  /** All members that the cluster has ever had. */
  readonly known: readonly Member[];
  /** The cluster's time by which the sessions of clients expire (dissertation §6.3). */
  readonly logTime: Millis;
  /** The recipe with which a simulated run can be repeated. A real cluster has none. */
  readonly recipe?: ReplayRecipe;
  /** The position in a simulated run at which an action would take effect now. */
  readPosition?(): RunPosition;
  /** Calls `act` just before anything of this time happens, unless the result is called. Only a real cluster has this. */
  before?(time: Millis, act: () => void): () => void;
  /** Stops the time of a simulated cluster while the user does not look at it; `goOn` lets it run again. */
  standStill?(): void;
  goOn?(): void;
  /** Carries out a plan that was made from the recipe. */
  play?(plan: Plan, options: PlanOptions): void;
  abandonPlan?(): void;
  /** Also true while the plan is paused. */
  readonly isPlayingPlan?: boolean;
}

/** The files of a cluster. A simulated cluster has none. */
export type ClusterFiles = Pick<
  LiveCluster,
  "compareFiles" | "fileNamesOf" | "filesOf" | "folder" | "settled"
>;

/** The run of a cluster on which the user can act, with its nodes, its files and its clients. */
export interface RunningCluster {
  readonly run: Run;
  readonly cluster: HostedCluster;
  /** Null for a simulated cluster, and for a student's own nodes. */
  readonly files: ClusterFiles | null;
  /** Whether the nodes are processes of a student's own program. */
  readonly isOwnProgram: boolean;
  readonly isSimulated: boolean;
  /** Short for `run.watch` and `run.history`. */
  readonly watch: RunWatcher;
  readonly history: History;
  readonly format: FormatContext;
  /** The sessions of clients. With them, an entry that is submitted twice is stored only once. */
  readonly sessions: ClientSessions;
  readonly waitingEntries: WaitingEntries;
  /** Asks the cluster to carry out an action, and waits for the outcome. Never rejects. */
  perform(action: Action, signal: AbortSignal): Promise<ActionOutcome>;
  /** Begins to take the cluster's events. The lab calls this once it knows the cluster. */
  start(listener: RunListener): void;
  /** Ends the run, and closes the cluster. Rejects if it could not be closed in order. */
  stop(): Promise<void>;
}

/** Call this before a new request of a client. A request waits for the end of a plan, which a paused plan never reaches. */
export function abandonPausedPlan({ cluster, watch }: RunningCluster): void {
  if (watch.view.paused) cluster.abandonPlan?.();
}

export function runningCluster(
  source: RunSource & { readonly control: HostedCluster },
  files: ClusterFiles | null,
  options: Pick<RunOptions, "continues"> = {},
): RunningCluster {
  const cluster = source.control;
  const run = new Run(source, { ...options, retention: liveRetention });
  const { watch, history } = run;
  const isOwnProgram = source.description.about?.kind === "ownNodes";
  const stopping = new AbortController();
  let ended = Promise.resolve();
  const isSimulated = files === null && !isOwnProgram;
  let clients = 0;
  // A simulation has no other clients. The number of events keeps a name apart from those before a branch.
  const nameClient = () => (isSimulated ? `${history.count}-${++clients}` : crypto.randomUUID());
  return {
    run,
    cluster,
    files,
    isOwnProgram,
    isSimulated,
    watch,
    history,
    format: {
      nameOf: createNameLookup(cluster.known, history),
      isOwnProgram: () => isOwnProgram,
    },
    sessions: new ClientSessions(nameClient, () => cluster.logTime),
    waitingEntries: new WaitingEntries(watch),
    perform: (action, signal) => run.perform(action, signal),
    start(listener) {
      ended = run.start(stopping.signal, listener);
    },
    stop() {
      stopping.abort();
      return ended;
    },
  };
}

export function runsRaftos({ run }: RunningCluster): boolean {
  const { about } = run.description;
  return about?.kind === "ownNodes" && about.wire === "raftos";
}
