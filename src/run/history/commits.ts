import type { LogIndex, NodeId, Term } from "../../raft/index.ts";
import type { ClusterView, TraceEvent } from "../../trace/index.ts";
import { firstIndexAfter, SlidingList } from "./sliding-list.ts";

/** The first time that any node knew: all entries up to `index` are committed. */
export interface FirstCommit {
  readonly index: LogIndex;
  /** The node that knew it first, and its term. It is the leader, unless the program has a bug. */
  readonly by: NodeId;
  readonly term: Term;
  /** The first moment at which the node knows it. */
  readonly seq: number;
}

/** Remembers when each entry was committed, for the part of the trace that is kept. */
export class CommitHistory {
  #commits = new SlidingList<FirstCommit>();
  /** The highest committed index before the first commit in `#commits`. */
  readonly #initialCommitIndex: LogIndex;
  #commitIndex: LogIndex;

  /** `known` is the highest committed index before the first event. */
  constructor(known: LogIndex) {
    this.#initialCommitIndex = known;
    this.#commitIndex = known;
  }

  /** A copy with only the commits until the moment `seq`. `known` is the highest committed index then. */
  upTo(seq: number, known: LogIndex): CommitHistory {
    const commits = new CommitHistory(this.#initialCommitIndex);
    const { items, end } = this.#commits;
    const later = items.length - firstIndexAfter(items, (commit) => commit.seq > seq);
    commits.#commits = this.#commits.upTo(end - later);
    commits.#commitIndex = commits.#commits.newest?.index ?? known;
    return commits;
  }

  /** `after` is the view of the cluster after the event. */
  take(event: TraceEvent, after: ClusterView): void {
    if (event.kind !== "committed" || event.index <= this.#commitIndex) return;
    const { node: by, index, seq } = event;
    const term = after.nodes.get(by)?.currentTerm ?? 0;
    this.#commits.push({ index, by, term, seq: seq + 1 });
    this.#commitIndex = index;
  }

  /**
   * The commit that included the entry at `index`. Undefined if the entry is not committed yet, or if the
   * commit was forgotten.
   */
  of(index: LogIndex): FirstCommit | undefined {
    if (index <= this.#initialCommitIndex) return undefined;
    const { items } = this.#commits;
    const position = firstIndexAfter(items, (commit) => commit.index >= index);
    // Older commits were forgotten, and one of them may have included this entry.
    if (position === 0 && this.#commits.end > items.length) return undefined;
    return items[position];
  }

  forgetBefore(seq: number): void {
    this.#commits.forgetFirst(firstIndexAfter(this.#commits.items, (commit) => commit.seq > seq));
  }
}
