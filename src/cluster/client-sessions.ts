import { unreachable, type Millis } from "../raft/index.ts";
import type { Answer, Refusal } from "../trace/index.ts";
import { sessionMillis } from "./sessions.ts";

/** A client sends this with a command. So the command is applied only once, even if the client repeats it. */
export interface ClientSession {
  /** The name of the client. No two clients have the same name. */
  readonly client: string;
  /** The client numbers its commands from 1 on. */
  readonly sequence: number;
  /** When the session began, in the time of the log; 0 if the client did not know that time. */
  readonly opened: Millis;
}

/** The response that a client gets, or the reason why the node has not answered. */
export type ClientActionOutcome =
  | Answer
  | { readonly kind: "refused"; readonly reason: Refusal }
  /** The node stopped before it answered. The command may still be committed later, or never. */
  | { readonly kind: "unanswered" };

/**
 * The sessions of one program. Each session has one command under way at a time. So there are as many
 * sessions as the program has ever had commands under way at once.
 */
export class ClientSessions {
  readonly #newClientName: () => string;
  readonly #logTime: () => Millis;
  readonly #free: { readonly session: ClientSession; readonly since: Millis }[] = [];

  /**
   * `newClientName` returns a name that no client has had before. `logTime` returns the time of the log, as far as
   * the program knows it. A program that cannot know it returns 0, and learns the time from the first response.
   */
  constructor(newClientName: () => string, logTime: () => Millis) {
    this.#newClientName = newClientName;
    this.#logTime = logTime;
  }

  /** Returns a session for the next command. */
  begin(): ClientSession {
    const free = this.#free.pop();
    // If a session was unused for long, the cluster may forget it before the next command arrives. Then we
    // begin a new one.
    const isFresh = free !== undefined && this.#logTime() - free.since < sessionMillis / 2;
    return isFresh ? free.session : this.beginAnew(this.#logTime());
  }

  /** Returns a new session, in place of one that has expired. `opened` is the time that the node has told. */
  beginAnew(opened: Millis): ClientSession {
    return { client: this.#newClientName(), sequence: 1, opened };
  }

  /**
   * Frees the session for the next command. The client must not repeat the earlier command after this,
   * whatever happened to it.
   */
  end(session: ClientSession): void {
    const next = { ...session, sequence: session.sequence + 1 };
    this.#free.push({ session: next, since: this.#logTime() });
  }
}

/** What a client must do after the response to a command. */
export type NextStep =
  | { readonly kind: "end" }
  /** Sends the same command again, to this node or another one, in the same session. */
  | { readonly kind: "again" }
  /** Sends the same command again in a new session, which begins at the time `opened`. */
  | { readonly kind: "anew"; readonly opened: Millis };

/**
 * Decides what the client does after a response. `isInDoubt` is true if a node has received the command
 * earlier, and nobody knows whether it was applied.
 */
export function nextStepAfter(response: ClientActionOutcome, isInDoubt: boolean): NextStep {
  switch (response.kind) {
    case "committed":
    case "confirmed":
    case "read":
    case "readRefused":
      return { kind: "end" };
    case "superseded":
    case "notLeader":
    case "busy":
    case "unanswered":
      return { kind: "again" };
    case "sessionExpired":
      // In doubt, the command may have been applied already. Sending it in a new session could apply it
      // twice.
      return isInDoubt ? { kind: "end" } : { kind: "anew", opened: response.time };
    case "refused": {
      const { kind } = response.reason;
      return { kind: kind === "noLeader" || kind === "notRunning" ? "again" : "end" };
    }
    default:
      return unreachable(response);
  }
}
