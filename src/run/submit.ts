import { sleep } from "../platform/index.ts";
import {
  afterAnswer,
  type Action,
  type ClientAnswer,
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
import { leaderIn, type Refusal } from "../trace/index.ts";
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
  /** Cancels the submission. */
  readonly signal: AbortSignal;
  /** If there is no leader, the submission waits this long for one. */
  readonly timeoutMillis: number;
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
   * A node got the command and stopped, and no other node has led since. The command may still be
   * committed, or never.
   */
  | { readonly kind: "unanswered"; readonly node: NodeId }
  /** The cluster was stopped after a node had got the command. It may still be committed, or never. */
  | { readonly kind: "stopped" }
  /** The submission was cancelled after a node had got the command. It may still be committed. */
  | { readonly kind: "nothingYet" }
  /** The submission was cancelled before a node got the command. */
  | { readonly kind: "cancelled" }
  /** No leader was elected within `timeoutMillis`. */
  | { readonly kind: "noLeader" }
  /** There is no leader, and none can be elected while the cluster is paused. */
  | { readonly kind: "noLeaderWhilePaused" }
  | { readonly kind: "refused"; readonly reason: Refusal };

/** The pause before the next try, if the node that was asked no longer leads. */
const retryDelayMillis = 100;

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
  /** The time at which the wait for a leader ends, on the clock of `performance.now`. */
  #deadline: number;

  constructor(target: SubmitTarget, submission: SubmitRequest) {
    this.#target = target;
    this.#submission = submission;
    this.#session = target.sessions.begin();
    this.#node = submission.node;
    this.#deadline = this.#newDeadline();
  }

  end(): void {
    this.#target.sessions.end(this.#session);
  }

  async submit(): Promise<SubmitResult> {
    const { watch } = this.#target;
    for (;;) {
      const obstacle = this.#node === null ? await this.#waitForLeader() : undefined;
      if (obstacle !== undefined) return this.#indeterminateResult ?? this.#replaced ?? obstacle;
      if (watch.isEnded)
        return this.#indeterminateResult ?? { kind: "refused", reason: { kind: "stopped" } };
      const end = await this.#handleOutcome(await this.#submitOnce());
      if (end !== undefined) return end;
    }
  }

  /** Submits the command once. Stops waiting for a silent leader when another node leads. */
  async #submitOnce(): Promise<ActionOutcome> {
    const { watch } = this.#target;
    const { command, signal } = this.#submission;
    const node = this.#node;
    const initialLeader = leaderIn(watch.view)?.id;
    const action = { kind: "submit", node, command, session: this.#session } as const;
    return await withChildSignal(signal, async (waiting, stop) => {
      const unsubscribe = watch.onLeader((leader) => {
        if (this.#canRetry && node === null && leader !== undefined && leader !== initialLeader)
          stop();
      });
      try {
        return await this.#target.perform(action, waiting);
      } finally {
        unsubscribe();
      }
    });
  }

  /** The outcome of the submission; undefined if the command must be submitted again. */
  async #handleOutcome(outcome: ActionOutcome): Promise<SubmitResult | undefined> {
    switch (outcome.kind) {
      case "unanswered":
      case "nothingYet":
        if (this.#submission.signal.aborted) return outcome;
        if (outcome.kind === "unanswered" && !this.#canRetry)
          return { ...outcome, kind: "unknown" };
        this.#indeterminateResult = outcome;
        this.#node = null;
        // First another leader must be elected, so the wait begins anew.
        this.#deadline = this.#newDeadline();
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

  async #handleResponse(response: ClientAnswer, node: NodeId): Promise<SubmitResult | undefined> {
    if (response.kind === "committed") return { ...response, node };
    if (response.kind === "confirmed") return { kind: "confirmed", node };
    const next = afterAnswer(response, this.#indeterminateResult !== undefined);
    if (next.kind === "anew") this.#session = this.#target.sessions.beginAnew(next.opened);
    if (response.kind === "superseded") {
      this.#replaced = { kind: "replaced", node };
      this.#deadline = this.#newDeadline();
    }
    if (response.kind === "notLeader" && this.#node !== null)
      return this.#replaced ?? { ...response, node };
    if (next.kind === "end" || this.#isPastDeadline)
      return this.#indeterminateResult ?? this.#replaced ?? rejectionResult(response);
    if (next.kind === "again")
      await this.#withDeadline((signal) => sleep(retryDelayMillis, signal));
    return undefined;
  }

  /** Waits for a leader. Returns why there is none. */
  async #waitForLeader(): Promise<SubmitResult | undefined> {
    const { watch } = this.#target;
    if (leaderIn(watch.view) === undefined) {
      if (watch.view.paused) return { kind: "noLeaderWhilePaused" };
      await this.#withDeadline((signal) =>
        watch.until((view) => leaderIn(view) !== undefined, signal),
      );
    }
    if (watch.isEnded) return { kind: "refused", reason: { kind: "stopped" } };
    if (this.#submission.signal.aborted) return { kind: "cancelled" };
    return this.#isPastDeadline ? { kind: "noLeader" } : undefined;
  }

  get #canRetry(): boolean {
    return this.#target.history?.isObserved !== true;
  }

  get #isPastDeadline(): boolean {
    return this.#submission.signal.aborted || performance.now() >= this.#deadline;
  }

  /** If the cluster's time passes more slowly, an election takes longer, and the wait must be longer, too. */
  #newDeadline(): number {
    const { speed } = this.#target.watch.view;
    return performance.now() + this.#submission.timeoutMillis / Math.min(1, speed);
  }

  /** Waits until the deadline at most. Most submissions need no wait, and so no timer. */
  async #withDeadline(wait: (signal: AbortSignal) => Promise<unknown>): Promise<void> {
    await withChildSignal(this.#submission.signal, async (signal, stop) => {
      const timer = setTimeout(() => {
        // A timer can be a little early on this clock.
        this.#deadline = Math.min(this.#deadline, performance.now());
        stop();
      }, this.#deadline - performance.now());
      await wait(signal);
      clearTimeout(timer);
    });
  }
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
  response: Exclude<ClientAnswer, { kind: "committed" | "confirmed" }>,
): SubmitResult {
  if (response.kind === "refused" || response.kind === "busy") return response;
  return { kind: "noLeader" };
}
