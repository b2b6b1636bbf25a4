import { unreachable, type Role, type Term } from "../../../raft/index.ts";
import type { EventOf, LoggedFact } from "../../../trace/index.ts";
import type { FormatContext } from "./format-context.ts";

/** What a line of a played log says about a node, and who says it. */
export function logMentionText(
  { node, fact, by }: EventOf<"mentioned">,
  format: FormatContext,
): string {
  const text = factText(fact, format.nameOf(node), format);
  return by === undefined ? text : `${text}, according to ${format.nameOf(by)}`;
}

function factText(fact: LoggedFact, node: string, { nameOf }: FormatContext): string {
  const inTerm = (text: string, term: Term | null) =>
    term === null ? text : `${text} in term ${term}`;
  switch (fact.kind) {
    case "term":
      return `${node} is in term ${fact.term}`;
    case "role":
      return inTerm(hasRoleText(node, fact.role), fact.term);
    case "roleUnknown":
      return `The role of ${node} is unknown from here on`;
    case "vote": {
      const candidate = nameOf(fact.candidate);
      const text =
        candidate === node ? `${node} has voted for itself` : `${node} has voted for ${candidate}`;
      return inTerm(text, fact.term);
    }
    case "logEnd":
      if (fact.index === 0) return `${node}'s log is empty`;
      return fact.term === null
        ? `${node}'s log ends at index ${fact.index}`
        : `${node}'s log ends at index ${fact.index}, from term ${fact.term}`;
    case "commitIndex":
      return `${node}'s commit index is ${fact.index}`;
    case "lastApplied":
      return `${node} has applied up to index ${fact.index}`;
    case "starts":
      return `${node} starts`;
    case "stops":
      return `${node} stops`;
    case "runs":
      return `${node} runs again`;
    default:
      return unreachable(fact);
  }
}

function hasRoleText(node: string, role: Role["kind"]): string {
  if (role === "leader") return `${node} is the leader`;
  return role === "candidate" ? `${node} is a candidate` : `${node} is a follower`;
}
