import type { Member } from "../../../cluster/index.ts";
import { addedLinePrefix, scriptEndAction, type ActionId } from "../../../trace/index.ts";
import type { OwnNodesWarning } from "../own-nodes-run.ts";
import type { NodeProcess, ProcessEnd, ProcessListener } from "../processes/index.ts";
import { messageBytesLimit, StartFailure, type LibraryError, type Wire } from "../wire.ts";
import type { ObservationBacklog } from "./backlog.ts";
import { trialExcuse, type ObservedProcessDeath } from "./death-finding.ts";
import { formatMegabytes } from "./limits.ts";
import { TracebackDetector } from "./tracebacks.ts";
import type { WarningReporter } from "./warnings.ts";

/** Starts the processes of the nodes. */
export interface Launcher {
  start(node: number, listener: ProcessListener): RunningNode;
  /** Names the nodes in an error, in place of the ports and folders of this run. */
  named(this: void, text: string): string;
  /** Shortens the paths of the project and of the home folder. */
  shortened(text: string): string;
}

export type RunningNode = Pick<NodeProcess, "ended" | "lastLines" | "write" | "print" | "kill">;

export interface NodeProcessesOptions {
  readonly members: readonly Member[];
  readonly wire: Wire;
  readonly launcher: Launcher;
  readonly backlog: ObservationBacklog;
  readonly warnings: WarningReporter;
  /** Whether any node has sent a message. Until then, the nodes are still starting. */
  readonly hasBegun: () => boolean;
  readonly onDown: (node: number) => void;
  /** The nodes cannot run at all. */
  readonly onFailure: (failure: StartFailure) => void;
}

/** Nodes that cannot start mostly fail for the same reason, within this time. The user is told only once. */
const failTogetherMillis = 2000;

/** Starts and ends the process of each node, and notices when one ends by itself. */
export class NodeProcesses {
  readonly #options: NodeProcessesOptions;
  /** The processes of the nodes that are up. */
  readonly #running = new Map<number, RunningNode>();
  /** The end of each node's last process. */
  readonly #ends = new Map<number, Promise<unknown>>();
  readonly #tracebacks = new Map<number, TracebackDetector>();
  /** The nodes whose present process has sent a message. */
  readonly #senders = new Set<number>();
  readonly #restarts = new Map<number, Promise<void>>();
  /** Why nodes have ended before the first message, in the order of their ends. */
  readonly #earlyExits = new Map<number, OwnNodesWarning>();
  readonly #unreported: OwnNodesWarning[] = [];
  readonly #explained = new Set<LibraryError>();
  #earlyTimer: NodeJS.Timeout | undefined;
  #isClosed = false;
  #obstacle: LibraryError | undefined;

  constructor(options: NodeProcessesOptions) {
    this.#options = options;
  }

  /** The error of the wire's library that keeps the nodes from running, if one was printed. */
  get obstacle(): LibraryError | undefined {
    return this.#options.hasBegun() ? undefined : this.#obstacle;
  }

