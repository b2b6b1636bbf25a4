import { groupBy } from "../../../platform/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { FixVerdict } from "../lab-check/index.ts";
import type { Translate } from "../../../views/wording/index.ts";
import { bugTitle } from "./format-bugs.ts";

export interface FormattedFixVerdict {
  readonly kind: FixVerdict["kind"];
  /** Such as "Still fails." */
  readonly text: string;
  /** The failure before the edit. */
  readonly fact: string;
}

export function formatFixVerdict(verdict: FixVerdict, t: Translate): FormattedFixVerdict {
  const { harm, cause, earlier } = verdict.failure.diagnosis;
  const title = bugTitle(verdict, t);
  // Several counterexamples may have one title. The number of their line has changed with the edit.
  const name = harm && (verdict.isEarlier ? earlier : cause)?.places[0]?.function;
  const fact = name ? t("{0} (in {1})", title, name) : title;
  return { kind: verdict.kind, text: verdictText(verdict, t), fact };
}

function verdictText({ kind, passed, before: { failed, runs } }: FixVerdict, t: Translate): string {
  if (kind === "noLongerFails")
    return t("No longer fails in {0} runs; before, it failed in {1} of {2}.", passed, failed, runs);
  if (kind !== "unsure") return labelOf(kind, t);
  if (passed === 0) return t("Not replayed yet.");
  return t(
    "Too few runs to say: {0} passed; before, it failed in {1} of {2}.",
    passed,
    failed,
    runs,
  );
}

/** The headline after a save, such as "1 case no longer fails. 2 cases still fail." */
export function verdictsSentence(verdicts: readonly FixVerdict[], t: Translate): string {
  const byKind = [...groupBy(verdicts, ({ kind }) => kind)];
  if (byKind.length <= 1) return labelOf(verdicts[0]?.kind ?? "unsure", t);
  return byKind.map(([kind, { length }]) => countedLabelOf(kind, length, t)).join(" ");
}

function labelOf(kind: FixVerdict["kind"], t: Translate): string {
  switch (kind) {
    case "stillFails":
      return t("Still fails.");
    case "noLongerFails":
      return t("No longer fails.");
    case "failsInAnotherWay":
      return t("Fails in another way.");
    case "unsure":
      return t("Not decided yet.");
    default:
      return unreachable(kind);
  }
}

function countedLabelOf(kind: FixVerdict["kind"], count: number, t: Translate): string {
  const isOne = count === 1;
  switch (kind) {
    case "stillFails":
      return isOne ? t("1 case still fails.") : t("{0} cases still fail.", count);
    case "noLongerFails":
      return isOne ? t("1 case no longer fails.") : t("{0} cases no longer fail.", count);
    case "failsInAnotherWay":
      return isOne ? t("1 case fails in another way.") : t("{0} cases fail in another way.", count);
    case "unsure":
      return isOne ? t("1 case is not decided yet.") : t("{0} cases are not decided yet.", count);
    default:
      return unreachable(kind);
  }
}
