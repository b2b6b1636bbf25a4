export { logHolds, type EntryWithIndex, type GameRequest, type Letter } from "./game-chronicle.ts";
export type { Feat } from "./feats.ts";
export { initialMembers } from "./initial-members.ts";
export { Game, gameLimits, type GameNode, type GameOptions, type GameTurn } from "./game.ts";
export { isAllowed, serializeMove } from "./game-move.ts";
export { parseInSteps, parseScenario, type Parsed } from "./parse.ts";
export { runScenario } from "./run-scenario.ts";
export type { FailedLine, ScenarioOutcome } from "./run.ts";
export {
  scenarioSource,
  scenarioSpeed,
  type PlayedScenario,
  type ScenarioTask,
} from "./scenario-source.ts";
export type { GameMove, Puzzle, WinCondition, ScenarioProblem, Scenario } from "./scenario.ts";
