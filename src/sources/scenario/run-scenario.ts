import { resultOf } from "../../cluster/index.ts";
import type { Millis } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { Game } from "./game.ts";
import { ScenarioRun, type FailedLine, type ScenarioOutcome } from "./run.ts";
import type { Puzzle, Scenario, ScenarioStep } from "./scenario.ts";
import { ScenarioCluster } from "./scenario-cluster.ts";

/** The position in a run at which a step begins. `seq` is the number of events before it. */
export interface StepStart {
  readonly step: ScenarioStep;
  readonly seq: number;
  readonly time: Millis;
}

/**
 * Runs a scenario, and gives every event to all checks. The same scenario always gives the same trace.
 *
 * If an expectation is false, the run reports it and goes on. If a step is impossible, the run ends.
 * `wentWrong` is called at every failure and finding, with the number of events up to it. `reached` is called
 * before each step that is not inside a block.
 *
 * A puzzle fails if its solution does not win with its last move.
 */
export function runScenario(...given: Parameters<typeof runScenarioInSteps>): ScenarioOutcome {
  return resultOf(runScenarioInSteps(...given));
}

/** Does the same as `runScenario`, but yields every few milliseconds to let other work run. */
export function* runScenarioInSteps(
  scenario: Scenario,
  listener: (event: TraceEvent) => void = () => {},
  wentWrong: (events: number) => void = () => {},
  reached: (start: StepStart) => void = () => {},
): Generator<void, ScenarioOutcome> {
  const { puzzle } = scenario;
  if (puzzle !== undefined) return runPuzzle(scenario, puzzle, listener, wentWrong);
  const cluster = new ScenarioCluster(scenario, listener, ({ at }) => wentWrong(at.seq + 1));
  const run = new ScenarioRun(scenario, cluster, wentWrong);
  for (const step of scenario.steps) {
    reached({ step, seq: cluster.eventCount, time: cluster.now });
    if (!(yield* run.playAll([step]))) break;
  }
  return run.outcome();
}

function runPuzzle(
  scenario: Scenario,
  puzzle: Puzzle,
  listener: (event: TraceEvent) => void,
  wentWrong: (events: number) => void,
): ScenarioOutcome {
  let [events, millis] = [0, 0];
  const game = new Game(scenario, {
    listener(event) {
      [events, millis] = [event.seq + 1, event.time];
      listener(event);
    },
  });
  const failures =
    game.setupFailures.length > 0
      ? game.setupFailures
      : playSolution(game, puzzle).map((failure) => ({ ...failure, events }));
  const { findings } = game;
  for (const failure of failures) wentWrong(failure.events);
  for (const { at } of findings) wentWrong(at.seq + 1);
  const isViolationExpected = scenario.ignoring.length > 0;
  return {
    failures,
    findings: isViolationExpected ? [] : findings,
    expected: isViolationExpected ? findings : [],
    events,
    millis,
  };
}

function playSolution(game: Game, { solution }: Puzzle): readonly Omit<FailedLine, "events">[] {
  if (solution.length === 0) return [];
  for (const { move, line } of solution) {
    const obstacle = game.make(move);
    if (obstacle !== undefined) return [{ line, text: obstacle.text }];
  }
  return game.unmet.map(({ line }) => ({ line, text: "this is not true after the solution" }));
}
