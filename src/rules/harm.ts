import type { harmKinds } from "../trace/index.ts";

/** What our own short test has seen a Raft do to its service. It rests on no reading of a message. */
export interface Harm {
  readonly kind: HarmKind;
  /** What has happened, in whole sentences. The last one is the harm. */
  readonly steps: readonly string[];
}

export type HarmKind = (typeof harmKinds)[number];
