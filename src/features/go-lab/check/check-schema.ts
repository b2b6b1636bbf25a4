import * as v from "valibot";
import type { LabCheck } from "../lab-check/index.ts";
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

const uncheckedRules = v.object({
  rules: v.array(v.string()),
  text: v.string(),
  advice: v.optional(v.string()),
  runs: count,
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
  lacking: v.array(v.string()),
  misfit: v.string(),
  stalls: count,
  stalledSeed: v.nullable(v.string()),
  runs: count,
  judged: count,
  inconclusive: v.nullable(v.object({ seed: v.string(), why: v.string() })),
  failures: v.array(
    v.object({ symptom: v.string(), count, counterexamples: v.array(counterexample) }),
  ),
});

const otherFailure = v.object({
  symptom: v.string(),
  relation: v.picklist(["later", "earlier", "alike"]),
});

const replay = v.object({
  counterexample: v.object({ ...counterexample.entries, baseline: failureRate }),
  passed: count,
  failure: v.nullable(v.picklist(["same", "other"])),
  others: v.exactOptional(v.array(otherFailure)),
});

const check = v.object({
  version: v.literal(5),
  digest: v.string(),
  tests: v.array(v.object({ name: v.string(), runs, judged: runs })),
  failures: v.array(failure),
  unwritten: v.array(v.object({ part: v.string(), function: v.string() })),
  before: v.nullable(v.array(pastBug)),
  notes: v.array(v.string()),
  unread: v.array(v.object({ test: v.string(), way: mode, seed: v.string() })),
  unjudged: v.array(uncheckedRules),
  short: v.nullable(shortRecord),
  replays: v.array(replay),
  isReplayOnly: v.boolean(),
  notedLoops: v.exactOptional(v.array(v.string())),
  hasHintNote: v.exactOptional(v.boolean()),
  waiting: v.exactOptional(v.object({ function: v.string(), tests: v.array(v.string()) })),
});

/** Reads a stored check; undefined if it is none. The file is a cache, so another version counts as missing. */
export function decodeCheck(json: unknown): LabCheck | undefined {
  const { success, output } = v.safeParse(check, json);
  return success ? output : undefined;
}
