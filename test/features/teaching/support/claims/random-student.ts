import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  createChecklist,
  type LabWindowState,
} from "../../../../../src/features/teaching/checklist/index.ts";
import { checkLabProgress, followLab, withoutPartNumbers } from "../check-lab-progress.ts";
import { labQuestions } from "../../../../../src/features/teaching/report/index.ts";
import {
  readReportSource,
  ReportFile,
  saveAnswers,
  writeReport,
} from "../../../../../src/features/teaching/report/node/index.ts";
import { reportOfClusterHistory } from "../../../../../src/features/teaching/report/report-of-cluster-history.ts";
import { reportOfRun } from "../../../../../src/features/teaching/report/report-of-run.ts";
import { currentClusterStatus } from "../../../../../src/features/teaching/checklist/cluster-status.ts";
import { archiveCluster } from "../../../../../src/sources/live/archive-cluster.ts";
import { openClusterHistory } from "../../../../../src/sources/saved/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import type { DrawnPicture, PictureRequest } from "../../../../../src/views/pictures/index.ts";
import { StudentCluster, type Program } from "./student-cluster.ts";
import { leaderAt, nameOfId } from "./true-cluster.ts";

export const questions = Object.values(labQuestions());

/** What the student has typed, and for which of their clusters. */
interface Answer {
  readonly text: string;
  readonly cluster: StudentCluster;
}

/** A student who mostly follows the lab, and does anything else in between. The seed decides everything. */
export class RandomStudent {
  readonly program: Program;
  /** The number of entries that a teacher's task asks for; undefined without a task file. */
  readonly entriesOfTask: number | undefined;
  cluster: StudentCluster;
  readonly answers = new Map<string, Answer>();
  hasName = false;
  /** Before they write the report, every student looks at all logs. */
  seenLogCount = Infinity;
  /** The saved report: its cluster, and the steps that the list had ticked when it was written. */
  report: { readonly cluster: StudentCluster; readonly done: readonly string[] } | undefined;
  readonly #random: RandomGenerator;
  readonly #paths;
  readonly #followed = followLab();
  #seed: number;
  #typed = 0;

