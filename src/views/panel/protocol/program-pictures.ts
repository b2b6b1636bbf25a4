import type { Millis, NodeId } from "../../../raft/index.ts";

// What the panel shows of a program that ran in virtual time: its prints and its variables.

/** The prints for the list of events. */
export interface PrintsPicture {
  /** The number of all prints in the part of the run that is kept. */
  readonly count: number;
  /** The choice for which `lines` were made. */
  readonly choice: PrintFilter;
  /** The prints around the moment, oldest first. */
  readonly lines: readonly (PrintLine | FoldedPrints)[];
}

/** Which prints the user wants to read. */
export interface PrintFilter {
  /** The list has only prints. Otherwise they stand between the events, and most of them are folded. */
  readonly isAlone: boolean;
  /** Null stands for the whole program. */
  readonly node: NodeId | null;
  /** The name of a node, or a part of the text or of the location. If it is empty, all prints match. */
  readonly filter: string;
}

export const allPrintsFilter: PrintFilter = { isAlone: false, node: null, filter: "" };

export interface PrintLine {
  readonly kind: "print";
  /** How many events have happened, this print included. */
  readonly seq: number;
  readonly time: Millis;
  /** The name of the node that printed it; null if that is not known. */
  readonly by: string | null;
  /** A goroutine from before the node's last crash printed it. */
  readonly isLeftOver: boolean;
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

/** One line for many prints. It has the moment of the last of them. */
export interface FoldedPrints {
  readonly kind: "folded";
  readonly seq: number;
  readonly time: Millis;
  readonly count: number;
}

/** The prints on the timeline. One mark stands for all prints that are too close to be drawn apart. */
export interface PrintMarks {
  /** For the whole run. */
  readonly times: readonly Millis[];
  /** For the part of the run that the lanes show. */
  readonly inLanes: readonly PrintMark[];
}

/** It has the moment and the text of the first of its prints. */
export interface PrintMark {
  readonly node: NodeId;
  readonly seq: number;
  readonly time: Millis;
  readonly text: string;
  readonly count: number;
}

/** What a node's details show of the student's program. */
export interface ProgramDetail {
  /** In the order of the student's struct. A node that is down has its last values. */
  readonly variables: readonly VariableLine[];
  /** What the panel adds to an index of the program, so that the first entry has the index 1. */
  readonly indexShift: number;
  /** The last moment at which variables changed; null if it is not kept. */
  readonly changed: { readonly seq: number; readonly time: Millis } | null;
  /** Null unless the user has chosen a variable. */
  readonly past: VariableHistoryPage | null;
  /** The node's last prints up to the moment, newest first. */
  readonly prints: readonly PrintLine[];
}

export interface VariableLine {
  readonly name: string;
  readonly value: string;
  /** The value before, if the variable is one of those that changed last. */
  readonly before: string | null;
}

/** When one variable changed during the shown test. */
export interface VariableHistoryPage {
  readonly name: string;
  /** The page of changes that has the value of the moment. A null value means that the variable is gone. */
  readonly changes: readonly {
    readonly seq: number;
    readonly time: Millis;
    readonly value: string | null;
    readonly before: string | null;
    /** The lines that have made the change, in their order; none if they are not known. */
    readonly lines: readonly { readonly file: string; readonly line: number }[];
  }[];
  /** How many changes come before and after the page, and the moment of the nearest of them. */
  readonly earlier: OmittedVariableChanges | null;
  readonly later: OmittedVariableChanges | null;
}

export interface OmittedVariableChanges {
  readonly count: number;
  readonly seq: number;
}
