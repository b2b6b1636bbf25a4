import { unreachable, type Role, type Term } from "../../../raft/index.ts";
import type { EventOf, LoggedFact } from "../../../trace/index.ts";
import type { FormatContext } from "./format-context.ts";

/** What a line of a played log says about a node, and who says it. */
export function logMentionText(
  { node, fact, by }: EventOf<"mentioned">,
  format: FormatContext,
): string {
  const text = factText(fact, format.nameOf(node), format);
  return by === undefined ? text : format.t("{0}, according to {1}", text, format.nameOf(by));
}

function factText(fact: LoggedFact, node: string, { t, nameOf }: FormatContext): string {
  const inTerm = (text: string, term: Term | null) =>
    term === null ? text : t("{0} in term {1}", text, term);
  switch (fact.kind) {
    case "term":
      return t("{0} is in term {1}", node, fact.term);
    case "role":
      return inTerm(hasRoleText(node, fact.role, t), fact.term);
    case "roleUnknown":
      return t("The role of {0} is unknown from here on", node);
    case "vote": {
      const candidate = nameOf(fact.candidate);
      const text =
        candidate === node
          ? t("{0} has voted for itself", node)
          : t("{0} has voted for {1}", node, candidate);
      return inTerm(text, fact.term);
    }
    case "logEnd":
      if (fact.index === 0) return t("{0}'s log is empty", node);
      return fact.term === null
        ? t("{0}'s log ends at index {1}", node, fact.index)
        : t("{0}'s log ends at index {1}, from term {2}", node, fact.index, fact.term);
    case "commitIndex":
      return t("{0}'s commit index is {1}", node, fact.index);
    case "lastApplied":
      return t("{0} has applied up to index {1}", node, fact.index);
    case "starts":
      return t("{0} starts", node);
    case "stops":
      return t("{0} stops", node);
    case "runs":
      return t("{0} runs again", node);
    default:
      return unreachable(fact);
  }
}

function hasRoleText(node: string, role: Role["kind"], t: FormatContext["t"]): string {
  if (role === "leader") return t("{0} is the leader", node);
  return role === "candidate" ? t("{0} is a candidate", node) : t("{0} is a follower", node);
}
