import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { labQuestions } from "../../../../../src/features/teaching/report/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import type { DrawnPicture, PictureRequest } from "../../../../../src/views/pictures/index.ts";
import type { LabPlace } from "./lab-place.ts";
import type { Program, StudentCluster } from "./student-cluster.ts";
import { leaderAt } from "./true-cluster.ts";

export const questions = Object.values(labQuestions());

/** What the student has typed, and for which of their clusters. */
interface Answer {
  readonly text: string;
  readonly cluster: StudentCluster;
}

/** A student who mostly follows the lab, and does anything else in between. The seed decides everything. */
export class RandomStudent {
  readonly place: LabPlace;
  cluster: StudentCluster;
  readonly answers = new Map<string, Answer>();
  hasName = false;
  /** True if the student has typed something that the saved report lacks. */
  hasEdits = false;
  /** Before they write the report, every student looks at all logs. */
  seenLogCount = Infinity;
  /** The saved report: its cluster, and the steps that the list had ticked when it was written. */
  report: { readonly cluster: StudentCluster; readonly done: readonly string[] } | undefined;
  readonly #random: RandomGenerator;
  #seed: number;
  #typed = 0;

  constructor(seed: number, place: LabPlace) {
    this.#random = new RandomGenerator(seed ^ 0x1ab);
    this.#seed = 10 * seed;
    this.place = place;
    this.cluster = this.#newCluster();
  }

  get program(): Program {
    return this.place.program;
  }

  /** Does the lab. `look` is called whenever the student looks at the list, and `read` after each report. */
  async work(look: () => Promise<void>, read: () => Promise<void>): Promise<void> {
    const [random, { place }] = [this.#random, this];
    await place.open();
    const write = () => this.#writeReport().then(read);
    const startsOver = this.program === "ours" && random.happens(0.25);
    for (const isLast of startsOver ? [false, true] : [true]) {
      await this.cluster.start();
      this.seenLogCount = place.isWebPage ? 3 * (this.#seed % 2) : this.#seed % 4;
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
      if (this.hasEdits && random.happens(0.8)) await write().then(look);
      if (isLast) break;
      await this.cluster.stop();
      await place.startOver();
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

  get isTourTaken(): boolean {
    return this.#seed % 20 < 10;
  }

  /** What the list shows now. */
  async list() {
    await this.cluster.save();
    return await this.place.list(this);
  }

  /** The report as data, and what each of its pictures was drawn from. */
  async reportAsData() {
    const drawn = new Map<DrawnPicture, PictureRequest>();
    const draw = (request: PictureRequest) => {
      const picture = { svg: "<svg/>", width: request.width, height: 100 };
      drawn.set(picture, request);
      return picture;
    };
    return { report: await this.place.reportAsData({ draw }), drawn };
  }

  savedHtml(): Promise<string> {
    return readFile(this.place.reportFile, "utf8");
  }

  #newCluster(): StudentCluster {
    return this.place.newCluster(this.#random.happens(0.25) ? 5 : 3, ++this.#seed);
  }

  /** The steps of the lab, of which some are skipped, with detours between them. */
  #plan(disorder: number): readonly (() => unknown)[] {
    const [random, { cluster }] = [this.#random, this];
    const { truth } = cluster;
    // The times below suit an election timeout of up to 2.4 s.
    const slowness = this.place.network.timing.electionTimeoutMillis.max / 2400;
    const wait = (millis: number) => cluster.wait(Math.round(slowness * millis));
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
        wait(3000);
      },
      () => {
        while (up().length < truth.majority) restart();
      },
      () => cluster.submit(),
      () => (heal(), down().forEach((node) => restart(node))),
    ];
    const stopAndStart = async () => {
      if (this.program !== "ours" || this.place.isWebPage) return;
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
        wait(random.happens(disorder / 2) ? random.below(1500) : 3000 + random.below(1000));
      });
  }

  async #writeReport(): Promise<void> {
    this.seenLogCount = Infinity;
    const { items } = (await this.list()).checklist;
    await this.place.writeReport(this);
    this.hasEdits = false;
    const done = items.flatMap(({ id, state }) => (state === "done" ? id : []));
    this.report = { cluster: this.cluster, done };
  }

  /** Types into the list. To keep an answer is to save the same text again. */
  async #answer(at: number, keeps = false): Promise<void> {
    const question = questions[at] ?? assert.fail();
    const text =
      (keeps ? this.answers.get(question)?.text : undefined) ?? `Answer ${++this.#typed}.`;
    await this.place.saveAnswer(question, text, this.cluster);
    this.hasEdits ||= this.place.isWebPage && text !== this.answers.get(question)?.text;
    this.answers.set(question, { text, cluster: this.cluster });
  }

  async #typeName(): Promise<void> {
    await this.place.saveName("Ada");
    this.hasEdits ||= this.place.isWebPage && !this.hasName;
    this.hasName = true;
  }
}
