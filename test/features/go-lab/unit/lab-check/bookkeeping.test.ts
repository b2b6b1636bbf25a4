/** Holds the result against the runs that it was made of. The truth is counted here, from the runs alone. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  isLabPassing,
  labPartOfTest,
  labResultOf,
  type EndedRun,
} from "../../../../../src/features/go-lab/lab-check/index.ts";
import { formatLabResult } from "../../../../../src/features/go-lab/wording/format-lab-result.ts";
import { checkOf } from "./checks.ts";
import { drawnTests, randomRuns } from "./random-runs.ts";

function resultsFor(runs: readonly EndedRun[], stopped: readonly string[]) {
  const unread = stopped.map((name) => ({ test: name, way: "own", seed: "1" }) as const);
  const result = labResultOf(checkOf(drawnTests, runs, { unread }));
  return { runs, stopped, result, formatted: formatLabResult(result) };
}

async function always(holds: (drawn: ReturnType<typeof resultsFor>) => void): Promise<void> {
  const stopped = fc.subarray(drawnTests, { maxLength: 1 });
  const property = fc.property(randomRuns, stopped, (runs, names) =>
    holds(resultsFor(runs, names)),
  );
  await fc.assert(property, { seed: 72, numRuns: 300 });
}

function gradedIn(runs: readonly EndedRun[], part: string): readonly EndedRun[] {
  return runs.filter((run) => labPartOfTest(run.test) === part && run.way !== "harsh");
}

function numberIn(text: string, pattern: RegExp): number {
  return Number(pattern.exec(text)?.[1] ?? 0);
}

test("a part passes only if each test has run, and each failure is excused by a run in real time", async () => {
  await always(({ runs, stopped, formatted: { sentence, parts } }) => {
    for (const { name, text, tests } of parts) {
      const said = sentence.split(". ").find((each) => each.includes(name)) ?? assert.fail(name);
      if (!/hold|pass/.test(said) && !/^(?:holds|passes)/.test(text)) continue;
      for (const each of tests) {
        const own = gradedIn(runs, name).filter((run) => run.test === each.name);
        const refused = own.filter(({ failure }) => failure?.isRefused);
        assert(own.length > 0 && !stopped.includes(each.name));
        assert(
          own.every(({ failure }) => failure?.isRefused !== false),
          "a broken rule is no pass",
        );
        assert(refused.every(({ failure, way }) => failure?.isDoubtful && way !== "real"));
        assert(refused.length === 0 || own.some(({ way }) => way === "real"));
      }
    }
  });
});

test("a part is blamed only for what a run has shown, and holds if all its tests have only passed", async () => {
  await always(({ runs, stopped, formatted }) => {
    for (const { name, state, tests } of formatted.parts) {
      const own = gradedIn(runs, name);
      const failures = own.flatMap(({ failure }) => failure ?? []);
      const isTried = tests.every((each) => {
        return own.some((run) => run.test === each.name) && !stopped.includes(each.name);
      });
      if (state === "fails") assert(failures.some(({ isRefused }) => isRefused));
      else
        assert.equal(
          state === "breaksRule",
          failures.some(({ isRefused }) => !isRefused),
        );
      if (failures.some((each) => each.isRefused && !each.isDoubtful)) assert.equal(state, "fails");
      if (failures.length === 0) assert.equal(state === "holds", isTried);
    }
  });
});

test("a row counts the passed runs, the excused ones, and the tests that have not run", async () => {
  await always(({ runs, formatted }) => {
    for (const { name, state, text, tests } of formatted.parts) {
      const own = gradedIn(runs, name);
      const untried = tests.length - new Set(own.map((run) => run.test)).size;
      assert(text.startsWith("no result") || numberIn(text, /(\d+) tests? ha\w+ no/) >= untried);
      if (state !== "holds") continue;
      const passed = own.filter(({ failure }) => failure === null).length;
      assert.equal(numberIn(text, /(\d+) runs? passed/), passed);
      assert.equal(numberIn(text, /(\d+) failed seed/), own.length - passed);
    }
  });
});

test("the runs add up", async () => {
  await always(({ runs, result, formatted }) => {
    const [, total = "0", shares = ""] =
      /tester checked (\d+) runs?: ([^.]*)/.exec(formatted.limits.join(" ")) ?? [];
    const sum = [...shares.matchAll(/\d+/g)].reduce((all, [share]) => all + Number(share), 0);
    assert.deepEqual([Number(total), sum], [runs.length, runs.length]);
    const passed = runs.filter(({ way, failure }) => way !== "harsh" && failure === null);
    assert.equal(numberIn(shares, /(\d+) passed/), passed.length);
    for (const bug of result.bugs) assert(bug.shown <= bug.runs);
  });
});

test("each rule that could not be checked is named", async () => {
  await always(({ runs, formatted }) => {
    const limits = formatted.limits.join(" ");
    const gaps = runs.filter(({ isJudged }) => isJudged).flatMap(({ unjudged = [] }) => unjudged);
    for (const rule of gaps.flatMap(({ rules }) => rules)) assert(limits.includes(rule));
    if (gaps.length > 0) assert.match(formatted.summary, /Not always checked: \w+-/);
    if (gaps.length > 0) assert.doesNotMatch(limits, /rules of Raft checked/);
  });
});

test("no all-clear is given after a failure without an excuse", async () => {
  await always(({ runs, stopped, result, formatted }) => {
    if (stopped.length === 0 && !runs.some(({ failure }) => failure?.isDoubtful === false)) return;
    assert(!isLabPassing(result));
    assert.doesNotMatch(formatted.sentence, /No bug/);
  });
});
