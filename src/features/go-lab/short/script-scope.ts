import type { ScriptStepKind } from "../request/script.ts";

/** The parts of the lab that a script may use. */
export interface ScriptScope {
  readonly hasCrashes: boolean;
  readonly hasSnapshots: boolean;
}

export function isInScope(
  kind: ScriptStepKind,
  { hasCrashes, hasSnapshots }: ScriptScope,
): boolean {
  if (kind === "crash" || kind === "restart" || kind === "restartBetweenSaves") return hasCrashes;
  return kind !== "snapshots" || hasSnapshots;
}
