export { parseInSteps, parseScenario, type Parsed } from "./parse.ts";
export { runScenario, type Failure, type Outcome } from "./run.ts";
export {
  scenarioSource,
  scenarioSpeed,
  type PlayedScenario,
  type ScenarioTask,
} from "./scenario-source.ts";
export type { Problem, Scenario } from "./scenario.ts";
