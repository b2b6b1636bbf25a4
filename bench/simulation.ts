import { checks } from "../src/rules/checks/index.ts";
import { faultProfiles, runSeed } from "../tools/fuzz/index.ts";
import { median } from "./median.ts";

export interface SimulationFigures {
  /** Events in a second of CPU time: `checked` with every check on, `unchecked` with none. */
  readonly checked: number;
  readonly unchecked: number;
  readonly findings: number;
}

const rounds = 7;
const seedsOfRound = 60;

/**
 * Measures how fast storms are simulated, with clients and the checkers of their responses. Rounds with
 * and without checks take turns, and the medians count.
 */
export function measureSimulation(): SimulationFigures {
  const rates = { checked: [] as number[], unchecked: [] as number[] };
  let findings = 0;
  // The first round does not count, because Node still compiles the code then.
  for (let round = 0; round <= rounds; round++) {
    for (const kind of ["checked", "unchecked"] as const) {
      const begin = process.cpuUsage();
      let events = 0;
      for (let i = 0; i < seedsOfRound; i++) {
        const profile = faultProfiles[i % faultProfiles.length] ?? "mixed";
        const seed = round * seedsOfRound + i + 1;
        const options = { profile, checks: kind === "checked" ? checks : [] };
        const report = runSeed(seed, undefined, options);
        events += report.events;
        findings += report.findings.length + report.failures.length;
      }
      const { user, system } = process.cpuUsage(begin);
      if (round > 0) rates[kind].push((events * 1e6) / (user + system));
    }
  }
  return { checked: median(rates.checked), unchecked: median(rates.unchecked), findings };
}
