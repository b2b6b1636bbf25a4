import { resultOf } from "../../../cluster/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import { RunEvidence, type RunInFile } from "../marking/index.ts";
import { CatchUpFinder, type CatchUp } from "./catch-up.ts";
import { QuestionFactsFinder, type QuestionFacts } from "./question-facts.ts";

const eventsPerStep = 256;

/** What the runs of one cluster have shown so far. Each event is taken once, and the newest run may still go on. */
export class ClusterRuns {
  readonly evidence = new RunEvidence();
  readonly #catchUp = new CatchUpFinder();
  readonly #facts = new QuestionFactsFinder();
  #newest: RunInFile["opened"] | undefined;
  #next = 0;
  #hasGap = false;

  /** Takes whole runs, oldest first. */
  static of(parts: readonly (RunInFile & { readonly isAfterGap?: boolean })[]): ClusterRuns {
    const runs = new ClusterRuns();
    for (const part of parts) {
      if (part.isAfterGap === true) runs.noteGap();
      runs.begin(part);
      resultOf(runs.takeNewEvents());
    }
    return runs;
  }

  get isEmpty(): boolean {
    return this.#newest === undefined;
  }

  /** The moment of the newest run up to which its events are taken. */
  get seq(): number {
    return this.#next;
  }

  /** Undefined if the runs have a gap. What the student did in a gap is not known, and must not cost them a tick. */
  get catchUp(): CatchUp | undefined {
    return this.isEmpty || this.#hasGap ? undefined : this.#catchUp.found;
  }

  /** After a gap, a leader or a crash may not be the first one. */
  get facts(): QuestionFacts {
    return this.#hasGap ? {} : this.#facts.found;
  }

  noteGap(): void {
    this.#hasGap = true;
  }

  /** Goes on with another run, or with another part of the same run, from the moment `seq`. */
  begin(run: RunInFile, seq = 0): void {
    const { history } = run.opened;
    this.#next = Math.max(seq, history.start.seq);
    if (this.isEmpty && this.#next > 0) this.noteGap();
    this.#newest = run.opened;
    if (this.#next === 0) this.#facts.beginRun();
    this.evidence.begin(run, this.#next);
  }

  /** Takes the events that the newest run has gained since the last call, in short steps. */
  *takeNewEvents(): Generator<void, void> {
    if (this.#newest === undefined) return;
    const { history, members } = this.#newest;
    const nameOf = (node: NodeId) =>
      members.find(({ id }) => id === node)?.name ?? node.replace(/^n(?=\d+$)/, "node");
    while (this.#next < history.count) {
      const from = Math.max(this.#next, history.start.seq);
      this.#next = Math.min(from + eventsPerStep, history.count);
      for (const event of history.events(from, this.#next)) {
        this.evidence.take(event);
        this.#catchUp.take(history, event);
        this.#facts.take(event, nameOf);
      }
      yield;
    }
  }
}
