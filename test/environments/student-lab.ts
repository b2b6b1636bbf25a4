import { basename, join } from "node:path";
import type { Preset } from "../../src/cluster/index.ts";
import { runningCluster, type RunningCluster } from "../../src/commands/index.ts";
import { currentClusterStatus } from "../../src/features/teaching/checklist/cluster-status.ts";
import { runInMemory } from "../../src/features/teaching/vscode/checklist/run-in-memory.ts";
import { Refresher } from "../../src/features/teaching/vscode/checklist/refresher.ts";
import { firstDifference, lastIndex } from "../../src/raft/index.ts";
import { NodeOutput } from "../../src/run/node-output/index.ts";
import { openLiveSource, type LiveCluster } from "../../src/sources/live/index.ts";
import { ClusterHistoryStorage } from "../../src/sources/saved/index.ts";
import { createChecklist, needsRecheck } from "../../src/features/teaching/checklist/index.ts";
import type { LabWorkPaths } from "../../src/features/teaching/checklist/node/index.ts";
import { followLab } from "../features/teaching/support/check-lab-progress.ts";
import type { ClusterView, TraceEvent } from "../../src/trace/index.ts";

/** Fast, but slow enough for a busy computer to keep its leader most of the time. */
const preset: Preset = {
  timing: { electionTimeoutMillis: { min: 500, max: 1000 }, heartbeatMillis: 150 },
  delayMillis: null,
};

/** What Your Lab shows. */
export interface ShownChecklist {
  readonly points: number;
  readonly met: readonly string[];
  readonly leader: string | null;
}

/** What has really happened since the cluster was new. */
export class GroundTruth {
  hasHadLeader = false;
  /** The commands whose commit a client was told. */
  readonly committed: string[] = [];
  /** How many lines each node has printed, by the name of its file. */
  readonly outputLines = new Map<string, number>();
}

interface Started {
  readonly running: RunningCluster;
  readonly cluster: LiveCluster;
  readonly storage: ClusterHistoryStorage;
}

/** A student's workspace with its cluster, saved history and list, connected as the extension connects them. */
export class StudentLab {
  readonly paths: LabWorkPaths;
  /** Everything so far that must never happen. */
  readonly violations: string[] = [];
  truth = new GroundTruth();
  list: ShownChecklist | undefined;
  /** The cluster as it is now, or as it was when it stopped. */
  view: ClusterView | undefined;
  files: Pick<LiveCluster, "filesOf"> | undefined;
  /** The nodes on one side of the partition. */
  cutOff: readonly string[] = [];
  haveLogsEverDiffered = false;
  readonly #refresher = new Refresher(() => this.#refreshList());
  readonly #progress = followLab();
  #started: Started | undefined;
  #isBusy = false;

  constructor(workspace: string) {
    const at = (name: string) => join(workspace, name);
    const [folder, run, report] = [at("raft-lab"), at("last.rafttrace"), at("lab-report.html")];
    this.paths = { workspace, folder, run, report };
  }

  get running(): RunningCluster | undefined {
    return this.#started?.running;
  }

  get cluster(): LiveCluster | undefined {
    return this.#started?.cluster;
  }

  /** True if two logs have different entries at one index. */
  get doLogsDiffer(): boolean {
    const logs = Array.from(this.view?.nodes.values() ?? [], ({ log }) => log);
    return logs.some((one) =>
      logs.some(
        (other) => firstDifference(one, other) <= Math.min(lastIndex(one), lastIndex(other)),
      ),
    );
  }

