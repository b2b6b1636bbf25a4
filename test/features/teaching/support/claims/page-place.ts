import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { presets } from "../../../../../src/cluster/index.ts";
import { Lab } from "../../../../../src/commands/index.ts";
import { noAnswers } from "../../../../../src/features/teaching/answers/index.ts";
import {
  reportOfRun,
  type ReportOptions,
} from "../../../../../src/features/teaching/report/report-of-run.ts";
import { LabCluster } from "../../../../../src/features/teaching/web/lab/lab-cluster.ts";
import { writeLabReport } from "../../../../../src/features/teaching/web/lab/lab-report.ts";
import { labTaskOf } from "../../../../../src/features/teaching/web/lab/lab-task.ts";
import {
  pageChecklist,
  pageLabProgress,
  reportRecordOf,
  withTypedAnswer,
  type PageLabState,
} from "../../../../../src/features/teaching/web/lab/page-lab-state.ts";
import {
  newLab,
  parseLab,
  serializeLab,
} from "../../../../../src/features/teaching/web/lab/stored-lab.ts";
import { archiveCluster } from "../../../../../src/sources/live/archive-cluster.ts";
import { embeddedFiles, embeddedRunName } from "../../../../../src/sources/saved/packed/index.ts";
import { openRunFromBytes } from "../../../../../src/sources/saved/reading/index.ts";
import { weatherForPreset } from "../../../../../src/sources/simulator/index.ts";
import { ScriptedHost } from "../../../../unit/commands/scripted-host.ts";
import { teachersTaskOf, type LabPlace, type Viewer } from "./lab-place.ts";
import { StudentCluster } from "./student-cluster.ts";

/** The lab of the web page. Each look is a reload: the page repeats the student's cluster from its stored text. */
export class PagePlace implements LabPlace {
  readonly isWebPage = true;
  readonly program = "ours";
  readonly network = { timing: presets.watch.timing, weather: weatherForPreset(presets.watch) };
  readonly entriesOfTask: number | undefined;
  readonly reportFile: string;
  /** The true cluster writes the files here that real nodes would write. The page never reads them. */
  readonly #folder: string;
  #state: PageLabState;

  constructor(seed: number, workspace: string) {
    const given = teachersTaskOf(seed);
    const packed = given && {
      id: "",
      lab: JSON.stringify({ ...given, questions: [] }),
      task: null,
    };
    const task = labTaskOf(packed) ?? assert.fail();
    const taskId = packed?.id ?? null;
    this.#state = { task, taskId, stored: newLab(3), name: "", practice: undefined };
    this.entriesOfTask = given?.entries;
    this.reportFile = join(workspace, "lab-report.html");
    this.#folder = join(workspace, "true-files");
  }

  async open(): Promise<void> {}

  newCluster(size: number, seed: number): StudentCluster {
    const { program, network } = this;
    const paths = { folder: this.#folder, run: "" };
    return new StudentCluster({ ...paths, program, network, size, seed, onEvent: () => {} });
  }

  async startOver(): Promise<void> {
    await archiveCluster(this.#folder);
  }

  list(viewer: Viewer) {
    return this.#afterReload(viewer, (cluster, lab) => {
      const progress = pageLabProgress(this.#state, cluster);
      const stored = this.#state.stored.cluster;
      return { progress, ...pageChecklist(progress, stored, lab, viewer.isTourTaken) };
    });
  }

  writeReport(viewer: Viewer): Promise<void> {
    return this.#afterReload(viewer, async (cluster) => {
      const state = this.#state;
      const report = reportRecordOf(state, pageLabProgress(state, cluster));
      const html = await writeLabReport(state, cluster, noAnswers, () => Promise.resolve([]));
      await writeFile(this.reportFile, html);
      this.#state = { ...state, stored: { ...state.stored, report } };
    });
  }

  async reportAsData(options: ReportOptions) {
    const files = embeddedFiles(await readFile(this.reportFile));
    const run = files.find(({ name }) => name === embeddedRunName) ?? assert.fail();
    const opened = await openRunFromBytes(await run.unpack());
    assert(opened.kind === "run");
    return reportOfRun({ ...opened, files: null, problem: null }, options);
  }

  saveAnswer(question: string, text: string, cluster: StudentCluster): Promise<void> {
    this.#store({ cluster, seenLogCount: 0 });
    this.#state = { ...this.#state, stored: withTypedAnswer(this.#state.stored, question, text) };
    return Promise.resolve();
  }

  saveName(name: string): Promise<void> {
    this.#state = { ...this.#state, name };
    return Promise.resolve();
  }

  #store({ cluster, seenLogCount }: Pick<Viewer, "cluster" | "seenLogCount">): void {
    const { seed, actions, events } = cluster.script;
    const [nodes, hasSeenLogs] = [cluster.truth.names.length, seenLogCount > 0];
    const repeated = { seed, nodes, date: 86_400_000, actions: [...actions], events, hasSeenLogs };
    const text = serializeLab({ ...this.#state.stored, cluster: repeated });
    this.#state = { ...this.#state, stored: parseLab(text) ?? assert.fail(text) };
  }

  async #afterReload<Result>(
    viewer: Viewer,
    use: (cluster: LabCluster, lab: Lab) => Result | Promise<Result>,
  ): Promise<Result> {
    this.#store(viewer);
    const lab = new Lab();
    const stored = this.#state.stored.cluster;
    const cluster = await LabCluster.start(stored, { host: new ScriptedHost(), lab });
    try {
      assert(cluster !== undefined);
      assert.equal(cluster.running.history.count, stored.events, "the page shows another moment");
      return await use(cluster, lab);
    } finally {
      await lab.close();
    }
  }
}
