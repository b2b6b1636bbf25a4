import { labProgressOf, type LabWork } from "../lab-work.ts";
import type { LabProgress } from "../progress.ts";
import { ClusterRunsFollower, type RunInMemory } from "./cluster-runs-follower.ts";
import type { LabWorkPaths } from "./lab-work-reader.ts";

/** Joins what a student's files show with the runs of their cluster, the newest of which is in memory. */
export class LabProgressFollower {
  readonly #readWork: (paths: LabWorkPaths) => Promise<LabWork>;
  readonly #runs = new ClusterRunsFollower();

  constructor(readWork: (paths: LabWorkPaths) => Promise<LabWork>) {
    this.#readWork = readWork;
  }

  /** Call this after each event of the running cluster. */
  takeEvent(): void {
    this.#runs.takeEvent();
  }

  /** Calls must not overlap. */
  async update(paths: LabWorkPaths, running?: RunInMemory): Promise<LabProgress> {
    const runs =
      paths.isOwnProgram === true ? undefined : await this.#runs.update(paths.folder, running);
    const work = await this.#readWork({ ...paths, hasKeptRuns: runs?.isEmpty === false });
    return labProgressOf(work, runs);
  }
}
