import type { ExtensionContext } from "vscode";
import type { ThreadSpec } from "../../../platform/node/index.ts";

/** The jobs of worker.ts. Each takes longer than the extension host may be blocked. */
export type JobName =
  | "check"
  | "testWorker"
  | "checklist"
  | "debugging"
  | "drawing"
  | "marking"
  | "ownNodes"
  | "recording"
  | "report"
  | "scenario"
  | "search"
  | "submissions";

export function threadFor(job: JobName, extension: ExtensionContext): ThreadSpec {
  return { module: extension.asAbsolutePath("dist/worker.cjs"), job };
}
