import type { ExtensionContext } from "vscode";
import type { ThreadSpec, JobLoader } from "../../../platform/node/index.ts";

/** The jobs of worker.ts. Each takes longer than the extension host may be blocked. */
interface JobNames {
  main: "drawing" | "scenario";
  goLab: "check" | "debugging" | "recording" | "search" | "testWorker";
  ownNodes: "ownNodes";
  teaching: "checklist" | "marking" | "report" | "submissions";
}

export type JobName = JobNames[keyof JobNames];

/** All jobs of the main path or of a feature. The type checker names one that is missing. */
export type JobsOf<Owner extends keyof JobNames> = Readonly<Record<JobNames[Owner], JobLoader>>;

export function threadFor(job: JobName, extension: ExtensionContext): ThreadSpec {
  return { module: extension.asAbsolutePath("dist/worker.cjs"), job };
}
