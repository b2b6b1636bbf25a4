import { resultOf } from "../../../../cluster/index.ts";
import {
  startOwnSimulation,
  type CommandContext,
  type RunningCluster,
} from "../../../../commands/index.ts";
import { runInTimeSlices, TimeSlicer } from "../../../../platform/index.ts";
import { embeddedRunName } from "../../../../sources/saved/packed/index.ts";
import { runMetadataOf, serializeWholeRun } from "../../../../sources/saved/writing/index.ts";
import { NodeOutputLines } from "../../../../views/presenter/index.ts";
import { ClusterRuns } from "../../checklist/index.ts";
import { AppliedIndexes, nodeFilesFromRun, type StoredNodeFiles } from "../../report/index.ts";
import { labLimits, type StoredCluster } from "./stored-lab.ts";

/** The running cluster of a lab in the web page, and what its events have shown. */
export class LabCluster {
  readonly running: RunningCluster;
  readonly #date: number;
  readonly #runs = new ClusterRuns();
  readonly #indexes = new AppliedIndexes();
  #indexedCount = 0;
  readonly #output: NodeOutputLines;

  /** Repeats the stored cluster, and lets it go on. Undefined if it is beyond the limits. Rejects if the user cancels. */
  static async start(
    stored: StoredCluster,
    context: Pick<CommandContext, "host" | "lab">,
  ): Promise<LabCluster | undefined> {
    const { seed, nodes: size } = stored;
    const start = { seed, size, speed: null, timing: null, isUnreliable: false, without: [] };
    // The last turn before the limit may have gone past it.
    const limits = { ...labLimits, events: 2 * labLimits.events };
    return await context.host.withProgressIfLong("Opening your lab", async (signal) => {
      const repetition = { start, script: stored, limits, signal, progress: () => {} };
      const running = await startOwnSimulation(repetition, context);
      if (running === undefined) return undefined;
      const cluster = new LabCluster(running, stored.date);
      await runInTimeSlices(cluster.#runs.takeNewEvents());
      return cluster;
    });
  }

  private constructor(running: RunningCluster, date: number) {
    const { run, history, watch } = running;
    this.running = running;
    this.#date = date;
    this.#output = new NodeOutputLines(history, run.members);
    const opened = {
      about: null,
      members: run.members,
      history,
      get verdicts() {
        return watch.verdicts;
      },
    };
    this.#runs.begin({ file: embeddedRunName, opened });
  }

  /** What repeats the run up to now. */
  get script(): Pick<StoredCluster, "actions" | "events"> {
    const { actions = [], events = 0 } = this.running.cluster.recipe ?? {};
    return { actions: [...actions], events };
  }

  /** The evidence of all events so far. */
  runs(): ClusterRuns {
    resultOf(this.#runs.takeNewEvents());
    return this.#runs;
  }

  get members() {
    const { history, run } = this.running;
    return history.membersAt(history.count, run.members);
  }

  logs() {
    const { nodes } = this.running.history.view;
    return this.members.flatMap(({ id, name }) => {
      const log = nodes.get(id)?.log;
      return log === undefined ? [] : { name, log };
    });
  }

  /** The files that real nodes would have written. */
  files(): readonly StoredNodeFiles[] {
    const { history } = this.running;
    const from = Math.max(this.#indexedCount, history.start.seq);
    for (const event of history.events(from, history.count)) this.#indexes.take(event);
    this.#indexedCount = history.count;
    const { applied, installed } = this.#indexes;
    return nodeFilesFromRun({ history, to: history.count, applied, installed }, this.members);
  }

  /** The output of all nodes. The times are in milliseconds since 1970. */
  output() {
    this.#output.read(() => false);
    const lines = this.#output.between(this.#output.start, this.#output.end);
    return lines.map((line) => ({ ...line, time: this.#date + line.time }));
  }

  /** The text of a `.rafttrace` with the events that there are at the time of the call. */
  async trace(): Promise<string> {
    const { run, history } = this.running;
    const slicer = new TimeSlicer();
    let whole = "";
    for (const { text } of serializeWholeRun(history, {
      ...runMetadataOf(run),
      date: this.#date,
    })) {
      whole += text;
      if (slicer.isOver) await slicer.rest();
    }
    return whole;
  }
}
