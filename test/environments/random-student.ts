import {
  copyFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Action } from "../../src/cluster/index.ts";
import { RandomGenerator } from "../../src/sources/simulator/random-generator.ts";
import { defaultTask } from "../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../src/features/teaching/marking/node/index.ts";
import { writeReport } from "../../src/features/teaching/report/node/index.ts";
import { leaderIn } from "../../src/trace/index.ts";
import type { ImitatedEditor } from "./imitated-editor.ts";
import type { ImitatedFileSystem } from "./imitated-file-system.ts";
import { disagreementsOf, violationsOf } from "./invariants.ts";
import type { StudentLab } from "./student-lab.ts";

const movesPerSeed = 14;
/** Only a failure waits this long. */
const restTimeoutMillis = 40_000;

/** Does the lab in a random order and edits no file. The seed fixes the choices, but not the timing. */
export class RandomStudent {
  /** The moves so far, for the report of a failure. */
  readonly moves: string[] = [];
  readonly #random: RandomGenerator;
  readonly #lab: StudentLab;
  readonly #editor: ImitatedEditor;
  readonly #imitation: ImitatedFileSystem;
  #size = 3;
  #entries = 0;

  constructor(
    seed: number,
    lab: StudentLab,
    editor: ImitatedEditor,
    imitation: ImitatedFileSystem,
  ) {
    this.#random = new RandomGenerator(seed);
    this.#lab = lab;
    this.#editor = editor;
    this.#imitation = imitation;
  }

