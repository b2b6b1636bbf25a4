import { unreachable } from "../../../raft/index.ts";
import type {
  LabAnswer,
  PartAnswer,
  TestAnswer,
  WayCount,
} from "../../../rules/lab-check/index.ts";
import { joined } from "../joined.ts";
import type { Say } from "../say.ts";
import { answerSentence, partName } from "./answer-sentence.ts";
import { absentTexts, wordedBugs, type WordedBug } from "./worded-bugs.ts";

/** The answer of Check My Lab in the words that the terminal and VS Code both show. */
export interface WordedAnswer {
  readonly sentence: string;
  readonly parts: readonly WordedPart[];
  readonly bugs: readonly WordedBug[];
  readonly absent: ReturnType<typeof absentTexts>;
  /** What the runs do and do not show. */
  readonly limits: readonly string[];
  /** What is left before handing in; empty until all parts hold. */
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
      return { name: test.name, state: test.state, text: testResultText(test, say) };
    }),
  }));
  return {
    sentence: answerSentence(answer, say),
    parts,
    bugs: wordedBugs(answer, say),
    absent: absentTexts(answer, say),
    limits: [
      ...(answer.bugs.length > 0
        ? [say("One bug can hide the next, so check again after each fix.")]
        : []),
      ...doubtsOf(answer, say),
      ...limitsOf(answer, say),
      ...answer.notes,
    ],
    last: lastText(answer, say),
  };
}

function partText(part: PartAnswer, say: Say): string {
  const harsh = sumOf(part.tests.map((each) => each.harsh));
  return [stateText(part, say), ...harshTexts(harsh, say)].join("; ");
}

function stateText({ state, tests, unwritten }: PartAnswer, say: Say): string {
  const having = (wanted: TestAnswer["state"]) =>
    tests.filter((each) => each.state === wanted).length;
  const { runs } = sumOf(tests.flatMap(({ own, race, real }) => [own, race, real]));
  switch (state) {
    case "holds":
      return runs === 1 ? say("holds: 1 run passed") : say("holds: {0} runs passed", runs);
    case "fails":
      return tests.length === 1
        ? say("fails its test")
        : say("fails {0} of {1} tests", having("fails"), tests.length);
    case "breaksRule":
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
        ? say("not tried")
        : say("{0} of {1} tests passed so far", having("passed"), tests.length);
    default:
      return unreachable(state);
  }
}

/** Such as "fails in 2 of 40 seeds; in real time: passed". */
export function testResultText({ own, harsh, race, real }: TestAnswer, say: Say): string {
  const texts = [
    ...(own.runs === 0 ? [] : [seedsText(own, say)]),
    ...harshTexts(harsh, say),
    ...(race.runs === 0 ? [] : [say("with -race: {0}", seedsText(race, say))]),
    ...(real.runs === 0 ? [] : [say("in real time: {0}", realText(real, say))]),
  ];
  return texts.length === 0 ? say("not tried") : texts.join("; ");
}

function seedsText({ runs, judged, failed, broken, doubtful }: WayCount, say: Say): string {
  if (runs === 1 && failed + broken > 0)
    return failed > 0 ? say("failed its first seed") : say("passed 1 seed, but broke a rule");
  if (failed > 0) return say("fails in {0} of {1} seeds", failed, runs);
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
  if (doubtful > 0) {
    return say(
      "the tester complains in {0} of {1} seeds, perhaps only because of a seed's own delays",
      doubtful,
      runs,
    );
  }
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

function sumOf(counts: readonly WayCount[]): WayCount {
  const sum = (field: keyof WayCount) => counts.reduce((all, each) => all + each[field], 0);
  return {
    runs: sum("runs"),
    judged: sum("judged"),
    failed: sum("failed"),
    broken: sum("broken"),
    doubtful: 0,
  };
}

/** A part holds in spite of these failures, so they must not hide in its fold. */
function doubtsOf({ parts }: LabAnswer, say: Say): readonly string[] {
  const names = parts
    .flatMap((part) => part.tests)
    .filter(({ own, race }) => own.doubtful + race.doubtful > 0)
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    say(
      "The tester has failed a few seeds of {0}, but no rule was broken, and a seed's own delays can cause such a complaint. Real time decides.",
      joined(names, say),
    ),
  ];
}

/** With fewer seeds than this, even a bug that shows in every third run may be missed. */
const fewSeeds = 9;

function limitsOf({ parts }: LabAnswer, say: Say): readonly string[] {
  const tests = parts.flatMap((part) => part.tests);
  const { runs, judged } = sumOf(
    tests.flatMap(({ own, harsh, race, real }) => [own, harsh, race, real]),
  );
  if (runs === 0) return [];
  const who =
    judged === runs
      ? say("The tester and the rules of Raft judged every run, {0} in all.", runs)
      : say("The tester judged {0} runs, and the rules of Raft judged {1} of them.", runs, judged);
  const seeds = tests
    .filter(({ state }) => state === "passed")
    .map(({ own, race, real }) => own.runs + race.runs + real.runs)
    .toSorted((one, other) => one - other);
  const [least, usual] = [seeds[0], seeds[Math.floor((seeds.length - 1) / 2)]];
  if (least === undefined || usual === undefined) return [who];
  // In n runs, a bug that shows in 3 of n runs is missed with a chance of 5 %.
  const reach =
    usual < fewSeeds
      ? say("Most tests that passed had only a few runs, so even a frequent bug may be left.")
      : say(
          "A test that passed had about {0} runs, and at least {1}. That most likely finds a bug that shows once in {2} runs, but may miss a rarer one.",
          usual,
          least,
          Math.floor(usual / 3),
        );
  return [reach, who];
}

function lastText({ parts, lastSteps }: LabAnswer, say: Say): string {
  if (parts.length === 0 || parts.some(({ state }) => state !== "holds")) return "";
  const [race, real] = [lastSteps.includes("race"), lastSteps.includes("real")];
  if (race && real) return say("Before you hand in, check with -race, and once in real time.");
  if (race) return say("Before you hand in, check with -race.");
  if (real) return say("Before you hand in, run the tests once in real time.");
  return say("Each test has also passed with -race, and in real time.");
}
