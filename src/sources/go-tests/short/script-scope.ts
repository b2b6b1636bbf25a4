import type { StepKind } from "../request/script.ts";

/** The parts of the lab that a script may use. */
export interface ScriptScope {
  readonly hasCrashes: boolean;
  readonly hasSnapshots: boolean;
}

export function isInScope(kind: StepKind, { hasCrashes, hasSnapshots }: ScriptScope): boolean {
  if (kind === "crash" || kind === "restart") return hasCrashes;
  return kind !== "snapshots" || hasSnapshots;
}
