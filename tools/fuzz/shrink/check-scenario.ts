import type { Finding } from "../../../src/rules/index.ts";
import { parseScenario, runScenario } from "../../../src/sources/scenario/index.ts";
import { FindingWatcher } from "./finding-watcher.ts";

/**
 * The finding of a scenario that is like `wanted`. Null if it has none, or if one of its lines
 * fails.
 */
export function reproduceFinding(text: string, wanted: Finding): Finding | null {
  const parsed = parseScenario(text);
  if (parsed.kind === "problems") return null;
  const watcher = new FindingWatcher(wanted.code, wanted);
  // The scenario now expects the finding, so the finding is no failure. Any failure comes from a
  // line.
  const scenario = { ...parsed.scenario, breaks: [wanted.code] };
  const { failures } = runScenario(scenario, (event) => watcher.take(event));
  return failures.length === 0 ? watcher.found : null;
}

/**
 * Whether a scenario does what its reader expects.
 *
 * If its nodes ignore a rule, it is a lesson: it passes, and no check finds anything once the nodes
 * follow all rules. If they ignore none, it shows a bug: `check` finds something until the bug is
 * mended.
 */
export function behavesAsDescribed(text: string, check: string): boolean {
  const parsed = parseScenario(text);
  if (parsed.kind === "problems") return false;
  const { scenario } = parsed;
  const { failures, findings } = runScenario(scenario);
  if (failures.length > 0) return false;
  if (scenario.ignoring.length === 0) return findings.some((finding) => finding.code === check);
  return runScenario({ ...scenario, ignoring: [], breaks: [] }).findings.length === 0;
}
