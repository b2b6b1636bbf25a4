import type { Entry, LogIndex, Millis, Term } from "../../../../raft/index.ts";
import type { Answer, RecognisedVariables, TraceEvent } from "../../../../trace/index.ts";
import type { ProgramFault } from "./program-faults.ts";
import type { EvidenceGap, TranslationFact } from "./assumptions.ts";

/**
 * Something that happened in a cluster that we watch from outside. A source decodes its calls and states into
 * these, whatever the language of the nodes. It may keep more in them than the rules need.
 */
export type ClusterFact<OwnCall = Call, OwnState = PersistedState> = {
  readonly time: Millis;
} & UntimedFact<OwnCall, OwnState>;

export type UntimedFact<OwnCall = Call, OwnState = PersistedState> =
  /** The test begins with a new cluster. Nothing is left of the cluster before it. */
  | { readonly kind: "testBegan"; readonly name: string }
  | {
      readonly kind: "testEnded";
      readonly name: string;
      readonly hasFailed: boolean;
      /** What the tester printed about the test. */
      readonly text: string;
      readonly complaints: readonly TesterComplaint[];
      readonly faults?: readonly ProgramFault[];
    }
  | { readonly kind: "appeared"; readonly node: NodeNumber; readonly members: number }
  | { readonly kind: "crashed"; readonly node: NodeNumber }
  | {
      readonly kind: "linkChanged";
      readonly from: NodeNumber;
      readonly to: NodeNumber;
      readonly isWhole: boolean;
    }
  /** In this order: the call is sent; its handler begins; its handler answers; the caller gets the result. */
  | { readonly kind: "called" | "arrived" | "answered" | "returned"; readonly call: OwnCall }
  | ServiceFact
  | TranslationFact
  /** Only in virtual time: the node has released its lock, and a variable has changed. */
  | {
      readonly kind: "variablesRead";
      readonly node: NodeNumber;
      readonly variables: ObservedVariables;
    }
  | { readonly kind: "saved"; readonly node: NodeNumber; readonly state: OwnState }
  | {
      readonly kind: "applied";
      readonly node: NodeNumber;
      readonly index: LogIndex;
      readonly command: string;
      /** True if `command` can be compared with other applied commands, but not with an entry. */
      readonly isSummary?: boolean;
      /** True if a snapshot reaches the service in a form that we see, as in all labs since 2021. */
      readonly showsSnapshots?: boolean;
    }
  | {
      readonly kind: "restored";
      readonly node: NodeNumber;
      readonly index: LogIndex;
      readonly term: Term;
      readonly snapshot?: SnapshotDigest;
    };

/** What happens between a node and the service above it, apart from what the node applies. */
export type ServiceFact = { readonly node: NodeNumber } &
  /** `Start` has returned. `command` is written as in `applied`; it is empty unless the node leads. */
  (
    | {
        readonly kind: "started";
        readonly command: string;
        readonly index: LogIndex;
        readonly term: Term;
        readonly isLeader: boolean;
      }
    /** The service gets a call from a client. `command` is a JSON object with the method and its arguments. */
    | { readonly kind: "clientCalled"; readonly id: number; readonly command: string }
    /** The service answers the client. */
    | { readonly kind: "clientAnswered"; readonly id: number; readonly answer: Answer }
    /** The service calls `Snapshot`. */
    | {
        readonly kind: "snapshotTaken";
        readonly index: LogIndex;
        readonly snapshot: SnapshotDigest;
      }
    /** `CondInstallSnapshot` has returned false, so the service ignores the snapshot that the node applied. */
    | { readonly kind: "snapshotDeclined"; readonly index: LogIndex }
    /** The node saves a snapshot for the first time since it started, or saves another one than before. */
    | { readonly kind: "snapshotSaved"; readonly snapshot: SnapshotDigest }
  );

/** The variables of Figure 2 that were found by their names, with the program's own values. */
export interface ObservedVariables extends Partial<RecognisedVariables> {
  /** Its value is a text, because "no vote" may be a constant or nil. */
  readonly votedFor?: { readonly name: string; readonly value: string } | undefined;
  /** What we add to the program's indexes; undefined unless we are sure. */
  readonly indexShift?: number | undefined;
}

/** Tells snapshots apart without their contents. */
export interface SnapshotDigest {
  /** In bytes. */
  readonly size: number;
  readonly hash: number;
}

/** A reason why the tester has failed a test. Some rules then look for its cause. */
export type TesterComplaint =
  | { readonly kind: "noLeader" }
  /** `command` is null if the tester does not name it. */
  | { readonly kind: "noAgreement"; readonly command: string | null }
  /** The leader or the term has changed, although the tester has done nothing. */
  | { readonly kind: "leaderChanges" }
  /** The node has applied the entry with this index out of order. */
  | { readonly kind: "applyOrder"; readonly node: NodeNumber; readonly index: LogIndex }
  /** The node has applied another command at this index than was applied there before. */
  | { readonly kind: "otherCommand"; readonly node: NodeNumber; readonly index: LogIndex }
  /** An applied snapshot is empty, or does not fit its index. */
  | { readonly kind: "badSnapshot" }
  | { readonly kind: "logTooLarge" }
  /** A command is not at the index that `Start` has returned, or that the tester expects. */
  | {
      readonly kind: "wrongIndex";
      readonly indexes?: { readonly got: LogIndex; readonly expected: LogIndex };
    }
  | { readonly kind: "tooManyMessages" }
  | { readonly kind: "tooManyBytes" };

