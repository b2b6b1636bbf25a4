import type { violationKinds } from "../trace/index.ts";
import type { SourceLocation } from "./finding.ts";

/** What our own short test has seen a Raft do to its service. Only `mistake` and `logs` rest on a recording. */
export interface Violation {
  readonly kind: ViolationKind;
  /** What has happened, in whole sentences. The last one is the violation. */
  readonly steps: readonly string[];
  /** Only if the diagnosis is certain of a wrong act. */
  readonly mistake?: MarkedStep | undefined;
  /** Only if an entry or a snapshot was seen. */
  readonly logs?: FinalNodeLogs | undefined;
}

interface MarkedStep {
  /** Its index in `steps`. */
  readonly step: number;
  /** As in the cause whose fact the step states. */
  readonly check: string;
  readonly place?: SourceLocation | undefined;
}

/** The nodes' logs as they were last seen. A node may have other entries in its memory. */
export interface FinalNodeLogs {
  readonly source: "saves" | "messages";
  readonly nodes: readonly FinalNodeLog[];
}

export interface FinalNodeLog {
  readonly node: number;
  /** The recording has lost track of this log after `entries`. */
  readonly isUnknown?: boolean | undefined;
  /** The last index that its snapshot replaces; 0 without one. */
  readonly snapshotIndex: number;
  /** The command of a no-op entry is null. */
  readonly entries: readonly {
    readonly index: number;
    readonly term: number;
    readonly command: string | null;
  }[];
}

export type ViolationKind = (typeof violationKinds)[number];
