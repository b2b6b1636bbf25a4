import type { OwnNodesWarning } from "../own-nodes-run.ts";

/** A node that is restarted again and again must not fill the memory. */
const maxKept = 200;

/** What the user is told about a run, apart from its findings. */
export class WarningReporter {
  readonly #listener: (warning: OwnNodesWarning) => void;
  readonly #kept: OwnNodesWarning[] = [];
  readonly #topics = new Set<string>();

  constructor(listener: (warning: OwnNodesWarning) => void) {
    this.#listener = listener;
  }

  /** The first warnings of the run. */
  get kept(): readonly OwnNodesWarning[] {
    return this.#kept;
  }

  report(warning: OwnNodesWarning): void {
    if (this.#kept.length < maxKept) this.#kept.push(warning);
    this.#listener(warning);
  }

  /** Tells each topic only once for a node. */
  reportOnce(
    topic: string,
    warning: Omit<OwnNodesWarning, "lastLines">,
    lastLines: readonly string[] = [],
  ): void {
    const key = `${warning.kind} ${warning.node} ${topic}`;
    if (this.#topics.has(key) || this.#topics.size >= maxKept) return;
    this.#topics.add(key);
    this.report({ ...warning, lastLines });
  }
}
