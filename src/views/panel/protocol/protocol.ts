import type {
  Configuration,
  LogIndex,
  Message,
  Millis,
  NodeId,
  Role,
  Term,
  Timing,
} from "../../../raft/index.ts";
import type { SourceLocation } from "../../../rules/index.ts";
import type {
  Ballot,
  ClusterFacts,
  Could,
  LeaderSpan,
  MarkKind,
  RoleSpan,
  TestSpan,
} from "../../../run/history/index.ts";
import type { Member } from "../../../cluster/index.ts";
import type { CitedSentence, EventIcon, ForecastSentence } from "../../wording/index.ts";
import type {
  DirectedLink,
  Disturbance,
  FigureRule,
  LoggedNode,
  OriginalMessage,
  TermColours,
} from "../../../trace/index.ts";
import type { BeatPicture } from "./beat-picture.ts";
import type { HostLimits } from "./commands.ts";
import type { PrintMarks, PrintsPicture, ProgramDetail } from "./program-pictures.ts";
import type { SourceInfo } from "./source-info.ts";

export type * from "./beat-picture.ts";
export * from "./commands.ts";
export * from "./program-pictures.ts";
export * from "./run-traits.ts";
export * from "./source-info.ts";
export type { ClusterFacts, Could, EventIcon };

// The messages between the panel, which is a web page, and the extension host. All of them are
// plain JSON. The host decodes each request from `unknown`: see decode-request.ts.

/** `PanelPicture.messages` holds at most `limit` messages, from this time around the moment, in milliseconds. */
export const messageWindow = { before: 20_000, after: 5000, limit: 400 };

/** The page keeps this many of the newest lines of events. */
export const maxEventLines = 300;

/**
 * Updates from the host to the panel. The first is `opened` or `closed`; `changed` builds on
 * earlier ones.
 */
export type PanelUpdate =
  /** There is no run to show. */
  | (HostLimits & {
      readonly kind: "closed";
      readonly why: PanelClosedReason;
      /** True if the last run was kept and can be opened. */
      readonly hasLastRun?: boolean;
      /** True if the last run was one of the student's own nodes. */
      readonly hadOwnNodes?: boolean;
      /** True if the folder has the files of a cluster that can be continued. */
      readonly hasStoredCluster?: boolean;
    })
  /** The whole picture, sent at the start and whenever the panel becomes visible again. */
  | {
      readonly kind: "opened";
      /** The id of the run. What the page remembers belongs to one run. */
      readonly run: string;
      readonly picture: PanelPicture;
      /** The page must select this. If missing, the page decides. */
      readonly selection?: Selection;
      /** The user has left Details switched on. */
      readonly prefersDetails?: boolean;
    }
  /** The whole picture of another moment of the same run, and what is new on its timeline. */
  | { readonly kind: "moved"; readonly picture: MomentPicture; readonly timeline?: TimelineChange }
  /** What has changed since the last update. */
  | { readonly kind: "changed"; readonly change: PictureChange }
  /** The entry on whose line the cursor is, in a node's log file; null if it is on none. */
  | { readonly kind: "cursor"; readonly entry: NodeEntry | null }
  /** The user has cancelled a question about this text from the box, so it was not submitted. */
  | { readonly kind: "withdrawn"; readonly text: string }
  /** The keys of the futures in sight that have a plan. */
  | { readonly kind: "playable"; readonly futures: readonly string[] }
  /** A request could not be done; the text says why and what to do. */
  | { readonly kind: "refused"; readonly text: string };

/** One entry in one node's log. */
export interface NodeEntry {
  readonly node: NodeId;
  readonly index: LogIndex;
}

/**
 * What the host asks from the page when it exports a picture. The page responds with `answered` and
 * the same ticket.
 */
export type PageExportRequest =
  /** Asks for a PNG of an SVG picture, `scale` times as large. */
  | {
      readonly kind: "paint";
      readonly ticket: number;
      readonly svg: string;
      readonly scale: number;
    }
  /** Asks which part of the run the lanes of the timeline show. */
  | { readonly kind: "requestLanes"; readonly ticket: number };

