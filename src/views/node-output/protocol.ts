import type { NodeOutputLine } from "../../run/node-output/index.ts";
import type { Millis, NodeId, Role, Term } from "../../raft/index.ts";
import type { TermColours } from "../../trace/index.ts";

/** An update from the extension host to the page. */
export type NodeOutputUpdate =
  /** There is no node output to show. */
  | { readonly kind: "closed"; readonly why: NoOutputReason }
  /**
   * All that the page needs. It comes at the start, and whenever the page must show other lines than
   * before.
   */
  | {
      readonly kind: "opened";
      readonly metadata: NodeOutputMetadata;
      readonly lines: readonly NumberedLine[];
      /** For each node, its last line before `lines`. */
      readonly before: readonly NumberedLine[];
    }
  /** New lines, which follow those that the page has already. */
  | {
      readonly kind: "changed";
      readonly metadata: NodeOutputMetadata;
      readonly lines: readonly NumberedLine[];
    };

export type NoOutputReason = "noCluster" | "starting" | "stopping" | "playedLog";

export interface NumberedLine extends NodeOutputLine {
  /** The number of the line among all lines of all nodes. */
  readonly at: number;
}

/** All that the page knows apart from the lines. */
export interface NodeOutputMetadata {
  readonly nodes: readonly OutputNodeStatus[];
  /** How many events have happened at the moment that the panel shows; null while it is live. */
  readonly moment: number | null;
  /** Lines that are this close in time stand at the same height. */
  readonly closeMillis: Millis;
  /** Whether there are lines before and after those that the page has. */
  readonly termColours: TermColours;
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
  /** Whether the node output is in files. That of a simulation is not. */
  readonly hasFiles: boolean;
  /** Says which run this is, if it is a simulation. */
  readonly notice?: string;
  /** Only for a student's program, whose lines are its prints. */
  readonly prints?: "recorded" | "unrecorded";
}

/** The state of a node at the moment that is shown. */
export interface OutputNodeStatus {
  readonly id: NodeId;
  readonly name: string;
  readonly address: string;
  readonly what: Role["kind"] | "down";
  readonly isScriptEnd?: true;
  readonly term: Term;
}

/** Keys of the panel that go through time. They work on this page, too. package.json has the same ones. */
export const timeTravelKeys = {
  ",": "stepBack",
  ".": "stepForward",
  e: "nextEvent",
  "shift+e": "previousEvent",
} as const;

/** The only commands that the page may run, without their prefix `raftLab.`. */
export const nodeOutputCommands = [
  "startCluster",
  "startTour",
  ...Object.values(timeTravelKeys),
] as const;

export type NodeOutputCommand = (typeof nodeOutputCommands)[number];
