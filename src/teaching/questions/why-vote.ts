import type { CitedSentence } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { nodeName } from "../board/index.ts";
import type { DrawnLog } from "./reachable.ts";

/** Names the last entry of the candidate, with which each voter compares its own. */
export function whyEnd({ id, log }: DrawnLog, say: Say): CitedSentence {
  return {
    text: say(
      "The log of {0} ends at index {1} with term {2}.",
      nodeName(id),
      log.length,
      log.at(-1) ?? 0,
    ),
    section: "",
  };
}

/** What a node does that is free to vote, and why. It follows the sentence of `whyEnd`. */
export function whyVote(candidate: DrawnLog, voter: DrawnLog, say: Say): CitedSentence {
  return { text: comparisonOf(candidate, voter, say), section: "§5.4.1" };
}

function comparisonOf(candidate: DrawnLog, { id, log }: DrawnLog, say: Say): string {
  const name = nodeName(id);
  const [own, theirs] = [log.at(-1) ?? 0, candidate.log.at(-1) ?? 0];
  if (own < theirs)
    return say("{0} grants its vote: its own log ends with the older term {1}.", name, own);
  if (own > theirs) return say("{0} refuses: its own log ends with the newer term {1}.", name, own);
  if (log.length < candidate.log.length) {
    return say("{0} grants its vote: its own log ends with the same term, and is shorter.", name);
  }
  return log.length > candidate.log.length
    ? say("{0} refuses: its own log ends with the same term, and is longer.", name)
    : say("{0} grants its vote: its own log ends with the same entry.", name);
}
