import * as v from "valibot";
import { groupBy } from "../../../platform/index.ts";
import {
  countFailedRuns,
  shortTestName,
  type CheckedFailure,
  type Counterexample,
  type LabCheck,
} from "../lab-check/index.ts";
import { diagnosisSchema } from "../../../trace/index.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const mode = v.picklist(["own", "harsh", "race", "real"]);

const failure = v.object({
  test: v.string(),
  way: mode,
  seed: v.nullable(v.string()),
  isRefused: v.boolean(),
  isDoubtful: v.boolean(),
  symptom: v.string(),
  seconds: v.number(),
  count,
  diagnosis: diagnosisSchema,
});

const pastBug = v.object({
  key: v.string(),
  failure,
  isEarlier: v.boolean(),
  tests: v.array(v.string()),
  shown: count,
  runs: count,
});

const runs = v.object({ own: count, harsh: count, race: count, real: count });

const version1 = v.object({
  version: v.literal(1),
  digest: v.string(),
  tests: v.array(v.object({ name: v.string(), runs, judged: runs })),
  failures: v.array(failure),
  unwritten: v.array(v.object({ part: v.string(), function: v.string() })),
  before: v.nullable(v.array(pastBug)),
  notes: v.array(v.string()),
});

const uncheckedRules = v.object({
  rules: v.array(v.string()),
  text: v.string(),
  advice: v.optional(v.string()),
  runs: count,
});

const version2 = v.object({
  ...version1.entries,
  version: v.literal(2),
  unread: v.array(v.object({ test: v.string(), way: mode, seed: v.string() })),
  unjudged: v.array(uncheckedRules),
  short: v.nullable(
    v.object({
      lacking: v.array(v.string()),
      misfit: v.string(),
      stalls: count,
      stalledSeed: v.nullable(v.string()),
    }),
  ),
});

const failureRate = v.object({ failed: count, runs: count });

const counterexample = v.object({
  seed: v.string(),
  originalSeed: v.string(),
  stage: v.picklist(["seen", "shrunk", "measured"]),
  seconds: v.number(),
  diagnosis: diagnosisSchema,
  baseline: v.nullable(failureRate),
});

const shortRecord = v.object({
  ...version2.entries.short.wrapped.entries,
  runs: count,
  judged: count,
  inconclusive: v.nullable(v.object({ seed: v.string(), why: v.string() })),
  failures: v.array(
    v.object({ symptom: v.string(), count, counterexamples: v.array(counterexample) }),
  ),
});

const replay = v.object({
  counterexample: v.object({ ...counterexample.entries, baseline: failureRate }),
  passed: count,
  failure: v.nullable(v.picklist(["same", "other"])),
});

const version3 = v.object({
  ...version2.entries,
  version: v.literal(3),
  short: v.nullable(shortRecord),
  replays: v.array(replay),
  isReplayOnly: v.boolean(),
  notedLoops: v.exactOptional(v.array(v.string())),
  hasHintNote: v.exactOptional(v.boolean()),
});

const version4 = v.object({
  ...version3.entries,
  version: v.literal(4),
  waiting: v.exactOptional(v.object({ function: v.string(), tests: v.array(v.string()) })),
});

const otherFailure = v.object({
  symptom: v.string(),
  relation: v.picklist(["later", "earlier", "alike"]),
});

const version5 = v.object({
  ...version4.entries,
  version: v.literal(5),
  replays: v.array(v.object({ ...replay.entries, others: v.exactOptional(v.array(otherFailure)) })),
});

const knownVersion = v.variant("version", [version1, version2, version3, version4, version5]);

export function isNewerCheck(json: unknown): boolean {
  return v.is(v.object({ version: v.pipe(v.number(), v.gtValue(5)) }), json);
}

/** Reads a stored check of any known version; undefined if it is none. */
export function decodeCheck(json: unknown): LabCheck | undefined {
  const { success, output } = v.safeParse(knownVersion, json);
  if (!success) return undefined;
  if (output.version !== 1 && output.version !== 2) return { ...output, version: 5 };
  return fromVersion2(output.version === 1 ? fromVersion1(output) : output);
}

type Version2 = v.InferOutput<typeof version2>;

function fromVersion1(old: v.InferOutput<typeof version1>): Version2 {
  const read = old.tests
    .flatMap(({ judged }) => Object.values(judged))
    .reduce((sum, each) => sum + each, 0);
  const text = "An earlier version of Raft Lab did not record which rules were checked.";
  const unchecked = read === 0 ? [] : [{ rules: [], text, runs: read }];
  return { ...old, version: 2, unread: [], unjudged: unchecked, short: null };
}

/** Version 2 has the short tests among the course's tests, with all their runs as harsh ones. */
function fromVersion2(old: Version2): LabCheck {
  const tried = old.tests.find(({ name }) => name === shortTestName);
  const bySymptom = groupBy(old.failures.filter(isOfShortTest), ({ symptom }) => symptom);
  const unread = old.unread.find(isOfShortTest);
  const short = old.short && {
    ...old.short,
    runs: tried?.runs.harsh ?? 0,
    judged: tried?.judged.harsh ?? 0,
    inconclusive: unread
      ? { seed: unread.seed, why: "it failed just before a check was stopped" }
      : null,
    failures: [...bySymptom].map(([symptom, same]) => {
      return { symptom, count: countFailedRuns(same), counterexamples: same.map(counterexampleOf) };
    }),
  };
  const replays = (old.before ?? [])
    .filter((bug) => isOfShortTest(bug.failure))
    .map((bug) => {
      const baseline = { failed: bug.shown, runs: bug.runs };
      return {
        counterexample: { ...counterexampleOf(bug.failure), baseline },
        passed: 0,
        failure: null,
      };
    });
  return {
    ...old,
    version: 5,
    tests: old.tests.filter((each) => each !== tried),
    failures: old.failures.filter((each) => !isOfShortTest(each)),
    unread: old.unread.filter((each) => !isOfShortTest(each)),
    before: old.before?.filter((bug) => !isOfShortTest(bug.failure)) ?? null,
    short,
    replays,
    isReplayOnly: false,
    ...subjectsOfOldNotes(old.notes),
  };
}

/** Up to version 2, only the wording of a note shows what it is about. */
function subjectsOfOldNotes(
  notes: readonly string[],
): Pick<LabCheck, "notedLoops" | "hasHintNote"> {
  const notedLoops = notes
    .filter((note) => note.startsWith("Virtual time stands still"))
    .flatMap((note) => note.split(", because ")[1]?.split(" never waits.")[0] ?? []);
  const hasHintNote = notes.some((note) => note.startsWith("A hint: "));
  return { ...(notedLoops.length > 0 && { notedLoops }), ...(hasHintNote && { hasHintNote }) };
}

function isOfShortTest({ test }: { readonly test: string }): boolean {
  return test === shortTestName;
}

function counterexampleOf({ seed, seconds, diagnosis }: CheckedFailure): Counterexample {
  return {
    seed: seed ?? "",
    originalSeed: seed ?? "",
    stage: "shrunk",
    seconds,
    diagnosis,
    baseline: null,
  };
}
