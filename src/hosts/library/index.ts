// `raft-lab/core`: the core for programs outside this project (docs/embedding.md). A released name must stay.

// One node without a clock, a network or a disk.
export {
  InvariantViolation,
  leaderOf,
  nothingSaved,
  paperOnly,
  paperTiming,
  RaftNode,
  savedUpTo,
  savedWith,
  usualLimits,
  type Change,
  type Command,
  type Compaction,
  type Effect,
  type Extensions,
  type Input,
  type Limits,
  type LogIndex,
  type MembershipOutcome,
  type MembershipRequest,
  type Message,
  type Millis,
  type NodeId,
  type NodeOptions,
  type Persistent,
  type RaftState,
  type Rejection,
  type Role,
  type SavedUpTo,
  type Snapshot,
  type SnapshotChange,
  type Term,
  type Timing,
  type TransferOutcome,
} from "../../raft/index.ts";

// A program needs these to write a log to its disk, to build it again, and to read the members from it.
export {
  append,
  emptyLog,
  entryAt,
  lastIndex,
  lastTerm,
  logAfter,
  logOf,
  membersIn,
  newestConfiguration,
  slice,
  termAt,
  type Configuration,
  type Entry,
  type Log,
} from "../../raft/index.ts";

// The driver, and the types of its world and its application.
export {
  beginWork,
  Driver,
  type Application,
  type Asked,
  type DriverOptions,
  type SnapshotPolicy,
  type World,
} from "../../driver/index.ts";
export { Sessions } from "../../cluster/index.ts";
export type {
  ActionId,
  Answer,
  ClientRead,
  Failure,
  MessageId,
  NodeHappening,
} from "../../trace/index.ts";
