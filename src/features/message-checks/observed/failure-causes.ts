import type { Millis } from "../../../raft/index.ts";
import type { Finding } from "../../../rules/index.ts";
import { findFatalFault, findStallHint, firstCause, isOnlySymptom } from "./first-cause.ts";
import type { NodeNumber, TesterComplaint } from "./model/facts.ts";

/** Unfinished code has several bugs, and the earliest one is often not the one that has stopped the test. */
export interface FailureCauses {
  /** What has stopped the test; undefined if no finding explains the failure. */
  readonly cause: Finding | undefined;
  /** Another mistake that came before. Nothing proves that it has led to the failure. */
  readonly earlier: Finding | undefined;
}

/** With these, the tester says that it has waited in vain, or has counted too much. */
const aboutProgress: readonly TesterComplaint["kind"][] = [
  "noLeader",
  "noAgreement",
  "leaderChanges",
  "logTooLarge",
  "tooManyMessages",
  "tooManyBytes",
];

/** With these, an entry has reached the followers, but is not applied. */
const waitingEntries: readonly Finding["rule"][] = [
  "majority-commits",
  "committed-is-applied",
  "command-is-agreed-on",
];

const losingEntries: readonly Finding["rule"][] = [
  "late-request-keeps-log",
  "log-is-what-was-accepted",
];

/** Chooses among the findings of a failed test. `restarts` has the time of each node's last restart. */
export function selectFailureCauses(
  findings: readonly Finding[],
  restarts: ReadonlyMap<NodeNumber, Millis>,
  complaints: readonly TesterComplaint[],
): FailureCauses {
  const first = firstCause(findings, restarts);
  const missesProgress = complaints.some(({ kind }) => aboutProgress.includes(kind));
  const stall = missesProgress ? findStallHint(findings) : undefined;
  const isStallExplained = first !== undefined && stall !== undefined && isBehind(first, stall);
  const cause = findFatalFault(findings) ?? (isStallExplained ? first : (stall ?? first));
  const isFirstEarlier = first !== cause && (first?.at.time ?? 0) <= (cause?.at.time ?? Infinity);
  return { cause, earlier: isFirstEarlier ? first : mistakeBefore(cause, findings) };
}

/** Whether the stall is only this mistake again, seen from the other side. */
function isBehind(mistake: Finding, stall: Finding): boolean {
  const losesFields =
    mistake.rule === "call-fits-handler" || mistake.rule === "fields-are-exported";
  const isWrongRequest = mistake.rule === "request-describes-own-log";
  const isRefused = mistake.method !== undefined && mistake.method === stall.method;
  const isOfStart =
    mistake.rule === "leader-accepts-commands" || mistake.rule === "start-returns-term";
  // A leader does not send again what its matchIndex says that the follower holds.
  const keepsFollowerBehind =
    mistake.rule === "match-index-is-acknowledged" && stall.rule === "next-index-finds-match";
  // A follower that has lost an entry is right to refuse what follows it.
  const lacksRefusedEntry =
    losingEntries.includes(mistake.rule) && stall.rule === "next-index-finds-match" && isRefused;
  const holdsCommitBack =
    mistake.rule === "commit-never-goes-back" && waitingEntries.includes(stall.rule);
  return (
    losesFields ||
    isOfStart ||
    keepsFollowerBehind ||
    lacksRefusedEntry ||
    holdsCommitBack ||
    (isWrongRequest && isRefused)
  );
}

function mistakeBefore(cause: Finding | undefined, findings: readonly Finding[]) {
  const mistakes = findings.filter((each) => {
    const isOther = each.rule !== cause?.rule && !isOnlySymptom(each);
    const isBefore = cause === undefined || each.at.time < cause.at.time;
    return each.certainty === "proved" && isOther && isBefore;
  });
  return mistakes.toSorted((one, other) => one.at.seq - other.at.seq)[0];
}
