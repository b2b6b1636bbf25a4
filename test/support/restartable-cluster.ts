import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { Action } from "../../src/cluster/index.ts";
import type { NodeId } from "../../src/raft/index.ts";
import { History } from "../../src/run/history/index.ts";
import {
  ClusterHistoryStorage,
  listClusterHistoryFiles,
  openClusterHistory,
} from "../../src/sources/saved/index.ts";
import { fairWeather, Simulator } from "../../src/sources/simulator/index.ts";
import type { Report } from "../../src/features/teaching/report/model.ts";
import { readReportSource } from "../../src/features/teaching/report/node/read-report-source.ts";
import { reportOfClusterHistory } from "../../src/features/teaching/report/report-of-cluster-history.ts";
import { leaderIn, type TraceEvent } from "../../src/trace/index.ts";
import { WrittenCluster } from "../logs/written-cluster.ts";

const timing = { electionTimeoutMillis: { min: 1200, max: 4800 }, heartbeatMillis: 600 };
const weather = { ...fairWeather, delay: { min: 100, max: 300 } };

type Limits = NonNullable<ConstructorParameters<typeof ClusterHistoryStorage>[0]["limits"]>;

/** A simulated cluster of three nodes that is started again and again, with the folder that a live one would have. */
export class RestartableCluster {
  readonly folder: string;
  /** All that happened in each run, whatever the folder has kept of it. */
  readonly runs: History[] = [];
  readonly #seed: number;
  readonly #limits: Limits;
  readonly #written = new WrittenCluster();
  #now: { readonly simulator: Simulator; readonly storage: ClusterHistoryStorage } | undefined;
  #actions = 0;

  private constructor(folder: string, seed: number, limits: Limits) {
    this.folder = folder;
    this.#seed = seed;
    this.#limits = limits;
  }

  static async open(
    context: TestContext,
    seed: number,
    limits: Limits = {},
  ): Promise<RestartableCluster> {
    const home = await mkdtemp(join(tmpdir(), "raft-lab-sittings-"));
    context.after(() => rm(home, { recursive: true, force: true }));
    // Simulated time passes so fast that every cluster would seem to be under load.
    return new RestartableCluster(home, seed, { loadMillis: 0, ...limits });
  }

  get history(): History {
    return this.runs.at(-1) ?? assert.fail("the cluster was never started");
  }

  get storage(): ClusterHistoryStorage {
    return this.#now?.storage ?? assert.fail("the cluster does not run");
  }

  get leader(): NodeId | undefined {
    return leaderIn(this.history.view)?.id;
  }

  /** Starts the nodes with what they had at the end of the last run. */
  async start(): Promise<void> {
    const nodes = [...(this.runs.at(-1)?.view.nodes.values() ?? [])];
    const saved = new Map(
      nodes.map(({ id, currentTerm, votedFor, log }) => [id, { currentTerm, votedFor, log }]),
    );
    const seed = 100 * this.#seed + this.runs.length;
    const simulator = new Simulator({ seed, size: 3, timing, weather, saved });
    const history = new History();
    const day = this.runs.push(history) * 86_400_000;
    simulator.subscribe((event: TraceEvent) => {
      history.take(event);
      this.#written.take({ ...event, time: day + event.time });
    });
    simulator.runUntil(simulator.now + 1, () => false);
    await this.#writeFiles();
    const about = { members: simulator.members, date: day, run: { kind: "live" } } as const;
    const { folder } = this;
    const failed = (error: unknown) => assert.ifError(error);
    const storage = new ClusterHistoryStorage({
      cluster: simulator,
      history,
      folder,
      about,
      limits: this.#limits,
      failed,
    });
    this.#now = { simulator, storage };
    await storage.save();
  }

  /** Lets the cluster run, after an action if there is one. The storage writes every second. */
  async run(millis: number, action?: Action): Promise<void> {
    const { simulator, storage } = this.#now ?? assert.fail("the cluster does not run");
    if (action !== undefined) simulator.act(`a${this.#actions++}`, action);
    for (let left = millis; left > 0; left -= 1000) {
      simulator.runUntil(simulator.now + Math.min(left, 1000), () => false);
      await storage.save();
    }
  }

  /** Runs until a node other than `before` leads, and has committed its first entry. */
  async elect(before?: NodeId): Promise<NodeId> {
    while (this.leader === undefined || this.leader === before) await this.run(1000);
    await this.run(2000);
    return this.leader ?? (await this.elect(before));
  }

  submit(): Promise<void> {
    return this.run(2000, { kind: "submit", node: null, command: `{"x": ${this.#actions}}` });
  }

  async stop(): Promise<void> {
    await this.storage.close();
    this.#now = undefined;
    await this.#writeFiles();
  }

  /** The report of the folder, without its pictures, and the cluster history behind it. */
  async report() {
    const source = await readReportSource(this.folder, null, {});
    assert(source.kind === "source");
    const clusterHistory = await openClusterHistory(await listClusterHistoryFiles(this.folder));
    const report: Report = reportOfClusterHistory(clusterHistory, source.lab, {
      draw: ({ width }) => ({
        svg: `<svg xmlns="http://www.w3.org/2000/svg"/>`,
        width,
        height: 100,
      }),
    });
    return { source, clusterHistory, report, text: JSON.stringify(report) };
  }

  async #writeFiles(): Promise<void> {
    for (const [name, text] of this.#written.files())
      await writeFile(join(this.folder, name), text);
  }
}
