import { unreachable } from "../../../raft/index.ts";
import {
  gradedCountOf,
  openTestsOf,
  passedRunsIn,
  sumOfCounts,
  type LabAnswer,
  type PartAnswer,
  type TestAnswer,
  type WayCount,
} from "../../../rules/lab-check/index.ts";
import type { Say } from "../say.ts";
import { answerSentence, partName } from "./answer-sentence.ts";
import { formatFixVerdict, type FormattedFixVerdict } from "./fix-verdict-texts.ts";
import { wordedBugs, type WordedBug } from "./worded-bugs.ts";
import { wordedLimits } from "./worded-limits.ts";
import { shortTestWarnings, wordedShortTest, type WordedShortTest } from "./worded-short-test.ts";

/** The answer of Check My Lab in the words that the terminal and VS Code both show. */
export interface WordedAnswer {
  readonly sentence: string;
  readonly parts: readonly WordedPart[];
  readonly short: WordedShortTest | null;
  readonly bugs: readonly WordedBug[];
  readonly verdicts: readonly FormattedFixVerdict[];
  /** Hints, and what has kept the check from running as it should. Most checks have none. */
  readonly warnings: readonly string[];
  /** What has run, in one line. `parts`, `short` and `limits` have the details. */
  readonly summary: string;
  /** What the runs do and do not show. */
  readonly limits: readonly string[];
  /** What to do about the tests without a result, or before handing in; otherwise empty. */
  readonly last: string;
}

export interface WordedPart extends Pick<PartAnswer, "name" | "state"> {
  readonly text: string;
  readonly tests: readonly (Pick<TestAnswer, "name" | "state"> & { readonly text: string })[];
}

export function wordedAnswer(answer: LabAnswer, say: Say): WordedAnswer {
  const parts = answer.parts.map((part) => ({
    name: partName(part, answer.parts, say),
    state: part.state,
    text: partText(part, say),
    tests: part.tests.map((test) => {
      return { name: test.name, state: test.state, text: testText(test, answer, say) };
    }),
  }));
  return {
    sentence: answerSentence(answer, say),
    parts,
    short: answer.short && wordedShortTest(answer.short, say),
    bugs: wordedBugs(answer, say),
    verdicts: answer.verdicts.map((verdict) => formatFixVerdict(verdict, say)),
    warnings: [
      ...(answer.short === null ? [] : shortTestWarnings(answer.short, say)),
      ...answer.notes,
    ],
    summary: summaryOf(answer, say),
    limits: wordedLimits(answer, say),
    last: lastText(answer, say),
  };
}

function summaryOf({ parts, short, unjudged }: LabAnswer, say: Say): string {
  const count = gradedCountOf(parts.flatMap(({ tests }) => tests));
  const ofCourse = [
    count.runs === 0
      ? say("no result yet")
      : say("{0} of {1} runs passed", passedRunsIn(count), count.runs),
    ...excusedTexts(count, say),
    ...parts
      .filter(({ state }) => state === "unwritten")
      .slice(0, 1)
      .map((part) => `${part.name} ${stateText(part, say)}`),
  ];
  return [
    ...(parts.length > 0 ? [say("The course's tests: {0}.", ofCourse.join("; "))] : []),
    ...(short === null ? [] : [say("Short tests: {0}.", wordedShortTest(short, say).text)]),
    ...(unjudged.length > 0 ? [say("Some rules were not always checked.")] : []),
  ].join(" ");
}

function partText(part: PartAnswer, say: Say): string {
  const open = openTestsOf({ parts: [part] }).length;
  const isPartlyOpen = open > 0 && (part.state !== "notTried" || open < part.tests.length);
  const openText = open === 1 ? say("1 test has no result") : say("{0} tests have no result", open);
  return [
    stateText(part, say),
    ...(isPartlyOpen ? [openText] : []),
    ...excusedTexts(gradedCountOf(part.tests), say),
    ...harshTexts(sumOfCounts(part.tests.map(({ harsh }) => harsh)), say),
  ].join("; ");
}

