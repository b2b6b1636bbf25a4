import type { Action, Listener, Member, Unsubscribe } from "../../../cluster/index.ts";
import type { HostedCluster } from "../../../commands/index.ts";
import type { ThreadSpec } from "../../../platform/node/index.ts";
import { unreachable, type Millis } from "../../../raft/index.ts";
import type { Finding, OwnNodesSummary } from "../../../rules/index.ts";
import type { RunDescription, RunSink, RunSource } from "../../../run/index.ts";
import { createThreadedSource } from "../../../run/node/index.ts";
import type { OwnNodesResult, OwnNodesWarning, SeriesResult, SeriesStep } from "../index.ts";
import type { ActionId } from "../../../trace/index.ts";
import { ownNodesSummary } from "../wording/index.ts";
import type {
  NodesFailure,
  OwnNodesMessage,
  OwnNodesRequest,
  OwnNodesTask,
} from "./own-nodes-job.ts";

export interface NodesListener {
  readonly onWarning: (warning: OwnNodesWarning) => void;
  /** Gets the path of the folder that keeps what the nodes write. */
  readonly onFolder?: (folder: string) => void;
  /** The run has ended by itself, for example because no node keeps running. */
  readonly onBreak: (text: string, lastLines: readonly string[]) => void;
}

/** The nodes could not start. The message says why. */
export class NodesStartError extends Error {}

/** How long the thread may take to end the processes and to check the run. */
const stopTimeoutMillis = 15_000;

/** The panel lists this many warnings. The output has all. */
const maxWarnings = 20;

/** A student's own nodes as the extension host sees them. Their router and their checker work in a thread. */
export class NodesInThread implements RunSource, HostedCluster {
  readonly bringsFindings = true;
  readonly control = this;
  /** Only our own nodes know sessions. */
  readonly logTime = 0;
  readonly #listener: NodesListener;
  readonly #stopping = new AbortController();
  readonly #subscribers = new Set<Listener>();
  #description: RunDescription = { about: null, recorded: new Set() };
  #members: readonly Member[] = [];
  #into: RunSink | undefined;
  /** What the thread has made before the run began. */
  readonly #early: ((into: RunSink) => void)[] = [];
  #send: (request: OwnNodesRequest) => void = () => {};
  #time: Millis = 0;
  #hasStarted: () => void = () => {};
  /** Resolves when the thread has ended: with the reason, or with null if it was stopped. */
  #ended: Promise<NodesFailure | null> = Promise.resolve(null);
  #series: { onStep(step: SeriesStep): void; end(result: SeriesResult): void } | undefined;
  #lastSeries: SeriesResult | undefined;
  readonly #findings: Pick<Finding<{ readonly seq: number }>, "certainty" | "rule" | "at">[] = [];
  #hasLed = false;
  #result: OwnNodesResult | undefined;

  private constructor(listener: NodesListener) {
    this.#listener = listener;
  }

