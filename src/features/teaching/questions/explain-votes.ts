import type { CitedSentence, Translate } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { logComparisons, type LogComparison } from "../../../trace/index.ts";
import { nodeNamesOf } from "./answer-options.ts";
import { compareGeneratedLogs, type GeneratedLog } from "./reachable-states.ts";

/** What these nodes do if they are free to vote. Voters with the same reason share a sentence. */
export function explainVotes(
  candidate: GeneratedLog,
  voters: readonly GeneratedLog[],
  t: Translate,
): readonly CitedSentence[] {
  const end = t(
    "The log of {0} ends at index {1} with term {2}.",
    nodeName(candidate.id),
    candidate.log.length,
    candidate.log.at(-1) ?? 0,
  );
  const reasons = logComparisons.flatMap((comparison) => {
    const alike = voters.filter(
      ({ log }) => compareGeneratedLogs(log, candidate.log) === comparison,
    );
    if (alike.length === 0) return [];
    const texts = (alike.length === 1 ? textsForOne : textsForSeveral)(nodeNamesOf(alike, t), t);
    return [texts[comparison]];
  });
  return [end, ...reasons].map((text, at) => {
    return { text, section: at === reasons.length ? "§5.4.1" : "" };
  });
}

function textsForOne(name: string, t: Translate): Record<LogComparison, string> {
  return {
    older: t("{0} votes for it: its own log ends with an older term.", name),
    shorter: t("{0} votes for it: its own log ends with the same term, and is shorter.", name),
    same: t("{0} votes for it: its own log ends with the same entry.", name),
    longer: t("{0} refuses: its own log ends with the same term, and is longer.", name),
    newer: t("{0} refuses: its own log ends with a newer term.", name),
  };
}

function textsForSeveral(names: string, t: Translate): Record<LogComparison, string> {
  return {
    older: t("{0} vote for it: their logs end with an older term.", names),
    shorter: t("{0} vote for it: their logs end with the same term, and are shorter.", names),
    same: t("{0} vote for it: their logs end with the same entry.", names),
    longer: t("{0} refuse: their logs end with the same term, and are longer.", names),
    newer: t("{0} refuse: their logs end with a newer term.", names),
  };
}
