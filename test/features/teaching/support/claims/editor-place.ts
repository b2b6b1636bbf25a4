import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { currentClusterStatus } from "../../../../../src/features/teaching/checklist/cluster-status.ts";
import {
  createChecklist,
  type LabWindowState,
} from "../../../../../src/features/teaching/checklist/index.ts";
import {
  readReportSource,
  ReportFile,
  saveAnswers,
  writeReport,
} from "../../../../../src/features/teaching/report/node/index.ts";
import { reportOfClusterHistory } from "../../../../../src/features/teaching/report/report-of-cluster-history.ts";
import {
  reportOfRun,
  type ReportOptions,
} from "../../../../../src/features/teaching/report/report-of-run.ts";
import { archiveCluster } from "../../../../../src/sources/live/archive-cluster.ts";
import { openClusterHistory } from "../../../../../src/sources/saved/index.ts";
import { fairWeather } from "../../../../../src/sources/simulator/index.ts";
import { checkLabProgress, followLab, withoutPartNumbers } from "../check-lab-progress.ts";
import { teachersTaskOf, type LabPlace, type Viewer } from "./lab-place.ts";
import { StudentCluster, type Program } from "./student-cluster.ts";
import { nameOfId } from "./true-cluster.ts";

/** A workspace of VS Code, with our cluster or with the student's own nodes. */
export class EditorPlace implements LabPlace {
  readonly isWebPage = false;
  readonly program: Program;
  readonly network = {
    timing: { electionTimeoutMillis: { min: 1200, max: 2400 }, heartbeatMillis: 600 },
    weather: { ...fairWeather, delay: { min: 30, max: 150 } },
  };
  readonly entriesOfTask: number | undefined;
  readonly reportFile: string;
  readonly #task;
  readonly #paths;
  readonly #followed = followLab();

  constructor(seed: number, workspace: string) {
    this.program = seed % 5 === 3 ? "raftos" : seed % 10 === 4 ? "own" : "ours";
    this.#task = teachersTaskOf(seed);
    this.entriesOfTask = this.#task?.entries;
    this.reportFile = join(workspace, "lab-report.html");
    this.#paths = {
      workspace,
      folder: join(workspace, "raft-lab"),
      run: join(workspace, "run.rafttrace"),
      report: this.reportFile,
      isOwnProgram: this.program !== "ours",
      hasOwnFiles: this.program === "raftos",
    };
  }

  async open(): Promise<void> {
    if (this.#task === undefined) return;
    await writeFile(join(this.#paths.workspace, "lab.jsonc"), JSON.stringify(this.#task));
  }

  newCluster(size: number, seed: number): StudentCluster {
    const { program, network } = this;
    const onEvent = () => this.#followed.takeEvent();
    return new StudentCluster({ ...this.#paths, program, network, size, seed, onEvent });
  }

  async startOver(): Promise<void> {
    await archiveCluster(this.#paths.folder);
  }

  async list({ cluster, seenLogCount, isTourTaken, tourChapters }: Viewer) {
    const progress = await this.#followed.update(this.#paths, cluster.inMemory);
    assert.deepEqual(
      withoutPartNumbers(progress),
      withoutPartNumbers(await checkLabProgress(this.#paths)),
      "the list that has followed the events differs from one that is computed afresh",
    );
    const now: LabWindowState = {
      isTourTaken,
      tourChapters,
      isOwnProgram: this.program !== "ours",
      scripts: this.program === "raftos" ? { tasks: [] } : undefined,
      hasSubmitted: cluster.truth.submitted.size > 0,
      seenLogs: progress.logs.slice(0, seenLogCount),
      cluster: cluster.isRunning ? currentClusterStatus(cluster.history.view, nameOfId) : "none",
    };
    return { progress, ...createChecklist(progress, now) };
  }

  async writeReport(): Promise<void> {
    const request = { ...this.#source, out: this.reportFile, replaces: true };
    assert.equal((await writeReport(request)).kind, "written");
  }

  async reportAsData(options: ReportOptions) {
    const { source, folder } = this.#source;
    const found = await readReportSource(source, folder, {});
    assert(found.kind === "source", JSON.stringify(found));
    if (found.run !== null) return reportOfRun({ ...found.run, files: found.lab.view() }, options);
    const history = await openClusterHistory(found.clusterHistory ?? []);
    return reportOfClusterHistory(history, found.lab, options);
  }

  async saveAnswer(question: string, text: string, cluster: StudentCluster): Promise<void> {
    const id = this.program === "ours" ? cluster.id : undefined;
    await saveAnswers(this.reportFile, new Map([[question, text]]), id);
  }

  async saveName(name: string): Promise<void> {
    const file = new ReportFile(this.reportFile, () => {});
    file.type({ kind: "name", label: "Name", repeats: 0 }, name);
    await file.save();
  }

  get #source() {
    const { folder, run } = this.#paths;
    if (this.program === "ours") return { source: folder, folder: null };
    return { source: run, folder: this.program === "raftos" ? folder : null };
  }
}
