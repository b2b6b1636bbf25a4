import { unreachable, type Millis } from "../../../raft/index.ts";
import type { Finding, ViolationKind } from "../../../rules/index.ts";
import { isOnlySymptom } from "./first-cause.ts";
import type { NodeNumber } from "./model/facts.ts";
import { selectFailureCauses, type FailureCauses } from "./failure-causes.ts";

/** Chooses among the findings of a run that has ended in a violation. `restarts` has the time of each node's last restart. */
export function selectViolationCauses(
  violation: ViolationKind,
  findings: readonly Finding[],
  restarts: ReadonlyMap<NodeNumber, Millis>,
): FailureCauses {
  const possible = findings.filter((each) => mayCauseViolation(each, violation));
  const others = possible.filter((each) => !isStrayHeartbeat(each));
  const hasOtherMistake = others.some(
    (each) => each.certainty === "proved" && !isOnlySymptom(each),
  );
  const suspects = hasOtherMistake ? others : possible;
  const { cause, earlier } = selectFailureCauses(suspects, restarts, []);
  // The run may end before the second leader has sent anything, so that no finding shows the effect.
  if (cause === undefined)
    return { cause: suspects.find(({ rule }) => rule === "vote-is-kept"), earlier };
  const isUnsaved = earlier?.rule === "vote-is-saved";
  const isForgotten =
    isUnsaved &&
    [...restarts].some(([node, time]) => node === earlier.node && time >= earlier.at.time);
  return isForgotten && cause.rule === "one-vote-per-term"
    ? { cause: earlier, earlier: undefined }
    : { cause, earlier };
}

/** The heartbeat of a deposed leader wins no election and brings no entry, so any other mistake explains more. */
function isStrayHeartbeat({ parts, at }: Finding): boolean {
  const isEmpty =
    at.kind === "sent" && at.message.kind === "AppendEntries" && at.message.entries.length === 0;
  return isEmpty && parts?.reason === "sends-in-adopted-term";
}

type Rules = readonly Finding["rule"][];

/** These mistakes cause a violation only by a second leader in a term, and the short test ends as soon as it sees one. */
const ofOneVote: Rules = [
  "one-vote-per-term",
  "vote-is-kept",
  "vote-is-saved",
  "candidate-votes-for-itself",
];

const ofElections: Rules = [
  ...ofOneVote,
  "terms-never-go-back",
  "term-never-falls",
  "old-terms-are-refused",
  "leader-elected-by-quorum",
  "election-safety",
];

const ofApplying: Rules = [
  "applied-in-order",
  "save-keeps-snapshot",
  "snapshot-matches-index",
  "received-snapshot-is-applied",
  "snapshot-is-newer",
];

/** These mistakes can move an entry to another index. */
const ofPositions: Rules = [
  "log-is-what-was-accepted",
  "log-survives-restart",
  "request-describes-own-log",
  "snapshot-matches-index",
];

/** Whether a broken rule can lead to this violation. A Raft often breaks another rule in the same run. */
function mayCauseViolation({ rule, method = "" }: Finding, violation: ViolationKind): boolean {
  // A node with an old tail behind its snapshot cannot win, and the next entry removes that tail. So it takes a
  // second mistake to cause a violation.
  if (rule === "conflict-is-removed" && method.toLowerCase().includes("snap")) return false;
  switch (violation) {
    case "twoLeaders":
      return ofElections.includes(rule);
    case "outOfOrder":
    case "wrongSnapshot":
      return ofApplying.includes(rule);
    case "wrongIndex":
      return ofPositions.includes(rule);
    case "twoCommands":
    case "panic":
      return !ofOneVote.includes(rule);
    case "hang":
      return rule === "no-deadlock";
    default:
      return unreachable(violation);
  }
}