export type PanelClosedReason = "noCluster" | "starting" | "stopping";

/** All that the panel shows of one moment. */
export interface PanelPicture extends ReadingAids {
  readonly source: SourceInfo;
  readonly members: readonly Member[];
  readonly timing: Timing;
  readonly clock: ClockPicture;
  /** In the order of the members. */
  readonly nodes: readonly NodePicture[];
  readonly facts: ClusterFacts;
  /** Messages on their way, and those that were lost less than `lostShownMillis` ago. */
  readonly flights: readonly FlightPicture[];
  readonly cutLinks: readonly DirectedLink[];
  /** The delays and losses that users have set. `findLinkFault` tells which one applies to a link. */
  readonly disturbances: readonly Disturbance[];
  readonly logTable: LogTablePicture;
  readonly termColours: TermColours;
  readonly timeline: TimelinePicture;
  /** Messages that were on their way around this moment, for the lanes; newest last. */
  readonly messages: readonly FlightPicture[];
  /** Events around the moment, oldest first. For a moment in the past, some later events too. */
  readonly events: readonly EventLine[];
  /** One row for each thing that happened, oldest first. Null if the run is listed event by event. */
  readonly episodes: readonly EpisodeRow[] | null;
  /** Null if the run lacks events or breaks rules, so that the fate of an entry is not certain. */
  readonly entryTally: EntryTally | null;
  /** A sentence about the plan of a future: its last move, or that the user has just ended it. */
  readonly plan: string | null;
  /** The newest command of the user that no node has accepted. */
  readonly unstored?: { readonly id: number; readonly command: string };
  /** The event that led to this moment, even if `events` lacks it. Live, only after a Step. Null while time goes on. */
  readonly event: EventLine | null;
  /** Why the newest event with a line happened. Null while time goes on, and if no rule decided it. */
  readonly reason: EventReason | null;
  /** Null unless the run is in virtual time, or of a student's own nodes. */
  readonly prints: PrintsPicture | null;
  /** Null if nothing was printed. */
  readonly printMarks: PrintMarks | null;
  readonly findings: readonly FindingLine[];
  /** Details of the selected thing; null if there is none, or if it does not exist at this moment. */
  readonly detail: SelectionDetail | null;
  /** Null unless the run has beats. */
  readonly beat: BeatPicture | null;
  /** All runs that can be shown, including this one; empty if there is no other. */
  readonly runs: readonly RunPicture[];
}

/** A picture without the timeline. The timeline is long, and it is the same at every moment of a run. */
export type MomentPicture = Omit<PanelPicture, "timeline">;

/** The changed parts of a picture. A part that is left out has not changed. */
export interface PictureChange extends Partial<Omit<MomentPicture, "timing" | "messages">> {
  /** All members in their new order. `nodes` holds the nodes that are new. */
  readonly members?: readonly Member[];
  /** The changed nodes, each one complete. They replace the nodes with the same ids. */
  readonly nodes?: readonly NodePicture[];
  /** Messages that were sent, or whose end became known. They replace those with the same ids. */
  readonly flights?: readonly FlightPicture[];
  /** The ids of messages that are no longer in flight: they arrived, or were lost a while ago. */
  readonly landed?: readonly number[];
  /** Replaces the whole log table. The window may have moved. */
  readonly logTable?: LogTablePicture;
  readonly timeline?: TimelineChange;
  /** New events, oldest first. They follow the events that the page already has. */
  readonly events?: readonly EventLine[];
  /** All findings, not only the new ones. */
  readonly findings?: readonly FindingLine[];
  /** All runs, not only the new ones. */
  readonly runs?: readonly RunPicture[];
}

/** A run that can be shown: a cluster's, or a branch that continues from a moment of another run. */
export interface RunPicture {
  /** A `showRun` request names the run by this id. */
  readonly id: number;
  readonly name: string;
  readonly isShown: boolean;
  /** The run is a part of the tour. It is listed only as the way back from its branch. */
  readonly isOfTour?: true;
  /** The run is that of the user's own cluster, although it is simulated. It cannot be closed. */
  readonly isOwnSimulation?: true;
  /** The run and the moment from which this branch continues; null if this run is not a branch. */
  readonly from: { readonly id: number; readonly seq: number; readonly time: Millis } | null;
  /** The first action in this branch; null if there is none yet, or if this run is not a branch. */
  readonly change: {
    readonly seq: number;
    readonly time: Millis;
    readonly text: string;
    readonly isOfPlan?: true;
  } | null;
}

