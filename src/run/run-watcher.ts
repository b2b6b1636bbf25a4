import {
  Checker,
  checks,
  type RecordedEventKinds,
  type RuleVerdict,
} from "../rules/checks/index.ts";
import type { LogIndex, NodeId } from "../raft/index.ts";
import type { Finding } from "../rules/index.ts";
import {
  initialMoment,
  leaderIn,
  viewAfter,
  type ClusterView,
  type Moment,
  type TraceEvent,
} from "../trace/index.ts";
import { OutcomeWaiter } from "./outcomes.ts";

/** The present of a run: the current view, the findings of the checks, and the actions that have not ended. */
export class RunWatcher {
  readonly outcomes = new OutcomeWaiter();
  readonly #checker: Checker | undefined;
  readonly #viewListeners = new Set<() => void>();
  readonly #leaderListeners = new Set<(leader: NodeId | undefined) => void>();
  readonly #logFileBegins = new Map<NodeId, LogIndex>();
  #view: ClusterView;
  #leader: NodeId | undefined;
  #eventCount: number;
  #isEnded = false;

  /** `from` is the moment before the first event that `take` gets. If `recorded` is null, no check runs. */
  constructor(
    onFinding: (finding: Finding) => void,
    from: Moment = initialMoment,
    recorded: RecordedEventKinds | null = "everything",
  ) {
    this.#checker = recorded === null ? undefined : new Checker(checks, onFinding, recorded, from);
    this.#view = from.view;
    this.#leader = leaderIn(from.view)?.id;
    this.#eventCount = from.seq;
  }

  /** The cluster after all events so far. */
  get view(): ClusterView {
    return this.#view;
  }

  get findings(): readonly Finding[] {
    return this.#checker?.findings ?? [];
  }

  /** The result of each check so far, by the id of the check. */
  get verdicts(): ReadonlyMap<string, RuleVerdict> {
    return this.#checker?.verdicts ?? new Map();
  }

  get eventCount(): number {
    return this.#eventCount;
  }

  /** True if the cluster has ended, so that no more events come. */
  get isEnded(): boolean {
    return this.#isEnded;
  }

  /** The `.log` file of a node begins after this entry. The node says so each time it starts. */
  logFileBeginsAfter(node: NodeId): LogIndex {
    return this.#logFileBegins.get(node) ?? 0;
  }

  /** `view` is the cluster after the event. If a History takes the events, too, it knows this view. */
  take(event: TraceEvent, view = viewAfter(this.#view, event)): void {
    this.#eventCount++;
    if (event.kind === "noticed" && event.notice.kind === "logFileBegins") {
      this.#logFileBegins.set(event.node, event.notice.after);
    }
    const before = this.#view;
    this.#view = view;
    this.#checker?.take(event);
    this.outcomes.take(event);
    if (this.#view === before) return;
    for (const recheck of this.#viewListeners) recheck();
    const leader = leaderIn(this.#view)?.id;
    if (leader === this.#leader) return;
    this.#leader = leader;
    for (const listener of this.#leaderListeners) listener(leader);
  }

  /** The cluster has ended. All that still wait for something get their result now. */
  end(): void {
    this.#isEnded = true;
    this.outcomes.end();
    for (const recheck of this.#viewListeners) recheck();
  }

  /**
   * Calls `listener` each time another node leads the cluster, or none. The result ends this. It costs nothing
   * for all other events, so thousands of submissions can use it at once.
   */
  onLeader(listener: (leader: NodeId | undefined) => void): () => void {
    this.#leaderListeners.add(listener);
    return () => void this.#leaderListeners.delete(listener);
  }

  /** Returns true when the run has ended, and false if `signal` aborts first. */
  async ended(signal: AbortSignal): Promise<boolean> {
    await this.until(() => false, signal);
    return this.#isEnded;
  }

  /**
   * Returns true as soon as `predicate` is true of the view. Returns false if the cluster ends or
   * `signal` aborts first.
   */
  until(predicate: (view: ClusterView) => boolean, signal: AbortSignal): Promise<boolean> {
    if (predicate(this.#view)) return Promise.resolve(true);
    if (this.#isEnded || signal.aborted) return Promise.resolve(false);
    return new Promise((resolve) => {
      const end = (answer: boolean) => {
        this.#viewListeners.delete(recheck);
        signal.removeEventListener("abort", onAbort);
        resolve(answer);
      };
      const recheck = () => {
        if (predicate(this.#view)) end(true);
        else if (this.#isEnded) end(false);
      };
      const onAbort = () => end(false);
      signal.addEventListener("abort", onAbort);
      this.#viewListeners.add(recheck);
    });
  }
}