  /** @throws at the first violation */
  async play(): Promise<void> {
    await this.#lab.start(this.#size, false);
    await this.#rest();
    await this.#openLog();
    for (let move = 0; move < movesPerSeed; move++) {
      this.#disturb();
      await this.#pick(this.#lab.running ? this.#whileRunning() : this.#whileStopped())();
      // An impatient student goes on while the cluster still works.
      if (this.#happens(0.5)) await this.#rest();
      else await setTimeout(this.#random.next() * 200);
    }
    await this.#stop();
    await this.#rest();
    await this.#checkMarks(this.#lab.paths.folder, this.#lab.list?.points ?? 0);
    this.#check();
  }

  #whileRunning(): readonly (() => Promise<void>)[] {
    const view = this.#lab.running?.watch.view;
    const nodes = [...(view?.nodes.values() ?? [])];
    const idsOf = (kind: string) =>
      nodes.filter(({ life }) => life.kind === kind).map(({ id }) => id);
    const [up, down] = [idsOf("running"), idsOf("crashed")];
    const leader = view && leaderIn(view)?.id;
    const anyUp = () => (leader !== undefined && this.#happens(0.7) ? leader : this.#pick(up));
    return [
      ...times(up.length > 0 ? 3 : 0, () => this.#perform({ kind: "crash", node: anyUp() })),
      ...times(3 * down.length, () => this.#perform({ kind: "restart", node: this.#pick(down) })),
      ...times(up.length > 0 ? 5 : 0, () => this.#submit(this.#happens(0.3) ? anyUp() : null)),
      ...times(up.length > 0 ? 2 : 0, () => this.#partition([anyUp()])),
      ...times(this.#lab.cutOff.length > 0 ? 3 : 0, () => this.#partition([])),
      ...times(2, () => this.#openLog()),
      ...times(2, () => this.#stop()),
      () => this.#report(),
    ];
  }

  #whileStopped(): readonly (() => Promise<void>)[] {
    return [
      ...times(5, () => this.#start(false)),
      ...times(3, () => this.#start(true)),
      () => this.#openLog(),
      () => this.#report(),
    ];
  }

  async #start(startAnew: boolean): Promise<void> {
    if (startAnew) this.#size = this.#pick([3, 3, 5]);
    this.moves.push(startAnew ? `start over with ${this.#size}` : "continue");
    await this.#lab.start(this.#size, startAnew);
  }

  async #stop(): Promise<void> {
    this.moves.push("stop");
    await this.#lab.stop();
    if (this.#imitation.environment.convertsLineEnds !== true) return;
    for (const path of this.#files(true)) {
      const text = readFileSync(path, "latin1");
      // Git leaves a file with a zero byte or a CR alone.
      if (text.includes("\0") || text.includes("\r")) continue;
      writeFileSync(path, text.replaceAll("\n", "\r\n"), "latin1");
      this.#imitation.changed(path);
    }
  }

  async #perform(action: Action): Promise<void> {
    this.moves.push(Object.values(action).join(" "));
    await this.#lab.running?.perform(action, AbortSignal.timeout(restTimeoutMillis));
  }

  async #partition(cutOff: readonly string[]): Promise<void> {
    const others = this.#lab.cluster?.members
      .map(({ id }) => id)
      .filter((id) => !cutOff.includes(id));
    this.#lab.cutOff = cutOff;
    await this.#perform(
      cutOff.length === 0
        ? { kind: "healAll" }
        : { kind: "partition", groups: [cutOff, others ?? []] },
    );
  }

  /** Without a majority no reply comes, so the student waits only for a moment. */
  async #submit(node: string | null): Promise<void> {
    const { running, truth } = this.#lab;
    const command = `{"x${++this.#entries}": ${this.#entries}}`;
    this.moves.push(`submit ${command} to ${node ?? "the leader"}`);
    const outcome = await running?.perform(
      { kind: "submit", node, command },
      AbortSignal.timeout(600),
    );
    if (outcome?.kind === "answered" && outcome.answer.kind === "committed")
      truth.committed.push(command);
  }

  async #openLog(): Promise<void> {
    const node = `n${1 + Math.floor(this.#random.next() * this.#size)}`;
    this.moves.push(`open the log of ${node}`);
    const path = this.#lab.files?.filesOf(node).log;
    if (path !== undefined) await this.#editor.show(path);
  }

  async #report(): Promise<void> {
    this.moves.push("report");
    const { paths, list } = this.#lab;
    await this.#lab.save();
    const request = { source: paths.folder, folder: null, out: paths.report, replaces: true };
    const outcome = await writeReport({ ...request });
    if (outcome.kind !== "written") throw new Error(`no report: ${JSON.stringify(outcome)}`);
    await this.#checkMarks(paths.report, list?.points ?? 0);
  }

  /** The teacher must give at least the points that the list has shown. */
  async #checkMarks(submission: string, shown: number): Promise<void> {
    const { points, requirements, uncounted, problem } = await markSubmission(
      submission,
      defaultTask,
    );
    const missed = requirements
      .filter(({ verdict }) => verdict !== "met")
      .map(({ reason }) => reason);
    if (points >= shown && uncounted.length === 0) return;
    const reasons = [problem ?? "", ...uncounted, ...missed].join(" ");
    throw new Error(`the list showed ${shown} points, and the marking gives ${points}. ${reasons}`);
  }

  /** What the computer does behind the student's back. */
  #disturb(): void {
    const { holdsFiles, isSynced, sleeps } = this.#imitation.environment;
    if (holdsFiles === true) {
      for (const path of this.#files(true))
        if (this.#happens(0.2)) this.#imitation.hold(path, 300, this.#happens(0.7));
      if (this.#happens(0.1)) {
        this.moves.push("(.running.json is held)");
        this.#imitation.hold(join(this.#lab.paths.folder, ".running.json"), 4500, true);
      }
    }
    if (isSynced === true && this.#happens(0.2)) {
      const original = this.#pick(
        this.#files(false).filter(
          (path) => /\d\.\w+$/.test(path) && !/(?: 2|-LAPTOP\w*)\.\w+$/.test(path),
        ),
      );
      const copy = original.replace(/\.\w+$/, `${this.#pick([" 2", "-LAPTOP4T7"])}$&`);
      this.moves.push(`(a conflict copy ${copy.slice(this.#lab.paths.folder.length + 1)})`);
      copyFileSync(original, copy);
      this.#imitation.changed(copy);
    }
    if (sleeps === true && this.#happens(0.1)) {
      this.moves.push("(sleep)");
      void setTimeout(this.#random.next() * 20).then(() => this.#imitation.sleep());
    }
  }

  /** The paths of the cluster's files, without the temporary ones and those of earlier clusters. */
  #files(withHistory: boolean): readonly string[] {
    const { folder } = this.#lab.paths;
    const folders = [folder, ...(withHistory ? [join(folder, "kept-runs")] : [])];
    return folders
      .filter((each) => existsSync(each))
      .flatMap((each) =>
        readdirSync(each)
          .filter((name) => !name.startsWith(".") && !name.endsWith(".tmp"))
          .map((name) => join(each, name)),
      )
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true);
  }

  /** Waits until files, editor and list agree with the cluster. */
  async #rest(): Promise<void> {
    const end = performance.now() + restTimeoutMillis;
    for (;;) {
      this.#check();
      const disagreements = disagreementsOf(this.#lab, this.#editor);
      if (disagreements.length === 0) return;
      if (performance.now() > end) throw new Error(`at rest, ${disagreements.join("; ")}`);
      await setTimeout(150);
    }
  }

  #check(): void {
    const [first] = violationsOf(this.#lab, this.#editor);
    if (first !== undefined) throw new Error(first);
  }

  #happens(probability: number): boolean {
    return this.#random.next() < probability;
  }

  #pick<T>(items: readonly T[]): T {
    const item = items[Math.floor(this.#random.next() * items.length)];
    if (item === undefined) throw new Error("there is nothing to choose");
    return item;
  }
}

function times<T>(count: number, item: T): readonly T[] {
  return Array.from({ length: count }, () => item);
}
