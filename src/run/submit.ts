import { sleep } from "../platform/index.ts";
import {
  nextStepAfter,
  type Action,
  type ClientActionOutcome,
  type ClientSession,
  type ClientSessions,
} from "../cluster/index.ts";
import {
  InvariantViolation,
  unreachable,
  type LogIndex,
  type NodeId,
  type Term,
} from "../raft/index.ts";
import { leaderIn, type ClusterView, type Refusal } from "../trace/index.ts";
import type { ActionOutcome } from "./outcomes.ts";
import type { RunWatcher } from "./run-watcher.ts";

/** The part of a running cluster that a submission needs. */
export interface SubmitTarget {
  readonly watch: RunWatcher;
  readonly sessions: ClientSessions;
  /** The nodes of an observed run know no sessions. They would store a repeated command twice. */
  readonly history?: { readonly isObserved: boolean };
  perform(action: Action, signal: AbortSignal): Promise<ActionOutcome>;
}

export interface SubmitRequest {
  /** The node that gets the command; null for the leader. */
  readonly node: NodeId | null;
  readonly command: string;
  /** The client sends the command to `node`, and never again, whatever becomes of it. */
  readonly isOnce?: boolean;
  /** The client waits as long as it takes for a leader that accepts the command. */
  readonly waitsUntilCancelled?: boolean;
  /** Cancels the submission. */
  readonly signal: AbortSignal;
  /** The submission waits this long for a leader. A pause does not count, and a slower speed stretches the time. */
  readonly timeoutMillis: number;
  /** Called each time the client begins to wait for a leader. */
  readonly onWait?: () => void;
}

/** The outcome of a submission. */
export type SubmitResult =
  | {
      readonly kind: "committed";
      readonly node: NodeId;
      readonly index: LogIndex;
      readonly term: Term;
    }
  /** A node of another program says that the command is stored. It names no index. */
  | { readonly kind: "confirmed"; readonly node: NodeId }
  /** A node of another program got the command, and has not said what became of it. */
  | { readonly kind: "unknown"; readonly node: NodeId }
  /** The given node does not lead. */
  | { readonly kind: "notLeader"; readonly node: NodeId; readonly leaderId: NodeId | null }
  /** Another leader's entry has replaced the command in the log of this node, and no other node got it. */
  | { readonly kind: "replaced"; readonly node: NodeId }
  /** The leader takes no more commands for now. */
  | { readonly kind: "busy" }
  /**
   * A node got the command and stopped, and no other node got it. The command may still be committed, or
   * never.
   */
  | { readonly kind: "unanswered"; readonly node: NodeId }
  /** The cluster was stopped after a node had got the command. It may still be committed, or never. */
  | { readonly kind: "stopped" }
  /** The submission was cancelled after a node had got the command. It may still be committed. */
  | { readonly kind: "nothingYet" }
  /** The cluster was stopped before a node got the command. */
  | { readonly kind: "stoppedUnsent" }
  /** The submission was cancelled before a node got the command. */
  | { readonly kind: "cancelled" }
  /** No leader was elected within `timeoutMillis`. */
  | { readonly kind: "noLeader" }
  /** The cluster was already paused without a leader when the command was submitted, and the client does not wait. */
  | { readonly kind: "noLeaderWhilePaused" }
  | { readonly kind: "refused"; readonly reason: Refusal };

/** The pause before the next try, if the node that was asked no longer leads. */
export const retryDelayMillis = 100;

/** The pause after the timeout, for a client that still waits. Each refusal is an event of the run. */
const slowRetryDelayMillis = 1000;

/**
 * Submits a command until it is committed. If its leader stops, steps down or is cut off from the others,
 * the next leader gets the command. The client's session makes sure that it is stored only once (§8,
 * dissertation §6.3). If a given node does not lead, or has lost the command to another leader's entry, the
 * submission ends and says so.
 */
export async function submit(
  target: SubmitTarget,
  submission: SubmitRequest,
): Promise<SubmitResult> {
  const client = new Client(target, submission);
  try {
    return await client.submit();
  } finally {
    client.end();
  }
}

