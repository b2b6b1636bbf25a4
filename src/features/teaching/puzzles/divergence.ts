import type { RuleId } from "../../../raft/index.ts";
import { Game, logHolds, type GameTurn } from "../../../sources/scenario/index.ts";
import type { Board } from "../pages/practice/index.ts";
import { createBoard, findGoalEntries, isRuleBroken, type GoalEntry } from "../board/index.ts";
import { findRuleDifferences, type RuleDifference } from "./rule-differences.ts";
import type { Level } from "./level.ts";
import { repeatTurn } from "./repeat-turn.ts";

/** A move that ends differently with the rule. 0 moves means that the scenes differ. */
interface Divergence {
  readonly moves: number;
  readonly differences: readonly RuleDifference[];
  /** Whether a node has broken the rule in the player's game, and that may have mattered for the win. */
  readonly isSuspect: boolean;
}

/** Each trial plays all moves again. */
const maxTrials = 10;

/** The first move at which a node has broken the rule, and which the win needs. Else the first difference. */
export function* findDecisiveDivergence(
  level: Level,
  won: Game,
  turns: readonly GameTurn[],
): Generator<void, Divergence | undefined> {
  const divergences = yield* divergencesOf(level, turns, {
    ignoring: [],
    goalEntries: findGoalEntries(won),
  });
  if (divergences[0]?.moves === 0) return divergences[0];
  let needed = turns;
  for (const divergence of divergences.filter(({ isSuspect }) => isSuspect).slice(0, maxTrials)) {
    const fewer = needed.filter((turn) => turn !== turns[divergence.moves - 1]);
    if (!(yield* winsBy(level, fewer))) return divergence;
    needed = fewer;
  }
  return divergences[0];
}

/** Of several rules that are left out, those that change this move by themselves; all if none does. */
export function* rulesAffectingMove(
  moves: number,
  level: Level,
  turns: readonly GameTurn[],
): Generator<void, readonly RuleId[]> {
  if (level.ignoring.length === 1) return level.ignoring;
  const acting: RuleId[] = [];
  for (const rule of level.ignoring) {
    const ignoring = level.ignoring.filter((each) => each !== rule);
    const divergences = yield* divergencesOf(level, turns.slice(0, moves), {
      ignoring,
      goalEntries: [],
    });
    if (divergences.at(-1)?.moves === moves) acting.push(rule);
  }
  return acting.length > 0 ? acting : level.ignoring;
}

/** Plays the puzzle as it is, beside one that leaves out only the rules in `ignoring`. */
function* divergencesOf(
  level: Level,
  turns: readonly GameTurn[],
  {
    ignoring,
    goalEntries,
  }: { readonly ignoring: readonly RuleId[]; readonly goalEntries: readonly GoalEntry[] },
): Generator<void, readonly Divergence[]> {
  yield;
  const without = new Game(level, { isQuick: true });
  yield;
  const kept = new Game(level, { ignoring, isQuick: true });
  const divergences: Divergence[] = [];
  let last = { without: createBoard(without), kept: createBoard(kept) };
  const ofScene = findRuleDifferences({ ...last, before: last.without });
  if (ofScene.length > 0) divergences.push({ moves: 0, differences: ofScene, isSuspect: true });
  for (const [at, turn] of turns.entries()) {
    yield;
    repeatTurn(turn, without);
    const isPossible = repeatTurn(turn, kept);
    const now = { without: createBoard(without), kept: createBoard(kept) };
    const differences = isPossible ? findRuleDifferences(changesOf(last, now)) : [];
    last = now;
    if (differences.length === 0) continue;
    const isSuspect = isRuleBroken(without) && !isOtherCommit(differences, without, goalEntries);
    divergences.push({ moves: at + 1, differences, isSuspect });
  }
  return divergences;
}

type TwoBoards = Record<"without" | "kept", Board>;

/** The boards with only what this move has changed, so that an earlier difference is not named again. */
function changesOf(last: TwoBoards, now: TwoBoards) {
  const isChanged = (part: "nodes" | "requests", at: number): boolean =>
    (["without", "kept"] as const).some(
      (side) => JSON.stringify(last[side][part][at]) !== JSON.stringify(now[side][part][at]),
    );
  const cut = ({ nodes, messages, requests }: Board, earlier: Board): Board => ({
    nodes: nodes.filter((_, at) => isChanged("nodes", at)),
    messages: messages.filter(({ key }) => !earlier.messages.some((each) => each.key === key)),
    requests: requests.filter((_, at) => isChanged("requests", at)),
  });
  return {
    before: cut(last.kept, last.kept),
    without: cut(now.without, last.without),
    kept: cut(now.kept, last.kept),
  };
}

/** Whether a node has only committed too early, and not the entry that the win is about. */
function isOtherCommit(
  differences: readonly RuleDifference[],
  { nodes }: Game,
  goalEntries: readonly GoalEntry[],
): boolean {
  const early = differences[0]?.uncommitted;
  const log = nodes.find(({ id }) => id === early?.node)?.state?.log;
  if (early === undefined || log === undefined || goalEntries.length === 0) return false;
  return !goalEntries.some((entry) => entry.index <= early.index && logHolds(log, entry));
}

function* winsBy(level: Level, turns: readonly GameTurn[]): Generator<void, boolean> {
  yield;
  const game = new Game(level, { isQuick: true });
  for (const turn of turns) {
    yield;
    repeatTurn(turn, game);
  }
  return game.isWon;
}
