import { exportedFinding, type Diagnosis, type Finding } from "../../rules/index.ts";
import { firstCause, repeatsIn } from "../../rules/observed/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { LastEvents, numberOf } from "./last-events.ts";
import { sourcePlacesOf } from "./source-places.ts";
import type { StudentCode } from "./student-code.ts";

interface FollowedTest {
  readonly began: Extract<TraceEvent, { readonly kind: "testBegan" }>;
  readonly events: LastEvents;
  readonly findings: Finding[];
  ended: Extract<TraceEvent, { readonly kind: "testEnded" }> | undefined;
  /** The moment after the last message of the test, as a number of events. */
  lastMoment: number;
}

/** Follows the events and findings of a recording, and makes one diagnosis for each failed test. */
export class Diagnoses {
  readonly #code: StudentCode;
  readonly #hasApplied: boolean;
  readonly #tests: FollowedTest[] = [];

  /** `hasApplied` is false if the recording does not show what the nodes apply. */
  constructor(code: StudentCode, hasApplied = true) {
    this.#code = code;
    this.#hasApplied = hasApplied;
  }

  take(event: TraceEvent): void {
    if (event.kind === "testBegan") {
      const events = new LastEvents(event.time, this.#hasApplied);
      const lastMoment = event.seq + 1;
      this.#tests.push({ began: event, events, findings: [], ended: undefined, lastMoment });
    }
    const test = this.#tests.at(-1);
    if (test === undefined || test.ended !== undefined) return;
    test.events.take(event);
    if (event.kind === "sent" || event.kind === "received") test.lastMoment = event.seq + 1;
    if (event.kind === "testEnded") test.ended = event;
  }

  /** Keeps a finding for the diagnosis of its test. Returns it with its places in the student's source. */
  note(found: Finding): Finding {
    const finding = { ...found, places: sourcePlacesOf(found, this.#code) };
    this.#tests.findLast(({ began }) => began.seq <= found.at.seq)?.findings.push(finding);
    return finding;
  }

  /**
   * `failed` has the tests that have failed according to Go. The recording may lack some of them, and Go may
   * fail a test after its end. `verdictOf` has the tester's words about these.
   */
  list(
    failed: ReadonlySet<string>,
    verdictOf: (test: string) => string | undefined,
  ): readonly Diagnosis[] {
    const diagnoses = new Map<string, Diagnosis>();
    for (const test of this.#tests) {
      const { began, ended } = test;
      if (ended?.outcome !== "failed" && !failed.has(began.name)) continue;
      const complaint = ended?.outcome === "failed" ? ended.text : verdictOf(began.name);
      // A test may make several clusters, one after the other. The last one ends it.
      diagnoses.set(began.name, diagnosisOf(test, complaint ?? ""));
    }
    for (const test of failed) {
      if (diagnoses.has(test)) continue;
      const complaint = verdictOf(test) ?? "";
      diagnoses.set(test, { test, cause: null, seq: 0, complaint, lastEvents: [] });
    }
    return [...diagnoses.values()];
  }
}

function diagnosisOf(test: FollowedTest, complaint: string): Diagnosis {
  const { began, events, findings, lastMoment } = test;
  const finding = firstCause(findings, events.restarts);
  if (finding === undefined) {
    const lastEvents = events.sentences;
    const wrong = findings.find(({ certainty }) => certainty === "proved");
    const seq = wrong === undefined ? lastMoment : wrong.at.seq + 1;
    return { test: began.name, cause: null, seq, complaint, lastEvents };
  }
  const { at, code, places = [] } = finding;
  const alike = findings.filter((each) => each.code === code && each !== finding);
  const cause = {
    ...exportedFinding(finding),
    node: finding.node ?? (at.kind === "sent" ? numberOf(at.node) : null),
    seconds: (at.time - began.time) / 1000,
    repeats: repeatsIn([finding, ...alike])[0]?.repeats ?? 0,
    places,
  };
  return { test: began.name, cause, seq: at.seq + 1, complaint, lastEvents: [] };
}
