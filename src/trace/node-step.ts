import type { Input, Millis, RaftState } from "../raft/index.ts";

/** One step of a node, as it is seen from outside. */
export interface NodeStep {
  readonly before: RaftState;
  readonly input: Input;
  readonly after: RaftState;
  readonly now: Millis;
}
