import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { logComparisons, type LogComparison } from "../../../trace/index.ts";
import { nodeNamesOf } from "./answer-options.ts";
import { compareGeneratedLogs, type GeneratedLog } from "./reachable-states.ts";

/** What these nodes do if they are free to vote. Voters with the same reason share a sentence. */
export function explainVotes(
  candidate: GeneratedLog,
  voters: readonly GeneratedLog[],
): readonly CitedSentence[] {
  const end = `The log of ${nodeName(candidate.id)} ends at index ${candidate.log.length} with term ${candidate.log.at(-1) ?? 0}.`;
  const reasons = logComparisons.flatMap((comparison) => {
    const alike = voters.filter(
      ({ log }) => compareGeneratedLogs(log, candidate.log) === comparison,
    );
    if (alike.length === 0) return [];
    const texts = (alike.length === 1 ? textsForOne : textsForSeveral)(nodeNamesOf(alike));
    return [texts[comparison]];
  });
  return [end, ...reasons].map((text, at) => {
    return { text, section: at === reasons.length ? "§5.4.1" : "" };
  });
}

function textsForOne(name: string): Record<LogComparison, string> {
  return {
    older: `${name} votes for it: its own log ends with an older term.`,
    shorter: `${name} votes for it: its own log ends with the same term, and is shorter.`,
    same: `${name} votes for it: its own log ends with the same entry.`,
    longer: `${name} refuses: its own log ends with the same term, and is longer.`,
    newer: `${name} refuses: its own log ends with a newer term.`,
  };
}

function textsForSeveral(names: string): Record<LogComparison, string> {
  return {
    older: `${names} vote for it: their logs end with an older term.`,
    shorter: `${names} vote for it: their logs end with the same term, and are shorter.`,
    same: `${names} vote for it: their logs end with the same entry.`,
    longer: `${names} refuse: their logs end with the same term, and are longer.`,
    newer: `${names} refuse: their logs end with a newer term.`,
  };
}
