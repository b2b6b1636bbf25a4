import { sameEntry } from "../../../raft/index.ts";
import type { Game, WinEvidence } from "../../../sources/scenario/index.ts";
import type { Board } from "../pages/practice/index.ts";
import { findGoalEntry } from "../board/index.ts";
import { formatEntryWithIndex, nodeName } from "../../../views/wording/narrator/index.ts";

/** The player's game, which is won, and the game with the same moves and every rule, which is not. */
interface TwoGames {
  readonly won: Game;
  readonly kept: Game;
}

/** What has happened with the rule, in place of the violation. `boards` are those of that game, from its scene on. */
export function describeEndingWithRule(games: TwoGames, boards: readonly Board[]): string {
  const { won, kept } = games;
  const conditions = won.scenario.puzzle?.conditions ?? [];
  const spared = (won.winEvidence ?? [])
    .filter((_, at) => kept.unmet.some((each) => each === conditions[at]))
    .flatMap((winEvidence) => sparedText(winEvidence, games) ?? []);
  return [...new Set([...electionTexts(won, boards), ...spared])].join(" ");
}

/** What has become of the leaders that the player has made. */
function electionTexts({ nodes }: Game, boards: readonly Board[]): readonly string[] {
  return nodes.flatMap(({ id, state }, at) => {
    if (state?.role.kind !== "leader") return [];
    const term = state.currentTerm;
    const since = boards.findIndex((board) => {
      return board.nodes[at]?.role === "leader" && board.nodes[at].currentTerm === term;
    });
    if (since === 0) return [];
    return since > 0
      ? `${nodeName(id)} still wins term ${term}.`
      : `${nodeName(id)} does not win term ${term}.`;
  });
}

/** The nodes keep every rule, so whatever Raft promises is true of their game. */
function sparedText(winEvidence: WinEvidence, { won, kept }: TwoGames): string | undefined {
  if (winEvidence.kind === "twoLeaders") {
    const isOneTerm = winEvidence.one.currentTerm === winEvidence.other.currentTerm;
    return isOneTerm ? "No term has two leaders." : undefined;
  }
  if (winEvidence.kind === "appliedTwice") return "No command is applied twice.";
  if (winEvidence.kind === "staleRead") {
    return kept.requests.some(
      ({ operation, answer }) => operation.kind === "read" && answer === null,
    )
      ? "No read returns an old value: the client keeps waiting for its reply."
      : "No read returns an old value.";
  }
  const goalEntry = findGoalEntry(winEvidence, won);
  if (goalEntry === undefined) return undefined;
  const entry = formatEntryWithIndex(goalEntry);
  if (
    kept.committed.some(
      (each) => each.index === goalEntry.index && sameEntry(each.entry, goalEntry.entry),
    )
  ) {
    return `The cluster keeps ${entry}: it is committed, and every later leader must have it.`;
  }
  return winEvidence.kind === "holds"
    ? `No node commits ${entry}, so no node applies it.`
    : `No node commits ${entry}, so nothing that was committed is lost.`;
}
