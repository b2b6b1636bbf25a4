import type { Millis } from "../raft/index.ts";

/** A text that explains a run, from its place until the next caption. */
export interface Caption {
  readonly seq: number;
  /** A pause may lie between the event before the caption and the caption. */
  readonly time: Millis;
  /** Null only ends the caption before it. */
  readonly text: string | null;
}
