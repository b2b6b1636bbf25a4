import type { TraceEvent } from "../../../../trace/index.ts";
import type { RuleFoundIn, Certainty } from "../../../../rules/index.ts";
import type { MistakeDescription } from "./mistake-description.ts";
import type { Call, ClusterFact, NodeNumber } from "./facts.ts";
import type { DetectorNeeds } from "./detector-needs.ts";
import type { ObservedCluster } from "./observed-cluster.ts";

/** Detects a rule of Raft in the calls and saved states of a cluster that we watch from outside. */
export interface ObservedDetector {
  /** The rule of the book that it detects. */
  readonly id: RuleFoundIn<"observed">;
  /** The checker decides from this whether a finding is an error, a hint, or not reported. */
  readonly needs: DetectorNeeds;
  /** If one of these rules has a finding as sure at the same node, or gets one soon, only that one is reported. */
  readonly yieldsTo?: readonly RuleFoundIn<"observed">[];
  /**
   * Watches one test. The function that it returns gets each fact, after `cluster` has noted that fact. `at` is
   * the trace event that shows the fact.
   */
  watch(
    cluster: ObservedCluster,
  ): (fact: ClusterFact, found: ReportFinding, at: TraceEvent) => void;
}

export type ReportFinding = (finding: ObservedFinding) => void;

export interface ObservedFinding extends MistakeDescription {
  /** What the finding is about, such as a node and a term. A rule reports each of these only once. */
  readonly about: string;
  /** The call that broke the rule; null if no call did. */
  readonly call: Call | null;
  /** The event that shows the finding, if it came before the fact that revealed it. */
  readonly at?: TraceEvent | undefined;
  readonly because?: readonly (TraceEvent | undefined)[];
  /** The words with which the program has panicked, or has ended itself. */
  readonly panic?: string | undefined;
  /** `proved` by default. */
  readonly certainty?: Certainty;
  /** The node that made the mistake. */
  readonly node?: NodeNumber;
}
