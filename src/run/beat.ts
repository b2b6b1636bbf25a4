import type { Millis, NodeId } from "../raft/index.ts";

/** A place at which a lesson or the tour stands still, and says one thing. */
export interface Beat {
  readonly seq: number;
  /** A pause may lie between the last event and the beat. */
  readonly time: Millis;
  /** `**` stands before and after a bold part. */
  readonly text: string;
  /** The title of the chapter that begins here. The player jumps to such a beat, and does not play to it. */
  readonly chapter?: string;
  /** How long the way to this beat takes in real time. If missing, it is played at the run's speed. */
  readonly playMillis?: number;
  /** The text is a question. `right` is the position of the right choice, from 0. */
  readonly question?: { readonly choices: readonly BeatChoice[]; readonly right: number };
  /** The run has now shown the answer to the last question. */
  readonly isAnswer?: true;
  /** The text asks the reader to cause what happens next. */
  readonly isInvitation?: true;
  /** If present, a simple picture with only these parts takes the place of the panel. */
  readonly drawn?: readonly SketchLayer[];
  /** Without such a picture: what the panel shows besides the nodes, until Details is on. */
  readonly details?: readonly BeatDetail[];
  /** The groups of nodes that this picture points out. */
  readonly marks?: readonly { readonly nodes: readonly NodeId[]; readonly label: string }[];
  readonly commentary?: BeatCommentary;
}

/** A choice with a node can also be made by a click on this node. */
export interface BeatChoice {
  readonly text: string;
  readonly node: NodeId | null;
}

export const sketchLayers = ["roles", "timers", "heartbeats", "clients", "logs", "terms"] as const;
export type SketchLayer = (typeof sketchLayers)[number];

export const beatDetails = [
  "none",
  "timers",
  "votes",
  "messages",
  "logs",
  "commit",
  "values",
  "snapshots",
] as const;
export type BeatDetail = (typeof beatDetails)[number];

/** The longer texts of a beat that explains the panel and the paper. */
export interface BeatCommentary {
  /** The text on the way to the beat: it says what to look at. */
  readonly watch: string;
  readonly paragraphs: readonly string[];
  /** The section of the paper; empty if the beat is about the whole paper. */
  readonly section: string;
  /** The only part of the panel that is shown; null shows all. */
  readonly focus: "ring" | "logTable" | "timeline" | null;
}
