import { unreachable } from "../../../raft/index.ts";
import {
  countPassedRuns,
  gradedRunCounts,
  sumOfCounts,
  testsWithoutResult,
  type LabCheckResult,
  type LabPartResult,
  type LabTestResult,
  type RunCounts,
} from "../lab-check/index.ts";
import { joinWithAnd, type Translate } from "../../../views/wording/index.ts";
import { labResultSentence, partName } from "./lab-result-sentence.ts";
import { formatResultItems, type FormattedResultItem } from "./format-result-items.ts";
import { formatLimitations, uncheckedRulesSummary } from "./format-limitations.ts";
import {
  formatShortTest,
  shortTestWarnings,
  type FormattedShortTest,
} from "./format-short-test.ts";

/** The result of Check My Lab in the words that the terminal and VS Code both show. */
export interface FormattedLabResult {
  readonly sentence: string;
  readonly parts: readonly FormattedLabPart[];
  readonly short: FormattedShortTest | null;
  readonly items: readonly FormattedResultItem[];
  /** Hints, and what has kept the check from running as it should. Most checks have none. */
  readonly warnings: readonly string[];
  /** What has run, in one line. `parts`, `short` and `limits` have the details. */
  readonly summary: string;
  /** What the runs do and do not show. */
  readonly limits: readonly string[];
  /** What to do about the tests without a result, or before submitting; otherwise empty. */
  readonly last: string;
}

export interface FormattedLabPart extends Pick<LabPartResult, "name" | "state"> {
  readonly text: string;
  readonly tests: readonly (Pick<LabTestResult, "name" | "state"> & { readonly text: string })[];
}

export function formatLabResult(result: LabCheckResult, t: Translate): FormattedLabResult {
  const parts = result.parts.map((part) => ({
    name: partName(part, result.parts, t),
    state: part.state,
    text: partText(part, t),
    tests: part.tests.map((test) => {
      return { name: test.name, state: test.state, text: testText(test, result, t) };
    }),
  }));
  return {
    sentence: labResultSentence(result, t),
    parts,
    short: result.short && formatShortTest(result.short, t),
    items: formatResultItems(result, t),
    warnings: [
      ...(result.short === null ? [] : shortTestWarnings(result.short, t)),
      ...result.notes,
    ],
    summary: summaryOf(result, t),
    limits: formatLimitations(result, t),
    last: lastText(result, t),
  };
}

function summaryOf(result: LabCheckResult, t: Translate): string {
  const { parts, short, unjudged } = result;
  const count = gradedRunCounts(parts.flatMap(({ tests }) => tests));
  const ofCourse = [
    count.runs === 0
      ? t("no result yet")
      : t("{0} of {1} runs passed", countPassedRuns(count), count.runs),
    ...(count.broken > 0
      ? [t("{0} broke a rule that the tester does not check", count.broken)]
      : []),
    ...excusedTexts(count, t),
    ...parts
      .filter(({ state }) => state === "unwritten")
      .slice(0, 1)
      .map((part) => `${part.name} ${stateText(part, t)}`.trimStart()),
  ];
  return [
    ...(parts.length > 0 ? [t("The course's tests: {0}.", ofCourse.join("; "))] : []),
    ...(short === null ? [] : [t("Short tests: {0}.", formatShortTest(short, t).text)]),
    ...(unjudged.length > 0 ? [uncheckedRulesSummary(unjudged, t)] : []),
    ...unfinishedTexts(result, t),
  ].join(" ");
}

/** The failures that the check has not followed to their end. */
function unfinishedTexts({ parts, unread }: LabCheckResult, t: Translate): readonly string[] {
  const open = [
    ...unread.map(({ test }) => t("the diagnosis of a failure in {0}", test)),
    ...testsWithoutResult({ parts })
      .filter(({ own, race, real }) => own.doubtful + race.doubtful > 0 && real.runs === 0)
      .map(({ name }) => t("the run in real time that decides {0}", name)),
  ];
  return open.length === 0 ? [] : [t("Not finished: {0}.", joinWithAnd([...new Set(open)], t))];
}

function partText(part: LabPartResult, t: Translate): string {
  const open = testsWithoutResult({ parts: [part] }).length;
  const isPartlyOpen = open > 0 && (part.state !== "notTried" || open < part.tests.length);
  const openText = open === 1 ? t("1 test has no result") : t("{0} tests have no result", open);
  return [
    stateText(part, t),
    ...(isPartlyOpen ? [openText] : []),
    ...excusedTexts(gradedRunCounts(part.tests), t),
    ...harshTexts(sumOfCounts(part.tests.map(({ harsh }) => harsh)), t),
  ].join("; ");
}

