import { runInTimeSlices } from "../../../../platform/index.ts";
import {
  clusterHistoryLimits,
  listClusterHistoryFiles,
  partsToDrop,
  readClusterHistory,
  type ClusterHistoryFile,
  type HistoryPartId,
} from "../../../../sources/saved/index.ts";
import type { RunInFile } from "../../marking/index.ts";
import { ClusterRuns } from "../cluster-runs.ts";

/** The run of our own cluster, while it is going on and is being saved in the cluster's folder. */
export interface RunInMemory {
  readonly id: Pick<HistoryPartId, "cluster" | "run">;
  readonly opened: RunInFile["opened"];
  readonly hasEnded: () => boolean;
}

/**
 * Keeps up with the runs of the cluster in a folder. It reads each saved part once, and follows the running cluster in
 * memory. Only what is saved earns points, so it begins anew if a part that it has taken is deleted or changed.
 */
export class ClusterRunsFollower {
  #runs = new ClusterRuns();
  /** Undefined if the next update must begin anew. */
  #folder: string | undefined;
  /** The parts whose events are taken, from their files or from memory. Oldest first. */
  #taken: readonly ClusterHistoryFile[] = [];
  #followed: RunInMemory | undefined;

  /** Call this after each event, because a run forgets its oldest events. */
  takeEvent(): void {
    if (this.#followed !== undefined) this.#runs.takeNewEvents().next();
  }

  /** Calls must not overlap. */
  async update(folder: string, running?: RunInMemory): Promise<ClusterRuns> {
    const files = await listClusterHistoryFiles(folder);
    const followed = this.#followed;
    const isOver = followed !== undefined && followed.opened.history !== running?.opened.history;
    // The events of a run that goes on without being saved earn no points.
    const isUnsaved = isOver && !followed.hasEnded();
    const taken = folder === this.#folder && !isUnsaved ? this.#takenAmong(files) : undefined;
    if (taken === undefined) [this.#runs, this.#followed] = [new ClusterRuns(), undefined];
    [this.#folder, this.#taken] = [folder, taken ?? []];
    await runInTimeSlices(this.#runs.takeNewEvents());
    if (isOver) this.#followed = undefined;
    if (this.#followed === undefined) await this.#readNewParts(files, running);
    return this.#runs;
  }

  /** The parts that need not be read. Undefined if the events that were taken are no longer those of the files. */
  #takenAmong(files: readonly ClusterHistoryFile[]): readonly ClusterHistoryFile[] | undefined {
    const before = new Map(this.#taken.map((file) => [file.name, file]));
    const isFollowed = (file: ClusterHistoryFile) => isPartOf(file, this.#followed);
    const taken = files.filter((file) => before.has(file.name) || isFollowed(file));
    const isChanged = (file: ClusterHistoryFile, at: number) => {
      const growth = file.bytes - (before.get(file.name)?.bytes ?? 0);
      return file !== files[at] || (isFollowed(file) ? growth < 0 : growth !== 0);
    };
    if (taken.some(isChanged)) return undefined;
    for (const { name } of taken) before.delete(name);
    if (before.size === 0) return taken;
    // A full history drops old parts, but none that earns points.
    const all = [...taken, ...before.values()].map(({ bytes }) => ({ bytes, milestones: [] }));
    const isFirstKept = taken[0]?.name === this.#taken[0]?.name;
    if (!isFirstKept || partsToDrop(all, clusterHistoryLimits).length === 0) return undefined;
    this.#runs.noteGap();
    return taken;
  }

  async #readNewParts(
    files: readonly ClusterHistoryFile[],
    running: RunInMemory | undefined,
  ): Promise<void> {
    if (files.length === this.#taken.length) return;
    const runs = this.#runs;
    // Only the part before a new one tells whether something is missing between them.
    const before = files[this.#taken.length - 1];
    const wanted = files.slice(Math.max(this.#taken.length - 1, 0)).map((file) => ({
      ...file,
      // Another program may hold the file for a while, so the next update tries again.
      read: () =>
        file.read().catch((error: unknown) => {
          this.#folder = undefined;
          throw error;
        }),
    }));
    let last: ClusterHistoryFile | undefined;
    for await (const part of readClusterHistory(wanted)) {
      if (part.file.name === before?.name) continue;
      if (part.isAfterGap) runs.noteGap();
      runs.begin({ file: part.file.name, opened: part.opened });
      await runInTimeSlices(runs.takeNewEvents());
      last = part.file;
    }
    this.#taken = files;
    // The first part of a run may not be readable yet. It grows, and is read again then.
    if (running === undefined || last === undefined || !isPartOf(last, running)) return;
    runs.begin({ file: last.name, opened: running.opened }, runs.seq);
    this.#followed = running;
    await runInTimeSlices(runs.takeNewEvents());
  }
}

function isPartOf({ cluster, run }: HistoryPartId, inMemory: RunInMemory | undefined): boolean {
  return cluster === inMemory?.id.cluster && run === inMemory.id.run;
}
