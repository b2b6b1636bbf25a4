import type { Entry, LogIndex, Term } from "../../../../raft/index.ts";

/** The last entry of a log. An empty log ends with the index 0 and the term 0. */
export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/** Entries at their position in a log, as AppendEntries carries them. */
export interface LogSlice {
  /** The term of the leader that sends the entries. */
  readonly term: Term;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term | undefined;
  readonly entries: readonly Entry[];
}

/**
 * What the log of a node must be if the node has done what its messages say.
 *
 * Messages do not show everything: a leader has entries that it has not sent yet, and a follower may remove
 * entries that its leader lacks. So the length lies between `minLastIndex` and `maxLastIndex`, and the term at an index may
 * be unknown. A known term says what the entry is if the log is that long.
 */
export class RebuiltLog {
  /** Sparse, by index. We know only the term of an entry that a request has named but not carried. */
  #known: (Entry | { readonly term: Term } | undefined)[] = [];
  #minLastIndex: LogIndex = 0;
  #maxLastIndex: LogIndex = 0;
  #ownTerm: Term | undefined;
  /** A leader may send its entries before it saves them. A crash can lose those after this index. */
  #saved: LogIndex = Infinity;

  /** The log reaches at least this index. */
  get minLastIndex(): LogIndex {
    return this.#minLastIndex;
  }

  /** The log reaches at most this index, apart from entries of `ownTerm`. Infinity if that is unknown. */
  get maxLastIndex(): LogIndex {
    return this.#maxLastIndex;
  }

  /** A term that the node has led. Entries of this term that it has never sent may follow after `maxLastIndex`. */
  get ownTerm(): Term | undefined {
    return this.#ownTerm;
  }

