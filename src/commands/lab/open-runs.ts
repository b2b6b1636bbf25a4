import type { Run } from "../../run/index.ts";
import type { OpenRun } from "../../views/presenter/index.ts";
import type { RunningCluster } from "./running-cluster.ts";

/** A run that the panel can show. */
export interface ShownRun extends OpenRun {
  /** The run of a cluster gets another name when the next cluster starts. */
  name: string;
  readonly run: Run;
  /** The cluster that the run belongs to; null if there is none any more, as for a saved run. */
  readonly running: RunningCluster | null;
  readonly origin: { readonly of: ShownRun; readonly seq: number } | null;
  /** The file of a saved run, as it was when it was opened. Another text means that it has changed. */
  readonly file?: string;
}

/** The runs among which the user can choose on the panel: those of clusters, and branches of any run. */
export class OpenRuns {
  #runs: readonly ShownRun[] = [];
  #count = 0;

  get all(): readonly ShownRun[] {
    return this.#runs;
  }

  add(shown: Omit<ShownRun, "history" | "id">): ShownRun {
    const added = { ...shown, history: shown.run.history, id: ++this.#count };
    this.#runs = [...this.#runs, added];
    return added;
  }

  of(run: Run | undefined): ShownRun | undefined {
    return this.#runs.find((each) => each.run === run);
  }

  byId(id: number): ShownRun | undefined {
    return this.#runs.find((run) => run.id === id);
  }

  /** The name with the lowest number that no open run has. */
  unusedName(numbered: (number: number) => string): string {
    let number = 1;
    while (this.#runs.some(({ name }) => name === numbered(number))) number++;
    return numbered(number);
  }

  remove(run: ShownRun | undefined): void {
    this.#runs = this.#runs.filter((each) => each !== run);
  }

  /** True if a branch begins in this run. */
  hasBranches(run: ShownRun): boolean {
    return this.#runs.some(({ origin }) => origin?.of === run);
  }
}
