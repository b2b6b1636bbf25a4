import type { Diagnosis } from "../../../rules/index.ts";
import { causeVaguenessRank, firstCauseOf } from "./causes.ts";

/** What our own short tests have shown about one state of the code. No function here removes a failure. */
export interface ShortTestRecord extends ShortTestCompatibility {
  /** The runs with a result. Those that only shrink or measure a counterexample are left out. */
  readonly runs: number;
  /** The rules have read this many of them. */
  readonly judged: number;
  /** The runs that made no progress long after their last fault, and the shortest of them. */
  readonly stalls: number;
  readonly stalledSeed: string | null;
  /** The first run without a result. `why` completes a sentence. */
  readonly inconclusive: { readonly seed: string; readonly why: string } | null;
  /** One for each symptom. */
  readonly failures: readonly ShortTestFailure[];
}

/** Is decided before the first short test, from the build and a few fixed runs. */
export interface ShortTestCompatibility {
  /** The letters of the parts that are not written, or that the short tests cannot use. */
  readonly lacking: readonly string[];
  /** Why the tests do not fit this lab; empty if they do. */
  readonly misfit: string;
}

export interface ShortTestFailure {
  /** The kind of violation, with the line of a panic. If the run only breaks a rule, that rule. */
  readonly symptom: string;
  readonly count: number;
  /** The best one comes first. */
  readonly counterexamples: readonly Counterexample[];
}

export interface Counterexample {
  readonly seed: string;
  /** The seed before shrinking. Its script depends less on the code's timing, so a replay uses both. */
  readonly originalSeed: string;
  /** The last step that is done. A counterexample is shown from the first step on. */
  readonly stage: "seen" | "shrunk" | "measured";
  /** The length of the run. */
  readonly seconds: number;
  /** Has no `harm` if the run only breaks a rule. */
  readonly diagnosis: Diagnosis;
  /** How often its scripts fail under other seeds; null if that is not known yet. */
  readonly baseline: FailureRate | null;
}

export interface FailureRate {
  readonly failed: number;
  readonly runs: number;
}

/** A counterexample of earlier code, and what it does with the present code. */
export interface CounterexampleReplay {
  readonly counterexample: Counterexample & { readonly baseline: FailureRate };
  readonly passed: number;
  /** Whether a run has failed with the `same` cause, or only with an `other`; null if none has failed. */
  readonly failure: "same" | "other" | null;
  /** The runs that have failed in another way, or made no progress. Absent up to version 4. */
  readonly others?: readonly OtherFailure[];
}

/** How a run of changed code has failed, compared with an earlier failure. */
export interface OtherFailure {
  /** As in `ShortTestFailure`; empty if the run has made no progress. */
  readonly symptom: string;
  /**
   * `later`: the run has passed the point of the old failure without it. `earlier`: it has not got there. `alike`: it
   * may be the old mistake in another form.
   */
  readonly relation: "later" | "earlier" | "alike";
}

/** The result of one run of a short test. `isRead` if the rules have read it. */
export type ShortTestRun = { readonly seed: string; readonly isRead: boolean } & (
  | { readonly kind: "passed" | "stalled" }
  | { readonly kind: "inconclusive"; readonly why: string }
  | { readonly kind: "failed"; readonly symptom: string; readonly counterexample: Counterexample }
);

export function emptyShortTestRecord(fit: ShortTestCompatibility): ShortTestRecord {
  const counts = { runs: 0, judged: 0, stalls: 0 };
  return { ...fit, ...counts, stalledSeed: null, inconclusive: null, failures: [] };
}

export function withShortTestRun(record: ShortTestRecord, run: ShortTestRun): ShortTestRecord {
  const { seed } = run;
  if (run.kind === "inconclusive")
    return { ...record, inconclusive: record.inconclusive ?? { seed, why: run.why } };
  const counted = { ...record, runs: record.runs + 1, judged: record.judged + Number(run.isRead) };
  if (run.kind === "failed") return withFailedRun(counted, run.symptom, run.counterexample);
  if (run.kind === "passed") return counted;
  const isShortest = seed.length < (record.stalledSeed?.length ?? Infinity);
  return { ...counted, stalls: record.stalls + 1, ...(isShortest && { stalledSeed: seed }) };
}

function withFailedRun(
  record: ShortTestRecord,
  symptom: string,
  found: Counterexample,
): ShortTestRecord {
  const known = record.failures.find((each) => each.symptom === symptom);
  if (known === undefined) {
    const first = { symptom, count: 1, counterexamples: [found] };
    return { ...record, failures: [...record.failures, first] };
  }
  const all = [...known.counterexamples, ...(isWorthKeeping(found, known) ? [found] : [])];
  const failure = { symptom, count: known.count + 1, counterexamples: bestFirst(all) };
  return { ...record, failures: record.failures.map((each) => (each === known ? failure : each)) };
}

/** Not every run shows the cause of its failure, so this many are diagnosed until one does. */
const maxCounterexamples = 3;

function isWorthKeeping(
  found: Counterexample,
  { counterexamples: known }: ShortTestFailure,
): boolean {
  const isUnexplained = ({ stage, diagnosis }: Counterexample) =>
    stage === "measured" && firstCauseOf(diagnosis)?.isHint !== false;
  const isNew = known.every(({ originalSeed }) => originalSeed !== found.originalSeed);
  return isNew && known.length < maxCounterexamples && known.every(isUnexplained);
}

/** Replaces a counterexample by its next stage. */
export function withCounterexample(
  record: ShortTestRecord,
  symptom: string,
  next: Counterexample,
): ShortTestRecord {
  const replace = (each: Counterexample) => (each.originalSeed === next.originalSeed ? next : each);
  const failures = record.failures.map((failure) => {
    if (failure.symptom !== symptom) return failure;
    return { ...failure, counterexamples: bestFirst(failure.counterexamples.map(replace)) };
  });
  return { ...record, failures };
}

function bestFirst(all: readonly Counterexample[]): readonly Counterexample[] {
  const vagueness = ({ diagnosis }: Counterexample) => causeVaguenessRank(firstCauseOf(diagnosis));
  const steps = ({ diagnosis }: Counterexample) => diagnosis.harm?.steps.length ?? 0;
  return all.toSorted(
    (one, other) => vagueness(one) - vagueness(other) || steps(one) - steps(other),
  );
}

/** Whether the failure is a safety violation, a panic or a hang. Otherwise only a rule is broken. */
export function isViolation({ counterexamples }: ShortTestFailure): boolean {
  return counterexamples.some(({ diagnosis }) => diagnosis.harm !== undefined);
}
