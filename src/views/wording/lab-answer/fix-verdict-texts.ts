import { grouped } from "../../../platform/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { FixVerdict } from "../../../rules/lab-check/index.ts";
import type { Say } from "../say.ts";
import { bugTitle } from "./worded-bugs.ts";

export interface FormattedFixVerdict {
  readonly kind: FixVerdict["kind"];
  /** Such as "Still fails." */
  readonly text: string;
  /** The failure before the edit. */
  readonly fact: string;
}

export function formatFixVerdict(verdict: FixVerdict, say: Say): FormattedFixVerdict {
  const { harm, cause, earlier } = verdict.failure.diagnosis;
  const title = bugTitle(verdict, say);
  // Several counterexamples may have one title. The number of their line has changed with the edit.
  const name = harm && (verdict.isEarlier ? earlier : cause)?.places[0]?.function;
  const fact = name ? say("{0} (in {1})", title, name) : title;
  return { kind: verdict.kind, text: verdictText(verdict, say), fact };
}

function verdictText({ kind, passed, before: { failed, runs } }: FixVerdict, say: Say): string {
  if (kind === "noLongerFails")
    return say(
      "No longer fails in {0} runs; before, it failed in {1} of {2}.",
      passed,
      failed,
      runs,
    );
  if (kind !== "unsure") return labelOf(kind, say);
  if (passed === 0) return say("Not replayed yet.");
  return say(
    "Too few runs to say: {0} passed; before, it failed in {1} of {2}.",
    passed,
    failed,
    runs,
  );
}

/** The headline after a save, such as "1 case no longer fails. 2 cases still fail." */
export function verdictsSentence(verdicts: readonly FixVerdict[], say: Say): string {
  const byKind = [...grouped(verdicts, ({ kind }) => kind)];
  if (byKind.length <= 1) return labelOf(verdicts[0]?.kind ?? "unsure", say);
  return byKind.map(([kind, { length }]) => countedLabelOf(kind, length, say)).join(" ");
}

function labelOf(kind: FixVerdict["kind"], say: Say): string {
  switch (kind) {
    case "stillFails":
      return say("Still fails.");
    case "noLongerFails":
      return say("No longer fails.");
    case "failsInAnotherWay":
      return say("Fails in another way.");
    case "unsure":
      return say("Not decided yet.");
    default:
      return unreachable(kind);
  }
}

function countedLabelOf(kind: FixVerdict["kind"], count: number, say: Say): string {
  const isOne = count === 1;
  switch (kind) {
    case "stillFails":
      return isOne ? say("1 case still fails.") : say("{0} cases still fail.", count);
    case "noLongerFails":
      return isOne ? say("1 case no longer fails.") : say("{0} cases no longer fail.", count);
    case "failsInAnotherWay":
      return isOne
        ? say("1 case fails in another way.")
        : say("{0} cases fail in another way.", count);
    case "unsure":
      return isOne
        ? say("1 case is not decided yet.")
        : say("{0} cases are not decided yet.", count);
    default:
      return unreachable(kind);
  }
}