  lifeOf(node: number): "up" | "starting" | "down" {
    if (this.#running.has(node)) return "up";
    return this.#restarts.has(node) ? "starting" : "down";
  }

  /** Undefined if the node is not up. */
  processOf(node: number): RunningNode | undefined {
    return this.#running.get(node);
  }

  noteSender(node: number): void {
    this.#senders.add(node);
  }

  startAll(): void {
    for (const node of this.#options.members.keys()) this.#start(node, null);
  }

  /** The node is down at once: nothing that its process still says is heard. */
  crash(node: number, action: ActionId): void {
    this.#tracebacks.get(node)?.flush();
    void this.#running.get(node)?.kill();
    this.#down(node, action);
  }

  restart(node: number, action: ActionId): void {
    const restart = this.#restart(node, action).finally(() => this.#restarts.delete(node));
    this.#restarts.set(node, restart);
  }

  /** Resolves when all processes have ended. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#reportEarlyExits();
    for (const tracebacks of this.#tracebacks.values()) tracebacks.flush();
    for (const running of this.#running.values()) void running.kill();
    this.#running.clear();
    await Promise.all([...this.#restarts.values(), ...this.#ends.values()]);
  }

  async #restart(node: number, action: ActionId): Promise<void> {
    // The old process holds its port and its files until it has ended.
    await this.#ends.get(node);
    await this.#options.wire.prepareRestart?.(node);
    if (!this.#isClosed) this.#start(node, action);
  }

  #start(node: number, action: ActionId | null): void {
    const { launcher, wire, backlog, warnings } = this.#options;
    this.#senders.delete(node);
    let onLine: ((line: string) => void) | undefined;
    const isCurrent = () => this.#running.get(node) === running;
    const stdout = {
      maxBytes: messageBytesLimit,
      line: (line: string) => (isCurrent() ? onLine?.(line) : undefined),
      tooLong: () => this.#reportTooLong(node),
    };
    const { named } = launcher;
    const tracebacks = new TracebackDetector(
      (lines, isAfterTrial) => this.#reportTraceback(node, lines.map(named), isAfterTrial),
      () => this.#isAfterTrial(node),
    );
    this.#tracebacks.set(node, tracebacks);
    const running = launcher.start(node, {
      printed: (line) => {
        if (!isCurrent()) return;
        backlog.addLine(node, launcher.shortened(line));
        tracebacks.add(line);
        const error = wire.explain?.(line);
        if (error === undefined) return;
        tracebacks.forget();
        if (error.isHarmless === true) return this.#explainInOutput(node, error);
        if (error.prevents !== undefined) this.#obstacle = error;
        const { text } = error;
        warnings.reportOnce(text, { kind: "traceback", node: null, text }, [named(line)]);
      },
      stdout: wire.readsStdout === true ? stdout : undefined,
    });
    this.#running.set(node, running);
    backlog.add({ kind: "started", node, action });
    wire.started(node, {
      write: (text) => running.write(text),
      onLine: (listener) => void (onLine = listener),
    });
    const ended = running.ended.then((end) => (isCurrent() ? this.#exited(node, end) : undefined));
    this.#ends.set(node, ended);
  }

  /** A warning would head the panel for the whole run, and hide those that matter. */
  #explainInOutput(node: number, error: LibraryError): void {
    if (this.#explained.has(error)) return;
    this.#explained.add(error);
    this.#options.backlog.add({ kind: "printed", node, line: addedLinePrefix + error.text });
  }

  #down(node: number, action: ActionId | null, death?: ObservedProcessDeath): void {
    const { wire, backlog, onDown } = this.#options;
    this.#running.delete(node);
    backlog.add({ kind: "ended", node, action, death });
    wire.ended(node);
    onDown(node);
  }

  #exited(node: number, { kind, death, ...end }: ProcessEnd): void {
    const { members, wire, launcher, backlog, warnings, hasBegun, onFailure } = this.#options;
    const [sentence, lastLines] = [launcher.named(end.sentence), end.lastLines.map(launcher.named)];
    const { id = null, name = "" } = members[node] ?? {};
    this.#tracebacks.get(node)?.forget();
    if (wire.isScripted === true && kind === "exited" && death === undefined && hasBegun()) {
      this.#down(node, scriptEndAction);
      const text = `The script of ${name} has ended. The other nodes continue without it.`;
      return warnings.report({ kind, node: id, text, lastLines: [], isPlanned: true });
    }
    // A saved run has no warnings, so the node's output keeps the reason.
    backlog.add({ kind: "printed", node, line: addedLinePrefix + sentence });
    // A follower may die of its first message, before it has sent one.
    const hadStarted = hasBegun() && (this.#senders.has(node) || !death?.isLikeFailedStart);
    const hasDied = death !== undefined && hadStarted;
    const isAfterTrial = this.#isAfterTrial(node);
    this.#down(node, null, hasDied ? { ...death, lastLines, isAfterTrial } : undefined);
    const text = `${name} ${kind === "failed" ? "could not start" : "has ended by itself"}. ${sentence}`;
    const warning = { kind: "exited", node: id, text, lastLines } as const;
    if (hasBegun()) return warnings.report({ ...warning, ...(hasDied && { hasDied }) });
    this.#earlyExits.set(node, warning);
    this.#unreported.push(warning);
    if (this.#earlyExits.size < members.length || this.#running.size > 0) {
      this.#earlyTimer ??= setTimeout(() => this.#reportEarlyExits(), failTogetherMillis);
      return;
    }
    const [first = warning] = this.#earlyExits.values();
    this.#unreported.length = 0;
    onFailure(startFailureOf(first, this.#obstacle));
  }

  #reportEarlyExits(): void {
    clearTimeout(this.#earlyTimer);
    this.#earlyTimer = undefined;
    for (const warning of this.#unreported.splice(0)) this.#options.warnings.report(warning);
  }

  #isAfterTrial(node: number): boolean {
    return this.#options.wire.client?.learning?.mayHaveHarmed(node) ?? false;
  }

  #reportTraceback(node: number, lines: readonly string[], isAfterTrial: boolean): void {
    const { id = null, name = "" } = this.#options.members[node] ?? {};
    const excuse = isAfterTrial ? ` ${trialExcuse("caused the error")}.` : "";
    const text = `${name} has printed an error with a stack trace, and its process kept running. If the error has ended a thread, the node may no longer do its work.${excuse}`;
    this.#options.warnings.reportOnce(excuse, { kind: "traceback", node: id, text }, lines);
  }

  #reportTooLong(node: number): void {
    const { id = null, name = "" } = this.#options.members[node] ?? {};
    const text = `${name} printed a line of more than ${formatMegabytes(messageBytesLimit)} to stdout. It was not delivered. Send fewer entries at a time.`;
    this.#options.warnings.reportOnce("size", { kind: "limit", node: id, text });
  }
}

function startFailureOf(warning: OwnNodesWarning, obstacle?: LibraryError): StartFailure {
  const { text } = obstacle ?? warning;
  const lastLines = obstacle === undefined ? warning.lastLines : [];
  return new StartFailure(`None of the nodes keeps running. ${text}`, { lastLines });
}
