import type { Entry, LogIndex, Millis, NodeId, Term } from "../../../raft/index.ts";
import type { ClientRequest, EventOf, MessageId, TraceEvent } from "../../../trace/index.ts";

/** One thing that happened, such as an election, with the events that belong to it. */
export type Episode =
  | EntriesEpisode
  | RetryEpisode
  | RefusalEpisode
  | DeletionEpisode
  | WonElection
  | ElectionSeries
  | RestartEpisode
  | CatchUpEpisode
  | NewMembersEpisode
  | SimpleEpisode;

/** The moment after an event, and the time of that event. */
export interface EventTime {
  readonly seq: number;
  readonly time: Millis;
}

/** `seq` and `time` are those of the first event. No two episodes have the same `seq`. */
export interface EventGroup extends EventTime {
  /** The moments after the newest events, in order. */
  readonly moments: readonly number[];
}

/** A leader has appended a configuration, a client's entry, or several of those in quick succession. */
export interface EntriesEpisode extends EventGroup {
  readonly kind: "entries";
  /** The entry at `first`. The others have the same term. */
  readonly entry: Entry;
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly lastTime: Millis;
  /** How many of the entries are committed. */
  readonly committed: number;
  /** When the last of them was committed; null until then. */
  readonly committedAt: EventTime | null;
  /** How many nodes had them at that time. Null unless a fault kept them from a node. */
  readonly copiesAtCommit: { readonly count: number; readonly of: number } | null;
  /** When an entry of a newer term was committed, so that no more of these can be; null until then. */
  readonly supersededAt: EventTime | null;
  /** The term of the leader that committed the last of them; null until then. */
  readonly committedInTerm: Term | null;
  /** 2 if the client had sent the first command once before. */
  readonly attempt: number;
}

/** A client sends a command again that a leader has appended before. */
export interface RetryEpisode extends EventGroup {
  readonly kind: "retry";
  readonly node: NodeId;
  readonly request: ClientRequest;
  readonly attempt: number;
}

/** A node does not take a client's command. A client that waits asks again and again. */
export interface RefusalEpisode extends EventGroup {
  readonly kind: "refusal";
  readonly node: NodeId;
  readonly why: "wasTransferring" | "isNotLeader" | null;
  readonly count: number;
}

/** A node deletes the end of its log, which conflicts with the log of its leader (§5.3). */
export interface DeletionEpisode extends EventGroup {
  readonly kind: "deletion";
  readonly node: NodeId;
  readonly leader: NodeId;
  readonly term: Term;
  /** The first deleted entry that is no no-op, or else the first. */
  readonly entry: Entry;
  readonly index: LogIndex;
  readonly count: number;
  readonly mayBeCommitted: boolean;
}

export type ElectionObstacle =
  | "noMajorityUp"
  | "noMajorityReached"
  /** No link is cut, but the sockets of a live cluster do not open. */
  | "noConnection"
  | "removed"
  | "logBehind"
  | "termBehind"
  | "splitVote"
  | "votesTaken"
  /** The candidate could have won, but it went down or learnt of a newer term first. */
  | "crashed"
  | "overtaken";

/** The candidates of one term, and their votes. */
export interface TermElection extends EventGroup {
  readonly term: Term;
  readonly candidates: readonly NodeId[];
  /** The candidate of each node that has voted. */
  readonly votes: ReadonlyMap<NodeId, NodeId>;
  /** The newest request for a vote. */
  readonly request: EventOf<"sent"> | null;
  /** The names of the links on which a request could not be sent. */
  readonly unconnected: readonly string[];
  /** Why no candidate could win at the last vote or refusal, or else what ended the candidacy. Null if that is not known. */
  readonly obstacle: ElectionObstacle | null;
  /** The last vote or refusal that showed `obstacle`, or what ended the candidacy. */
  readonly decidedAt: EventTime;
}

export interface WonElection extends TermElection {
  readonly kind: "won";
  readonly winner: NodeId;
  readonly wonAt: EventTime;
  /** The votes with which it won. Later ones do not count. Null if they were not seen, or the members change. */
  readonly winningVotes: number | null;
  /** Where the winner's no-op is. */
  readonly index: LogIndex;
}

/** Elections that nobody has won so far. */
export interface ElectionSeries extends Omit<EventGroup, "moments"> {
  readonly kind: "elections";
  readonly newest: readonly TermElection[];
  /** How many came before `newest`, and their different obstacles. */
  readonly earlier: number;
  readonly earlierObstacles: readonly (ElectionObstacle | null)[];
}

export interface RestartEpisode extends EventGroup {
  readonly kind: "restart";
  readonly node: NodeId;
  /** The last entry that was committed when the node restarted. */
  readonly target: LogIndex;
  /** The node lacked that entry. */
  readonly wasBehind: boolean;
  /** The other node that it had voted for, if it has no entry of that term: the election may still go on. */
  readonly openVote: NodeId | null;
  /** The node has applied the target, or is down again. */
  readonly isOver: boolean;
}

/** A node that was down or cut off has got all committed entries, or a snapshot. What it has got ends at `index`. */
export interface CatchUpEpisode extends EventGroup {
  readonly kind: "catchUp";
  readonly bySnapshot: boolean;
  readonly node: NodeId;
  readonly index: LogIndex;
}

/** The leader has committed the configuration that a user asked for. */
export interface NewMembersEpisode extends EventGroup {
  readonly kind: "newMembers";
  readonly voters: number;
}

/** One event, or several of one kind that came together, such as the cuts of both directions of a link. */
export interface SimpleEpisode extends EventGroup {
  readonly kind: "simple";
  readonly eventKind: TraceEvent["kind"];
  /** The message that the user has delayed, or the copy that the user has made. */
  readonly message: MessageId | null;
}

/** An episode refers to at most this many events. An election among 25 nodes has fewer. */
export const maxEpisodeEvents = 200;

export function eventTimeOf({ seq, time }: TraceEvent): EventTime {
  return { seq: seq + 1, time };
}

export function createEventGroup(event: TraceEvent): EventGroup {
  return { ...eventTimeOf(event), moments: [event.seq + 1] };
}

export function withEventAdded<Group extends EventGroup>(group: Group, { seq }: TraceEvent): Group {
  return { ...group, moments: [...group.moments.slice(1 - maxEpisodeEvents), seq + 1] };
}
