import type { Entry, LogIndex, Term } from "../../../raft/index.ts";
import type { NodeNumber, ShownRequest } from "../observed/index.ts";
import { isZeroEntry } from "./entry-interner.ts";
import type { Inference } from "./assumption-reporter.ts";

type Append = Extract<ShownRequest, { readonly kind: "AppendEntries" }>;

/**
 * Finds out whether the entries of a request begin with the one at prevLogIndex. Some leaders send it again, and
 * their followers expect that. Other leaders do so by mistake, and a test may send one command twice. So what a
 * follower applies decides. All indexes here are the student's own.
 */
export class RepeatedEntryInference implements Inference {
  /** Undefined until a request has shown either way. */
  choice: boolean | undefined;
  #isConfirmed = false;
  #hasWaited = false;
  /** One entry proves nothing: a test may send a command twice, and sending the placeholder is a common bug. */
  readonly #repeated = new Set<Entry>();
  /** True if the index in an entry has shown that a request begins at prevLogIndex. */
  #isShownByIndex = false;
  readonly #sent = new Map<LogIndex, Entry>();
  /** For each index: the entry that a follower holds there if requests repeat an entry, and if they do not. */
  readonly #rivals = new Map<LogIndex, readonly [repeated: Entry | undefined, plain: Entry]>();
  readonly #leaders = new Set<NodeNumber>();

  get strength(): Inference["strength"] {
    return this.#isConfirmed ? "confirmed" : "guessed";
  }

  get isOpen(): boolean {
    return this.choice === true && !this.#isConfirmed && !this.#hasWaited;
  }

  describe() {
    const first = this.choice === true ? "with the entry at" : "after";
    return { text: `The entries of a request begin ${first} PrevLogIndex.` };
  }

  beginTest(): void {
    for (const each of [this.#sent, this.#rivals, this.#leaders, this.#repeated]) each.clear();
  }

  stopWaiting(): void {
    if (!this.isOpen) return;
    this.#hasWaited = true;
    this.choice = this.#isShownByIndex || this.#repeated.size > 1;
  }

  /** `emptyTerm` is the term of the placeholder. `lastIndex` gives the index that the last entry carries. */
  learn(from: NodeNumber, request: Append, emptyTerm: Term, lastIndex: () => number | undefined) {
    const { prevLogIndex, prevLogTerm = 0, entries } = request;
    const [first] = entries;
    if (this.#isConfirmed || prevLogIndex === undefined || first === undefined) return;
    if (entries.every(isZeroEntry)) return;
    const isAtStart = prevLogIndex >= 0 && (prevLogTerm === 0 || prevLogTerm === emptyTerm);
    const isPlaceholder = isAtStart && first.kind === "noOp" && first.term === prevLogTerm;
    const previous = this.#sent.get(prevLogIndex);
    const isRepeated = isPlaceholder || first === previous;
    if (!isRepeated && previous !== undefined) return this.#confirm(false);
    // The entry at prevLogIndex has the term prevLogTerm. With another term, the request shows neither way.
    if (isRepeated && first.term !== (request.prevLogTerm ?? first.term)) return;
    const start = prevLogIndex + (isRepeated ? 0 : 1);
    for (const [at, entry] of entries.entries()) this.#sent.set(start + at, entry);
    if (!isRepeated) return;
    this.choice ??= true;
    const end = prevLogIndex + entries.length - 1;
    this.#isShownByIndex ||= end > 0 && lastIndex() === end;
    this.#repeated.add(first);
    this.#leaders.add(from);
    for (const [at, entry] of entries.entries()) {
      this.#rivals.set(prevLogIndex + 1 + at, [entries[at + 1], entry]);
    }
  }

  /** A leader applies its own log, which is the same under both assumptions. */
  applied(node: NodeNumber, index: LogIndex, command: string): void {
    if (this.#isConfirmed || this.#leaders.has(node)) return;
    const [fitsRepeated, fitsPlain] = (this.#rivals.get(index) ?? []).map((entry) => {
      return (
        entry !== undefined && (entry.kind === "command" ? entry.command : "<nil>") === command
      );
    });
    if (fitsRepeated !== fitsPlain) this.#confirm(fitsRepeated === true);
  }

  /** The request as the paper has it. */
  strip(request: Append): Append {
    const { prevLogIndex = -1, prevLogTerm, entries } = request;
    const [first] = entries;
    if (this.choice !== true || first === undefined || prevLogIndex < 0) return request;
    const isPrevious = isZeroEntry(first) || first.term === (prevLogTerm ?? first.term);
    return isPrevious ? { ...request, entries: entries.slice(1) } : request;
  }

  #confirm(isRepeated: boolean): void {
    [this.choice, this.#isConfirmed] = [isRepeated, true];
  }
}
