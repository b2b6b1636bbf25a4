import type { BookRuleId } from "./book.ts";
import type { Cause } from "./diagnosis.ts";
import { ruleOfExported, type SourceLocation } from "./finding.ts";

/**
 * `mistake`: the line was seen to do the wrong act of a certain cause. `failure`: the program has panicked, hung or
 * sent on applyCh there, and the line may well be right. `related`: any other clue or guess.
 */
export type LocationRole = "mistake" | "failure" | "related";

type NamedCause = Pick<Cause, "check" | "section" | "isHint" | "places" | "parts">;

/** What one of a cause's `places` may be called. It reads only what saved causes have, too. */
export function locationRoleOf(cause: NamedCause, location: SourceLocation): LocationRole {
  const { file, line, precision, did } = location;
  const [rule, first] = [ruleOfExported(cause), cause.places[0]];
  if (rule === null || precision !== "exact") return "related";
  if (did?.kind === "applied") return "failure";
  // The later locations are callers, or the effects of the first one.
  if (file !== first?.file || line !== first.line) return "related";
  if (did === undefined) return stoppingRules.includes(rule) ? "failure" : "related";
  const isWrongAct = wrongActs[rule]?.some((fits) => fits(did, location)) === true;
  return isWrongAct && !cause.isHint && !mayRestOnWrongState(cause) ? "mistake" : "related";
}

/**
 * A right line acts wrongly, too, if a restart has lost state or if matchIndex is too high. A cause that was saved
 * up to 0.7.0 has only its words to show that this is possible.
 */
function mayRestOnWrongState({ parts }: NamedCause): boolean {
  if (parts?.mayRestOnWrongState !== undefined) return parts.mayRestOnWrongState;
  const { cause = "", possibleCauses = [] } = parts ?? {};
  const wrongState = /not read its \w+ back|matchIndex is higher|raises matchIndex/;
  return [cause, ...possibleCauses].some((text) => wrongState.test(text));
}

/** Whether a cause says only how the program has failed, such as by a panic. The mistake may be anywhere. */
export function isOnlyFailure(cause: NamedCause): boolean {
  const [rule, first] = [ruleOfExported(cause), cause.places[0]];
  const role = first && locationRoleOf(cause, first);
  if (role === "mistake" || rule === null) return false;
  // A run in real time does not show the line of a send.
  return role === "failure" || rule === "applied-in-order" || stoppingRules.includes(rule);
}

/** The first location of such a cause is where a goroutine or a process has stopped. */
const stoppingRules: readonly BookRuleId[] = [
  "no-panic",
  "snapshot-entries-are-not-read",
  "no-deadlock",
  "node-keeps-running",
];

type ActTest = (did: NonNullable<SourceLocation["did"]>, location: SourceLocation) => boolean;

function writes(name: RegExp): ActTest {
  return (did) => did.kind === "wrote" && name.test(did.name);
}

const consents: ActTest = (did) => did.kind === "wrote" && /^(?:true|false)$/.test(did.value);
const returns: ActTest = (did) => did.kind === "returned";
/** Without a condition, as in a function that `go` starts, the write carries out what other code has decided. */
const decidesToLead: ActTest = (did, { related = [] }) =>
  did.kind === "wrote" && related.some(({ role }) => role === "condition" || role === "else");
const commits = writes(/commit/i);
const changesLog = writes(/log|entr/i);

/** The acts that break each rule. If none was seen, a cause lists other lines that ran, which are only clues. */
const wrongActs: Partial<Record<BookRuleId, readonly ActTest[]>> = {
  "one-vote-per-term": [writes(/vote|term/i), consents],
  "vote-is-saved": [writes(/vote/i), consents],
  "vote-for-up-to-date-log": [consents],
  "old-terms-are-refused": [consents],
  "term-never-falls": [writes(/term/i)],
  "terms-never-go-back": [writes(/term/i)],
  "leader-elected-by-quorum": [decidesToLead],
  "previous-entry-is-checked": [consents],
  "conflict-is-removed": [returns],
  "entries-are-saved": [returns, changesLog],
  "late-request-keeps-log": [changesLog],
  "log-is-what-was-accepted": [changesLog],
  "log-survives-restart": [changesLog],
  "match-index-is-acknowledged": [writes(/match/i)],
  "follower-commits-what-matches": [commits],
  "follower-commits-what-is-told": [commits],
  "quorum-holds-committed": [commits],
  "only-success-is-counted": [commits],
  "leader-commits-own-term": [commits],
  "applied-in-order": [writes(/appl/i)],
};