/** The moment that the panel shows. All times are the cluster's. */
export interface ClockPicture {
  readonly position: "live" | "past";
  /** The moment shown. */
  readonly time: Millis;
  /** How many events have happened by then; `count` is the number of all events in the run. */
  readonly seq: number;
  readonly count: number;
  /** The newest time of the run. */
  readonly end: Millis;
  /** True while time goes on by itself: the run is live and not paused, or its past is being played. */
  readonly runs: boolean;
  /** How fast the cluster's time passes, compared to real time. */
  readonly speed: number;
  /** The time does not pass evenly, because Play goes from event to event. */
  readonly isStepped?: true;
}

/**
 * One node, laid out as in Figure 2. A node that is down has the term, the vote and the log that it has surely saved.
 * The panel shows the values from its memory as lost, but they still tell what the cluster has committed.
 */
export interface NodePicture {
  readonly id: NodeId;
  readonly life: "running" | "crashed" | "failed";
  /** The node is down because its script has ended without an error. */
  readonly isScriptEnd?: true;
  /** Why the node stopped by itself, as a sentence; null unless `failed`. */
  readonly failure: string | null;
  readonly role: Role["kind"];
  readonly leaderId: NodeId | null;
  readonly currentTerm: Term;
  /** The node went down while it was saving this term, so its disk may have it. */
  readonly unsavedTerm?: Term;
  readonly votedFor: NodeId | null;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /** Its snapshot has replaced the entries up to this index. Missing if it has all of its entries. */
  readonly replacedUpTo?: LogIndex;
  readonly savedIndex: LogIndex;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** How many submitted entries its log holds, and how many up to its commitIndex. Null if that is unknown. */
  readonly submitted: { readonly held: number; readonly committed: number } | null;
  /** When its election timeout ends; null for a leader and for a node that is down. */
  readonly electionDeadline: Millis | null;
  /** The length that it drew for that timeout. */
  readonly electionTimeout?: Millis;
  /** The last change of its log deleted entries. This is the newest command among them. */
  readonly deleted?: {
    readonly command: string;
    readonly index: LogIndex;
    readonly term: Term;
    readonly time: Millis;
  };
  /** When its commitIndex changed last, if that is known. */
  readonly committedAt?: Millis;
  /** When a leader sends its next heartbeats; null for all other nodes. */
  readonly heartbeatDeadline: Millis | null;
  /** What each peer answered a candidate, and the candidate's own vote; null for all other nodes. */
  readonly ballots: Readonly<Record<NodeId, Ballot>> | null;
  /** The leader's nextIndex and matchIndex for each peer; null for all other nodes. */
  readonly peers: Readonly<Record<NodeId, PeerPicture>> | null;
  /** The members as this node knows them (§6). There are no voters if it knows no member yet. */
  readonly configuration: Configuration;
  /** It leads, and has not committed the end of a change of the members yet. */
  readonly isChangingMembers?: true;
  /** Only in a played log. A view must not show a value that is unknown by this. */
  readonly logged?: LoggedNode;
}

export interface PeerPicture {
  readonly nextIndex: LogIndex;
  readonly matchIndex: LogIndex;
}

/** One copy of a message. A duplicated message has two. */
export interface FlightPicture {
  readonly id: number;
  readonly kind: Message["kind"];
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's term. */
  readonly term: Term;
  /** What a reply says: vote granted or refused, logs agree or not. Null for a request. */
  readonly success: boolean | null;
  /** How many entries the message carries. An AppendEntries without entries is a heartbeat. */
  readonly entries: number;
  /** The newest command that it carries, or else its last entry. `isCommitted` is what the sender knew. */
  readonly entry?: { readonly text: string; readonly term: Term; readonly isCommitted: boolean };
  /** The last index that a successful reply to AppendEntries confirms. */
  readonly matchIndex?: LogIndex;
  /** The content of the message in a few words: `prev 12/t3, 13 to 14`. */
  readonly label: string;
  readonly sent: Millis;
  /** When the network plans to deliver the message; null if it will not. */
  readonly arrival: Millis | null;
  /** How the message ended; null if that is not known at the moment shown. */
  readonly end: FlightEnd | null;
}

