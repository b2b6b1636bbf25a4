export {
  logHolds,
  type GameRequest,
  type Letter,
  type NodeInput,
  type PlacedEntry,
} from "./game-chronicle.ts";
export type { Feat } from "./feats.ts";
export {
  Game,
  gameLimits,
  type GameNode,
  type GameOptions,
  type GameTurn,
  type Obstacle,
} from "./game.ts";
export { isAllowed, lineOfMove } from "./game-move.ts";
export { parseInSteps, parseScenario, type Parsed } from "./parse.ts";
export { runScenario } from "./run-scenario.ts";
export type { FailedLine, ScenarioOutcome } from "./run.ts";
export {
  scenarioSource,
  scenarioSpeed,
  type PlayedScenario,
  type ScenarioTask,
} from "./scenario-source.ts";
export type {
  Errand,
  GameMove,
  Puzzle,
  WinCondition,
  ScenarioProblem,
  Scenario,
} from "./scenario.ts";
