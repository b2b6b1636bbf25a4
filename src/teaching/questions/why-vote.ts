import type { Say, CitedSentence } from "../../views/wording/index.ts";
import { nodeName } from "../../views/wording/narrator/index.ts";
import { nodeNamesOf } from "./parts.ts";
import type { DrawnLog } from "./reachable.ts";

/** How the end of a voter's log compares with that of the candidate's. */
const endings = ["older", "shorter", "same", "longer", "newer"] as const;

type Ending = (typeof endings)[number];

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
  const reasons = endings.flatMap((ending) => {
    const alike = voters.filter((voter) => endingOf(voter, candidate) === ending);
    if (alike.length === 0) return [];
    const texts = (alike.length === 1 ? textsForOne : textsForSeveral)(
      nodeNamesOf(alike, say),
      say,
    );
    return [texts[ending]];
  });
  return [end, ...reasons].map((text, at) => {
    return { text, section: at === reasons.length ? "§5.4.1" : "" };
  });
}

function endingOf({ log }: DrawnLog, candidate: DrawnLog): Ending {
  const [own, theirs] = [log.at(-1) ?? 0, candidate.log.at(-1) ?? 0];
  if (own !== theirs) return own < theirs ? "older" : "newer";
  if (log.length === candidate.log.length) return "same";
  return log.length < candidate.log.length ? "shorter" : "longer";
}

function textsForOne(name: string, say: Say): Record<Ending, string> {
  return {
    older: say("{0} votes for it: its own log ends with an older term.", name),
    shorter: say("{0} votes for it: its own log ends with the same term, and is shorter.", name),
    same: say("{0} votes for it: its own log ends with the same entry.", name),
    longer: say("{0} refuses: its own log ends with the same term, and is longer.", name),
    newer: say("{0} refuses: its own log ends with a newer term.", name),
  };
}

function textsForSeveral(names: string, say: Say): Record<Ending, string> {
  return {
    older: say("{0} vote for it: their logs end with an older term.", names),
    shorter: say("{0} vote for it: their logs end with the same term, and are shorter.", names),
    same: say("{0} vote for it: their logs end with the same entry.", names),
    longer: say("{0} refuse: their logs end with the same term, and are longer.", names),
    newer: say("{0} refuse: their logs end with a newer term.", names),
  };
}
