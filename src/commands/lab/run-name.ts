import type { Run } from "../../run/index.ts";

/** The name of a run's file, scenario, test or project. Undefined for the run of our own cluster, which has none. */
export function runName({ description: { file, about } }: Run): string | undefined {
  if (file !== undefined) return file.name;
  if (about?.kind === "recording") return about.test;
  return about?.kind === "scenario" || about?.kind === "ownNodes" ? about.name : undefined;
}
