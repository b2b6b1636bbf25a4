import { citeRule, type Finding, type RuleFoundIn } from "../../src/rules/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";

/** A finding as the check of this rule would make it. */
export function findingOf(
  rule: RuleFoundIn<"trace">,
  text: string,
  at: TraceEvent,
  because: readonly TraceEvent[] = [],
): Finding {
  return { ...citeRule("trace", rule), certainty: "proved", text, at, because };
}
