import { unreachable } from "../../../raft/index.ts";
import { joinWithAnd, type Translate } from "../../../views/wording/index.ts";
import type { FixVerdict, LabCheckResult, ResultItem } from "../lab-check/index.ts";
import { bugHeading, formatBug, type FormattedBug } from "./format-bugs.ts";

/** An item of the numbered list. The first one is shown in full, and the others with their heading and one line. */
export interface FormattedResultItem {
  /** What is wrong, with its function if that is known. */
  readonly heading: string;
  /** Such as "Still fails."; null if no earlier code was checked. */
  readonly verdict: { readonly kind: VerdictKind; readonly text: string } | null;
  /** One line for each earlier item that has the same verdict, and shares the number. */
  readonly folded: readonly string[];
  /** Null if only the code before the last edit has shown it. */
  readonly bug: FormattedBug | null;
}

/** `new` has no verdict. Fixed failures are forgotten after a check, so its text must not claim a first appearance. */
type VerdictKind = FixVerdict["kind"] | "new";

export function formatResultItems(
  { items, bugs }: LabCheckResult,
  t: Translate,
): readonly FormattedResultItem[] {
  const isAfterEdit = bugs.some(({ isNew }) => isNew !== null);
  const ofNew = isAfterEdit ? ({ kind: "new", text: labelOf("new", t) } as const) : null;
  return items.map((item) => {
    const heading = bugHeading(item.bug, t);
    if (item.kind === "found") {
      const verdict = item.verdict && {
        kind: item.verdict.kind,
        text:
          item.verdict.kind === "unsure"
            ? t("A similar failure was seen before your edit.")
            : verdictText(item.verdict, t),
      };
      return { heading, verdict: verdict ?? ofNew, folded: [], bug: formatBug(item, bugs, t) };
    }
    const rest = item.isPartlyDecided
      ? [t("Another failure at this line has had too few runs to say.")]
      : [];
    const text = [pastVerdictText(item, t), ...rest].join(" ");
    return {
      heading: item.verdict.kind === "stillFails" ? heading : t("(Before your edit) {0}", heading),
      folded: item.folded.map((each) => t("Likewise: {0}", bugHeading(each, t))),
      verdict: { kind: shownKindOf(item), text },
      bug: null,
    };
  });
}

/** The student asks whether the fix has worked, and a later failure has an item of its own. */
function shownKindOf(item: ResultItem | undefined): VerdictKind {
  const isGone = item?.kind === "past" && item.verdict.sequel?.kind === "gone";
  return isGone ? "noLongerFails" : (item?.verdict?.kind ?? "new");
}

function pastVerdictText(
  { verdict, successor }: Extract<ResultItem, { kind: "past" }>,
  t: Translate,
): string {
  const { sequel, before } = verdict;
  if (sequel === undefined) return verdictText(verdict, t);
  const ofOld = {
    gone: t(
      "This failure is gone: {0} runs got past that point; before, it failed in {1} of {2}.",
      sequel.runs,
      before.failed,
      before.runs,
    ),
    unreached: t("The runs no longer reach that point, so they do not show whether it is fixed."),
    alike: labelOf("failsInAnotherWay", t),
    open: labelOf("failsInAnotherWay", t),
  }[sequel.kind];
  if (successor !== -1) return `${ofOld} ${t("Runs now fail with item {0}.", successor + 1)}`;
  const hasStalled = sequel.kind !== "open" && sequel.diagnoses.length === 0;
  return hasStalled ? `${ofOld} ${t("Your nodes now make no progress in most runs.")}` : ofOld;
}

function verdictText({ kind, passed, before: { failed, runs } }: FixVerdict, t: Translate): string {
  if (kind === "noLongerFails")
    return t("No longer fails in {0} runs; before, it failed in {1} of {2}.", passed, failed, runs);
  if (kind !== "unsure") return labelOf(kind, t);
  if (passed === 0) return t("Not replayed yet.");
  return t(
    "Too few runs to say: {0} without this failure; before, it failed in {1} of {2}.",
    passed,
    failed,
    runs,
  );
}

/** The headline after a save, such as "Items 1 and 2 still fail. Item 3 no longer fails." */
export function verdictsSentence(items: readonly ResultItem[], t: Translate): string {
  const byKind = [...Map.groupBy([...items.keys()], (at) => shownKindOf(items[at]))];
  const onlyKind = byKind[0]?.[0] ?? "unsure";
  if (byKind.length <= 1 && onlyKind !== "new") return labelOf(onlyKind, t);
  return byKind.map(([kind, indexes]) => numberedLabelOf(kind, indexes, t)).join(" ");
}

function labelOf(kind: VerdictKind, t: Translate): string {
  switch (kind) {
    case "new":
      return t("Fails now.");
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

function numberedLabelOf(kind: VerdictKind, indexes: readonly number[], t: Translate): string {
  const isOne = indexes.length === 1;
  const numbers = joinWithAnd(
    indexes.map((at) => String(at + 1)),
    t,
  );
  switch (kind) {
    case "new":
      return isOne ? t("Item {0} fails now.", numbers) : t("Items {0} fail now.", numbers);
    case "stillFails":
      return isOne ? t("Item {0} still fails.", numbers) : t("Items {0} still fail.", numbers);
    case "noLongerFails":
      return isOne
        ? t("Item {0} no longer fails.", numbers)
        : t("Items {0} no longer fail.", numbers);
    case "failsInAnotherWay":
      return isOne
        ? t("Item {0} fails in another way.", numbers)
        : t("Items {0} fail in another way.", numbers);
    case "unsure":
      return isOne
        ? t("Item {0} is not decided yet.", numbers)
        : t("Items {0} are not decided yet.", numbers);
    default:
      return unreachable(kind);
  }
}
