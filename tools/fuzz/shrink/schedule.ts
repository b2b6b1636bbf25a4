import type { ClientSession } from "../../../src/cluster/index.ts";
import type { Extensions, Message, Millis, NodeId } from "../../../src/raft/index.ts";
import type { SimulatorOptions } from "../../../src/sources/simulator/index.ts";

/**
 * What was done to the nodes of a cluster from outside, in order. Everything else they did
 * themselves.
 */
export interface Schedule {
  readonly world: WorldSettings;
  readonly stimuli: readonly Stimulus[];
}

/**
 * The settings with which the cluster began. There is no weather if a schedule is played by hand.
 */
export type WorldSettings = Omit<SimulatorOptions, "weather" | "isByHand" | "extensions"> & {
  readonly extensions: Extensions;
};

/** One thing that was done to the cluster. It keeps its id when other stimuli are left out. */
export type Stimulus = StimulusBody & { readonly id: StimulusId };

export type StimulusId = number & { readonly unit?: "deedId" };

export type StimulusBody =
  /** Time passed until the moment `until`. That took `millis`. */
  | { readonly kind: "wait"; readonly until: Millis; readonly millis: Millis }
  /**
   * `wake`: a deadline of the node passed. `finish`: its disk or its state machine finished a task.
   */
  | { readonly kind: "wake" | "finish"; readonly node: NodeId }
  | ({ readonly kind: "deliver" } & MessageRef)
  | { readonly kind: "crash" | "restart" | "snapshot" | "remove"; readonly node: NodeId }
  | {
      readonly kind: "submit";
      readonly node: NodeId;
      readonly command: string;
      readonly session: ClientSession | null;
    }
  | { readonly kind: "read"; readonly node: NodeId; readonly name: string | null }
  | { readonly kind: "transfer"; readonly to: NodeId }
  | { readonly kind: "add"; readonly as: "voter" | "learner" };

/**
 * Describes a message so that it can be found again when many stimuli before it are left out. The
 * message then has other terms and indexes, and fewer messages were sent before it.
 */
export interface MessageRef {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: Message["kind"];
  /** The stimulus that caused the message; null if no stimulus did. */
  readonly cause: StimulusId | null;
  /** Its position among the messages of its type that this stimulus caused on the same link, from 0. */
  readonly nth: number;
  /** Its position among all messages on the same link in the last run, from 1. */
  readonly number: number;
}
