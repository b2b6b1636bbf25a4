import type { Say, CitedSentence } from "../../views/wording/index.ts";
import { nodeName } from "../../views/wording/narrator/index.ts";
import { logComparisons, type LogComparison } from "../../trace/index.ts";
import { nodeNamesOf } from "./parts.ts";
import { compareDrawnLogs, type DrawnLog } from "./reachable.ts";

/** What these nodes do if they are free to vote. Voters with the same reason share a sentence. */
export function whyVotes(
  candidate: DrawnLog,
  voters: readonly DrawnLog[],
  say: Say,
): readonly CitedSentence[] {
  const end = say(
    "The log of {0} ends at index {1} with term {2}.",
    nodeName(candidate.id),
    candidate.log.length,
    candidate.log.at(-1) ?? 0,
  );
  const reasons = logComparisons.flatMap((comparison) => {
    const alike = voters.filter(({ log }) => compareDrawnLogs(log, candidate.log) === comparison);
    if (alike.length === 0) return [];
    const texts = (alike.length === 1 ? textsForOne : textsForSeveral)(
      nodeNamesOf(alike, say),
      say,
    );
    return [texts[comparison]];
  });
  return [end, ...reasons].map((text, at) => {
    return { text, section: at === reasons.length ? "§5.4.1" : "" };
  });
}

function textsForOne(name: string, say: Say): Record<LogComparison, string> {
  return {
    older: say("{0} votes for it: its own log ends with an older term.", name),
    shorter: say("{0} votes for it: its own log ends with the same term, and is shorter.", name),
    same: say("{0} votes for it: its own log ends with the same entry.", name),
    longer: say("{0} refuses: its own log ends with the same term, and is longer.", name),
    newer: say("{0} refuses: its own log ends with a newer term.", name),
  };
}

function textsForSeveral(names: string, say: Say): Record<LogComparison, string> {
  return {
    older: say("{0} vote for it: their logs end with an older term.", names),
    shorter: say("{0} vote for it: their logs end with the same term, and are shorter.", names),
    same: say("{0} vote for it: their logs end with the same entry.", names),
    longer: say("{0} refuse: their logs end with the same term, and are longer.", names),
    newer: say("{0} refuse: their logs end with a newer term.", names),
  };
}