  constructor(seed: number, workspace: string) {
    this.#random = new RandomGenerator(seed ^ 0x1ab);
    this.#seed = 10 * seed;
    this.program = seed % 5 === 3 ? "raftos" : seed % 10 === 4 ? "own" : "ours";
    this.entriesOfTask = seed % 7 === 6 ? 2 : undefined;
    const at = (name: string) => join(workspace, name);
    this.#paths = {
      workspace,
      folder: at("raft-lab"),
      run: at("run.rafttrace"),
      report: at("lab-report.html"),
      isOwnProgram: this.program !== "ours",
      hasOwnFiles: this.program === "raftos",
    };
    this.cluster = this.#newCluster();
  }

  /** Does the lab. `look` is called whenever the student looks at the list, and `read` after each report. */
  async work(look: () => Promise<void>, read: () => Promise<void>): Promise<void> {
    const random = this.#random;
    if (this.entriesOfTask !== undefined) {
      const task = {
        nodes: 4,
        entries: this.entriesOfTask,
        points: { leader: 2, crash: 2, partition: 2, entries: 2, agree: 2 },
      };
      await writeFile(join(this.#paths.workspace, "lab.jsonc"), JSON.stringify(task));
    }
    const write = () => this.#writeReport().then(read);
    const startsOver = this.program === "ours" && random.happens(0.25);
    for (const isLast of startsOver ? [false, true] : [true]) {
      await this.cluster.start();
      this.seenLogCount = this.#seed % 4;
      const plan = this.#plan(startsOver ? 0.1 : 0.45);
      const early = random.happens(0.3) ? random.below(plan.length) : -1;
      for (const [at, step] of plan.entries()) {
        await step();
        if (at === early) await write();
        if (random.happens(0.15)) await this.#answer(random.below(questions.length));
        if (random.happens(0.2)) await look();
      }
      await write();
      for (const [at, question] of questions.entries())
        if (!this.answers.has(question) && random.happens(0.95)) await this.#answer(at);
      if (random.happens(0.9)) await this.#typeName();
      await look();
      if (isLast) break;
      await this.cluster.stop();
      await archiveCluster(this.#paths.folder);
      this.cluster = this.#newCluster();
    }
    for (const at of startsOver ? [0, 1] : []) {
      await this.#answer(at, random.happens(0.5));
      await look();
    }
    await this.cluster.stop();
  }

  get tourChapters(): readonly boolean[] {
    return [1, 2, 3].map((chapter) => chapter <= this.#seed % 3);
  }

  /** What the side bar shows now. */
  async list() {
    const { cluster, program } = this;
    await cluster.save();
    const progress = await this.#followed.update(this.#paths, cluster.inMemory);
    assert.deepEqual(
      withoutPartNumbers(progress),
      withoutPartNumbers(await checkLabProgress(this.#paths)),
      "the list that has followed the events differs from one that is computed afresh",
    );
    const now: LabWindowState = {
      isTourTaken: this.#seed % 20 < 10,
      tourChapters: this.tourChapters,
      isOwnProgram: program !== "ours",
      scripts: program === "raftos" ? { tasks: [] } : undefined,
      hasSubmitted: cluster.truth.submitted.size > 0,
      seenLogs: progress.logs.slice(0, this.seenLogCount),
      cluster: cluster.isRunning ? currentClusterStatus(cluster.history.view, nameOfId) : "none",
    };
    return { progress, ...createChecklist(progress, now) };
  }

  /** The report as data, and what each of its pictures was drawn from. */
  async reportAsData() {
    const { source, folder } = this.#source;
    const found = await readReportSource(source, folder, {});
    assert(found.kind === "source", JSON.stringify(found));
    const drawn = new Map<DrawnPicture, PictureRequest>();
    const draw = (request: PictureRequest) => {
      const picture = { svg: "<svg/>", width: request.width, height: 100 };
      drawn.set(picture, request);
      return picture;
    };
    const options = { draw };
    const report =
      found.run === null
        ? reportOfClusterHistory(
            await openClusterHistory(found.clusterHistory ?? []),
            found.lab,
            options,
          )
        : reportOfRun({ ...found.run, files: found.lab.view() }, options);
    return { report, drawn };
  }

  savedHtml(): Promise<string> {
    return readFile(this.#paths.report, "utf8");
  }

  get #source() {
    const { folder, run } = this.#paths;
    if (this.program === "ours") return { source: folder, folder: null };
    return { source: run, folder: this.program === "raftos" ? folder : null };
  }

  #newCluster(): StudentCluster {
    const size = this.#random.happens(0.25) ? 5 : 3;
    return new StudentCluster({
      ...this.#paths,
      program: this.program,
      size,
      seed: ++this.#seed,
      onEvent: () => this.#followed.takeEvent(),
    });
  }

  /** The steps of the lab, of which some are skipped, with detours between them. */
  #plan(disorder: number): readonly (() => unknown)[] {
    const [random, { cluster }] = [this.#random, this];
    const { truth } = cluster;
    const up = () => [...truth.now.states.keys()];
    const down = () => truth.names.filter((name) => !truth.now.states.has(name));
    const crash = (node: string | undefined) =>
      node && cluster.crash(node, this.program === "raftos" && random.happens(0.5));
    const crashLeader = () => crash(leaderAt(truth.now) ?? random.pick(up()));
    const restart = (node = random.pick(down())) => node && cluster.restart(node);
    const heal = () => truth.now.cutOff.length > 0 && cluster.heal();
    const isolate = (node = leaderAt(truth.now)) => node && (heal(), cluster.partition([node]));
    const lab = [
      () => {},
      crashLeader,
      () => {
        do crashLeader();
        while (up().length >= truth.majority);
        cluster.wait(3000);
      },
      () => {
        while (up().length < truth.majority) restart();
      },
      () => cluster.submit(),
      () => (heal(), down().forEach((node) => restart(node))),
    ];
    const stopAndStart = async () => {
      if (this.program !== "ours") return;
      await cluster.stop();
      await cluster.start(random.happens(0.6));
    };
    const detours = [
      [() => cluster.submit()],
      [() => crash(random.pick(up()))],
      [() => restart()],
      [() => isolate(random.pick(truth.names)), () => cluster.submit(), heal],
      [() => (isolate(), cluster.submit()), () => cluster.submit(), heal],
      [() => isolate()],
      [stopAndStart],
    ];
    return lab
      .flatMap((step) => [
        ...(random.happens(disorder / 4) ? [] : [step]),
        ...(random.happens(disorder) ? (random.pick(detours) ?? []) : []),
      ])
      .map((step) => async () => {
        await step();
        cluster.wait(random.happens(disorder / 2) ? random.below(1500) : 3000 + random.below(1000));
      });
  }

  async #writeReport(): Promise<void> {
    this.seenLogCount = Infinity;
    const { items } = (await this.list()).checklist;
    const request = { ...this.#source, out: this.#paths.report, replaces: true };
    assert.equal((await writeReport(request)).kind, "written");
    const done = items.flatMap(({ id, state }) => (state === "done" ? id : []));
    this.report = { cluster: this.cluster, done };
  }

  /** Types into the list. To keep an answer is to save the same text again. */
  async #answer(at: number, keeps = false): Promise<void> {
    const question = questions[at] ?? assert.fail();
    const text =
      (keeps ? this.answers.get(question)?.text : undefined) ?? `Answer ${++this.#typed}.`;
    const id = this.program === "ours" ? this.cluster.id : undefined;
    await saveAnswers(this.#paths.report, new Map([[question, text]]), id);
    this.answers.set(question, { text, cluster: this.cluster });
  }

  async #typeName(): Promise<void> {
    const file = new ReportFile(this.#paths.report, () => {});
    file.type({ kind: "name", label: "Name", repeats: 0 }, "Ada");
    await file.save();
    this.hasName = true;
  }
}
