import { rules, type Rule, type RuleId } from "../../raft/index.ts";
import { book, type RuleFoundIn } from "../index.ts";

/**
 * The details of a finding in a run whose nodes leave out rules: they name the rule that caused it.
 * Undefined if none of these rules can have caused it.
 */
export function blameOmittedRule(
  broken: RuleFoundIn<"trace">,
  leftOut: ReadonlySet<RuleId>,
): string | undefined {
  const suspects = rules.filter((rule) => leftOut.has(rule.id) && canBreak(rule, broken));
  if (suspects.length === 0) return undefined;
  const cause =
    suspects.length === 1
      ? "The cause is the rule that was left out"
      : "The cause is among the rules that were left out";
  const quoted = suspects.map(({ says, section }) => `“${says.slice(0, -1)}” (${section})`);
  return `${cause}: ${quoted.join("; ")}. ${book[broken].otherwise}`;
}

/**
 * A rule that only keeps the cluster going breaks no property, and a rule about clients (§8) breaks only its
 * own. Without any other rule the logs can diverge, and then every property may break.
 */
function canBreak({ keeps, section }: Rule, broken: RuleFoundIn<"trace">): boolean {
  return keeps === broken || (keeps !== "progress" && section !== "§8");
}
