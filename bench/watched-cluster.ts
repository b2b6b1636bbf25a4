import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ClientSessions } from "../src/cluster/index.ts";
import { Exploration } from "../src/run/history/index.ts";
import { submit, type Submitted } from "../src/run/submit.ts";
import type { PanelUpdate } from "../src/views/panel/index.ts";
import { openCluster, type LiveCluster, type OpenOptions } from "../src/sources/live/index.ts";
import { RunKeeper } from "../src/sources/saved/index.ts";
import { PanelPump, PanelSession } from "../src/views/presenter/index.ts";
import { Watch } from "../src/run/index.ts";
import type { TraceEvent } from "../src/trace/index.ts";

/** How many entries a node applies before it takes the next snapshot: the default of the setting. */
const snapshotAfterEntries = 10_000;

/** How long a client waits for a leader. */
const patienceMillis = 30_000;

/**
 * A live cluster with everything that the extension keeps about it while its panel is open: the
 * checks, the exploration, the panel's session with its updates, and the file of the last run.
 */
export class WatchedCluster {
  readonly watch: Watch;
  readonly exploration: Exploration;
  readonly cluster: LiveCluster;
  /** Holds the files of the nodes and of the last run. */
  readonly folder: string;
  readonly #pump: PanelPump;
  readonly #keeper: RunKeeper;
  readonly #sessions: ClientSessions;
  readonly #submissions = new Set<AbortController>();
  isVisible = true;
  #actions = 0;
  #told = 0;

  private constructor(
    folder: string,
    { cluster, watch, exploration }: Pick<WatchedCluster, "cluster" | "exploration" | "watch">,
    failed: (error: unknown) => void,
  ) {
    this.folder = folder;
    this.cluster = cluster;
    this.watch = watch;
    this.exploration = exploration;
    this.#sessions = new ClientSessions(
      () => crypto.randomUUID(),
      () => cluster.logTime,
    );
    const { members } = cluster;
    const session = new PanelSession({
      exploration,
      members,
      source: () => ({ kind: "live", paused: watch.view.paused }),
      now: () => cluster.readTime(),
    });
    this.#pump = new PanelPump({
      session: () => session,
      closed: () => ({ kind: "closed", why: "noCluster", strings: {} }),
      post: (update) => this.#post(update),
      isVisible: () => this.isVisible,
      isUnattended: () => false,
      failed,
      now: () => performance.now(),
    });
    this.#keeper = new RunKeeper({
      cluster,
      exploration,
      path: join(folder, "runs", "last.rafttrace"),
      previousPath: join(folder, "runs", "previous.rafttrace"),
      about: { members, date: Date.now(), run: { kind: "live" } },
      failed,
    });
  }

  /** Opens a cluster in a new folder. Calls `failed` with every unexpected error. */
  static async open(
    options: Pick<OpenOptions, "preset" | "size">,
    failed: (error: unknown) => void,
  ): Promise<WatchedCluster> {
    const folder = await mkdtemp(join(tmpdir(), "raft-lab-watched-"));
    const exploration = Exploration.ofRunning();
    const watch = new Watch((finding) => exploration.note(finding));
    let ask = (): void => {};
    const cluster = await openCluster({
      ...options,
      folder: join(folder, "raft-lab"),
      startAnew: false,
      snapshotAfter: { entries: snapshotAfterEntries },
      signal: new AbortController().signal,
      listener(event: TraceEvent) {
        exploration.take(event);
        watch.take(event, exploration.view);
        ask();
      },
      fileFailed: (_node, _file, error) => failed(error),
      folderLost: failed,
    });
    const watched = new WatchedCluster(folder, { cluster, watch, exploration }, failed);
    ask = () => watched.#pump.ask();
    return watched;
  }

  /** The length of all updates for the panel so far, in characters. */
  get told(): number {
    return this.#told;
  }

  /**
   * Submits a command as the extension does: repeats it until it is committed, even if the leader
   * changes.
   */
  submit(command: string): Promise<Submitted> {
    const { watch, cluster } = this;
    const target = {
      watch,
      sessions: this.#sessions,
      perform: (action: Parameters<LiveCluster["act"]>[1], signal: AbortSignal) => {
        const id = `action ${++this.#actions}`;
        const outcome = watch.outcomes.of(id, signal);
        cluster.act(id, action);
        return outcome;
      },
    };
    const cancelling = new AbortController();
    this.#submissions.add(cancelling);
    const submission = { node: null, command, signal: cancelling.signal, patienceMillis };
    return submit(target, submission).finally(() => this.#submissions.delete(cancelling));
  }

  act(action: Parameters<LiveCluster["act"]>[1]): void {
    this.cluster.act(`action ${++this.#actions}`, action);
  }

  async close(): Promise<void> {
    for (const submission of this.#submissions) submission.abort();
    await this.cluster.close();
    this.watch.end();
    this.#pump.dispose();
    await this.#keeper.close();
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Writes each update as JSON, as VS Code does, so that the same work is measured. */
  #post(update: PanelUpdate): Promise<void> {
    this.#told += JSON.stringify(update).length;
    return Promise.resolve();
  }
}
