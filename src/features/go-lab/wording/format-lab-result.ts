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
import { joinWithAnd } from "../../../views/wording/index.ts";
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

export function formatLabResult(result: LabCheckResult): FormattedLabResult {
  const parts = result.parts.map((part) => ({
    name: partName(part, result.parts),
    state: part.state,
    text: partText(part),
    tests: part.tests.map((test) => {
      return { name: test.name, state: test.state, text: testText(test, result) };
    }),
  }));
  return {
    sentence: labResultSentence(result),
    parts,
    short: result.short && formatShortTest(result.short),
    items: formatResultItems(result),
    warnings: [...(result.short === null ? [] : shortTestWarnings(result.short)), ...result.notes],
    summary: summaryOf(result),
    limits: formatLimitations(result),
    last: lastText(result),
  };
}

function summaryOf(result: LabCheckResult): string {
  const { parts, short, unjudged } = result;
  const count = gradedRunCounts(parts.flatMap(({ tests }) => tests));
  const ofCourse = [
    count.runs === 0 ? "no result yet" : `${countPassedRuns(count)} of ${count.runs} runs passed`,
    ...(count.broken > 0 ? [`${count.broken} broke a rule that the tester does not check`] : []),
    ...excusedTexts(count),
    ...parts
      .filter(({ state }) => state === "unwritten")
      .slice(0, 1)
      .map((part) => `${part.name} ${stateText(part)}`.trimStart()),
  ];
  return [
    ...(parts.length > 0 ? [`The course's tests: ${ofCourse.join("; ")}.`] : []),
    ...(short === null ? [] : [`Short tests: ${formatShortTest(short).text}.`]),
    ...(unjudged.length > 0 ? [uncheckedRulesSummary(unjudged)] : []),
    ...unfinishedTexts(result),
  ].join(" ");
}

/** The failures that the check has not followed to their end. */
function unfinishedTexts({ parts, unread }: LabCheckResult): readonly string[] {
  const open = [
    ...unread.map(({ test }) => `the diagnosis of a failure in ${test}`),
    ...testsWithoutResult({ parts })
      .filter(({ own, race, real }) => own.doubtful + race.doubtful > 0 && real.runs === 0)
      .map(({ name }) => `the run in real time that decides ${name}`),
  ];
  return open.length === 0 ? [] : [`Not finished: ${joinWithAnd([...new Set(open)])}.`];
}

function partText(part: LabPartResult): string {
  const open = testsWithoutResult({ parts: [part] }).length;
  const isPartlyOpen = open > 0 && (part.state !== "notTried" || open < part.tests.length);
  const openText = open === 1 ? "1 test has no result" : `${open} tests have no result`;
  return [
    stateText(part),
    ...(isPartlyOpen ? [openText] : []),
    ...excusedTexts(gradedRunCounts(part.tests)),
    ...harshTexts(sumOfCounts(part.tests.map(({ harsh }) => harsh))),
  ].join("; ");
}

function stateText({ state, tests, unwritten }: LabPartResult): string {
  const having = (wanted: LabTestResult["state"]) =>
    tests.filter((each) => each.state === wanted).length;
  const runs = countPassedRuns(gradedRunCounts(tests));
  switch (state) {
    case "holds":
      return runs === 1 ? "passes: 1 run passed" : `passes: ${runs} runs passed`;
    case "fails":
      return tests.length === 1
        ? "fails its test"
        : `fails ${having("fails")} of ${tests.length} tests`;
    case "breaksRule":
      return tests.length === 1
        ? "breaks a rule"
        : `breaks a rule in ${having("breaksRule")} of ${tests.length} tests`;
    case "unwritten":
      return unwritten?.function
        ? `not written yet: ${unwritten.function} does nothing`
        : "not written yet: your service takes no snapshot";
    case "waits":
      return `not tried, because it needs ${unwritten?.part ?? ""}`;
    case "notTried":
      return having("passed") === 0
        ? "no result yet"
        : `${having("passed")} of ${tests.length} tests passed so far`;
    default:
      return unreachable(state);
  }
}

function testText(test: LabTestResult, { unread }: LabCheckResult): string {
  const seeds = unread.filter((each) => each.test === test.name);
  const texts = seeds.map(({ seed }) => `seed ${seed} failed, and is not diagnosed yet`);
  return [testResultText(test), ...texts].join("; ");
}

/** Such as "fails in 2 of 40 seeds; in real time: passed". */
export function testResultText({ own, harsh, race, real }: LabTestResult): string {
  const texts = [
    ...(own.runs === 0 ? [] : [seedsText(own), ...excusedTexts(own)]),
    ...harshTexts(harsh),
    ...(race.runs === 0 ? [] : [`with -race: ${seedsText(race)}`, ...excusedTexts(race)]),
    ...(real.runs === 0 ? [] : [`in real time: ${realText(real)}`]),
  ];
  return texts.length === 0 ? "no result yet" : texts.join("; ");
}

function seedsText({ runs, judged, failed, broken, doubtful }: RunCounts): string {
  if (runs === 1 && failed + broken > 0)
    return failed > 0 ? "failed its first seed" : "broke a rule in its first seed";
  if (failed > 0) return `fails in ${failed} of ${runs} seeds`;
  if (broken > 0) {
    return judged === runs
      ? `breaks a rule in ${broken} of ${runs} seeds`
      : `ran ${runs} seeds, and breaks a rule in ${broken} of ${judged} that were checked against the rules`;
  }
  if (doubtful > 0) return `passed ${runs - doubtful} of ${runs} seeds`;
  return runs === 1 ? "passed 1 seed" : `passed ${runs} seeds`;
}

function realText({ runs, failed, broken }: RunCounts): string {
  if (failed > 0) return runs === 1 ? "failed" : `fails in ${failed} of ${runs} runs`;
  return broken > 0 ? "breaks a rule" : "passed";
}

function harshTexts({ runs, failed, broken }: RunCounts): readonly string[] {
  const wrong = failed + broken;
  return wrong === 0 ? [] : [`unsafe in ${wrong} of ${runs} harsh seeds`];
}

function excusedTexts({ doubtful }: RunCounts): readonly string[] {
  if (doubtful === 0) return [];
  return [doubtful === 1 ? "1 failed seed is excused" : `${doubtful} failed seeds are excused`];
}

function lastText({ parts, lastSteps, isReplayOnly }: LabCheckResult): string {
  if (isReplayOnly) return "Only the earlier failures were replayed with this code.";
  const [open, ...others] = testsWithoutResult({ parts });
  if (open !== undefined) {
    return others.length === 0
      ? `${open.name} has no result yet. Run more seeds, or run it in real time.`
      : `${others.length + 1} tests have no result yet. Run more seeds: these tests come first.`;
  }
  if (parts.length === 0 || parts.some(({ state }) => state !== "holds")) return "";
  const [race, real] = [lastSteps.includes("race"), lastSteps.includes("real")];
  if (race && real) return "Before you hand in, check with -race, and once in real time.";
  if (race) return "Before you hand in, check with -race.";
  if (real) return "Before you hand in, run the tests once in real time.";
  return "Each test has also passed with -race, and in real time.";
}
