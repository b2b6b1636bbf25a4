export {
  logHolds,
  type EntryWithIndex,
  type GameRequest,
  type MessageEnvelope,
} from "./game-history.ts";
export type { WinEvidence } from "./win-evidence.ts";
export { initialMembers } from "./initial-members.ts";
export { Game, gameLimits, type GameNode, type GameOptions, type GameTurn } from "./game.ts";
export { isAllowed, serializeMove } from "./game-move.ts";
export { parseInSteps, parseScenario, type ScenarioParseResult } from "./parse.ts";
export { runScenario } from "./run-scenario.ts";
export type { FailedLine, ScenarioOutcome } from "./run.ts";
export {
  scenarioSource,
  scenarioSpeed,
  type PlayedScenario,
  type ScenarioTask,
} from "./scenario-source.ts";
export type { GameMove, Puzzle, WinCondition, ScenarioProblem, Scenario } from "./scenario.ts";
