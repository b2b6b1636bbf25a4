import type {
  Cause,
  ServiceDiagnosis,
  SourceLocation,
  Violation,
} from "../../../../../src/rules/index.ts";
import {
  diagnosisWithoutCause,
  emptyCheck,
  emptyShortTestRecord,
  shortTestName,
  withRun,
  withShortTestRun,
  type Counterexample,
  type EndedRun,
  type LabCheck,
  type RunMode,
  type ShortTestRun,
} from "../../../../../src/features/go-lab/lab-check/index.ts";

export function checkOf(
  tests: readonly string[],
  runs: readonly EndedRun[],
  more: Partial<LabCheck> = {},
): LabCheck {
  return runs.reduce(withRun, { ...emptyCheck("a", tests), ...more });
}

export function passing(test: string, times: number, mode: RunMode = "own"): readonly EndedRun[] {
  return Array.from({ length: times }, () => ({ test, way: mode, isJudged: true, failure: null }));
}

/** A proved cause at a guessed line, unless `more` says otherwise. */
export function causeIn(
  name: string,
  check: string,
  more: Partial<Cause> = {},
  line = name.length,
): Cause {
  const location = {
    file: "raft.go",
    line,
    precision: "probable",
    function: name,
    code: "x",
  } as const;
  const about = { isHint: false, section: "", method: null, node: 0, seconds: 1, repeats: 0 };
  return { check, text: `${check} in ${name}`, ...about, places: [location], ...more };
}

/** A proved cause at a line that was seen to run. Without `did`, the line is from a stack. */
export function seenIn(
  name: string,
  check: string,
  line: number,
  did?: SourceLocation["did"],
): Cause {
  const location = {
    file: "raft.go",
    line,
    precision: "exact",
    function: name,
    code: "x",
  } as const;
  return causeIn(name, check, {
    text: `node 0 breaks ${check}`,
    places: [{ ...location, ...(did && { did }) }],
  });
}

export interface Failing {
  readonly way?: RunMode;
  readonly isRefused?: boolean;
  readonly isDoubtful?: boolean;
  readonly earlier?: Cause;
  readonly service?: ServiceDiagnosis;
  readonly harm?: Violation;
  readonly seconds?: number;
  readonly seed?: string;
}

export function failing(test: string, cause: Cause | null, how: Failing = {}): EndedRun {
  const { way = "own", isRefused = true, isDoubtful = false, seconds = 5, earlier } = how;
  const diagnosis = {
    test,
    cause,
    seq: 1,
    complaint: "one(1) failed to reach agreement",
    lastEvents: [],
    ...(how.service && { service: how.service }),
    ...(how.harm && { harm: how.harm }),
    ...(earlier && { earlier: { ...earlier, seq: 1 } }),
  };
  const seed = way === "real" ? null : (how.seed ?? `7-k3f9-${test.slice(4)}`);
  const failure = {
    seed,
    isRefused,
    isDoubtful,
    symptom: how.harm?.kind ?? cause?.check ?? "",
    seconds,
    diagnosis,
  };
  return { test, way, isJudged: true, failure };
}

/** A measured counterexample with two leaders, unless `kind` says otherwise. With null, it only breaks a rule. */
export function counterexampleWith(
  cause: Cause | null,
  kind: Violation["kind"] | null = "twoLeaders",
  number = 7,
): Counterexample {
  const seed = `${number}-k3f9-RaftLabShort-N3wR1`;
  const violation = kind && { kind, steps: ["Node 1 crashes.", "Two lead."] };
  const diagnosis = {
    ...diagnosisWithoutCause(shortTestName, ""),
    cause,
    ...(violation && { harm: violation }),
  };
  return {
    seed,
    originalSeed: seed,
    stage: "measured",
    seconds: 1,
    diagnosis,
    baseline: { failed: 10, runs: 50 },
  };
}

export function failedShortRun(...about: Parameters<typeof counterexampleWith>): ShortTestRun {
  const counterexample = counterexampleWith(...about);
  const { harm, cause } = counterexample.diagnosis;
  const symptom = harm?.kind ?? cause?.check ?? "";
  return {
    kind: "failed",
    seed: counterexample.seed,
    isRead: harm === undefined,
    symptom,
    counterexample,
  };
}

export function shortRecordOf(runs: readonly ShortTestRun[], lacking: readonly string[] = []) {
  return runs.reduce(withShortTestRun, emptyShortTestRecord({ lacking, misfit: "" }));
}
