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
export class MessageWatch {
  readonly #expected = new Set<(sent: Sent) => boolean>();
  readonly #leaders = new Map<NodeId, Progress>();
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

  /** Looks at each message from now on, until `pick` answers something. The result then answers that, too. */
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
    for (const isFound of this.#expected) if (isFound(event)) this.#expected.delete(isFound);
  }
}
