import { TimeSlicer } from "../../../platform/index.ts";
import {
  Game,
  parseScenario,
  runScenario,
  type FailedLine,
  type ScenarioProblem,
  type Puzzle,
  type Scenario,
} from "../../../sources/scenario/index.ts";

/** A scenario with a goal, whose scene can be set. */
export interface Level extends Scenario {
  readonly puzzle: Puzzle;
}

export type ReadLevelResult =
  | { readonly kind: "level"; readonly level: Level }
  /** The text is a right scenario, but it has no goal. */
  | { readonly kind: "noGoal" }
  | { readonly kind: "problems"; readonly problems: readonly ScenarioProblem[] };

/** Reads the text of a .raft file, such as a teacher's own puzzle. */
export function readLevel(text: string): ReadLevelResult {
  const parsed = parseScenario(text);
  if (parsed.kind === "problems") return parsed;
  const { scenario } = parsed;
  const { puzzle } = scenario;
  if (puzzle === undefined) return { kind: "noGoal" };
  const { setupFailures } = new Game(scenario, { isQuick: true });
  if (setupFailures.length === 0) return { kind: "level", level: { ...scenario, puzzle } };
  const problems = setupFailures.map(({ line, text: why }) => ({ line, column: 1, text: why }));
  return { kind: "problems", problems };
}

/** Why the solution does not win. A teacher may hand out a puzzle without one. */
export function failureOfSolution(level: Level): FailedLine | undefined {
  return level.puzzle.solution.length === 0 ? undefined : runScenario(level, () => {}).failures[0];
}

/** Whether the moves reach the goal. As in marking, the lines may be any texts, and those after a win do not matter. */
export async function isWonBy(
  level: Level,
  lines: readonly string[],
  slicer = new TimeSlicer(),
): Promise<boolean> {
  const game = new Game(level, { isQuick: true });
  for (const line of lines) {
    if (slicer.isOver) await slicer.rest();
    if (game.play(line) !== undefined) break;
  }
  return game.isWon;
}