export interface FlightEnd {
  readonly time: Millis;
  readonly how: "received" | "lost" | "cut" | "down" | "disconnected" | "byHand";
}

/** The part of the logs that the panel asked for. */
export interface LogTablePicture {
  /** The first index of the window. */
  readonly first: LogIndex;
  /** The last index of the longest log. */
  readonly last: LogIndex;
  /**
   * The terms of each node's entries from `first` on, up to the end of its log or the window. Null is an
   * entry that only snapshots have, so that its term is unknown (§7).
   */
  readonly rows: Readonly<Record<NodeId, readonly (Term | null)[]>>;
  /** The command at each index from `first` on, as in the entry that counts; at most 40 characters. */
  readonly commands: readonly string[];
  /** The commands of nodes whose entry differs from the one that counts. */
  readonly others: readonly DivergentCommand[];
  /** The state machine of each running node. Missing for another program, whose state machine is unknown. */
  readonly values?: Readonly<Record<NodeId, RecentValues>>;
  /** The newest command of each log that has one near its end, wherever the window is. Missing for another program. */
  readonly newest?: Readonly<Record<NodeId, NewestCommand>>;
}

export interface NewestCommand {
  readonly index: LogIndex;
  readonly term: Term;
  readonly command: string;
  /** The log that counts has this entry too. */
  readonly isValid: boolean;
}

/** Stands in the log table for the command of the entry with which a leader begins its term. */
export const noOpCommand = "no-op";

/** The values of a state machine for the names that the cluster has set last. */
export interface RecentValues {
  /** Such as `x: 2`, newest first. `x: –` is not set, and `x: ?` is too old to be read. */
  readonly texts: readonly string[];
  /** False if the state machine may have further names. */
  readonly isComplete: boolean;
}

/** The command in one node's entry, with at most 40 characters. */
export interface DivergentCommand {
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly command: string;
}

/** The part of the run that is kept, from `start` to `end`. */
export interface TimelinePicture {
  readonly start: Millis;
  /** How many earlier events were dropped. The user can no longer travel to them. */
  readonly forgotten: number;
  readonly end: Millis;
  /** Oldest first; each lasts until the next begins. A leader is given by its name, since it may have left the cluster. */
  readonly leaders: readonly LeaderSpan[];
  /** Oldest first. If there would be too many marks, one commit mark stands for several commits. */
  readonly marks: readonly MarkPicture[];
  /** The role spans of each node, oldest first. Each one lasts until the next begins. */
  readonly lanes: Readonly<Record<NodeId, readonly RoleSpan[]>>;
  /** The tests of a recording, oldest first. */
  readonly chapters?: readonly TestSpan[];
}

/** What is new at the end of the timeline. `start` may have moved on. `chapters` has all tests. */
export type TimelineChange = Pick<TimelinePicture, "start" | "forgotten" | "end"> &
  Partial<TimelinePicture>;

export interface MarkPicture {
  readonly kind: MarkPictureKind;
  readonly time: Millis;
  /** How many events have happened at this mark. The user travels there to see it. */
  readonly seq: number;
  /** What happened, as a sentence. */
  readonly text: string;
}

/** `branch`: a branch continues from here. The page makes these marks itself, from the list of runs. */
export type MarkPictureKind = Exclude<MarkKind, "test"> | "branch";

