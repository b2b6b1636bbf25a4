import { unreachable } from "../../../raft/index.ts";
import { book, ruleOfExported, type SourcePlace } from "../../../rules/index.ts";
import {
  causeKeyOf,
  harmOfBug,
  partOf,
  shortTest,
  type LabAnswer,
  type BugExample,
} from "../../../rules/lab-check/index.ts";
import {
  causeTexts,
  diagnosisTexts,
  earlierLabel,
  hasFact,
  placeText,
} from "../diagnosis-words.ts";
import {
  harmTitle,
  isMarkedIn,
  formatCounterexample,
  type FormattedCounterexample,
} from "../harm-words.ts";
import { joined } from "../joined.ts";
import type { Say } from "../say.ts";
import { wordedService, type WordedService } from "./worded-service.ts";

type Bug = LabAnswer["bugs"][number];

export interface WordedBug extends WordedService {
  readonly key: string;
  /** Is the same for a problem that a recording shows in the same place. */
  readonly causeKey: string;
  /** Such as "Fails 3C". */
  readonly heading: string;
  /** The failure in one sentence. */
  readonly title: string;
  /** Whether the bug is new, or still fails after an edit; empty in the first check. */
  readonly age: string;
  readonly reach: Bug["reach"];
  /** What our short test has seen it do. It is told before the fact. */
  readonly harm: FormattedCounterexample | null;
  /** Whether a step of `harm` shows the fact and the place. */
  readonly isMarked: boolean;
  /** Empty if only the harm is known. */
  readonly fact: string;
  /** What a broken rule can lead to, if no run has shown that; otherwise empty. */
  readonly risk: string;
  /** The cause, the advice and the guesses. */
  readonly reasons: readonly string[];
  readonly place: (SourcePlace & { readonly text: string }) | null;
  /** Another mistake or a hint that came first in the same run; otherwise empty. */
  readonly earlier: string;
  /** How often it shows, in which tests, and its shortest seed. */
  readonly often: string;
  /** What is not certain about it; empty if nothing. */
  readonly doubt: string;
  readonly tests: readonly string[];
  /** Null if it has shown only in real time. */
  readonly seed: string | null;
}

export function wordedBugs({ bugs }: LabAnswer, say: Say): readonly WordedBug[] {
  return bugs.map((bug) => {
    const { key, reach, cause, tests, failure, isNew } = bug;
    const [fact = "", ...reasons] = textsOf(bug, say);
    const harm = harmOfBug(bug);
    const place = cause?.places[0];
    return {
      key,
      causeKey: cause === null ? key : causeKeyOf(cause),
      heading: headingOf(bug, say),
      title: bugTitle(bug, say),
      age: isNew === null ? "" : isNew ? say("new") : say("still fails"),
      reach,
      harm: harm === undefined ? null : formatCounterexample(harm, say),
      isMarked: isMarkedIn(harm, cause),
      fact: harm === undefined ? fact : factBehindHarm(bug, fact, say),
      risk: riskText(bug, say),
      reasons,
      place: place === undefined ? null : { ...place, text: placeText(place, say) },
      often: oftenText(bug, say),
      doubt: doubtText(bug, say),
      earlier: earlierText(bug, say),
      tests,
      seed: failure.seed,
      ...wordedService(bug, say),
    };
  });
}

/** One sentence that names a failure. */
export function bugTitle(bug: BugExample, say: Say): string {
  const harm = harmOfBug(bug);
  return harm === undefined ? (textsOf(bug, say)[0] ?? "") : harmTitle(harm, say);
}

function doubtText(bug: Bug, say: Say): string {
  if (bug.kind === "short" && bug.failure.stage === "seen" && bug.cause === null)
    return say("This run is not shortened or diagnosed yet.");
  if (!hasFact(bug.cause)) return say("The cause is not known.");
  return bug.cause?.isHint === true ? say("The suggested cause is not certain.") : "";
}

/** In a test of the course, a certain earlier mistake has a row of its own. */
function earlierText({ kind, failure, isEarlier }: Bug, say: Say): string {
  const { earlier } = failure.diagnosis;
  if (earlier === undefined || isEarlier || (kind === "course" && !earlier.isHint)) return "";
  if (isMarkedIn(failure.diagnosis.harm, earlier)) return "";
  const [fact = ""] = causeTexts(earlier, say);
  const places = earlier.places.slice(0, 1).map((place) => `(${placeText(place, say)})`);
  return [earlierLabel(earlier, say), fact, ...places].join(" ");
}

function textsOf({ failure: { diagnosis }, isEarlier }: BugExample, say: Say): readonly string[] {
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
  const { cause, reach, isEarlier } = bug;
  const hasDoneHarm =
    reach === "fails" ||
    harmOfBug(bug) !== undefined ||
    (bug.kind === "course" && bug.failure.isRefused && !isEarlier);
  const rule = cause === null || hasDoneHarm ? null : ruleOfExported(cause);
  return rule === null
    ? ""
    : say("No failure was traced to it. Why the rule matters: {0}", book[rule].otherwise);
}

function headingOf({ kind, reach, tests }: Bug, say: Say): string {
  if (kind === "short" && reach !== "fails") return say("Found by the short tests");
  const parts = [...new Set(tests.map(partOf))].filter((part) => part !== "");
  switch (reach) {
    case "fails":
      return parts.length === 0 ? say("Fails a test") : say("Fails {0}", joined(parts, say));
    case "hidden":
      return say("Breaks a rule, which the tester does not notice");
    case "harsh":
      return say("Appears only under harsh faults, which the course does not grade");
    default:
      return unreachable(reach);
  }
}

const maxNamed = 3;

function oftenText(bug: Bug, say: Say): string {
  const { shown, runs, failure } = bug;
  const tests = bug.tests.filter((test) => test !== shortTest);
  const names =
    tests.length > maxNamed
      ? [...tests.slice(0, maxNamed - 1), say("{0} more tests", tests.length - maxNamed + 1)]
      : tests;
  if (bug.kind === "short") {
    return tests.length === 0
      ? say("In {0} of {1} short runs. Seed: {2}", shown, runs, bug.failure.seed)
      : say(
          "In {0} of {1} short runs, and in {2}. Seed: {3}",
          shown,
          runs,
          joined(names, say),
          bug.failure.seed,
        );
  }
  const often = say("In {0} of {1} runs of {2}.", shown, runs, joined(names, say));
  if (failure.seed === null) return `${often} ${say("It has appeared only in real time.")}`;
  return `${often} ${say("Shortest seed: {0} ({1}\u00A0s).", failure.seed, failure.seconds.toFixed(1))}`;
}