  /**
   * Starts the nodes. Only the end of their run stops them, so the caller must start a run with the result.
   * If it rejects, no process is left.
   */
  static async open(
    thread: ThreadSpec,
    task: OwnNodesTask,
    listener: NodesListener,
    signal: AbortSignal,
  ): Promise<NodesInThread> {
    signal.throwIfAborted();
    const nodes = new NodesInThread(listener);
    const stop = () => nodes.#stopping.abort();
    signal.addEventListener("abort", stop);
    const started = new Promise<undefined>((done) => (nodes.#hasStarted = () => done(undefined)));
    nodes.#ended = nodes.#work(thread, task);
    const reason = await Promise.race([started, nodes.#ended]);
    signal.removeEventListener("abort", stop);
    if (signal.aborted) await nodes.#ended;
    signal.throwIfAborted();
    if (reason !== undefined) throw new NodesStartError(reason?.message ?? "");
    return nodes;
  }

  get description(): RunDescription {
    return this.#description;
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  get known(): readonly Member[] {
    return this.#members;
  }

  /** Undefined until the run has ended, and if the nodes could not start. */
  get summary(): OwnNodesSummary | undefined {
    return this.#description.summary;
  }

  get hasSeries(): boolean {
    return this.#series !== undefined;
  }

  async feed(into: RunSink, signal: AbortSignal): Promise<void> {
    signal.addEventListener("abort", () => this.#stopping.abort());
    if (signal.aborted) this.#stopping.abort();
    this.#into = into;
    for (const call of this.#early.splice(0)) call(into);
    const reason = await this.#ended;
    this.#series?.end({ ending: "cancelled", remarks: [] });
    if (this.#result !== undefined) this.#sumUp(this.#result);
    if (reason === null) return;
    const { text, lastLines } = reason;
    this.#warn({ text, lastLines });
    this.#listener.onBreak(text, lastLines);
  }

  act(id: ActionId, action: Action): void {
    this.#send({ kind: "act", id, action });
  }

  readTime(): Millis {
    return this.#time;
  }

  subscribe(listener: Listener): Unsubscribe {
    this.#subscribers.add(listener);
    return () => void this.#subscribers.delete(listener);
  }

  /** Runs the standard series of faults. Only one runs at a time, and only while the run goes on. */
  async runSeries(
    seed: number,
    onStep: (step: SeriesStep) => void,
    signal: AbortSignal,
  ): Promise<SeriesResult> {
    const cancel = () => this.#send({ kind: "cancelSeries" });
    const result = new Promise<SeriesResult>((end) => (this.#series = { onStep, end }));
    this.#send({ kind: "runSeries", seed });
    signal.addEventListener("abort", cancel);
    if (signal.aborted) cancel();
    try {
      return await result;
    } finally {
      signal.removeEventListener("abort", cancel);
      this.#series = undefined;
    }
  }

  async #work(thread: ThreadSpec, task: OwnNodesTask): Promise<NodesFailure | null> {
    const source = createThreadedSource<OwnNodesMessage, NodesFailure | null>(thread, task, {
      onMessage: (message) => this.#onMessage(message),
      connect: (send) => void (this.#send = send),
      stopTimeoutMillis,
    });
    const input: RunSink = {
      begin: ({ members }) => void (this.#members = members),
      describe: (change) => this.#describe(change),
      note: (finding) => {
        const { certainty, rule, at } = finding;
        this.#findings.push({ certainty, rule, at: { seq: typeof at === "number" ? at : at.seq } });
        this.#pass((into) => into.note(finding));
      },
      take: (event) => {
        // The members have their final addresses before the first event.
        this.#hasStarted();
        this.#pass((into) => {
          this.#time = Math.max(this.#time, event.time);
          this.#hasLed ||= event.kind === "roleChanged" && event.role === "leader";
          into.take(event);
          for (const subscriber of this.#subscribers) subscriber(event);
        });
      },
      rest: () => undefined,
    };
    const { signal } = this.#stopping;
    try {
      return await source.feed(input, signal);
    } catch (error) {
      if (signal.aborted) return null;
      const message = error instanceof Error ? error.message : String(error);
      const [text = "", ...lastLines] = message.split("\n");
      return { message, text, lastLines };
    }
  }

  #onMessage(message: OwnNodesMessage): void {
    switch (message.kind) {
      case "time":
        this.#time = Math.max(this.#time, message.time);
        return undefined;
      case "warning":
        // The picture says that the script has ended, and stops saying it at a restart.
        if (message.warning.isPlanned === true) return;
        this.#warn(message.warning);
        return this.#listener.onWarning(message.warning);
      case "folder":
        return this.#listener.onFolder?.(message.folder);
      case "seriesStep":
        return this.#series?.onStep(message.step);
      case "seriesEnded":
        this.#lastSeries = message.result;
        return this.#series?.end(message.result);
      case "ended":
        this.#result = message.result;
        return undefined;
      default:
        return unreachable(message);
    }
  }

  #sumUp(result: OwnNodesResult): void {
    const { about } = this.#description;
    const nodes = {
      wire: about?.kind === "ownNodes" ? about.wire : "",
      members: this.#members,
      findings: this.#findings,
      hasLed: this.#hasLed,
      result,
      series: this.#lastSeries,
    };
    // The summary explains a known error of the library.
    const reported = result.warnings.filter(
      ({ kind, node }) => kind === "traceback" && node === null,
    );
    const isReported = (text: string) => reported.some((each) => each.text === text);
    const warnings = (this.#description.warnings ?? []).filter(({ text }) => !isReported(text));
    this.#describe({ summary: ownNodesSummary(nodes), warnings });
  }

  #warn({ text, lastLines }: Pick<OwnNodesWarning, "text" | "lastLines">): void {
    const warnings = [...(this.#description.warnings ?? []), { text, lastLines }];
    if (warnings.length <= maxWarnings) this.#describe({ warnings });
  }

  #describe(change: Partial<RunDescription>): void {
    this.#description = { ...this.#description, ...change };
    this.#pass((into) => into.describe(change));
  }

  #pass(call: (into: RunSink) => void): void {
    if (this.#into === undefined) this.#early.push(call);
    else call(this.#into);
  }
}

/** A seed for the faults. It does not repeat a run, because the nodes have their own clocks. */
export function drawSeed(): number {
  return Math.floor(Math.random() * 2 ** 31);
}
