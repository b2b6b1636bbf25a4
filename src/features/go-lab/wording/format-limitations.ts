import {
  countPassedRuns,
  gradedRunCounts,
  sumOfCounts,
  type LabCheckResult,
  type LabTestResult,
} from "../lab-check/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";

/** What the runs of a check do and do not show. */
export function formatLimitations(result: LabCheckResult): readonly string[] {
  const { parts, short, bugs, unread, unjudged } = result;
  const tests = parts.flatMap((part) => part.tests);
  return [
    ...(bugs.length > 0 ? ["One bug can hide the next, so check again after each fix."] : []),
    ...unread.map((each) => unreadText(each)),
    ...tests.flatMap((test) => excuseTexts(test)),
    ...reachTexts(tests),
    ...checkedTexts(tests, short, unjudged.length === 0),
    ...uncheckedTexts(unjudged),
    ...(bugs.length === 0 ? blindSpotTexts(tests) : []),
  ];
}

function unreadText({ seed, way: mode }: LabCheckResult["unread"][number]): string {
  const fact = `Seed ${seed} failed, and is not diagnosed yet.`;
  const next =
    mode === "race"
      ? "If the check is stopped, the next one with -race begins with it."
      : "If the check is stopped, the next one begins with it.";
  return `${fact} ${next}`;
}

/** A part may hold in spite of these failures, so they must not hide in its fold. */
function excuseTexts(test: LabTestResult): readonly string[] {
  const { name, state, hasResult, own, harsh, race, real } = test;
  const { runs, doubtful } = sumOfCounts([own, harsh, race]);
  if (doubtful === 0 || state === "fails") return [];
  const excuse = `Excused: the tester failed ${doubtful} of ${runs} seeds of ${name}, but no rule was broken in them, and the delays that a seed adds can cause such a failure.`;
  if (real.runs > 0) return [`${excuse} The tester accepted it in real time.`];
  const rest = hasResult
    ? "They had harsh faults, which the course does not grade."
    : "A run in real time decides.";
  return [`${excuse} ${rest}`];
}

/** With fewer seeds than this, even a bug that shows in every third run may be missed. */
const fewSeeds = 9;

function reachTexts(tests: readonly LabTestResult[]): readonly string[] {
  const seeds = tests
    .filter(({ state }) => state === "passed")
    .map((test) => gradedRunCounts([test]).runs)
    .toSorted((one, other) => one - other);
  const [min, median] = [seeds[0], seeds[Math.floor((seeds.length - 1) / 2)]];
  if (min === undefined || median === undefined) return [];
  if (median < fewSeeds) {
    return ["Most tests that passed had only a few runs, so even a frequent bug may remain."];
  }
  // In n runs, a bug that shows in 3 of n runs is missed with a chance of 5 %.
  return [
    `A test that passed had about ${median} runs, and at least ${min}. That most likely finds a bug that appears once in ${Math.floor(median / 3)} runs, but may miss a rarer one.`,
  ];
}

/** Without this, "the rules checked every run" would read as if they covered all of the paper. */
function blindSpotTexts(tests: readonly LabTestResult[]): readonly string[] {
  if (!tests.some(({ state }) => state === "passed")) return [];
  return [
    "Not known: whether your timers are right. Such a mistake shows only if it makes something else go wrong.",
  ];
}

/** Each run is in exactly one of the numbers after the colon. */
function checkedTexts(
  tests: readonly LabTestResult[],
  short: LabCheckResult["short"],
  areAllRulesChecked: boolean,
): readonly string[] {
  const graded = gradedRunCounts(tests);
  const harsh = sumOfCounts(tests.map((test) => test.harsh));
  const { runs, judged } = sumOfCounts([graded, harsh]);
  if (runs === 0) return [];
  const { failed, broken, doubtful } = graded;
  const passed = countPassedRuns(graded);
  const shares = joinWithAnd([
    ...(passed > 0 ? [`${passed} passed`] : []),
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(broken > 0 ? [`${broken} only broke a rule`] : []),
    ...(doubtful > 0 ? [`${doubtful} failed with an excuse`] : []),
    ...(harsh.runs > 0 ? [`${harsh.runs} had harsh faults, where only safety counts`] : []),
  ]);
  const ofTester =
    runs === 1
      ? `The tester checked 1 run: ${shares}.`
      : `The tester checked ${runs} runs: ${shares}.`;
  const ofCourse = judged === runs ? "every run" : `${judged} of ${runs}`;
  const read = short?.runs
    ? `${ofCourse}, and ${short.judged} of the ${short.runs} short runs`
    : ofCourse;
  const ofRules = areAllRulesChecked
    ? `The rules of Raft checked ${read}.`
    : `The rules of Raft read ${read}, with these gaps:`;
  return [`${ofTester} ${ofRules}`];
}

/** The JSON has all reasons, and all rules. */
const maxReasons = 3;
const maxRules = 8;
const maxRulesInSummary = 4;

function uncheckedTexts(unchecked: LabCheckResult["unjudged"]): readonly string[] {
  const sorted = unchecked.toSorted((one, other) => other.runs - one.runs);
  const texts = sorted.slice(0, maxReasons).map(({ rules, runs, text, advice }) => {
    const where = runs === 1 ? "1 run" : `${runs} runs`;
    const head =
      rules.length === 0
        ? `Perhaps not fully checked: ${where}.`
        : `Not checked in ${where}: ${rulesText(rules)}.`;
    return [head, text, ...(advice === undefined ? [] : [advice])].join(" ");
  });
  const others = [...new Set(sorted.slice(maxReasons).flatMap(({ rules }) => rules))];
  if (others.length === 0) return texts;
  return [...texts, `Not checked in some runs, for other reasons: ${rulesText(others)}.`];
}

/** One short sentence. The limitations have the reasons. */
export function uncheckedRulesSummary(unchecked: LabCheckResult["unjudged"]): string {
  const sorted = unchecked.toSorted((one, other) => other.runs - one.runs);
  const all = [...new Set(sorted.flatMap(({ rules }) => rules))];
  return all.length === 0
    ? "Some rules were not always checked."
    : `Not always checked: ${rulesText(all, maxRulesInSummary)}.`;
}

function rulesText(rules: readonly string[], max = maxRules): string {
  if (rules.length <= max) return joinWithAnd(rules);
  const named = rules.slice(0, max - 1);
  return joinWithAnd([...named, `${rules.length - named.length} more rules`]);
}
