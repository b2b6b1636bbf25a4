import {
  nextStepAfter,
  ClientSessions,
  type Action,
  type ClientActionOutcome,
  type ClientSession,
} from "../../src/cluster/index.ts";
import type { Millis, NodeId } from "../../src/raft/index.ts";
import type { ActionId, TraceEvent } from "../../src/trace/index.ts";

interface Submission {
  readonly command: string;
  readonly session: ClientSession;
  readonly isInDoubt: boolean;
  readonly since: Millis;
}

/** How long a client waits for a response before it asks again. */
const timeoutMillis = 700;

/** The maximum number of requests under way. A client that would exceed this gives up. */
const maxPendingRequests = 50;

/**
 * Clients that repeat a command until they know that it is committed. They ask the current leader,
 * even if the node that they asked first may still commit the command (dissertation §6.3).
 */
export class RetryingClients {
  readonly #act: (action: Action) => ActionId;
  readonly #sessions: ClientSessions;
  readonly #open = new Map<ActionId, Submission>();
  #again: Submission[] = [];
  readonly #committed: Submission[] = [];
  #names = 0;

  constructor(act: (action: Action) => ActionId) {
    this.#act = act;
    this.#sessions = new ClientSessions(
      () => `c${++this.#names}`,
      () => 0,
    );
  }

  /** The commands that were acknowledged, oldest first. */
  get committed(): readonly Submission[] {
    return this.#committed;
  }

  submit(node: NodeId | null, command: string, now: Millis): ActionId {
    const session = this.#sessions.begin();
    return this.#ask(node, { command, session, isInDoubt: false, since: now });
  }

  take(event: TraceEvent): void {
    if (event.kind === "answered") this.#answered(event.action, event.answer, event.time);
    if (event.kind === "unanswered") {
      this.#answered(event.action, { kind: "unanswered" }, event.time);
    }
    if (event.kind === "refused") {
      this.#answered(event.action, { kind: "refused", reason: event.reason }, event.time);
    }
  }

  /**
   * Repeats each request that failed or has waited long enough. Returns the command of each new
   * request.
   */
  askAgain(now: Millis): ReadonlyMap<ActionId, string> {
    const again = this.#again;
    this.#again = [];
    for (const [id, submission] of this.#open) {
      if (now - submission.since < timeoutMillis) continue;
      // The first request stays with its node, which may still commit it.
      this.#open.delete(id);
      again.push({ ...submission, isInDoubt: true });
    }
    const asked = new Map<ActionId, string>();
    for (const submission of again) {
      if (asked.size + this.#open.size >= maxPendingRequests) break;
      asked.set(this.#ask(null, { ...submission, since: now }), submission.command);
    }
    return asked;
  }

  #ask(node: NodeId | null, submission: Submission): ActionId {
    const { command, session } = submission;
    const id = this.#act({ kind: "submit", node, command, session });
    this.#open.set(id, submission);
    return id;
  }

  #answered(id: ActionId, answer: ClientActionOutcome, now: Millis): void {
    const submission = this.#open.get(id);
    if (submission === undefined) return;
    this.#open.delete(id);
    const { session, isInDoubt } = submission;
    if (answer.kind === "committed") this.#committed.push(submission);
    const next = nextStepAfter(answer, isInDoubt);
    if (next.kind === "end") return this.#sessions.end(session);
    this.#again.push({
      ...submission,
      session: next.kind === "anew" ? this.#sessions.beginAnew(next.opened) : session,
      isInDoubt: isInDoubt || answer.kind === "unanswered",
      since: now,
    });
  }
}
