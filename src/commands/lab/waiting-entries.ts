import type { RunWatcher } from "../../run/index.ts";
import { leaderIn } from "../../trace/index.ts";
import { Emitter } from "./emitter.ts";

interface PendingEntry {
  readonly command: string;
  readonly cancel: () => void;
}

/** The user's entries that wait for a leader. The panel shows them, and lets the user cancel them. */
export class WaitingEntries {
  readonly #watch: RunWatcher;
  readonly #changed = new Emitter<void>();
  /** An entry that a leader has got is pending until it is committed. It waits again if that leader fails. */
  readonly #pending = new Set<PendingEntry>();
  #waiting: readonly PendingEntry[] = [];

  /** Fires when `commands` changes. An entry that is submitted to a leader does not fire it. */
  readonly onDidChange = this.#changed.event;

  constructor(watch: RunWatcher) {
    this.#watch = watch;
    watch.onLeader(() => this.#update());
  }

  /** Oldest first. */
  get commands(): readonly string[] {
    return this.#waiting.map(({ command }) => command);
  }

  /** Follows an entry that its client sends to whichever node leads. Call the result when the submission has ended. */
  add(entry: PendingEntry): () => void {
    this.#pending.add(entry);
    this.#update();
    return () => {
      this.#pending.delete(entry);
      this.#update();
    };
  }

  /** Does nothing if a leader was elected meanwhile, because that leader has got the entries. */
  cancel(): void {
    for (const { cancel } of this.#waiting) cancel();
  }

  #update(): void {
    const before = this.#waiting;
    this.#waiting = leaderIn(this.#watch.view) === undefined ? [...this.#pending] : [];
    if (this.#waiting.length !== before.length) this.#changed.fire();
  }
}
