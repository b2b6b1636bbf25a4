import type { Millis } from "../../raft/index.ts";
import type { BookRuleId } from "../book.ts";
import type { Finding } from "../finding.ts";
import type { NodeNumber } from "./facts.ts";
import { observedRules } from "./observed-checker.ts";

/** Findings of one test that show the same mistake: the first one, and the number of the others. */
export interface Repeats {
  readonly first: Finding;
  readonly repeats: number;
}

/** What a node has not saved can do harm only after the node has restarted. */
const harmfulAfterRestart: readonly (BookRuleId | null)[] = ["vote-is-saved", "entries-are-saved"];

/** No line of a program breaks these rules by itself. They break because another rule was broken before. */
const effects: readonly (BookRuleId | null)[] = [
  "election-safety",
  "log-matching",
  "state-machine-safety",
];

/** These findings say how far the nodes came, but not why they came no further. */
const descriptions: readonly (BookRuleId | null)[] = ["command-is-agreed-on"];

/** These mistakes can make two leaders or lose an entry, but they never stop a cluster. */
const onlyUnsafe: readonly (BookRuleId | null)[] = [
  "candidate-votes-for-itself",
  "leader-commits-own-term",
];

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
  const suspects = findings.filter((finding) => {
    return !descriptions.includes(finding.rule) && canHarm(finding, restarts);
  });
  const proved = suspects.filter(({ certainty }) => certainty === "proved");
  const likely = suspects.filter(({ certainty }) => certainty === "likely");
  const ending = highest(proved.filter(hasEndedTest));
  if (ending !== undefined) return brokenLogBefore(ending, proved) ?? ending;
  const effect = earliest(proved.filter(({ rule }) => effects.includes(rule)));
  const cause = earliest(proved.filter(({ rule }) => !effects.includes(rule)));
  const stopping = likely.filter(({ rule }) => !onlyUnsafe.includes(rule));
  if (effect === undefined) return cause ?? highest(stopping) ?? highest(likely);
  if (cause !== undefined && leadsTo(cause, effect)) return cause;
  return highest(likely.filter((hint) => leadsTo(hint, effect))) ?? cause ?? effect;
}

/** Groups the findings of one test that show the same mistake: those of one rule at one line. */
export function repeatsIn(findings: readonly Finding[]): readonly Repeats[] {
  const groups = new Map<string, Repeats>();
  for (const finding of findings) {
    const { code, certainty, places: [place] = [] } = finding;
    const key = [code, certainty, place?.file, place?.line].join("\n");
    const { first = finding, repeats = -1 } = groups.get(key) ?? {};
    groups.set(key, { first, repeats: repeats + 1 });
  }
  return [...groups.values()];
}

/** Go names lines of the program only when it stops the program or fails the test. */
function hasEndedTest({ clues = [] }: Finding): boolean {
  return clues.some(({ kind }) => kind === "line");
}

/** A node that has just put its log out of order may then read an entry that it lacks. */
function brokenLogBefore(ending: Finding, proved: readonly Finding[]): Finding | undefined {
  if (ending.rule !== "no-panic" || !ending.text.includes("out of range")) return undefined;
  const causes = proved.filter(({ rule, section, node, at }) => {
    const isOfLog = section === "§5.3" && !effects.includes(rule);
    return (
      isOfLog &&
      node !== undefined &&
      node === ending.node &&
      ending.at.time - at.time <= 10 * sameMoment
    );
  });
  return earliest(causes);
}

function canHarm({ rule, node, at }: Finding, restarts: ReadonlyMap<NodeNumber, Millis>): boolean {
  if (!harmfulAfterRestart.includes(rule)) return true;
  return [...restarts].some(([each, time]) => (node ?? each) === each && time >= at.time);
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
  return observedRules.findIndex(({ id }) => id === rule);
}