  async start(size: number, startAnew: boolean): Promise<void> {
    const { folder } = this.paths;
    const failed = (what: string) => (error: unknown) =>
      void this.violations.push(`${what}: ${String(error)}`);
    this.#isBusy = true;
    if (startAnew) [this.truth, this.list] = [new GroundTruth(), undefined];
    const source = await openLiveSource({
      folder,
      size,
      startAnew,
      keepsCrashes: !startAnew,
      preset,
      signal: new AbortController().signal,
      fileFailed: (_node, file, error) => failed(`a warning about ${file}`)(error),
      folderLost: failed("the folder was lost"),
      wroteAgain: failed("a file was written again"),
    });
    const cluster = source.control;
    [this.files, this.cutOff] = [cluster, []];
    const running = runningCluster(source, cluster);
    const outputs = new Map(cluster.known.map(({ id }) => [id, new NodeOutput(id, cluster.known)]));
    running.start({
      onEvent: (event) => {
        this.view = running.history.view;
        this.#progress.takeEvent();
        this.#take(event);
        if (event.node === null) return;
        this.#countOutput(
          cluster,
          event.node,
          outputs.get(event.node)?.linesFor(event).length ?? 0,
        );
      },
      onFinding: ({ text }) => failed("a finding")(text),
    });
    const storage = new ClusterHistoryStorage({
      cluster,
      history: running.history,
      folder,
      about: { members: cluster.members, date: Date.now(), run: { kind: "live" } },
      failed: failed("the history is no longer saved"),
    });
    this.#started = { running, cluster, storage };
    this.#isBusy = false;
    this.#refresher.ask();
  }

  async stop(): Promise<void> {
    const started = this.#started;
    await started?.running.stop();
    // A running node prints its stop, for which the trace has no event.
    for (const { id, life } of started?.running.history.view.nodes.values() ?? []) {
      if (started !== undefined && life.kind === "running")
        this.#countOutput(started.cluster, id, 1);
    }
    await started?.storage.close();
    this.#started = undefined;
    this.#refresher.ask();
  }

  /** Resolves when the files and the saved history hold everything so far. */
  async save(): Promise<void> {
    await Promise.all([this.#started?.storage.saveNewest(), this.cluster?.settled()]);
  }

  async close(): Promise<void> {
    this.#refresher.dispose();
    this.#isBusy = true;
    await this.stop();
  }

  #countOutput(cluster: LiveCluster, node: string, lines: number): void {
    const { outputLines } = this.truth;
    const file = basename(cluster.filesOf(node).nodeOutput);
    outputLines.set(file, (outputLines.get(file) ?? 0) + lines);
  }

  #take(event: TraceEvent): void {
    if (event.kind === "failed") this.violations.push(`a node failed: ${JSON.stringify(event)}`);
    if (event.kind === "noticed" && event.notice.kind === "fileDiffers") {
      this.violations.push(`${event.notice.file} was taken for an edited file`);
    }
    if (event.kind === "roleChanged" && event.role === "leader") this.truth.hasHadLeader = true;
    if (event.kind === "appended" || event.kind === "started") {
      this.haveLogsEverDiffered ||= this.doLogsDiffer;
    }
    if (listEvents.has(event.kind)) this.#refresher.ask();
  }

  async #refreshList(): Promise<void> {
    const { truth, running } = this;
    if (this.#isBusy) return;
    const cluster = running
      ? currentClusterStatus(running.watch.view, running.format.nameOf)
      : "none";
    try {
      await Promise.all([this.cluster?.settled(), this.#started?.storage.save()]);
      const progress = await this.#progress.update(
        this.paths,
        runInMemory(this.running, this.#started?.storage.newestPart),
      );
      if (this.truth !== truth || this.#isBusy) return;
      if (this.#refresher.isAsked && needsRecheck(progress, false)) return;
      const { items } = createChecklist(progress, { isTourTaken: true, cluster }).checklist;
      for (const { id, state, text } of items) {
        if (state === "broken") this.violations.push(`the step ${id} has failed: ${text}`);
      }
      const { requirements } = progress;
      const points = requirements.reduce((sum, each) => sum + each.points, 0);
      if (points < (this.list?.points ?? 0)) {
        const lost = requirements.filter(
          ({ id, verdict }) => verdict !== "met" && this.list?.met.includes(id),
        );
        const reasons = lost.map(({ id, reason }) => `${id}: ${reason}`).join(" ");
        this.violations.push(`the list fell from ${this.list?.points} to ${points}. ${reasons}`);
      }
      const met = requirements.filter(({ verdict }) => verdict === "met").map(({ id }) => id);
      this.list = { points, met, leader: cluster === "none" ? null : cluster.leader };
    } catch (error) {
      if (!this.#isBusy) this.violations.push(`the list cannot be read: ${String(error)}`);
    }
  }
}

/** Those events of a student's actions that refresh the list in the extension. */
const listEvents: ReadonlySet<TraceEvent["kind"]> = new Set([
  "started",
  "crashed",
  "failed",
  "roleChanged",
  "voted",
  "saved",
  "applied",
  "partitioned",
  "allHealed",
] as const);
