import {
  Game,
  serializeMove,
  type GameMove,
  type Scenario,
} from "../../src/sources/scenario/index.ts";

export type SearchResult =
  /** No solution is shorter than this one. */
  | { readonly kind: "found"; readonly lines: readonly string[]; readonly states: number }
  /** No solution has `moves` moves or fewer. */
  | { readonly kind: "none"; readonly moves: number; readonly states: number };

/**
 * Searches breadth-first for a solution of at most `limits.moves` moves, and gives up after `limits.games` games.
 *
 * No message is lost in the search: to leave a message waiting has the same effect, and costs no move.
 */
export function searchShortest(
  scenario: Scenario,
  limits: { readonly moves: number; readonly games: number },
): SearchResult {
  const start = gameAfter(scenario, []);
  const seen = new Set([start.key]);
  let ways = waysOn(start);
  let games = 0;
  for (let moves = 0; moves < limits.moves; moves++) {
    if (games + ways.length > limits.games) return { kind: "none", moves, states: seen.size };
    games += ways.length;
    const longer: (readonly GameMove[])[] = [];
    for (const path of ways) {
      const game = gameAfter(scenario, path);
      if (game.isWon) return { kind: "found", lines: path.map(serializeMove), states: seen.size };
      const { key } = game;
      if (seen.has(key)) continue;
      seen.add(key);
      longer.push(...waysOn(game));
    }
    ways = longer;
  }
  return { kind: "none", moves: limits.moves, states: seen.size };
}

function waysOn(game: Game): readonly (readonly GameMove[])[] {
  return game.moves().flatMap((move) => (move.kind === "lose" ? [] : [[...game.made, move]]));
}

/** A game cannot be copied, so each way is played from the scene on. */
function gameAfter(scenario: Scenario, moves: readonly GameMove[]): Game {
  const game = new Game(scenario, { isQuick: true });
  for (const move of moves) game.make(move);
  return game;
}
