import assert from "node:assert/strict";
import { test } from "node:test";
import type { RuleId } from "../../../../../src/raft/index.ts";
import type { Finding } from "../../../../../src/rules/index.ts";
import { runSeed } from "../../../../../tools/fuzz/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { findingsOf, replicationRules } from "./replication-rules.ts";
import { stormFacts } from "./storm-facts.ts";

/** What the rules find in a storm of our own simulator, if it counts as a failed test. */
function foundIn(seed: number, ignoring: readonly RuleId[] = []): readonly Finding[] {
  const findings = findingsOf((onFact) => {
    runSeed(seed, stormFacts(onFact), { isFixed: true, checks: [], ignoring });
    onFact({
      time: 60_000,
      kind: "testEnded",
      name: "",
      hasFailed: true,
      text: "",
      complaints: [],
    });
  });
  return findings.filter(({ rule }) => replicationRules.includes(rule));
}

const seeds = Array.from({ length: 20 }, (_, seed) => seed + 1);

test("our own nodes do not contradict their rebuilt logs in a storm", () => {
  for (const seed of seeds.slice(0, 7)) assert.deepEqual(foundIn(seed), [], `seed ${seed}`);
});

const noticed = [
  ["up-to-date-log", "vote-for-up-to-date-log"],
  ["previous-entry-matches", "previous-entry-is-checked"],
  ["conflicts-are-replaced", "log-is-what-was-accepted"],
  ["only-conflicts-truncate", "log-is-what-was-accepted"],
] as const;

for (const [ignored, rule] of noticed) {
  longTest(`if our own nodes ignore ${ignored}, a storm shows it as ${rule}`, () => {
    assert(seeds.some((seed) => foundIn(seed, [ignored]).some((each) => each.rule === rule)));
  });
}
