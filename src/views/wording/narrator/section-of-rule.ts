import { rules, type RuleId } from "../../../raft/index.ts";

export function sectionOfRule(id: RuleId): string {
  return rules.find((rule) => rule.id === id)?.section ?? "";
}
