import { unreachable } from "../../../raft/index.ts";
import { book, importedFinding, type SourcePlace } from "../../../rules/index.ts";
import {
  harmOfBug,
  partOf,
  shortTest,
  type LabAnswer,
  type PastBug,
} from "../../../rules/lab-check/index.ts";
import { causeTexts, diagnosisTexts, hasFact, placeText } from "../diagnosis-words.ts";
import { harmTitle } from "../harm-words.ts";
import { joined } from "../joined.ts";
import type { Say } from "../say.ts";
import { wordedService, type WordedService } from "./worded-service.ts";

type Bug = LabAnswer["bugs"][number];

export interface WordedBug extends WordedService {
  readonly key: string;
  /** Such as "Bug 1 fails 3C". */
  readonly heading: string;
  /** Whether the bug is new, or has remained after an edit; empty in the first check. */
  readonly age: string;
  readonly reach: Bug["reach"];
  /** What our short test has seen it do. It is told before the fact. */
  readonly harm: { readonly title: string; readonly steps: readonly string[] } | null;
  /** Empty if only the harm is known. */
  readonly fact: string;
  /** What a broken rule can lead to, if no run has shown that; otherwise empty. */
  readonly risk: string;
  /** The cause, the advice and the guesses. */
  readonly reasons: readonly string[];
  readonly place: (SourcePlace & { readonly text: string }) | null;
  /** How often it shows, in which tests, and its shortest seed. */
  readonly often: string;
  /** What is not certain about it; empty if nothing. */
  readonly doubt: string;
  readonly tests: readonly string[];
  /** Null if it has shown only in real time. */
  readonly seed: string | null;
}

export function wordedBugs({ bugs }: LabAnswer, say: Say): readonly WordedBug[] {
  return bugs.map((bug, at) => {
    const { key, reach, cause, tests, failure, isNew, mayBe } = bug;
    const [fact = "", ...reasons] = textsOf(bug, say);
    const harm = harmOfBug(bug);
    const place = cause?.places[0];
    const number = bugs.slice(0, at + 1).filter((each) => each.mayBe === null).length;
    const hint =
      harm === undefined ? say("This is only a hint.") : say("Its cause is only a hint.");
    const doubts = [
      ...(hasFact(cause) ? [] : [say("The cause is not known.")]),
      ...(hasFact(cause) && cause?.isHint ? [hint] : []),
      ...(mayBe === null ? [] : [say("The runs do not show whether this is a further bug.")]),
    ];
    return {
      key,
      heading: mayBe === null ? headingOf(bug, number, say) : uncountedHeadingOf(bug, say),
      age: isNew === null ? "" : isNew ? say("new") : say("remains"),
      reach,
      harm: harm === undefined ? null : { title: harmTitle(harm, say), steps: harm.steps },
      fact: harm === undefined ? fact : factBehindHarm(bug, fact, say),
      risk: riskText(bug, say),
      reasons,
      place: place === undefined ? null : { ...place, text: placeText(place, say) },
      often: oftenText(bug, say),
      doubt: doubts.join(" "),
      tests,
      seed: failure.seed,
      ...wordedService(bug, say),
    };
  });
}

/** One line for each bug of the earlier code that has not shown again. */
export function absentTexts({ absent }: LabAnswer, say: Say) {
  return absent.map((bug) => {
    const [fact = ""] = textsOf(bug, say);
    const label = bug.fate === "gone" ? say("Gone") : say("Not seen again, in too few runs to say");
    const harm = hasFact(bug.failure.diagnosis.cause) ? undefined : harmOfBug(bug);
    return {
      isGone: bug.fate === "gone",
      label,
      fact: harm === undefined ? fact : harmTitle(harm, say),
    };
  });
}

function textsOf({ failure: { diagnosis }, isEarlier }: PastBug, say: Say): readonly string[] {
  return isEarlier && diagnosis.earlier !== undefined
    ? causeTexts({ ...diagnosis.earlier, repeats: 0 }, say)
    : diagnosisTexts(
        { ...diagnosis, cause: diagnosis.cause && { ...diagnosis.cause, repeats: 0 } },
        say,
      );
}

function factBehindHarm({ cause }: Bug, fact: string, say: Say): string {
  return hasFact(cause) ? say("In this run, {0}", fact) : "";
}

function riskText(bug: Bug, say: Say): string {
  const { cause, reach, failure, isEarlier } = bug;
  const hasDoneHarm =
    reach === "fails" || harmOfBug(bug) !== undefined || (failure.isRefused && !isEarlier);
  const rule = cause === null || hasDoneHarm ? null : importedFinding(cause, null, []).rule;
  return rule === null
    ? ""
    : say("No harm was traced to it. Why the rule matters: {0}", book[rule].otherwise);
}

function headingOf({ reach, tests, failure }: Bug, number: number, say: Say): string {
  if (failure.test === shortTest && reach !== "fails")
    return say("Bug {0} is hidden: the course's tests may not notice it", number);
  const parts = [...new Set(tests.map(partOf))].filter((part) => part !== "");
  switch (reach) {
    case "fails":
      return parts.length === 0
        ? say("Bug {0} fails a test", number)
        : say("Bug {0} fails {1}", number, joined(parts, say));
    case "hidden":
      return say("Bug {0} is hidden: the tester does not notice it", number);
    case "harsh":
      return say("Bug {0} shows only under harsh faults, which the course does not grade", number);
    default:
      return unreachable(reach);
  }
}

function uncountedHeadingOf({ reach, tests, failure }: Bug, say: Say): string {
  if (failure.test === shortTest) return say("Another finding in the short tests");
  if (reach === "harsh") return say("Another finding under harsh faults");
  const parts = [...new Set(tests.map((test) => partOf(test) || test))];
  return reach === "fails"
    ? say("Another failure in {0}", joined(parts, say))
    : say("Another finding in {0}", joined(parts, say));
}

const mostNamed = 3;

function oftenText({ shown, runs, tests, failure }: Bug, say: Say): string {
  if (failure.test === shortTest)
    return say("In {0} of {1} short runs. Seed: {2}", shown, runs, failure.seed ?? "");
  const names =
    tests.length > mostNamed
      ? [...tests.slice(0, mostNamed - 1), say("{0} more tests", tests.length - mostNamed + 1)]
      : tests;
  const often = say("In {0} of {1} runs of {2}.", shown, runs, joined(names, say));
  if (failure.seed === null) return `${often} ${say("It has shown only in real time.")}`;
  return `${often} ${say("Shortest seed: {0} ({1}\u00A0s).", failure.seed, failure.seconds.toFixed(1))}`;
}
