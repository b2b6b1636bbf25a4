import {
  countPassedRuns,
  gradedRunCounts,
  sumOfCounts,
  type LabCheckResult,
  type LabTestResult,
} from "../lab-check/index.ts";
import { joinWithAnd, type Translate } from "../../../views/wording/index.ts";

/** What the runs of a check do and do not show. */
export function formatLimitations(result: LabCheckResult, t: Translate): readonly string[] {
  const { parts, short, bugs, unread, unjudged } = result;
  const tests = parts.flatMap((part) => part.tests);
  return [
    ...(bugs.length > 0 ? [t("One bug can hide the next, so check again after each fix.")] : []),
    ...unread.map((each) => unreadText(each, t)),
    ...tests.flatMap((test) => excuseTexts(test, t)),
    ...reachTexts(tests, t),
    ...checkedTexts(tests, short, unjudged.length === 0, t),
    ...uncheckedTexts(unjudged, t),
    ...(bugs.length === 0 ? blindSpotTexts(tests, t) : []),
  ];
}

function unreadText({ seed, way: mode }: LabCheckResult["unread"][number], t: Translate): string {
  const fact = t("Seed {0} failed, and is not diagnosed yet.", seed);
  const next =
    mode === "race"
      ? t("If the check is stopped, the next one with -race begins with it.")
      : t("If the check is stopped, the next one begins with it.");
  return `${fact} ${next}`;
}

/** A part may hold in spite of these failures, so they must not hide in its fold. */
function excuseTexts(test: LabTestResult, t: Translate): readonly string[] {
  const { name, state, hasResult, own, harsh, race, real } = test;
  const { runs, doubtful } = sumOfCounts([own, harsh, race]);
  if (doubtful === 0 || state === "fails") return [];
  const excuse = t(
    "Excused: the tester failed {0} of {1} seeds of {2}, but no rule was broken in them, and the delays that a seed adds can cause such a failure.",
    doubtful,
    runs,
    name,
  );
  if (real.runs > 0) return [`${excuse} ${t("The tester accepted it in real time.")}`];
  const rest = hasResult
    ? t("They had harsh faults, which the course does not grade.")
    : t("A run in real time decides.");
  return [`${excuse} ${rest}`];
}

/** With fewer seeds than this, even a bug that shows in every third run may be missed. */
const fewSeeds = 9;

function reachTexts(tests: readonly LabTestResult[], t: Translate): readonly string[] {
  const seeds = tests
    .filter(({ state }) => state === "passed")
    .map((test) => gradedRunCounts([test]).runs)
    .toSorted((one, other) => one - other);
  const [min, median] = [seeds[0], seeds[Math.floor((seeds.length - 1) / 2)]];
  if (min === undefined || median === undefined) return [];
  if (median < fewSeeds) {
    return [t("Most tests that passed had only a few runs, so even a frequent bug may remain.")];
  }
  // In n runs, a bug that shows in 3 of n runs is missed with a chance of 5 %.
  return [
    t(
      "A test that passed had about {0} runs, and at least {1}. That most likely finds a bug that appears once in {2} runs, but may miss a rarer one.",
      median,
      min,
      Math.floor(median / 3),
    ),
  ];
}

/** Without this, "the rules checked every run" would read as if they covered all of the paper. */
function blindSpotTexts(tests: readonly LabTestResult[], t: Translate): readonly string[] {
  if (!tests.some(({ state }) => state === "passed")) return [];
  return [
    t(
      "Not known: whether your timers are right. Such a mistake shows only if it makes something else go wrong.",
    ),
  ];
}

/** Each run is in exactly one of the numbers after the colon. */
function checkedTexts(
  tests: readonly LabTestResult[],
  short: LabCheckResult["short"],
  areAllRulesChecked: boolean,
  t: Translate,
): readonly string[] {
  const graded = gradedRunCounts(tests);
  const harsh = sumOfCounts(tests.map((test) => test.harsh));
  const { runs, judged } = sumOfCounts([graded, harsh]);
  if (runs === 0) return [];
  const { failed, broken, doubtful } = graded;
  const passed = countPassedRuns(graded);
  const shares = joinWithAnd(
    [
      ...(passed > 0 ? [t("{0} passed", passed)] : []),
      ...(failed > 0 ? [t("{0} failed", failed)] : []),
      ...(broken > 0 ? [t("{0} only broke a rule", broken)] : []),
      ...(doubtful > 0 ? [t("{0} failed with an excuse", doubtful)] : []),
      ...(harsh.runs > 0 ? [t("{0} had harsh faults, where only safety counts", harsh.runs)] : []),
    ],
    t,
  );
  const ofTester =
    runs === 1
      ? t("The tester checked 1 run: {0}.", shares)
      : t("The tester checked {0} runs: {1}.", runs, shares);
  const ofCourse = judged === runs ? t("every run") : t("{0} of {1}", judged, runs);
  const read = short?.runs
    ? t("{0}, and {1} of the {2} short runs", ofCourse, short.judged, short.runs)
    : ofCourse;
  const ofRules = areAllRulesChecked
    ? t("The rules of Raft checked {0}.", read)
    : t("The rules of Raft read {0}, with these gaps:", read);
  return [`${ofTester} ${ofRules}`];
}

/** The JSON has all reasons, and all rules. */
const maxReasons = 3;
const maxRules = 8;
const maxRulesInSummary = 4;

function uncheckedTexts(unchecked: LabCheckResult["unjudged"], t: Translate): readonly string[] {
  const sorted = unchecked.toSorted((one, other) => other.runs - one.runs);
  const texts = sorted.slice(0, maxReasons).map(({ rules, runs, text, advice }) => {
    const where = runs === 1 ? t("1 run") : t("{0} runs", runs);
    const head =
      rules.length === 0
        ? t("Perhaps not fully checked: {0}.", where)
        : t("Not checked in {0}: {1}.", where, rulesText(rules, t));
    return [head, text, ...(advice === undefined ? [] : [advice])].join(" ");
  });
  const others = [...new Set(sorted.slice(maxReasons).flatMap(({ rules }) => rules))];
  if (others.length === 0) return texts;
  return [...texts, t("Not checked in some runs, for other reasons: {0}.", rulesText(others, t))];
}

/** One short sentence. The limitations have the reasons. */
export function uncheckedRulesSummary(unchecked: LabCheckResult["unjudged"], t: Translate): string {
  const sorted = unchecked.toSorted((one, other) => other.runs - one.runs);
  const all = [...new Set(sorted.flatMap(({ rules }) => rules))];
  return all.length === 0
    ? t("Some rules were not always checked.")
    : t("Not always checked: {0}.", rulesText(all, t, maxRulesInSummary));
}

function rulesText(rules: readonly string[], t: Translate, max = maxRules): string {
  if (rules.length <= max) return joinWithAnd(rules, t);
  const named = rules.slice(0, max - 1);
  return joinWithAnd([...named, t("{0} more rules", rules.length - named.length)], t);
}
