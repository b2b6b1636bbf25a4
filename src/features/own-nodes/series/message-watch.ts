import type { LogIndex, NodeId, Term } from "../../../raft/index.ts";
import type { EventOf, TraceEvent } from "../../../trace/index.ts";

type Sent = EventOf<"sent">;

/** How far a leader has come in its newest term. */
interface Progress {
  readonly term: Term;
  sent: LogIndex;
  accepted: LogIndex;
}

/** Follows the messages of Raft, so that a step can wait for its condition. */
export class MessageWatcher {
  readonly #expected = new Set<(sent: Sent) => boolean>();
  readonly #leaders = new Map<NodeId, Progress>();
  /** The votes that have reached each candidate in its newest election. */
  readonly #votes = new Map<NodeId, { readonly term: Term; readonly voters: Set<NodeId> }>();
  /** The newest term that each node has named. */
  readonly #terms = new Map<NodeId, Term>();
  #count = 0;

  /** How many messages were sent. */
  get count(): number {
    return this.#count;
  }

  /** The last index that the node has sent as a leader. */
  sentBy(leader: NodeId): LogIndex {
    return this.#leaders.get(leader)?.sent ?? 0;
  }

  /** The last index that any follower has accepted from that leader. */
  acceptedFrom(leader: NodeId): LogIndex {
    return this.#leaders.get(leader)?.accepted ?? 0;
  }

  /** Whether the node has led, and has named no later term since. */
  mayLead(node: NodeId): boolean {
    const led = this.#leaders.get(node)?.term;
    return led !== undefined && led === this.#terms.get(node);
  }

  /** A node that has the votes of a majority of `size` nodes in its newest election, if it counts its own. */
  winnerAmong(size: number): NodeId | undefined {
    return [...this.#votes].find(([, { voters }]) => voters.size > size / 2)?.[0];
  }

  /** Looks at each message from now on, until `pick` returns something. The result then returns that, too. */
  expect<Found>(pick: (sent: Sent) => Found | false | undefined): () => Found | undefined {
    let found: Found | undefined;
    this.#expected.add((sent) => {
      const picked = pick(sent);
      if (picked !== false) found = picked;
      return found !== undefined;
    });
    return () => found;
  }

  /** Stops looking for the messages that have not come. */
  forget(): void {
    this.#expected.clear();
  }

  take(event: TraceEvent): void {
    if (event.kind !== "sent") return;
    this.#count++;
    const { message } = event;
    this.#terms.set(message.from, Math.max(message.term, this.#terms.get(message.from) ?? 0));
    if (message.kind === "AppendEntries") {
      const { from, term, prevLogIndex, entries } = message;
      const known = this.#leaders.get(from);
      const own =
        known !== undefined && known.term >= term ? known : { term, sent: 0, accepted: 0 };
      if (own.term === term) own.sent = Math.max(own.sent, prevLogIndex + entries.length);
      this.#leaders.set(from, own);
    }
    if (message.kind === "AppendEntriesReply" && message.outcome.success) {
      const own = this.#leaders.get(message.to);
      if (own !== undefined) own.accepted = Math.max(own.accepted, message.outcome.matchIndex);
    }
    if (message.kind === "RequestVote" && this.#votes.get(message.from)?.term !== message.term)
      this.#votes.set(message.from, { term: message.term, voters: new Set([message.from]) });
    if (message.kind === "RequestVoteReply" && message.voteGranted && event.arrival !== null) {
      const election = this.#votes.get(message.to);
      if (election?.term === message.term) election.voters.add(message.from);
    }
    for (const isFound of this.#expected) if (isFound(event)) this.#expected.delete(isFound);
  }
}
