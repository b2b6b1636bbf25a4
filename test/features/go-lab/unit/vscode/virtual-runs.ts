import { noCoverage } from "../../../../../src/features/message-checks/observed/index.ts";
import type {
  CompleteSeed,
  SearchCount,
  TestsResult,
  VirtualNotice,
  VirtualOutcome,
} from "../../../../../src/features/go-lab/index.ts";
import { diagnosis } from "../../../../support/diagnoses.ts";

export const seed: CompleteSeed = {
  number: 4711,
  faults: "harsh",
  isRace: false,
  identity: "k3f9",
  test: diagnosis.test,
};

export function countOf(seeds: number): SearchCount {
  return {
    seeds,
    judged: seeds,
    unread: 0,
    withVariables: 0,
    harsh: 0,
    millis: 1000,
    tests: [seed.test],
  };
}

/** Each notice has its kind as its text. */
export function noticesOf(...kinds: readonly VirtualNotice["about"][]): readonly VirtualNotice[] {
  return kinds.map((about) => ({ about, text: `<${about}>` }));
}

/** The result of a seed with which the tester passes. */
export function passedWith(virtual: Partial<VirtualOutcome>) {
  return {
    tests: [{ name: seed.test, outcome: "passed", millis: 900 }],
    exitCode: 0,
    run: 1,
    messages: 9,
    coverage: noCoverage,
    missing: [],
    findings: [],
    diagnoses: [],
    virtual: { seed, search: null, notices: [], ...virtual },
  } as const satisfies TestsResult;
}

export function failedWith(virtual: Partial<VirtualOutcome>) {
  return {
    ...passedWith(virtual),
    tests: [{ name: seed.test, outcome: "failed", millis: 900 }],
    exitCode: 1,
    diagnoses: [{ ...diagnosis, cause: null }],
  } as const satisfies TestsResult;
}

/** The result of a seed that breaks a rule, although the tester passes. */
export function brokenWith(virtual: Partial<VirtualOutcome>) {
  const finding = {
    check: "one-vote-per-term",
    text: "node 2 votes twice",
    section: "§5.2",
    isHint: false,
    method: "RequestVote",
  };
  return { ...passedWith(virtual), findings: [finding] } as const satisfies TestsResult;
}
