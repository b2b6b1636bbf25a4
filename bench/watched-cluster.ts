import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ClientSessions, type Action } from "../src/cluster/index.ts";
import { liveRetention, type History } from "../src/run/history/index.ts";
import { Run, submit, type RunWatcher, type SubmitResult } from "../src/run/index.ts";
import { openLiveSource, type LiveSource, type OpenOptions } from "../src/sources/live/index.ts";
import { runMetadataOf, RunStorage } from "../src/sources/saved/index.ts";
import type { PanelUpdate } from "../src/views/panel/index.ts";
import { PanelPump, PanelSession, sessionOptionsOf } from "../src/views/presenter/index.ts";

/** How many entries a node applies before it takes the next snapshot: the default of the setting. */
const snapshotAfterEntries = 10_000;

/** How long a client waits for a leader. */
const timeoutMillis = 30_000;

/**
 * A live cluster with everything that the extension keeps about it while its panel is open: the
 * checks, the history, the panel's session with its updates, and the file of the last run.
 */
export class WatchedCluster {
  readonly watch: RunWatcher;
  readonly history: History;
  /** Holds the files of the nodes and of the last run. */
  readonly folder: string;
  readonly #run: Run;
  readonly #stopping = new AbortController();
  readonly #ended: Promise<unknown>;
  readonly #pump: PanelPump;
  readonly #storage: RunStorage;
  readonly #sessions: ClientSessions;
  readonly #submissions = new Set<AbortController>();
  isVisible = true;
  #sentCharacters = 0;

  private constructor(folder: string, source: LiveSource, failed: (error: unknown) => void) {
    const cluster = source.control;
    const run = new Run(source, { retention: liveRetention });
    const { history } = run;
    this.folder = folder;
    this.#run = run;
    this.watch = run.watch;
    this.history = history;
    this.#sessions = new ClientSessions(
      () => crypto.randomUUID(),
      () => cluster.logTime,
    );
    const session = new PanelSession(sessionOptionsOf(run));
    this.#pump = new PanelPump({
      session: () => session,
      closed: () => ({ kind: "closed", why: "noCluster" }),
      post: (update) => this.#post(update),
      isVisible: () => this.isVisible,
      isUnattended: () => false,
      failed,
      now: () => performance.now(),
    });
    this.#storage = new RunStorage({
      cluster,
      history,
      path: join(folder, "runs", "last.rafttrace"),
      previousPath: join(folder, "runs", "previous.rafttrace"),
      about: runMetadataOf(run),
      failed,
    });
    this.#ended = run.start(this.#stopping.signal, { onEvent: () => this.#pump.requestUpdate() });
  }

  /** Opens a cluster in a new folder. Calls `failed` with every unexpected error. */
  static async open(
    options: Pick<OpenOptions, "preset" | "size">,
    failed: (error: unknown) => void,
  ): Promise<WatchedCluster> {
    const folder = await mkdtemp(join(tmpdir(), "raft-lab-watched-"));
    const source = await openLiveSource({
      ...options,
      folder: join(folder, "raft-lab"),
      startAnew: false,
      snapshotAfter: { entries: snapshotAfterEntries },
      signal: new AbortController().signal,
      fileFailed: (_node, _file, error) => failed(error),
      folderLost: failed,
    });
    return new WatchedCluster(folder, source, failed);
  }

  /** The length of all updates for the panel so far, in characters. */
  get sentCharacters(): number {
    return this.#sentCharacters;
  }

  /**
   * Submits a command as the extension does: repeats it until it is committed, even if the leader
   * changes.
   */
  submit(command: string): Promise<SubmitResult> {
    const target = {
      watch: this.watch,
      sessions: this.#sessions,
      perform: (action: Action, signal: AbortSignal) => this.#run.perform(action, signal),
    };
    const cancelling = new AbortController();
    this.#submissions.add(cancelling);
    const submission = { node: null, command, signal: cancelling.signal, timeoutMillis };
    return submit(target, submission).finally(() => this.#submissions.delete(cancelling));
  }

  act(action: Action): void {
    void this.#run.perform(action, new AbortController().signal);
  }

  async close(): Promise<void> {
    for (const submission of this.#submissions) submission.abort();
    this.#stopping.abort();
    await this.#ended;
    this.#pump.dispose();
    await this.#storage.close();
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Writes each update as JSON, as VS Code does, so that the same work is measured. */
  #post(update: PanelUpdate): Promise<void> {
    this.#sentCharacters += JSON.stringify(update).length;
    return Promise.resolve();
  }
}