/** The nodes of a cluster are numbered from 0. */
export type NodeNumber = number;

/** A call from one node to another, with what is known about it so far. */
export interface Call {
  readonly from: NodeNumber;
  readonly to: NodeNumber;
  /** The handler, by the student's name, such as `RequestVote`. */
  readonly method: string;
  readonly request: Request;
  /** Undefined until the node replies, and also if its reply cannot be read. */
  reply?: Reply;
  /** `isOk` is true if the caller has got the reply. */
  returned?: { readonly time: Millis; readonly isOk: boolean };
  /** What its sender may have heard before, although the facts do not show it. It excuses only this call. */
  unseen?: readonly EvidenceGap[];
  /** Its sender has restarted, and names its old term or the next one before any message has reached it. */
  hasKeptTerm?: true;
  /** The trace events in which the request and the reply are sent. */
  requestEvent?: TraceEvent;
  replyEvent?: TraceEvent;
}

/**
 * A request as the paper defines it: the first entry has the index 1, and the term before it is 0. A value is
 * undefined if the student's request has no field for it, or if we are not sure what the field means.
 */
export type Request<Entries = readonly Entry[] | undefined> = PaperRequest<Entries> & {
  readonly sent?: SentValues;
  /** The term that the program has sent for its last entry, if we have turned it into 0. Only for quoting. */
  readonly negativeEntryTerm?: number;
  /**
   * The field that may carry entries in a form that we cannot read. The entries of such a request are unknown, and
   * AppendEntries then has neither `entries` nor `prevLogIndex`. From then on, no rule about entries reports
   * anything in the test.
   */
  readonly unreadField?: string;
};

/** A request with as many of its entries as could be read. The trace shows it, but no rule may rest on it. */
export type ShownRequest = Request<readonly Entry[]>;

/** The program's own values, before we have shifted an index or turned a term of -1 into 0. Only for quoting. */
export type SentValues = {
  readonly [
    Field in
      | "lastLogIndex"
      | "lastLogTerm"
      | "prevLogIndex"
      | "prevLogTerm"
      | "leaderCommit"
      | "lastIncludedIndex"
  ]?: number | undefined;
};

type PaperRequest<Entries> =
  | ({ readonly kind: "RequestVote" } & Candidacy)
  | ({ readonly kind: "PreVote" } & Candidacy)
  | {
      readonly kind: "AppendEntries";
      readonly term: Term;
      /**
       * If undefined, the request only shows that its sender leads. If it has entries all the same, they
       * change the receiver's log at a position that we do not know.
       */
      readonly prevLogIndex: LogIndex | undefined;
      readonly prevLogTerm: Term | undefined;
      /** Undefined if they cannot be read, which is not the same as none. */
      readonly entries: Entries;
      readonly leaderCommit: LogIndex | undefined;
      /** The leader may mean a later entry than `leaderCommit`, but surely no earlier one. */
      readonly mayCommitMore?: boolean;
      /** The leader has sent the placeholder at index 0, too. `entries` and `prevLogIndex` leave it out. */
      readonly hasPlaceholder?: true;
    }
  | {
      readonly kind: "InstallSnapshot";
      readonly term: Term;
      readonly lastIncludedIndex: LogIndex | undefined;
      readonly lastIncludedTerm: Term | undefined;
      /** How many bytes the snapshot has. */
      readonly size?: number;
    };

interface Candidacy {
  readonly term: Term;
  readonly lastLogIndex: LogIndex | undefined;
  readonly lastLogTerm: Term | undefined;
}

export interface Reply {
  readonly term: Term | undefined;
  /** Whether the node granted its vote, or accepted the entries. */
  readonly isGranted: boolean | undefined;
  /**
   * Where messages are no calls, a reply may belong to one of several requests, or tell of more than its own.
   * These are all requests to which it may say yes. They can excuse their sender, and never count against a node.
   */
  readonly mayGrant?: readonly Call[];
  /** The node's log may reach this index, by all that it has got and sent. This only excuses, too. */
  readonly mayHold?: LogIndex;
}

/** The state that a node saved. The values have no names, and every student saves them in another order. */
export interface PersistedState {
  /** All numbers in the state. The term and the vote are among them. */
  readonly numbers: readonly number[];
  /** The saved list of entries, if there is one. */
  readonly log?: readonly { readonly entry: Entry }[] | undefined;
  /** The log with its indexes, once these are known. */
  placed?: IndexedLog;
}

/**
 * A saved log with known indexes. Its first entry has the index `start` + 1. A snapshot replaces the
 * entries up to `start`.
 */
export interface IndexedLog {
  readonly start: LogIndex;
  readonly startTerm: Term;
  readonly entries: readonly Entry[];
}