  /** The log must reach this index even after a crash. */
  get promised(): LogIndex {
    return Math.min(this.#minLastIndex, this.#saved);
  }

  /** The log is at least as up-to-date as this; undefined if that is unknown. */
  get oldestEnd(): LogEnd | undefined {
    return this.#endAt(this.#minLastIndex);
  }

  /** The log is at most as up-to-date as this; undefined if that is unknown. */
  get newestEnd(): LogEnd | undefined {
    return this.#ownTerm === undefined ? this.#endAt(this.#maxLastIndex) : undefined;
  }

  /** The last entry; undefined unless it is known exactly. */
  get end(): LogEnd | undefined {
    return this.#minLastIndex === this.#maxLastIndex ? this.newestEnd : undefined;
  }

  termAt(index: LogIndex): Term | undefined {
    return index === 0 ? 0 : this.#known[index]?.term;
  }

  entryAt(index: LogIndex): Entry | undefined {
    const known = this.#known[index];
    return known !== undefined && "kind" in known ? known : undefined;
  }

  /** Whether the log surely has an entry of this term at this index. */
  holds(index: LogIndex, term: Term): boolean {
    return index === 0 || (index <= this.#minLastIndex && this.termAt(index) === term);
  }

  /** Whether the log surely has no entry of this term at this index. */
  lacks(index: LogIndex, term: Term): boolean {
    if (index > this.#maxLastIndex) return term !== this.#ownTerm;
    return index > 0 && (this.termAt(index) ?? term) !== term;
  }

  /** The first entry that the request names or carries, and that the log surely lacks. */
  firstLacked({ prevLogIndex, prevLogTerm, entries }: LogSlice): LogEnd | undefined {
    if (prevLogTerm !== undefined && this.lacks(prevLogIndex, prevLogTerm)) {
      return { index: prevLogIndex, term: prevLogTerm };
    }
    const at = entries.findIndex(({ term }, each) => this.lacks(prevLogIndex + 1 + each, term));
    const term = entries[at]?.term;
    return term === undefined ? undefined : { index: prevLogIndex + 1 + at, term };
  }

  /** Whether the log may end with this entry. */
  mayEndWith({ index, term }: LogEnd): boolean {
    return index >= this.#minLastIndex && !this.lacks(index, term);
  }

  /** The last index at which both logs surely have the same entry; 0 if we know of none. */
  matchWith(other: RebuiltLog): LogIndex {
    for (let index = Math.min(this.#minLastIndex, other.minLastIndex); index > 0; index--) {
      const term = this.termAt(index);
      if (term === undefined) return 0;
      if (other.holds(index, term)) return index;
    }
    return 0;
  }

  forget(): void {
    this.#known = [];
    [this.#minLastIndex, this.#maxLastIndex, this.#ownTerm] = [0, Infinity, undefined];
  }

  /** The node says as a candidate that its log ends with this entry. */
  endWith({ index, term }: LogEnd): void {
    this.#know(index, term);
    this.#cutAfter(index);
    [this.#minLastIndex, this.#saved] = [index, Infinity];
  }

  /** The node has won the election of this term. From now on, it may append entries that we do not see. */
  lead(term: Term): void {
    if (this.#minLastIndex < this.#maxLastIndex || this.#ownTerm !== undefined) {
      this.#cutAfter(this.#minLastIndex);
      this.#maxLastIndex = Infinity;
    }
    [this.#ownTerm, this.#saved] = [term, this.#minLastIndex];
  }

  /** The node sends these entries of its own log. */
  send(slice: LogSlice): void {
    this.#write(slice);
  }

  /** The node shows that the entries up to this index are committed. */
  commit(index: LogIndex): void {
    this.#saved = Math.max(this.#saved, index);
  }

  /**
   * The node accepts entries, as in Figure 2. `reach` is the last index that this leader has sent to the
   * node so far.
   */
  accept(slice: LogSlice, reach: LogIndex): void {
    const { term, prevLogIndex, prevLogTerm, entries } = slice;
    const isPlaced = prevLogIndex <= this.#minLastIndex || this.termAt(prevLogIndex) !== undefined;
    const isMatch = prevLogTerm === undefined || !this.lacks(prevLogIndex, prevLogTerm);
    if (!isMatch) this.forget();
    // Entries that the log only may have had need not be the ones before this request.
    else if (!isPlaced) this.#known.fill(undefined, this.#minLastIndex + 1, prevLogIndex);
    const conflict = this.conflictIn(slice);
    if (conflict !== undefined) this.#cutAfter(conflict - 1);
    const last = entries.at(-1)?.term;
    if (lastIndexOfSlice(slice) > this.#maxLastIndex && last !== this.#ownTerm)
      this.#ownTerm = undefined;
    this.#write(slice);
    this.#saved = Infinity;
    // Only this leader can have sent the entries after an entry of its own term.
    if (last === term) this.#cutAfter(Math.min(this.#maxLastIndex, reach));
  }

  /** The first index at which the log may have an entry that conflicts with these. */
  conflictIn({ prevLogIndex, entries }: LogSlice): LogIndex | undefined {
    const at = entries.findIndex(({ term }, each) => {
      return (this.termAt(prevLogIndex + 1 + each) ?? term) !== term;
    });
    return at === -1 ? undefined : prevLogIndex + 1 + at;
  }

  /** The node may have removed the entries after this index. */
  mayCutAfter(index: LogIndex): void {
    this.#minLastIndex = Math.max(0, Math.min(this.#minLastIndex, index));
  }

  /** The node may have removed the entry at this index, and all entries of the same term. */
  mayCutTermAt(index: LogIndex): void {
    if (index > this.#minLastIndex) return;
    const term = this.termAt(index);
    let first = term === undefined ? 1 : index;
    while (first > 1 && this.termAt(first - 1) === term) first--;
    this.mayCutAfter(first - 1);
  }

  crash(): void {
    this.mayCutAfter(this.#saved);
  }

  #write(slice: LogSlice): void {
    const { prevLogIndex, prevLogTerm, entries } = slice;
    if (prevLogTerm !== undefined) this.#know(prevLogIndex, prevLogTerm);
    let index = prevLogIndex;
    for (const entry of entries) this.#known[++index] = entry;
    this.#minLastIndex = Math.max(this.#minLastIndex, lastIndexOfSlice(slice));
    this.#maxLastIndex = Math.max(this.#maxLastIndex, this.#minLastIndex);
  }

  #know(index: LogIndex, term: Term): void {
    if (index > 0) this.#known[index] ??= { term };
  }

  #cutAfter(index: LogIndex): void {
    this.#known.length = Math.min(this.#known.length, index + 1);
    [this.#minLastIndex, this.#maxLastIndex, this.#ownTerm] = [
      Math.min(this.#minLastIndex, index),
      index,
      undefined,
    ];
  }

  #endAt(index: LogIndex): LogEnd | undefined {
    const term = this.termAt(index);
    return term === undefined ? undefined : { index, term };
  }
}

/** The index of the last entry; of the previous entry if there are none. */
export function lastIndexOfSlice({
  prevLogIndex,
  entries,
}: Pick<LogSlice, "prevLogIndex" | "entries">): LogIndex {
  return prevLogIndex + entries.length;
}

/** Whether the first log is more up-to-date than the second (§5.4.1). */
export function isMoreUpToDate(one: LogEnd, other: LogEnd): boolean {
  return one.term > other.term || (one.term === other.term && one.index > other.index);
}