/** A client with one command. */
class Client {
  readonly #target: SubmitTarget;
  readonly #submission: SubmitRequest;
  #session: ClientSession;
  /** The node that gets the command next; null for the leader. */
  #node: NodeId | null;
  /**
   * Set when a node has got the command and has not answered. The submission ends with this if nothing more
   * becomes known.
   */
  #indeterminateResult: SubmitResult | undefined;
  /** Set when a node has answered that the command was replaced. That matters more than a later refusal. */
  #replaced: SubmitResult | undefined;
  /** Whether the given node was a leader when it was last asked. */
  #wasLeader = false;
  /** The part of the timeout that is not used up. */
  #remainingMillis: number;

  constructor(target: SubmitTarget, submission: SubmitRequest) {
    this.#target = target;
    this.#submission = submission;
    this.#session = target.sessions.begin();
    this.#node = submission.node;
    this.#remainingMillis = submission.timeoutMillis;
  }

  end(): void {
    this.#target.sessions.end(this.#session);
  }

  async submit(): Promise<SubmitResult> {
    const { watch } = this.#target;
    const isStuck = this.#node === null && watch.view.paused && !hasLeader(watch.view);
    if (isStuck && this.#submission.waitsUntilCancelled !== true)
      return { kind: "noLeaderWhilePaused" };
    for (;;) {
      const obstacle = this.#node === null ? await this.#waitForLeader() : undefined;
      if (watch.isEnded)
        return this.#indeterminateResult === undefined
          ? (this.#replaced ?? { kind: "stoppedUnsent" })
          : { kind: "stopped" };
      if (obstacle !== undefined) return this.#indeterminateResult ?? this.#replaced ?? obstacle;
      const end = await this.#handleOutcome(await this.#submitOnce());
      if (end !== undefined) return end;
    }
  }

  #submitOnce(): Promise<ActionOutcome> {
    const { command, signal } = this.#submission;
    this.#wasLeader = this.#leads(this.#node);
    const action = { kind: "submit", node: this.#node, command, session: this.#session } as const;
    return this.#canRetry && this.#node === null
      ? performAtLeader(this.#target, action, signal)
      : this.#target.perform(action, signal);
  }

  /** The outcome of the submission; undefined if the command must be submitted again. */
  async #handleOutcome(outcome: ActionOutcome): Promise<SubmitResult | undefined> {
    switch (outcome.kind) {
      case "unanswered":
      case "nothingYet":
        if (this.#submission.signal.aborted) return outcome;
        if (outcome.kind === "unanswered" && !this.#canRetry)
          return { ...outcome, kind: "unknown" };
        if (this.#submission.isOnce === true) return outcome;
        this.#indeterminateResult = outcome;
        this.#node = null;
        // First another leader must be elected, so the wait begins anew.
        this.#remainingMillis = this.#submission.timeoutMillis;
        return undefined;
      case "answered":
        return await this.#handleResponse(outcome.answer, outcome.node);
      case "refused":
        return await this.#handleResponse(outcome, "");
      case "stopped":
        return outcome;
      case "done":
      case "failed":
      case "notTransferred":
      case "membersNotChanged":
        throw new InvariantViolation("a submission is answered, refused or left unanswered");
      default:
        return unreachable(outcome);
    }
  }

  async #handleResponse(
    response: ClientActionOutcome,
    node: NodeId,
  ): Promise<SubmitResult | undefined> {
    if (response.kind === "committed") return { ...response, node };
    if (response.kind === "confirmed") return { kind: "confirmed", node };
    const next = nextStepAfter(response, this.#indeterminateResult !== undefined);
    if (next.kind === "anew") this.#session = this.#target.sessions.beginAnew(next.opened);
    if (response.kind === "superseded") {
      this.#replaced = { kind: "replaced", node };
      this.#remainingMillis = this.#submission.timeoutMillis;
    }
    if (response.kind === "notLeader" && this.#node !== null) {
      // A leader gives this answer, too, while it transfers its leadership. It then names no leader.
      const isLeader = response.leaderId === null && this.#wasLeader && this.#leads(node);
      return this.#replaced ?? (isLeader ? { kind: "busy" } : { ...response, node });
    }
    const mayNotRetry = next.kind === "again" && this.#submission.isOnce === true;
    if (next.kind === "end" || mayNotRetry || this.#hasGivenUp)
      return this.#indeterminateResult ?? this.#replaced ?? rejectionResult(response);
    if (next.kind === "again") await this.#waitBeforeRetry();
    return undefined;
  }

  /** Waits for a leader. Returns why there is none. */
  async #waitForLeader(): Promise<SubmitResult | undefined> {
    const { watch } = this.#target;
    const { signal, onWait, waitsUntilCancelled } = this.#submission;
    if (!hasLeader(watch.view)) onWait?.();
    while (!hasLeader(watch.view) && !watch.isEnded && !this.#hasGivenUp)
      await (waitsUntilCancelled ? watch.until(hasLeader, signal) : this.#waitAtCurrentPace());
    if (signal.aborted) return { kind: "cancelled" };
    return hasLeader(watch.view) ? undefined : { kind: "noLeader" };
  }

  #leads(node: NodeId | null): boolean {
    return node !== null && this.#target.watch.view.nodes.get(node)?.role === "leader";
  }

  get #canRetry(): boolean {
    return this.#target.history?.isObserved !== true;
  }

  get #hasGivenUp(): boolean {
    const { signal, waitsUntilCancelled = false } = this.#submission;
    return signal.aborted || (this.#remainingMillis <= 0 && !waitsUntilCancelled);
  }

  /** Waits until a node leads, the timeout is used up, or the user pauses, resumes or changes the speed. */
  async #waitAtCurrentPace(): Promise<void> {
    const { watch } = this.#target;
    const pace = timeoutPace(watch.view);
    const began = performance.now();
    await withChildSignal(this.#submission.signal, async (signal, stop) => {
      const timer = pace === 0 ? undefined : setTimeout(stop, this.#remainingMillis / pace);
      await watch.until((view) => hasLeader(view) || timeoutPace(view) !== pace, signal);
      clearTimeout(timer);
      if (signal.aborted) this.#remainingMillis = 0;
      else this.#remainingMillis -= (performance.now() - began) * pace;
    });
  }

  async #waitBeforeRetry(): Promise<void> {
    const { watch } = this.#target;
    const { signal } = this.#submission;
    await sleep(this.#remainingMillis > 0 ? retryDelayMillis : slowRetryDelayMillis, signal);
    await watch.until(({ paused }) => !paused, signal);
    this.#remainingMillis -= retryDelayMillis * timeoutPace(watch.view);
  }
}

/** Gives the leader an action. Stops waiting for a silent leader when another node leads. */
export function performAtLeader(
  target: SubmitTarget,
  action: Action,
  signal: AbortSignal,
): Promise<ActionOutcome> {
  const initialLeader = leaderIn(target.watch.view)?.id;
  return withChildSignal(signal, async (waiting, stop) => {
    const unsubscribe = target.watch.onLeader((leader) => {
      if (leader !== undefined && leader !== initialLeader) stop();
    });
    try {
      return await target.perform(action, waiting);
    } finally {
      unsubscribe();
    }
  });
}

function hasLeader(view: ClusterView): boolean {
  return leaderIn(view) !== undefined;
}

/** How fast the timeout is used up. A high speed does not shorten it, because the caller needs time to restart a node. */
function timeoutPace({ paused, speed }: ClusterView): number {
  return paused ? 0 : Math.min(1, speed);
}

/**
 * Waits with a signal that aborts when `signal` does, or when `stop` is called. AbortSignal.any would do
 * the same, but it leaves weak references behind. After thousands of submissions, they hold up the process
 * for 100 ms at each major garbage collection.
 */
async function withChildSignal<T>(
  signal: AbortSignal,
  wait: (waiting: AbortSignal, stop: () => void) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  const stop = () => controller.abort();
  if (signal.aborted) stop();
  signal.addEventListener("abort", stop);
  try {
    return await wait(controller.signal, stop);
  } finally {
    signal.removeEventListener("abort", stop);
  }
}

/** The outcome if no node has taken the command and no other node is tried. */
function rejectionResult(
  response: Exclude<ClientActionOutcome, { kind: "committed" | "confirmed" }>,
): SubmitResult {
  if (response.kind === "refused" || response.kind === "busy") return response;
  return { kind: "noLeader" };
}
