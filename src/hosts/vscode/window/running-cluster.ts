import type { Action, ClientSessions, Cluster, Member } from "../../../cluster/index.ts";
import type { Finding } from "../../../rules/index.ts";
import type { Exploration } from "../../../run/history/index.ts";
import type { Source } from "../../../views/panel/index.ts";
import type { Millis } from "../../../raft/index.ts";
import type { LiveCluster } from "../../../sources/live/index.ts";
import { namesOf, type Words } from "../../../views/presenter/index.ts";
import type { Outcome, Watch } from "../../../run/index.ts";
import type { ActionId } from "../../../trace/index.ts";
import type { Recipe } from "../../../sources/simulator/index.ts";
import type { ClusterBundle } from "./cluster-bundle.ts";
import type { Explored } from "./panel.ts";
import { say } from "../ui/say.ts";

/** A cluster that runs in step with real time until it is closed. */
export interface HostedCluster extends Cluster {
  /** All members that the cluster has ever had. */
  readonly known: readonly Member[];
  /** The cluster's time by which the sessions of clients expire (dissertation §6.3). */
  readonly logTime: Millis;
  /** The cluster's time up to which the listener has got all events. */
  readTime(): Millis;
  close(): void | Promise<void>;
  /** The recipe with which a simulated run can be repeated. A real cluster has none. */
  readonly recipe?: Recipe;
  /** Stops the time of a simulated cluster while the user does not look at it; `goOn` lets it run again. */
  standStill?(): void;
  goOn?(): void;
}

/** The files of a cluster. A simulated cluster has none. */
export type ClusterFiles = Pick<
  LiveCluster,
  "compareFiles" | "fileNamesOf" | "filesOf" | "folder" | "settled"
>;

/** A running cluster, and everything that the extension keeps about it. */
export interface RunningCluster {
  readonly cluster: HostedCluster;
  /** Null for a simulated cluster. */
  readonly files: ClusterFiles | null;
  readonly watch: Watch;
  /** All events so far. The panel can travel through them. */
  readonly exploration: Exploration;
  /** The run as the panel shows it. */
  readonly explored: Explored;
  readonly bundle: ClusterBundle;
  readonly words: Words;
  /** The sessions of clients. With them, an entry that is submitted twice is stored only once. */
  readonly sessions: ClientSessions;
  /** Asks the cluster to carry out an action, and waits for the outcome. Never rejects. */
  perform(action: Action, signal: AbortSignal): Promise<Outcome>;
}

export interface RunningOptions {
  readonly cluster: HostedCluster;
  readonly files: ClusterFiles | null;
  readonly bundle: ClusterBundle;
  /** The run that the cluster continues. Without it, the cluster begins a new run. */
  readonly before?: Pick<Explored, "exploration" | "members">;
  readonly source: (running: RunningCluster) => Source;
  readonly found: (running: RunningCluster, finding: Finding) => void;
}

export function runningCluster(options: RunningOptions): RunningCluster {
  const { cluster, files, bundle, found, source } = options;
  const { exploration, members } = options.before ?? {
    exploration: bundle.Exploration.ofRunning(),
    members: cluster.members,
  };
  // A branch may still answer actions from before it began. With this number in their ids, new actions
  // never have the id of such an old one.
  const before = exploration.count;
  let actions = 0;
  const watch = new bundle.Watch((finding) => {
    exploration.note(finding);
    found(running, finding);
  }, exploration.moment(before));
  const running: RunningCluster = {
    cluster,
    files,
    watch,
    exploration,
    bundle,
    explored: {
      exploration,
      bundle,
      members,
      now: () => cluster.readTime(),
      source: () => source(running),
      date: Date.now(),
    },
    words: { say, nameOf: namesOf(cluster.known, exploration) },
    sessions: new bundle.ClientSessions(
      () => crypto.randomUUID(),
      () => cluster.logTime,
    ),
    perform: (action, signal) => {
      const id: ActionId = `action ${before}.${++actions}`;
      const outcome = watch.outcomes.of(id, signal);
      cluster.act(id, action);
      return outcome;
    },
  };
  return running;
}
