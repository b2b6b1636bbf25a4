import type { Millis } from "../../../raft/index.ts";
import type { BookRuleId, Finding } from "../../../rules/index.ts";
import type { NodeNumber } from "./model/facts.ts";
import { progressTimeoutMillis } from "./model/recent-calls.ts";
import { observedDetectors } from "./observed-checker.ts";
import { isWrongMajorityCount } from "./replication/early-commit.ts";
import { isAboutSafety } from "./safety.ts";

/** Findings of one test that show the same mistake: the first one, and the number of the others. */
export interface RepeatedFinding {
  readonly first: Finding;
  readonly repeats: number;
}

type Rules = readonly (BookRuleId | null)[];

/** What a node has not saved can cause a violation only after the node has restarted. */
const harmfulAfterRestart: Rules = ["vote-is-saved", "entries-are-saved"];

/** These rules break because another rule was broken before. */
const effects: Rules = [
  "election-safety",
  "log-matching",
  "committed-stays",
  "state-machine-safety",
];

const earlyCommits: Rules = ["only-success-is-counted", "quorum-holds-committed"];

/** These findings say how the test went wrong, but not why. */
const symptoms: Rules = ["command-is-agreed-on", "state-machine-safety"];

/** These mistakes can make two leaders or lose an entry, but they never stop a cluster. */
const onlyUnsafe: Rules = ["candidate-votes-for-itself", "vote-is-kept", "leader-commits-own-term"];

/** A cluster that breaks these rules has a leader, but stands still. A forgotten vote cannot cause that. */
const stallingEntries: Rules = [
  "next-index-finds-match",
  "started-entry-is-sent",
  "majority-commits",
  "committed-is-applied",
];

/** A node that breaks these rules has a wrong log or snapshot, and soon reads an entry that it lacks. */
const leadingToPanic: Rules = [
  "conflict-is-removed",
  "late-request-keeps-log",
  "log-survives-restart",
  "log-is-what-was-accepted",
  "previous-entry-is-checked",
  "follower-commits-what-matches",
  "old-replies-are-dropped",
  "save-keeps-snapshot",
  "snapshot-matches-index",
  "snapshot-is-newer",
  "follower-commits-what-is-told",
  "match-index-is-acknowledged",
  "index-is-in-log",
];

/** These make a log too short. All nodes run the same code, so the mistake may be noticed at another node. */
const shorteningLog: Rules = ["late-request-keeps-log", "log-is-what-was-accepted"];

/** A mistake that is longer before a panic than this is taken for another mistake. */
const beforePanic: Millis = 1000;

/** These mistakes delay elections, which does not explain why an earlier leader could not repair a log. */
const delayingElections: Rules = ["newer-term-is-adopted", "elections-are-apart"];

/** One mistake can break several rules within this time, and the effect may be noticed before its cause. */
const sameMoment: Millis = 100;

/**
 * Chooses the finding that explains why a test has failed; undefined if none does. `restarts` has the time
 * of each node's last restart.
 */
export function firstCause(
  findings: readonly Finding[],
  restarts: ReadonlyMap<NodeNumber, Millis>,
): Finding | undefined {
  const suspects = findings.filter(
    (each) => canCauseViolation(each, restarts) && !hasBetterCause(each, findings),
  );
  const proved = suspects.filter(({ certainty }) => certainty === "proved");
  const likely = suspects.filter(({ certainty }) => certainty === "likely");
  const ending = findFatalFault(proved);
  if (ending !== undefined) {
    return earliest(suspects.filter((finding) => leadsToPanic(finding, ending))) ?? ending;
  }
  const effect = earliest(proved.filter(isOnlySymptom));
  const cause = earliest(proved.filter((finding) => !isOnlySymptom(finding)));
  if (effect === undefined) return causeOfStall(proved, likely);
  if (cause !== undefined && leadsTo(cause, effect)) return cause;
  const hint = highest(likely.filter((each) => leadsTo(each, effect)));
  return hint ?? cause ?? (isCause(effect) ? effect : undefined);
}

/** The panic, hang or data race for which Go has failed the test. */
export function findFatalFault(findings: readonly Finding[]): Finding | undefined {
  return highest(findings.filter((each) => each.certainty === "proved" && hasEndedTest(each)));
}

/** The hint that says best why the cluster has made no progress. */
export function findStallHint(findings: readonly Finding[]): Finding | undefined {
  const stalls = findings.filter((each) => each.certainty === "likely" && !isAboutSafety(each));
  return causeOfStall([], stalls);
}

