import type { Message, Millis, NodeId, Term } from "../../../raft/index.ts";
import type { JourneyEnd } from "../../../run/history/index.ts";

/** What a lesson, the tour or the web host's landing page says at the moment shown. */
export interface BeatPicture {
  /** `paper` is the lesson that repeats the tour in the paper's words. */
  readonly of: "lesson" | "tour" | "paper" | "door";
  /** The last beat that the run has reached, from 0; -1 before the first. */
  readonly at: number;
  readonly count: number;
  /** False on the way to the next beat. The text is then no longer about the picture. */
  readonly isThere: boolean;
  /** `**` stands before and after a bold part. */
  readonly text: string;
  /** More text, in normal type. */
  readonly paragraphs: readonly string[];
  readonly section: string;
  /** The only part of the panel that is shown; null shows all. */
  readonly focus: "ring" | "logTable" | "timeline" | null;
  /** What a lesson shows besides the nodes. Missing if its author has not chosen. */
  readonly details?: readonly ShownDetail[];
  /** Empty unless the text is a question. A click on the `node` of a choice makes that choice too. */
  readonly choices: readonly { readonly text: string; readonly node: NodeId | null }[];
  /** From the reader's guess up to the answer. */
  readonly guess: ReaderGuess | null;
  readonly chapters: readonly { readonly title: string; readonly first: number }[];
  /** The simple picture, which takes the place of the panel. */
  readonly sketch: SketchPicture | null;
  /** The last page of the tour, which takes the place of any picture. */
  readonly end: TourEndPicture | null;
}

export type ShownDetail =
  | "none"
  | "timers"
  | "votes"
  | "messages"
  | "logs"
  | "commit"
  | "values"
  | "snapshots";

export interface ReaderGuess {
  readonly question: string;
  /** The text of the reader's choice; null if the question was skipped. */
  readonly chosen: string | null;
  /** The text of the right choice; null until the run has shown it. */
  readonly answer: string | null;
}

export interface TourEndPicture {
  /** What the reader now knows. */
  readonly points: readonly string[];
  readonly guesses: readonly ReaderGuess[];
}

/** What the simple picture needs besides the nodes of the panel. */
export interface SketchPicture {
  readonly parts: readonly ("roles" | "timers" | "heartbeats" | "clients" | "logs" | "terms")[];
  /** What each node has applied. Empty while no clients are drawn. */
  readonly values: Readonly<Record<NodeId, string>>;
  readonly logs: Readonly<Record<NodeId, readonly SketchEntry[]>>;
  readonly clients: readonly SketchClient[];
  readonly messages: readonly SketchMessage[];
  /** The groups of nodes that the text speaks of. */
  readonly marks: readonly { readonly nodes: readonly NodeId[]; readonly label: string }[];
  /** What the reader is asked to click. */
  readonly invited:
    | { readonly kind: "node" | "client"; readonly id: string }
    | {
        readonly kind: "cut";
        readonly links: readonly { readonly from: NodeId; readonly to: NodeId }[];
      }
    | null;
}

export interface SketchEntry {
  readonly text: string;
  readonly term: Term;
  /** Whether this node knows that the entry is committed. */
  readonly isCommitted: boolean;
}

export interface SketchClient {
  readonly id: string;
  readonly name: string;
  /** The node that it talks to. Null while the client has not appeared; its place stays free. */
  readonly node: NodeId | null;
  readonly state: "idle" | "waiting" | "confirmed" | "failed";
}

/** A message between nodes, or between a client and a node. Its end may still lie in the future. */
export interface SketchMessage {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  /** 0 between a client and a node. */
  readonly term: Term;
  /** Missing between a client and a node. */
  readonly kind?: Message["kind"];
  /** Empty for a heartbeat. */
  readonly text: string;
  readonly sent: Millis;
  readonly arrival: Millis | null;
  readonly end: Pick<JourneyEnd, "time" | "how"> | null;
}
