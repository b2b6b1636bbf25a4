import {
  Game,
  parseScenario,
  type Problem,
  type Puzzle,
  type Scenario,
} from "../../sources/scenario/index.ts";

/** A scenario with a goal, whose scene can be set. */
export interface Level extends Scenario {
  readonly puzzle: Puzzle;
}

export type ReadLevel =
  | { readonly kind: "level"; readonly level: Level }
  /** The text is a right scenario, but it has no goal. */
  | { readonly kind: "noGoal" }
  | { readonly kind: "problems"; readonly problems: readonly Problem[] };

/** Reads the text of a .raft file, such as a teacher's own puzzle. */
export function readLevel(text: string): ReadLevel {
  const parsed = parseScenario(text);
  if (parsed.kind === "problems") return parsed;
  const { scenario } = parsed;
  const { puzzle } = scenario;
  if (puzzle === undefined) return { kind: "noGoal" };
  const { sceneFailures } = new Game(scenario, { isQuick: true });
  if (sceneFailures.length === 0) return { kind: "level", level: { ...scenario, puzzle } };
  const problems = sceneFailures.map(({ line, text: why }) => ({ line, column: 1, text: why }));
  return { kind: "problems", problems };
}

/** Whether every line is a possible move, and the last one reaches the goal. The lines may be any texts. */
export function isWonBy(level: Level, lines: readonly string[]): boolean {
  const game = new Game(level, { isQuick: true });
  return lines.every((line) => game.play(line) === undefined) && game.isWon;
}
