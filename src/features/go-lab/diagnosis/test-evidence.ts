import type { Diagnosis, TestEndFact } from "../../../rules/index.ts";
import { variablesAfter, type TraceEvent } from "../../../trace/index.ts";
import type { TestEndObservation } from "../faults/test-end-observation.ts";
import type { StudentCode } from "../lab/student-code.ts";
import { nodeNumberOf } from "./last-events.ts";
import { resolveLineClue } from "./source-locations.ts";

type Changed = Extract<TraceEvent, { readonly kind: "variablesChanged" }>;

interface MadeNodes {
  readonly began: TraceEvent;
  /** The first variables of each node since it started; null until they are read. The newest node comes last. */
  readonly first: Map<string, Changed | null>;
}

const maxVariables = 16;

/** Adds to a diagnosis the plain facts about the end of its test. */
export class TestEvidence {
  readonly #code: StudentCode;
  readonly #seenIn: (test: string) => readonly TestEndObservation[] | undefined;
  readonly #tests = new Map<string, MadeNodes>();
  #test: MadeNodes | undefined;

  /** `seenIn` returns undefined for a test that has not failed. */
  constructor(
    code: StudentCode,
    seenIn: (test: string) => readonly TestEndObservation[] | undefined,
  ) {
    [this.#code, this.#seenIn] = [code, seenIn];
  }

  take(event: TraceEvent): void {
    if (event.kind === "testBegan") {
      this.#test = { began: event, first: new Map() };
      this.#tests.set(event.name, this.#test);
    }
    if (event.kind === "appeared") {
      this.#test?.first.delete(event.node);
      this.#test?.first.set(event.node, null);
    }
    if (event.kind === "variablesChanged" && this.#test?.first.get(event.node) === null) {
      this.#test.first.set(event.node, event);
    }
  }

  addTo(diagnosis: Diagnosis): Diagnosis {
    const seen = this.#seenIn(diagnosis.test);
    if (seen === undefined) return diagnosis;
    const facts = seen.map(({ text, at }): TestEndFact => {
      return at === undefined
        ? { text }
        : { text, place: resolveLineClue({ kind: "line", ...at }, this.#code) };
    });
    const evidence = [...facts, ...this.#afterMake(diagnosis)];
    return evidence.length === 0 ? diagnosis : { ...diagnosis, evidence };
  }

  /** One node is enough: the one that is blamed, or else the one that has started last. */
  #afterMake({ test, cause }: Diagnosis): readonly TestEndFact[] {
    const { began, first } = this.#tests.get(test) ?? {};
    const all = [...(first?.values() ?? [])].filter((each) => each !== null);
    const made = all.find(({ node }) => nodeNumberOf(node) === cause?.node) ?? all.at(-1);
    if (began === undefined || made === undefined) return [];
    const values = [...variablesAfter(new Map(), made.changes)].map((each) => each.join(" = "));
    const shown = values.length > maxVariables ? [...values.slice(0, maxVariables), "…"] : values;
    const time = `${((made.time - began.time) / 1000).toFixed(2)} s`;
    const node = nodeNumberOf(made.node);
    return [{ text: `right after Make at ${time}, node ${node} had ${shown.join("; ")}` }];
  }
}
