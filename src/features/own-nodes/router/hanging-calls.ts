import type { Millis } from "../../../raft/index.ts";
import type { WireMessage } from "../wire.ts";

/** A real network also gives up some seconds after a host has stopped answering. */
const maxHangMillis: Millis = 5000;

/** The calls whose message has met a cut link. Nothing tells the caller of a cut, so it goes on waiting. */
export class HangingCalls {
  readonly #maxCalls: number;
  /** The oldest comes first. */
  readonly #timers = new Map<WireMessage, NodeJS.Timeout>();

  constructor(maxCalls: number) {
    this.#maxCalls = maxCalls;
  }

  add(message: WireMessage): void {
    const [oldest] = this.#timers.keys();
    if (oldest !== undefined && this.#timers.size >= this.#maxCalls) this.#fail(oldest);
    const timer = setTimeout(() => this.#fail(message), maxHangMillis);
    this.#timers.set(message, timer);
  }

  /** Lets these calls fail now. */
  end(isOver: (message: WireMessage) => boolean): void {
    for (const message of this.#timers.keys()) if (isOver(message)) this.#fail(message);
  }

  #fail(message: WireMessage): void {
    clearTimeout(this.#timers.get(message));
    this.#timers.delete(message);
    message.lose();
  }
}
