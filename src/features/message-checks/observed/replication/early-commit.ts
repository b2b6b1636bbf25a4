import { counted } from "../../../../cluster/index.ts";
import type { LogIndex } from "../../../../raft/index.ts";
import type { Finding, PossibleCause } from "../../../../rules/index.ts";
import { possibleCause, replyClue } from "../model/clues.ts";
import type { Call } from "../model/facts.ts";

// A leader commits too early if its matchIndex is too high, or if it counts wrongly. Its messages are the same
// in both cases. Only its variables tell the two apart.

export function earlyCommitText(
  { from }: Call,
  index: LogIndex,
  holders: number,
  members: number,
): string {
  const known = `${counted(holders, "node")} of ${members} ${holders === 1 ? "is" : "are"} known to hold it`;
  return `node ${from} says that entry ${index} is committed, but only ${known}`;
}

export function highMatchIndexCause(call: Pick<Call, "method">, index: LogIndex): PossibleCause {
  return {
    ...possibleCause(
      "the leader's matchIndex is higher than what the follower has accepted",
      replyClue(call, ["matchIndex"]),
    ),
    reason: "high-match-index",
    premises: [{ variable: "matchIndex", index, isReached: true }],
  };
}

const countsWrongly = "the leader raises commitIndex without a majority in matchIndex";

/** Whether the variables have shown that matchIndex is not to blame for an early commit. */
export function isWrongMajorityCount({ parts }: Finding): boolean {
  return parts?.reason === "wrong-count";
}

export function wrongMajorityCountCause(index: LogIndex): PossibleCause {
  return {
    ...possibleCause(countsWrongly, { kind: "commit", variables: ["matchIndex", "commitIndex"] }),
    reason: "wrong-count",
    premises: [
      { variable: "matchIndex", index, isReached: false },
      // The request may leave before the node releases its lock. The variables are then not read yet.
      { variable: "commitIndex", index, isReached: true },
    ],
  };
}
