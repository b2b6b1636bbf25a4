import { Checker, checks, type Check } from "../../../src/rules/checks/index.ts";
import type { Finding } from "../../../src/rules/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";

/**
 * Watches a trace for the first finding of one check, or of any check if `check` is null. With
 * `like`, the finding must say the same, but may be about other nodes, terms and entries.
 */
export class FindingWatcher {
  readonly #checker: Checker;
  #found: Finding | null = null;

  constructor(check: string | null, like: Finding | null = null) {
    const watched: readonly Check[] = checks.filter(({ id }) => check === null || id === check);
    this.#checker = new Checker(watched, (finding) => {
      if (like === null || shapeOf(finding) === shapeOf(like)) this.#found ??= finding;
    });
  }

  get found(): Finding | null {
    return this.#found;
  }

  take(event: TraceEvent): void {
    if (this.#found === null) this.#checker.take(event);
  }
}

/** The text of a finding without its numbers and entries, to compare it with others. */
function shapeOf({ text }: Finding): string {
  return text.replace(/“[^“”]*”|the no-op|a configuration/g, "an entry").replace(/\d+/g, "0");
}
