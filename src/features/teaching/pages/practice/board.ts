import type { LogIndex, Message, NodeId, Role, Term } from "../../../../raft/index.ts";
import type { CitedSentence } from "../../../../views/wording/index.ts";

/** A cluster at rest, as a puzzle or a question shows it. */
export interface Board {
  readonly nodes: readonly BoardNode[];
  /** The messages that wait for the player, oldest first. */
  readonly messages: readonly BoardMessage[];
  /** What the clients have asked and were told, oldest first. */
  readonly requests: readonly BoardClientRequest[];
}

/** A node. A question sets to null what it does not tell, and the page then shows nothing for it. */
export interface BoardNode {
  readonly id: NodeId;
  readonly name: string;
  readonly isUp: boolean;
  readonly role: Role["kind"] | null;
  readonly currentTerm: Term | null;
  readonly votedFor: NodeId | null;
  /** The nodes whose votes a candidate has received, its own included; empty for other roles. */
  readonly votes: readonly NodeId[];
  /** For a node that is down, the log on its disk. */
  readonly log: readonly BoardEntry[];
  readonly commitIndex: LogIndex | null;
  /** A few words below the node, such as "vote not on disk yet"; usually empty. */
  readonly note: string;
}

export interface BoardEntry {
  readonly term: Term;
  /** The command in a few characters; empty where only the term matters, as in the paper's figures. */
  readonly text: string;
}

export interface BoardMessage {
  /** The same in every frame in which this message waits. */
  readonly key: string;
  readonly kind: Message["kind"];
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  /** What a reply says: vote granted or refused, logs agree or not. Null for a request. */
  readonly success: boolean | null;
  /** How many entries the message carries. */
  readonly entries: number;
  /** What the message says, in a few plain words: "Vote for me in term 2". */
  readonly says: string;
  /** Its fields, as Figure 2 names them. */
  readonly fields: readonly (readonly [string, string])[];
  /** True if it has arrived already, and the level lets the network deliver a copy. */
  readonly isDelivered: boolean;
}

export interface BoardClientRequest {
  readonly asked: string;
  /** Null while the client waits. */
  readonly response: string | null;
}

/** Something in the picture that can be clicked or pointed at. */
export type BoardSpot =
  | { readonly kind: "node"; readonly node: NodeId }
  | { readonly kind: "entry"; readonly node: NodeId; readonly index: LogIndex }
  /** A column of the logs. */
  | { readonly kind: "index"; readonly index: LogIndex }
  | { readonly kind: "message"; readonly key: string };

/** The board after one move. */
export interface BoardFrame {
  readonly board: Board;
  /** The move in words; empty in the first frame. */
  readonly move: string;
  /** What the move caused, and by which rule. */
  readonly effects: readonly CitedSentence[];
  /** Where to look. */
  readonly marked: readonly BoardSpot[];
}

/** Moves that the page plays by itself. It shows the conclusion at the last frame. */
export interface Film {
  readonly title: string;
  readonly frames: readonly BoardFrame[];
  readonly conclusion: readonly CitedSentence[];
  /** A frame before the last one at which the page stops, until the viewer lets the film play on. */
  readonly stop?: FilmStop | undefined;
}

export interface FilmStop {
  /** The index of the frame in `frames`. */
  readonly at: number;
  /** Says that the film has stopped, and why. The page shows it at that frame, as it shows a conclusion. */
  readonly why: readonly CitedSentence[];
}