function stateText({ state, tests, unwritten }: LabPartResult, t: Translate): string {
  const having = (wanted: LabTestResult["state"]) =>
    tests.filter((each) => each.state === wanted).length;
  const runs = countPassedRuns(gradedRunCounts(tests));
  switch (state) {
    case "holds":
      return runs === 1 ? t("passes: 1 run passed") : t("passes: {0} runs passed", runs);
    case "fails":
      return tests.length === 1
        ? t("fails its test")
        : t("fails {0} of {1} tests", having("fails"), tests.length);
    case "breaksRule":
      return tests.length === 1
        ? t("breaks a rule")
        : t("breaks a rule in {0} of {1} tests", having("breaksRule"), tests.length);
    case "unwritten":
      return unwritten?.function
        ? t("not written yet: {0} does nothing", unwritten.function)
        : t("not written yet: your service takes no snapshot");
    case "waits":
      return t("not tried, because it needs {0}", unwritten?.part ?? "");
    case "notTried":
      return having("passed") === 0
        ? t("no result yet")
        : t("{0} of {1} tests passed so far", having("passed"), tests.length);
    default:
      return unreachable(state);
  }
}

function testText(test: LabTestResult, { unread }: LabCheckResult, t: Translate): string {
  const seeds = unread.filter((each) => each.test === test.name);
  const texts = seeds.map(({ seed }) => t("seed {0} failed, and is not diagnosed yet", seed));
  return [testResultText(test, t), ...texts].join("; ");
}

/** Such as "fails in 2 of 40 seeds; in real time: passed". */
export function testResultText({ own, harsh, race, real }: LabTestResult, t: Translate): string {
  const texts = [
    ...(own.runs === 0 ? [] : [seedsText(own, t), ...excusedTexts(own, t)]),
    ...harshTexts(harsh, t),
    ...(race.runs === 0
      ? []
      : [t("with -race: {0}", seedsText(race, t)), ...excusedTexts(race, t)]),
    ...(real.runs === 0 ? [] : [t("in real time: {0}", realText(real, t))]),
  ];
  return texts.length === 0 ? t("no result yet") : texts.join("; ");
}

function seedsText({ runs, judged, failed, broken, doubtful }: RunCounts, t: Translate): string {
  if (runs === 1 && failed + broken > 0)
    return failed > 0 ? t("failed its first seed") : t("broke a rule in its first seed");
  if (failed > 0) return t("fails in {0} of {1} seeds", failed, runs);
  if (broken > 0) {
    return judged === runs
      ? t("breaks a rule in {0} of {1} seeds", broken, runs)
      : t(
          "ran {0} seeds, and breaks a rule in {1} of {2} that were checked against the rules",
          runs,
          broken,
          judged,
        );
  }
  if (doubtful > 0) return t("passed {0} of {1} seeds", runs - doubtful, runs);
  return runs === 1 ? t("passed 1 seed") : t("passed {0} seeds", runs);
}

function realText({ runs, failed, broken }: RunCounts, t: Translate): string {
  if (failed > 0) return runs === 1 ? t("failed") : t("fails in {0} of {1} runs", failed, runs);
  return broken > 0 ? t("breaks a rule") : t("passed");
}

function harshTexts({ runs, failed, broken }: RunCounts, t: Translate): readonly string[] {
  const wrong = failed + broken;
  return wrong === 0 ? [] : [t("unsafe in {0} of {1} harsh seeds", wrong, runs)];
}

function excusedTexts({ doubtful }: RunCounts, t: Translate): readonly string[] {
  if (doubtful === 0) return [];
  return [
    doubtful === 1 ? t("1 failed seed is excused") : t("{0} failed seeds are excused", doubtful),
  ];
}

function lastText({ parts, lastSteps, isReplayOnly }: LabCheckResult, t: Translate): string {
  if (isReplayOnly) return t("Only the earlier failures were replayed with this code.");
  const [open, ...others] = testsWithoutResult({ parts });
  if (open !== undefined) {
    return others.length === 0
      ? t("{0} has no result yet. Run more seeds, or run it in real time.", open.name)
      : t(
          "{0} tests have no result yet. Run more seeds: these tests come first.",
          others.length + 1,
        );
  }
  if (parts.length === 0 || parts.some(({ state }) => state !== "holds")) return "";
  const [race, real] = [lastSteps.includes("race"), lastSteps.includes("real")];
  if (race && real) return t("Before you hand in, check with -race, and once in real time.");
  if (race) return t("Before you hand in, check with -race.");
  if (real) return t("Before you hand in, run the tests once in real time.");
  return t("Each test has also passed with -race, and in real time.");
}
