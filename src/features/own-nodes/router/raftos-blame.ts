import { raftosViolationNotice, type Diagnosis, type Finding } from "../../../rules/index.ts";

/** raftos writes all messages between the nodes. So a finding about them must not point at the student's script. */
export class RaftosFindingAttribution {
  readonly #codes = new Set<string>();
  #isProved = false;

  get excuses(): readonly string[] {
    return this.#isProved ? [raftosViolationNotice] : [];
  }

  /** Returns the finding as the student should read it. */
  take(finding: Finding): Finding {
    if (finding.rule === "node-keeps-running") return finding;
    this.#codes.add(finding.code);
    this.#isProved ||= finding.certainty === "proved";
    const { text, parts } = finding;
    return {
      ...finding,
      text: inRaftos(text),
      ...(parts && { parts: { ...parts, fact: inRaftos(parts.fact) } }),
      places: [],
    };
  }

  diagnoses(found: readonly Diagnosis[]): readonly Diagnosis[] {
    return found.map((diagnosis) => {
      const { cause } = diagnosis;
      if (cause === null || !this.#codes.has(cause.check)) return diagnosis;
      return { ...diagnosis, cause: { ...cause, places: [] }, library: "raftos" };
    });
  }
}

function inRaftos(text: string): string {
  return `In raftos itself: ${text}`;
}