/** One thing that happened, as far as it has come at the moment shown. */
export interface EpisodeRow {
  /** The moment at which it began. An `openEpisode` request names the row by it. Negative if it has no events. */
  readonly seq: number;
  /** The moment and the time of what `text` says, such as the win of an election. */
  readonly saidAt: number;
  readonly time: Millis;
  /** The episode has no outcome yet. `text` describes the moment shown, so the row shows no time. */
  readonly isOngoing?: true;
  /** The subject of `text`, if that is an entry. */
  readonly entry?: {
    readonly text: string;
    readonly term: Term;
    readonly isCommitted: boolean;
    /** It can never be committed. */
    readonly isDoomed?: true;
  };
  readonly text: string;
  readonly section: string;
  readonly could?: Could;
  /** The row has no events to open. A click selects the message that caused it. */
  readonly opensMessage?: true;
  /** Its events, if the row is open. */
  readonly lines?: readonly EventLine[];
}

/** What has become of the submitted entries. */
export interface EntryTally {
  readonly commitIndex: LogIndex;
  /** Null if they cannot be counted. */
  readonly committed: number | null;
  /** The command of the newest committed one; null if there is none, or if it is not known. */
  readonly newestCommitted: string | null;
  /** The run does not show whether entries up to this term were committed before it. */
  readonly inheritedTerm?: Term;
  /** The fate of the last submitted entry, as a sentence. It is news while the entry is open, lost or just committed. */
  readonly last?: {
    readonly claim: "lastEntry" | "notAcceptedYet" | "notStored";
    /** As a user types it. Missing if it has not become an entry. */
    readonly command?: string;
    readonly text: string;
    readonly isNews: boolean;
    /** The `seq` of the entry's row. */
    readonly row?: number;
    /** The entry's state, and where it comes from. Its row says this while the headline has its fate. */
    readonly origin?: string;
    readonly could?: Could;
  };
  /** Another entry that a leader has just overwritten, as a sentence. */
  readonly overwritten?: string;
}

export interface EventLine {
  /** How many events have happened, this one included. */
  readonly seq: number;
  readonly time: Millis;
  readonly icon: EventIcon;
  readonly text: string;
  /** `§5.2`, or empty. */
  readonly section: string;
  /** The event is about our processes and files, and not about Raft. The headline leaves it out. */
  readonly isInternal?: true;
  /** The list shows this line only on request. */
  readonly isDetail?: true;
  /** The event is a user's action. */
  readonly isAction?: true;
}

/** Why an event happened. */
export interface EventReason {
  /** The event that is explained: its `seq` in the list of events. */
  readonly seq: number;
  readonly why: readonly CitedSentence[];
}

export interface FindingLine {
  /** The id of the check, or `scenario` if something did not happen as a scenario says. */
  readonly check: string;
  readonly text: string;
  /** A further explanation; empty if there is none. */
  readonly details: string;
  readonly section: string;
  /** The moment that showed the problem. `because` holds the earlier moments that prove it. */
  readonly seq: number;
  readonly because: readonly { readonly seq: number; readonly text: string }[];
  /** The finding is likely, not certain. */
  readonly isHint?: boolean;
  /** The method of the student's program that the finding is about. */
  readonly method?: string;
  /** The most important location in that program. */
  readonly location?: SourceLocation;
  /** The node that surely hangs, and the time of the finding. */
  readonly hang?: { readonly node: NodeId; readonly time: Millis };
}

/** What is selected. */
export type Selection =
  | { readonly kind: "node"; readonly node: NodeId }
  /** Without `term`, or if no log has that entry any more, the entry that counts at this index is meant. */
  | { readonly kind: "entry"; readonly index: LogIndex; readonly term?: Term }
  | { readonly kind: "message"; readonly id: number }
  /** The restart of a node, by the moment after it. */
  | { readonly kind: "restart"; readonly seq: number }
  /** Both directions of a link; `from` comes first on the ring. */
  | { readonly kind: "link"; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: "finding"; readonly seq: number; readonly check: string }
  /** The list of the rules of Figure 2. */
  | { readonly kind: "rules" };

