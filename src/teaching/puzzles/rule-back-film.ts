import type { RuleId } from "../../raft/index.ts";
import { Game } from "../../sources/scenario/index.ts";
import type { Film, BoardFrame, CitedSentence, Spot } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { boardOf, boardFrameOf } from "../board/index.ts";
import { differencesOf, type RuleDifference } from "./differences.ts";
import { leftOutOf } from "./left-out.ts";
import type { Level } from "./level.ts";

/**
 * Plays winning moves with every rule of Raft, and stops at the first move after which a node has acted
 * differently. If the moves reach the goal even so, it plays all of them, and says that.
 */
export function* ruleBackFilm(
  level: Level,
  lines: readonly string[],
  say: Say,
): Generator<void, Film> {
  const title = say("Your moves, with the rule back in");
  const game = new Game(level, { ignoring: [], isQuick: true });
  if (game.sceneFailures.length > 0 && !game.isWon) {
    const text = say(
      "With the rule, the nodes never get to where this puzzle begins. So your moves cannot be played.",
    );
    const frames = [boardFrameOf(new Game(level, { isQuick: true }), say)];
    return { title, frames, conclusion: [plain(text), quoted(level.ignoring, say)] };
  }
  const frames = yield* framesOfPossible(game, lines, say);
  if (game.isWon) return { title, frames, conclusion: wonEvenSo(level, game, lines, say) };

  const missed = plain(say("With this rule, your moves do not reach the goal."));
  const parting = yield* partingOf(level, lines, [], say);
  if (parting === undefined) {
    const same = say("The rule changes nothing that the picture shows.");
    return { title, frames, conclusion: [plain(same), quoted(level.ignoring, say), missed] };
  }
  const { moves, differences } = parting;
  const marked = distinct(differences.flatMap(({ spots }) => spots));
  const instead =
    moves === 0
      ? say("The rule acts before your first move: with it, the puzzle would begin like this.")
      : differences.map(({ text }) => text).join(" ");
  const saving = yield* rulesActingAt(moves, level, lines, say);
  return {
    title,
    frames: frames
      .slice(0, moves + 1)
      .map((frame, at) => (at === moves ? { ...frame, marked } : frame)),
    conclusion: [plain(instead), quoted(saving, say), missed],
  };
}

/** Leaves out the moves that are impossible, such as the delivery of a message that was never sent. */
function* framesOfPossible(
  game: Game,
  lines: readonly string[],
  say: Say,
): Generator<void, readonly BoardFrame[]> {
  const frames = [boardFrameOf(game, say)];
  for (const line of lines) {
    yield;
    if (game.play(line) === undefined) frames.push(boardFrameOf(game, say));
  }
  return frames;
}

/** The place where two games with the same moves part. 0 moves means that their scenes differ. */
interface Parting {
  readonly moves: number;
  readonly differences: readonly RuleDifference[];
}

/** Plays the puzzle as it is, beside one that leaves out only the rules in `ignoring`. */
function* partingOf(
  level: Level,
  lines: readonly string[],
  ignoring: readonly RuleId[],
  say: Say,
): Generator<void, Parting | undefined> {
  yield;
  const without = new Game(level, { isQuick: true });
  yield;
  const kept = new Game(level, { ignoring, isQuick: true });
  let before = boardOf(without, say);
  for (let moves = 0; ; moves++) {
    yield;
    const boards = { before, without: boardOf(without, say), kept: boardOf(kept, say) };
    const differences = differencesOf(boards, say);
    if (differences.length > 0) return { moves, differences };
    const line = lines[moves];
    if (line === undefined) return undefined;
    before = boards.without;
    without.play(line);
    kept.play(line);
  }
}

/** Of several rules that are left out, those that change this move by themselves; all if none does. */
function* rulesActingAt(
  moves: number,
  level: Level,
  lines: readonly string[],
  say: Say,
): Generator<void, readonly RuleId[]> {
  const { ignoring } = level;
  if (ignoring.length === 1) return ignoring;
  const acting: RuleId[] = [];
  for (const rule of ignoring) {
    const others = ignoring.filter((each) => each !== rule);
    const parting = yield* partingOf(level, lines.slice(0, moves), others, say);
    if (parting !== undefined) acting.push(rule);
  }
  return acting.length > 0 ? acting : ignoring;
}

function wonEvenSo(
  { ignoring }: Level,
  { made }: Game,
  lines: readonly string[],
  say: Say,
): readonly CitedSentence[] {
  const text =
    made.length === lines.length
      ? say("Your moves reach the goal even with the rule.")
      : say("The goal is reached even with the rule, by {0} of your moves.", made.length);
  return [quoted(ignoring, say), plain(text)];
}

function distinct(spots: readonly Spot[]): readonly Spot[] {
  return [...new Map(spots.map((spot) => [JSON.stringify(spot), spot])).values()];
}

function quoted(ids: readonly RuleId[], say: Say): CitedSentence {
  const { text, section } = leftOutOf(ids);
  return { text: say("The rule: {0}", text), section };
}

function plain(text: string): CitedSentence {
  return { text, section: "" };
}
