import type { Run } from "../../run/index.ts";
import type {
  FailedLine,
  PlayedScenario,
  ScenarioProblem,
  ScenarioTask,
} from "../../sources/scenario/index.ts";
import type { Played, Refused } from "../host/command-results.ts";
import type { Host } from "../host/host.ts";
import type { CommandContext } from "../lab/command.ts";
import { goOnFromHere } from "../simulation/branch-run.ts";
import { showScenario, toPlayScenarioResult } from "./show-scenario.ts";

/** The text of a scenario, and what its host does with it. */
export interface ScenarioFile {
  readonly name: string;
  readonly text: string;
  /** Runs `scenarioSource`. Rejects if it is aborted. */
  readonly open: (
    task: ScenarioTask,
    signal: AbortSignal,
  ) => Promise<PlayedScenario & { readonly run: Run }>;
  /** Undefined in a host without puzzles, which plays the solution instead. */
  readonly openPuzzle: OpenPuzzle | undefined;
  /** Called when the panel has played the run to its end. */
  readonly playedToEnd: () => void;
  /** A host with an editor shows the location of a mistake, and the lines that have failed. */
  readonly showProblem?: (problem: ScenarioProblem) => Promise<void>;
  readonly showFailures?: (failures: readonly FailedLine[]) => void;
}

/** Opens a scenario with a goal as a puzzle. Returns the problems that prevent this. */
export type OpenPuzzle = (name: string, text: string) => Promise<readonly ScenarioProblem[]>;

/** About how many events are kept. The panel can travel through these. */
const keep = 100_000;

/**
 * Runs a scenario and plays it on the panel, up to where something first goes wrong. A text with a goal opens
 * as a puzzle instead: the run of its solution would give the answer away.
 */
export async function playScenarioFile(
  file: ScenarioFile,
  context: CommandContext,
): Promise<Played | Refused | undefined> {
  const { host, panel } = context;
  const { name, text } = file;
  const opened = await host.withProgressIfLong(`Running ${name}`, async (signal) => {
    try {
      return await file.open({ text, keep }, signal);
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
  if (opened === undefined) return undefined;
  if (opened.kind === "problems") return refuseUnread(file, opened.problems, host);
  const { scenario, outcome } = opened;
  if (scenario.puzzle !== undefined && file.openPuzzle !== undefined) {
    const problems = await file.openPuzzle(name, text);
    if (problems.length > 0) return refuseUnread(file, problems, host);
    reportSolution(name, outcome.failures, host);
  } else {
    showScenario(opened, panel, file.playedToEnd);
    file.showFailures?.(outcome.failures);
    const { warning, steps, puzzle } = scenario;
    if (warning !== undefined)
      host.notify("warning", `${name}, line ${warning.line}: ${warning.text}.`, []);
    if (steps.length === 0 && puzzle === undefined)
      await goOnFromHere(
        { event: outcome.events, seed: scenario.seed },
        { ...context, caller: "program" },
      );
  }
  return toPlayScenarioResult(opened);
}

/** The puzzle covers the editor, so its author would not see the underlined line. */
function reportSolution(name: string, [first]: readonly FailedLine[], host: Host): void {
  if (first === undefined) return;
  const { line, text } = first;
  host.notify("warning", `The solution in ${name} does not win. Line ${line}: ${text}.`, []);
}

async function refuseUnread(
  { name, showProblem }: ScenarioFile,
  [first = { line: 1, column: 1, text: "" }]: readonly ScenarioProblem[],
  host: Host,
): Promise<Refused> {
  await showProblem?.(first);
  const { line, column, text } = first;
  return host.refuse(`${name} cannot be played. Line ${line}, column ${column}: ${text}.`);
}