export type SelectionDetail =
  /** The end of a node's log, and the values in its state machine. All else is in `nodes`. */
  | {
      readonly kind: "node";
      readonly node: NodeId;
      readonly entries: readonly EntryLine[];
      /** How many earlier entries are left out. */
      readonly earlier: number;
      /** Name and value, as JSON text; at most 50. */
      readonly state: readonly (readonly [string, string])[];
      /** Who would vote for the node, if that is certain. */
      readonly electability?: string;
      /** Whether these votes are a majority. */
      readonly isElectable?: boolean;
      /** The future in `electability`. */
      readonly could?: Could;
      /** Why it has its role, and why it still has it. */
      readonly whyRole?: readonly CitedSentence[];
      readonly causes?: readonly NodeCause[];
      /** Only in virtual time. */
      readonly program?: ProgramDetail;
    }
  /** The variables of a node that has restarted, as Figure 2 names them. */
  | {
      readonly kind: "restart";
      readonly node: NodeId;
      readonly why: readonly CitedSentence[];
      readonly kept: readonly (readonly [string, string])[];
      /** Those that had another value before the crash. */
      readonly lost: readonly (readonly [string, string])[];
    }
  /** The entries of all logs at one index. */
  | {
      readonly kind: "entry";
      readonly index: LogIndex;
      /** The term of the entry that `why` is about. */
      readonly term: Term;
      /** The run does not show whether it was committed before. */
      readonly isCommitUnknown: boolean;
      readonly copies: readonly EntryCopy[];
      /** Why the entry is committed or not. */
      readonly why: readonly (CitedSentence & { readonly could?: Could })[];
    }
  /** The fields of a message as Figure 2 names them. */
  | {
      readonly kind: "message";
      readonly flight: FlightPicture;
      readonly fields: readonly (readonly [string, string])[];
      /** Only in a recording: the message as the student's program sent it. */
      readonly original?: OriginalMessage;
      /** Why the sender has replied so. Empty for a request, and for routine replies. */
      readonly whySent: readonly CitedSentence[];
      /** The reply to this request, once it is sent. */
      readonly reply?: number;
      /** What the receiver did with it, and why. Empty before it arrives, and for routine messages. */
      readonly why: readonly CitedSentence[];
      /** What it did to each variable of the receiver. Empty before it arrives. */
      readonly effects: readonly (readonly [string, string])[];
      /** The moment at which the receiver has it, and has not changed yet. Missing before that. */
      readonly receipt?: { readonly seq: number; readonly compared: readonly ComparedEntry[] };
    };

export interface ComparedEntry extends NodeEntry {
  readonly term: Term;
}

/** What has last changed some variables of a node. An `explain` request with `seq` leads to it. */
export interface NodeCause {
  readonly name: string;
  readonly text: string;
  readonly seq: number;
}

export interface EntryLine {
  readonly index: LogIndex;
  readonly term: Term;
  readonly text: string;
}

export interface EntryCopy {
  readonly node: NodeId;
  /** Null where the log is too short. */
  readonly entry: EntryLine | null;
  /** False if the node is down. Its copy is then on its disk. */
  readonly isUp: boolean;
  readonly isSaved: boolean;
  readonly isCommitted: boolean;
  readonly isApplied: boolean;
}

/** What helps the user to understand a moment, besides the picture of the cluster. */
export interface ReadingAids {
  /** In the order of the run. */
  readonly bookmarks: readonly BookmarkPicture[];
  readonly rules: RulesPicture;
  readonly forecast: ForecastPicture;
  /** What became of the commands that have just vanished from a log, as a sentence; empty if none has. */
  readonly replaced: string;
}

/** A moment that the user has marked. */
export interface BookmarkPicture {
  readonly seq: number;
  readonly time: Millis;
  /** What the user wrote; it may be empty. */
  readonly text: string;
}

/** The rules of Figure 2 in this run. */
export interface RulesPicture {
  /**
   * The rules that were followed at the moment shown. While time goes on, also those of the last
   * moments.
   */
  readonly followed: readonly FigureRule[];
  /**
   * How often each rule was followed in the part of the run that is kept. Rules that were never
   * followed are left out.
   */
  readonly counts: Readonly<Partial<Record<FigureRule, number>>>;
}

/** What must happen, from the moment shown on, before something changes. */
export interface ForecastPicture {
  readonly about: "cluster" | "node" | "entry";
  readonly lines: readonly ForecastSentence[];
}
