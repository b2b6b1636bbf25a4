import type { Say } from "../../views/wording/index.ts";

/** What a reader knows at the end of the tour. Its last page lists these. */
export function tourPoints(say: Say): readonly string[] {
  return [
    say("A majority elects the leader: never two in one term."),
    say("A write is committed when a majority stores it."),
    say("Every later leader has every committed write."),
    say("Without a majority, nothing is committed."),
  ];
}
