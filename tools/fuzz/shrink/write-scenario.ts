import type { Finding } from "../../../src/rules/index.ts";
import { behavesAsDescribed, reproduceFinding } from "./check-scenario.ts";
import type { ScenarioLine } from "./line.ts";
import { toScenarioLines } from "./to-scenario-lines.ts";
import { scenarioText } from "./scenario-text.ts";
import type { Schedule } from "./schedule.ts";
import { simplifyLines } from "./simplify-lines.ts";

export interface WrittenScenario {
  readonly text: string;
  /** The finding that the scenario shows. */
  readonly finding: Finding;
  readonly steps: number;
  /** How often the scenario was run while it was shortened. */
  readonly runs: number;
}

/**
 * Writes a schedule as a scenario, with as few and as simple lines as possible. Null if the
 * scenario does not show the wanted finding. Its world may need a setting that no scenario can
 * express.
 */
export function writeScenario(
  { world, stimuli }: Schedule,
  wanted: Finding,
  origin: string,
  isFit: (text: string) => boolean,
): WrittenScenario | null {
  let runs = 0;
  const textOf = (lines: readonly ScenarioLine[], finding = wanted): string =>
    scenarioText({ world, lines, finding, origin });
  const isTrue = (lines: readonly ScenarioLine[]): boolean => {
    runs++;
    const text = textOf(lines);
    return reproduceFinding(text, wanted) !== null && isFit(text);
  };
  const plain = toScenarioLines(stimuli);
  if (!isTrue(plain)) return null;
  const lines = simplifyLines(plain, isTrue);
  const finding = reproduceFinding(textOf(lines), wanted);
  if (finding === null) return null;
  const text = textOf(lines, finding);
  return behavesAsDescribed(text, finding.code) && isFit(text)
    ? { text, finding, steps: lines.length, runs }
    : null;
}
