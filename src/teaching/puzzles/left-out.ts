import { rules, type RuleId } from "../../raft/index.ts";
import type { CitedSentence } from "../../views/practice/index.ts";

/** What these rules say, with their sections of the paper. */
export function leftOutOf(ids: readonly RuleId[]): CitedSentence {
  const named = rules.filter(({ id }) => ids.includes(id));
  return {
    text: named.map(({ says }) => says).join(" "),
    section: [...new Set(named.map(({ section }) => section))].join(", "),
  };
}