function stateText({ state, tests, unwritten }: PartAnswer, say: Say): string {
  const having = (wanted: TestAnswer["state"]) =>
    tests.filter((each) => each.state === wanted).length;
  const runs = passedRunsIn(gradedCountOf(tests));
  switch (state) {
    case "holds":
      return runs === 1 ? say("passes: 1 run passed") : say("passes: {0} runs passed", runs);
    case "fails":
      return tests.length === 1
        ? say("fails its test")
        : say("fails {0} of {1} tests", having("fails"), tests.length);
    case "breaksRule":
      if (tests.some(({ hasResult }) => !hasResult)) {
        return say("breaks a rule in {0} of {1} tests", having("breaksRule"), tests.length);
      }
      return tests.length === 1
        ? say("passes, but breaks a rule")
        : say("passes, but breaks a rule in {0} of {1} tests", having("breaksRule"), tests.length);
    case "unwritten":
      return unwritten?.function
        ? say("not written yet: {0} does nothing", unwritten.function)
        : say("not written yet: your service takes no snapshot");
    case "waits":
      return say("not tried, because it needs {0}", unwritten?.part ?? "");
    case "notTried":
      return having("passed") === 0
        ? say("no result yet")
        : say("{0} of {1} tests passed so far", having("passed"), tests.length);
    default:
      return unreachable(state);
  }
}

function testText(test: TestAnswer, { unread }: LabAnswer, say: Say): string {
  const seeds = unread.filter((each) => each.test === test.name);
  const texts = seeds.map(({ seed }) => say("seed {0} failed, and is not diagnosed yet", seed));
  return [testResultText(test, say), ...texts].join("; ");
}

/** Such as "fails in 2 of 40 seeds; in real time: passed". */
export function testResultText({ own, harsh, race, real }: TestAnswer, say: Say): string {
  const texts = [
    ...(own.runs === 0 ? [] : [seedsText(own, say), ...excusedTexts(own, say)]),
    ...harshTexts(harsh, say),
    ...(race.runs === 0
      ? []
      : [say("with -race: {0}", seedsText(race, say)), ...excusedTexts(race, say)]),
    ...(real.runs === 0 ? [] : [say("in real time: {0}", realText(real, say))]),
  ];
  return texts.length === 0 ? say("no result yet") : texts.join("; ");
}

function seedsText({ runs, judged, failed, broken, doubtful }: WayCount, say: Say): string {
  if (runs === 1 && failed + broken > 0)
    return failed > 0 ? say("failed its first seed") : say("passed 1 seed, but broke a rule");
  if (failed > 0) return say("fails in {0} of {1} seeds", failed, runs);
  if (broken > 0 && doubtful > 0) return say("breaks a rule in {0} of {1} seeds", broken, runs);
  if (broken > 0) {
    return judged === runs
      ? say("passes, but breaks a rule in {0} of {1} seeds", broken, runs)
      : say(
          "passes {0} seeds, but breaks a rule in {1} of {2} that were read",
          runs,
          broken,
          judged,
        );
  }
  if (doubtful > 0) return say("passed {0} of {1} seeds", runs - doubtful, runs);
  return runs === 1 ? say("passed 1 seed") : say("passed {0} seeds", runs);
}

function realText({ runs, failed, broken }: WayCount, say: Say): string {
  if (failed > 0) return runs === 1 ? say("failed") : say("fails in {0} of {1} runs", failed, runs);
  return broken > 0 ? say("passes, but breaks a rule") : say("passed");
}

function harshTexts({ runs, failed, broken }: WayCount, say: Say): readonly string[] {
  const wrong = failed + broken;
  return wrong === 0 ? [] : [say("unsafe in {0} of {1} harsh seeds", wrong, runs)];
}

function excusedTexts({ doubtful }: WayCount, say: Say): readonly string[] {
  if (doubtful === 0) return [];
  return [
    doubtful === 1
      ? say("1 failed seed is excused")
      : say("{0} failed seeds are excused", doubtful),
  ];
}

function lastText({ parts, lastSteps, isReplayOnly }: LabAnswer, say: Say): string {
  if (isReplayOnly) return say("Only the earlier failures were replayed with this code.");
  const [open, ...others] = openTestsOf({ parts });
  if (open !== undefined) {
    return others.length === 0
      ? say("{0} has no result yet. Run more seeds, or run it in real time.", open.name)
      : say(
          "{0} tests have no result yet. Run more seeds: these tests come first.",
          others.length + 1,
        );
  }
  if (parts.length === 0 || parts.some(({ state }) => state !== "holds")) return "";
  const [race, real] = [lastSteps.includes("race"), lastSteps.includes("real")];
  if (race && real) return say("Before you hand in, check with -race, and once in real time.");
  if (race) return say("Before you hand in, check with -race.");
  if (real) return say("Before you hand in, run the tests once in real time.");
  return say("Each test has also passed with -race, and in real time.");
}
