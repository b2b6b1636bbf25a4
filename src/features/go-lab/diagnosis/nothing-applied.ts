import { citeRule, type Finding } from "../../../rules/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { isWriteOf, type ExecutedLines } from "./executed-lines.ts";
import { nodeNumberOf } from "./last-events.ts";

/**
 * For a test in which the tester has waited in vain for an agreement, and no node has applied anything. Unlike the
 * rules about stalled entries, it needs no field of a message.
 */
export function nothingAppliedFinding(
  leaderSend: Extract<TraceEvent, { readonly kind: "sent" }>,
  lines: ExecutedLines,
): Finding {
  const fact =
    "a leader is elected, but in the whole test no node sends an entry on applyCh with CommandValid set";
  const hasCommitted = lines
    .writesOf(leaderSend.node, leaderSend.seq)
    .some((each) => isWriteOf("commitIndex", each) && Number(each.text) > 0);
  return {
    ...citeRule("observed", "command-is-agreed-on"),
    certainty: "likely",
    text: fact,
    parts: { fact, reason: "nothing-applied" },
    at: leaderSend,
    because: [],
    node: nodeNumberOf(leaderSend.node),
    clues: [{ kind: hasCommitted ? "apply" : "commit" }],
  };
}
