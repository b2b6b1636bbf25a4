import { Game, type GameTurn } from "../../../sources/scenario/index.ts";
import type { BoardFrame, BoardSpot, Film } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { createBoard, createBoardFrame, lastMoveText } from "../board/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { describeEndingWithRule } from "./ending-with-rule.ts";
import { quotedRules } from "./ignored-rules.ts";
import type { Level } from "./level.ts";
import { findDecisiveDivergence, rulesAffectingMove } from "./divergence.ts";
import { isLeaderIn, repeatTurn, wasLeader } from "./repeat-turn.ts";

/**
 * Plays winning moves with every rule of Raft. The film stops where the rule prevents the violation, and can be
 * played on from there. If the moves reach the goal even so, it does not stop, and says that.
 */
export function* ruleRestoredFilm(level: Level, lines: readonly string[]): Generator<void, Film> {
  const title = "Your moves, with the rule back in";
  const rule = quotedRules(level.ignoring);
  const won = new Game(level, { isQuick: true });
  const scene = createBoardFrame(won);
  yield;
  const kept = new Game(level, { ignoring: [], isQuick: true });
  if (kept.setupFailures.length > 0 && !kept.isWon) {
    const text =
      "With the rule, the nodes never get to where this puzzle begins. So your moves cannot be played.";
    return { title, frames: [scene], conclusion: [plain(text), rule] };
  }
  const { turns, frames } = yield* playBoth(won, kept, lines);
  const skipped = frames.length - 1 - kept.made.length;
  if (kept.isWon) {
    const text =
      kept.made.length === lines.length
        ? "Your moves reach the goal even with the rule."
        : `The goal is reached even with the rule, by ${kept.made.length} of your moves.`;
    return { title, frames, conclusion: [rule, plain(text)] };
  }
  const boards = frames.map(({ board }) => board);
  const ending = [describeEndingWithRule({ won, kept }, boards), missedText(skipped)]
    .filter((text) => text !== "")
    .map(plain);
  const divergence = yield* findDecisiveDivergence(level, won, turns);
  if (divergence === undefined) {
    const same = "The rule changes nothing that the picture shows.";
    return { title, frames, conclusion: [plain(same), rule, ...ending] };
  }
  const { moves, differences } = divergence;
  const marked = distinct(differences.flatMap(({ spots }) => spots));
  const shown = frames.map((frame, at) => (at === moves ? { ...frame, marked } : frame));
  const instead =
    moves === 0
      ? "The rule acts before your first move: with it, the puzzle would begin like this."
      : differences.map(({ text }) => text).join(" ");
  const why = [plain(instead), quotedRules(yield* rulesAffectingMove(moves, level, turns))];
  if (moves === turns.length) {
    const last = plain("The rule makes the difference in your last move.");
    return { title, frames: shown, conclusion: [last, ...why, ...ending] };
  }
  const stopped = `The replay has stopped after ${moves} of your ${turns.length} moves, because the rule makes the difference here.`;
  const stop = { at: moves, why: [plain(stopped), ...why] };
  return { title, frames: shown, stop, conclusion: ending };
}

/** Plays the lines in the player's game, and the same moves in the other. Only that one gets frames. */
function* playBoth(
  won: Game,
  kept: Game,
  lines: readonly string[],
): Generator<void, { turns: readonly GameTurn[]; frames: readonly BoardFrame[] }> {
  const turns: GameTurn[] = [];
  const frames = [createBoardFrame(kept)];
  for (const line of lines) {
    yield;
    if (kept.isWon || won.play(line) !== undefined || won.last === null) break;
    const turn = won.last;
    turns.push(turn);
    if (repeatTurn(turn, kept)) frames.push(createBoardFrame(kept));
    else {
      const move = `Not possible: ${lastMoveText(won)}`;
      const effects = [plain(obstacleText(turn, kept))];
      frames.push({ board: createBoard(kept), move, effects, marked: [] });
    }
  }
  return { turns, frames };
}

function obstacleText(turn: GameTurn, kept: Game): string {
  const { move } = turn;
  if (move !== null && "from" in move) {
    return `With the rule, this message from ${nodeName(move.from)} is not in the network.`;
  }
  const needsRole = move?.kind === "wake" || move?.kind === "submit" || move?.kind === "read";
  if (needsRole && isLeaderIn(kept, move.node) !== (move.kind !== "wake" || wasLeader(turn))) {
    return isLeaderIn(kept, move.node)
      ? `With the rule, ${nodeName(move.node)} is a leader, so it has no election timer.`
      : `With the rule, ${nodeName(move.node)} is not a leader.`;
  }
  return "With the rule, the puzzle does not offer this move here.";
}

function missedText(skipped: number): string {
  const missed = "With this rule, your moves do not reach the goal.";
  if (skipped === 0) return missed;
  return skipped === 1
    ? `${missed} One of them is no longer possible.`
    : `${missed} Of these moves, ${skipped} are no longer possible.`;
}

function distinct(spots: readonly BoardSpot[]): readonly BoardSpot[] {
  return [...new Map(spots.map((spot) => [JSON.stringify(spot), spot])).values()];
}

function plain(text: string): CitedSentence {
  return { text, section: "" };
}