/** No finding shows two leaders or a lost entry, so only a mistake that can stop a cluster explains the test. */
function causeOfStall(proved: readonly Finding[], likely: readonly Finding[]): Finding | undefined {
  const hints = likely.filter((hint) => isCause(hint) && !onlyUnsafe.includes(hint.rule));
  const hint = highest(hints.filter((each) => !comesAfterStall(each, hints)));
  const stopping = proved.filter(({ rule }) => !onlyUnsafe.includes(rule));
  const areOnlyUnsavedVotes = stopping.every(({ rule }) => rule === "vote-is-saved");
  const areEntriesStalled = hint !== undefined && stallingEntries.includes(hint.rule);
  return areOnlyUnsavedVotes && areEntriesStalled ? hint : (earliest(stopping) ?? hint);
}

/** Groups the findings of one test that show the same mistake: those of one rule at one line. */
export function groupRepeatedFindings(findings: readonly Finding[]): readonly RepeatedFinding[] {
  const groups = new Map<string, RepeatedFinding>();
  for (const finding of findings) {
    const { code, certainty, places: [location] = [] } = finding;
    const key = [code, certainty, location?.file, location?.line].join("\n");
    const { first = finding, repeats = -1 } = groups.get(key) ?? {};
    groups.set(key, { first, repeats: repeats + 1 });
  }
  return [...groups.values()];
}

/** Go names lines of the program only when it stops the program or fails the test. */
function hasEndedTest({ clues = [] }: Finding): boolean {
  return clues.some(({ kind }) => kind === "line");
}

function canCauseViolation(
  { rule, node, at }: Finding,
  restarts: ReadonlyMap<NodeNumber, Millis>,
): boolean {
  if (!harmfulAfterRestart.includes(rule)) return true;
  return [...restarts].some(([each, time]) => (node ?? each) === each && time >= at.time);
}

/**
 * A leader commits too early if it counts wrongly, or if its matchIndex is too high. A wrong count would do so with
 * any matchIndex, so it comes first. Otherwise the write of matchIndex is the cause, and the commit its effect.
 */
function hasBetterCause(finding: Finding, findings: readonly Finding[]): boolean {
  const isCommit = earlyCommits.includes(finding.rule);
  if (isWrongMajorityCount(finding) || !(isCommit || isHighMatchIndex(finding))) return false;
  return findings.some((other) => {
    const isBetter = isWrongMajorityCount(other) || (isCommit && isHighMatchIndex(other));
    const isInTime = other.at.time <= finding.at.time + sameMoment;
    return isBetter && isInTime && other.certainty === "proved" && other.node === finding.node;
  });
}

function isHighMatchIndex({ rule }: Finding): boolean {
  return rule === "match-index-is-acknowledged";
}

export function isOnlySymptom({ rule }: Pick<Finding, "rule">): boolean {
  return effects.includes(rule);
}

function isCause({ rule }: Finding): boolean {
  return !symptoms.includes(rule);
}

export function isPanic({ rule }: Pick<Finding, "rule">): boolean {
  return rule === "no-panic" || rule === "snapshot-entries-are-not-read";
}

export function isPanicOnIndex({ panic = "" }: Finding): boolean {
  return /index|out of range/i.test(panic);
}

/** The stack of a panic does not always show its node. */
export function leadsToPanic({ rule, node, at }: Finding, ending: Finding): boolean {
  if (!isPanicOnIndex(ending) || !leadingToPanic.includes(rule)) return false;
  const isTooShort = shorteningLog.includes(rule) && ending.panic?.includes("with length") === true;
  const mayBeSameNode = (ending.node ?? node) === node;
  const isShortlyBefore = ending.at.time - at.time <= beforePanic;
  return (isTooShort || mayBeSameNode) && isShortlyBefore;
}

/** Whether a majority holds an entry that is not committed, or not applied. */
export function isAboutIdleEntry({ rule }: Pick<Finding, "rule">): boolean {
  return rule === "majority-commits" || rule === "committed-is-applied";
}

function comesAfterStall({ rule, at }: Finding, hints: readonly Finding[]): boolean {
  // Needless elections do not explain why a leader leaves an acknowledged entry uncommitted or unapplied.
  if (rule === "heartbeat-resets-timer") return hints.some(isAboutIdleEntry);
  const stall = hints.find((hint) => hint.rule === "next-index-finds-match");
  if (stall === undefined || !delayingElections.includes(rule)) return false;
  return at.time - stall.at.time > progressTimeoutMillis;
}

function leadsTo(cause: Finding, effect: Finding): boolean {
  return rankOf(cause) < rankOf(effect) && cause.at.time <= effect.at.time + sameMoment;
}

function earliest(findings: readonly Finding[]): Finding | undefined {
  const first = Math.min(...findings.map(({ at }) => at.time));
  return highest(findings.filter(({ at }) => at.time <= first + sameMoment));
}

/** The first finding of the rule that comes first among the rules. */
function highest(findings: readonly Finding[]): Finding | undefined {
  return findings.toSorted((one, other) => rankOf(one) - rankOf(other))[0];
}

function rankOf({ rule }: Finding): number {
  const rank = observedDetectors.findIndex(({ id }) => id === rule);
  return rank === -1 ? observedDetectors.length : rank;
}
