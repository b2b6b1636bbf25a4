import assert from "node:assert/strict";
import { test } from "node:test";
import { rules, type Rule } from "../../../src/raft/index.ts";
import { rulesFoundIn } from "../../../src/rules/index.ts";
import { runSeed } from "../../../tools/fuzz/index.ts";
import { longTest } from "../../support/long-test.ts";

/**
 * Without one of these rules, a few seeds are enough to break a property. In addition, every rule
 * has a scenario: scenarios/without-….raft.
 */
const shownBySeeds: ReadonlySet<string> = new Set([
  "one-vote-per-term",
  "majority-elects",
  "random-timeouts",
  "newer-terms-are-adopted",
  "only-conflicts-truncate",
  "majority-commits",
  "own-term-commits",
  "save-before-answering",
  "reads-wait-for-own-term",
  "repeated-once",
] satisfies readonly Rule["id"][]);

const stormySeeds = [6, 9, 12, 13, 18, 24];

test("each rule keeps a rule of the book that there is a check for, or the cluster going", () => {
  const known = new Set(["progress", ...rulesFoundIn("trace")]);
  for (const { id, keeps } of rules) assert(known.has(keeps), `${id} keeps ${keeps}`);
  assert.equal(new Set(rules.map(({ id }) => id)).size, rules.length);
});

for (const { id, keeps, says } of rules.filter((rule) => shownBySeeds.has(rule.id))) {
  longTest(`without it ${keeps} breaks: ${says}`, () => {
    assert(seedsWithout({ id, keeps }) !== null, `nothing broke without ${id}`);
  });
}

for (const { id, says } of rules) {
  longTest(`in a storm without ${id} no node dies, and each finding blames the rule`, () => {
    for (const seed of stormySeeds) {
      const { findings } = runSeed(
        seed,
        (event) => {
          if (event.kind === "failed") assert.notEqual(event.failure.kind, "invariant");
          assert(event.seq < 100_000, "messages beget messages");
        },
        { ignoring: [id] },
      );
      for (const { text, details } of findings) assert(details?.includes(says.slice(0, -1)), text);
    }
  });
}

/** How many seeds it takes until the property breaks; null if no seed breaks it. */
function seedsWithout({ id, keeps }: Pick<Rule, "id" | "keeps">): number | null {
  for (let seed = 1; seed <= 60; seed++) {
    let isEndless = false;
    try {
      const { findings, failures } = runSeed(
        seed,
        ({ seq }) => {
          isEndless = seq > 100_000;
          if (isEndless) throw new Error("messages beget messages");
        },
        { ignoring: [id] },
      );
      const isStuck =
        keeps === "progress" && failures.some((text) => /^no (?:agreement|leader)/.test(text));
      if (isStuck || findings.some(({ rule }) => rule === keeps)) return seed;
    } catch (error) {
      if (!isEndless) throw error;
    }
  }
  return null;
}
